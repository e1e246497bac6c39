// Sentences on stderr: errors, warnings, notes; and questions.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "cli/terminal/terminal.h"
#include "specs/base/error.h"
#include "specs/text/problem.h"

namespace tbx {

/// Each writes one line to stderr, or on a terminal as many as it takes; the first two start with "error: " and
/// "warning: ".
void say_error(const Streams& streams, std::string_view message);
void say_warning(const Streams& streams, std::string_view message);
void say(const Streams& streams, std::string_view message);

/// What is wrong with a file, each with its place.
void say_problems(const Streams& streams, std::span<const Problem> problems, const Sources& sources);

/// Message, and below it what the tool printed.
void say_error(const Streams& streams, const Error& error);

/// Whether somebody is there to be asked.
bool can_ask(const Streams& streams);
/// The same for a question that --yes would answer: an error says so if nobody is there.
bool can_confirm(const Streams& streams);
/// Whether somebody answers the question with yes. If not, says why nothing was changed.
bool is_confirmed(const Streams& streams, const std::string& question);

/// Shows `question` and reads a line, without blanks around it. Empty: the input ended.
std::optional<std::string> ask(const Streams& streams, std::string_view question);

}  // namespace tbx

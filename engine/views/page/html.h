// Small HTML helpers that all pages use.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

/// Escapes untrusted text for an element's content or a quoted attribute. Non-ASCII characters become references.
std::string html_text(std::string_view text);

/// The symbol that shows the state of a thing, a step or a whole page. Each has its own shape and colour.
enum class Sign { busy, later, ok, differs, down, unknown, absent, asleep, refused, edited };

/// The sign's class in the style sheet.
std::string_view class_of(Sign sign);

/// Returns the sign as HTML. A screen reader says `word` instead.
std::string html_mark(Sign sign, std::string_view word = {});

/// Returns the SVG shapes of all signs. A page includes them once.
std::string html_marks();

/// The script's hash for a Content-Security-Policy: "sha256-…".
std::string script_digest(std::string_view script);

/// Formats a duration like a stopwatch: "3:07", "1:05 h".
std::string clock_text(double seconds);

/// A duration for estimates: "40 s", "6 min", "1 h 5 min".
std::string rough_duration(double seconds);

/// Returns an element such as `<time datetime="2026-12-24T11:32Z">2026-12-24 11:32 UTC</time>`. The page's script
/// converts it to the reader's time zone.
std::string html_time(std::int64_t seconds_since_1970);

}  // namespace tbx

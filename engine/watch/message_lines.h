// Formats a message of `tbx watch` for the terminal.
#pragma once

#include <string>

#include "engine/watch/message.h"

namespace tbx {

/// Returns a line with the time and the title, a line for each thing, and a line with the command.
std::string message_lines(const Message& message);

}  // namespace tbx

// Messages on a terminal, where nobody else is told.
#pragma once

#include <string>

#include "engine/watch/message.h"

namespace tbx {

/// The time and the title, then a line for each thing, then the command.
std::string message_lines(const Message& message);

}  // namespace tbx

#include "engine/watch/message_lines.h"

#include <fmt/format.h>

#include "specs/base/text_layout.h"
#include "specs/base/time_text.h"

namespace tbx {

std::string message_lines(const Message& message) {
  std::string lines = fmt::format("{}  {}\n", minute_text(message.time_seconds), printable(message.title));
  for (const MessageThing& thing : message.things) {
    lines += fmt::format("  {}: {}\n", printable(thing.name), printable(thing.text));
  }
  if (message.more_things > 0) lines += fmt::format("  and {} more\n", message.more_things);
  if (!message.command.empty()) lines += fmt::format("  Next: {}\n", printable(message.command));
  return lines;
}

}  // namespace tbx

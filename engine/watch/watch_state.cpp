#include "engine/watch/watch_state.h"

#include <fmt/format.h>

#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/base/recent.h"

namespace tbx {

std::string watch_state_to_json(const WatchState& state) {
  return nlohmann::json::parse(to_json_text(state)).dump(1) + "\n";
}

Result<WatchState> watch_state_from_json(std::string_view text, std::string_view file) {
  constexpr int known_format = 1;
  try {
    const boost::json::value document = parse_quickly(text, {});
    const boost::json::value* format =
        document.is_object() ? document.get_object().if_contains("format_version") : nullptr;
    if (format == nullptr || !format->is_int64() || format->get_int64() != known_format) {
      return failure(
          ErrorKind::malformed_answer,
          fmt::format(
              "{} is damaged, or a newer tbx watch wrote it: update tbx, or delete the file, and tbx watch begins anew",
              file));
    }
    WatchState state;
    from_json_value(document, state);
    return state;
  } catch (const nlohmann::json::parse_error& error) {
    return tl::unexpected(syntax_error(file, text, error));
  } catch (const ShapeError& error) {
    return failure(ErrorKind::malformed_answer, fmt::format("{}: {}: {}", file, error.path, error.what()));
  }
}

void keep_as_past(WatchState& state, const LastingTrouble& finding, std::int64_t now_seconds) {
  keep_recent(state.past,
              {.thing = finding.thing,
               .text = finding.text,
               .since_seconds = finding.since_seconds,
               .until_seconds = now_seconds},
              &PastTrouble::until_seconds);
}

void tell(WatchState& state, Message message, std::int64_t now_seconds) {
  constexpr std::size_t most_things = 10;
  ++state.messages;
  // The time keeps IDs unique even if somebody deletes the state file and the numbers start again.
  message.id = fmt::format("{}-{}-{}", state.cluster, now_seconds, state.messages);
  message.time_seconds = now_seconds;
  message.cluster = state.cluster;
  if (message.things.size() > most_things) {
    message.more_things += static_cast<int>(message.things.size() - most_things);
    message.things.resize(most_things);
  }
  state.undelivered.push_back(std::move(message));
}

}  // namespace tbx

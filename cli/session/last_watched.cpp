#include "cli/session/last_watched.h"

#include "cli/wiring/watch_clock.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "specs/base/time_text.h"

namespace tbx {

std::optional<WatchState> last_watched(const std::filesystem::path& folder, const SimArguments& sim) {
  const Result<std::string> text = read_private_file(credential_paths(folder).watch);
  Result<WatchState> state = text ? watch_state_from_json(*text, "watch.json") : tl::unexpected(text.error());
  const Result<LocalTime> time = watch_time(sim);
  if (!state || !time || time->now_seconds - state->looked_seconds > day_seconds) return {};
  return *std::move(state);
}

}  // namespace tbx

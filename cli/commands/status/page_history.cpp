#include "cli/commands/status/page_history.h"

#include "providers/store/credentials.h"
#include "providers/store/run_journal.h"
#include "providers/support/files/private_file.h"

namespace tbx {

PageHistory page_history(const std::filesystem::path& folder) {
  if (folder.empty()) return {};
  PageHistory history{.runs = past_runs(folder)};
  // Use the state file even if the watch that wrote it ended long ago.
  const Result<std::string> text = read_private_file(credential_paths(folder).watch);
  if (!text) return history;
  if (Result<WatchState> state = watch_state_from_json(*text, "watch.json")) history.troubles = std::move(state->past);
  return history;
}

}  // namespace tbx

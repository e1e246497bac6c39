#include "cli/commands/observe/snapshot_file.h"

#include <fmt/format.h>

#include "cli/commands/observe/facts_age.h"
#include "engine/facts/shareable.h"
#include "specs/load/load.h"
#include "specs/versions/version.h"

namespace tbx {

std::string snapshot_document(const std::string& cluster, const Observed& found) {
  return snapshot_to_json({.cluster = cluster,
                           .observed = shareable(found, cluster),
                           .taken_at = time_now(),
                           .tbx_version = std::string(version())});
}

Result<Snapshot> read_snapshot_file(const std::string& file, const std::string& cluster) {
  constexpr std::size_t largest_snapshot = std::size_t{512} << 20;
  const auto text = read_json_text(path_from_text(file), largest_snapshot);
  if (!text) return failure(ErrorKind::rejected, fmt::format("{} can't be read: {}", file, text.error()));
  Result<Snapshot> snapshot = snapshot_from_json(*text, file);
  if (!snapshot) return tl::unexpected(snapshot.error());
  if (snapshot->cluster != cluster) {
    return failure(ErrorKind::rejected, fmt::format("{} is a snapshot of the cluster {}, but the cluster file "
                                                    "describes {}: use a file and a snapshot of the same cluster",
                                                    file, snapshot->cluster, cluster));
  }
  return snapshot;
}

}  // namespace tbx

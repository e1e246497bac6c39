#include "cli/commands/watch/watch_lock.h"

#include <fmt/format.h>

#include "providers/sim/world_lock.h"
#include "providers/support/tools/own_tools.h"
#include "specs/load/load.h"

namespace tbx {

namespace fs = std::filesystem;

Result<WatchLock> WatchLock::take(const fs::path& file, const std::string& cluster) {
  std::error_code ignored;
  fs::create_directories(file.parent_path(), ignored);  // if this fails, opening the file reports the error
  Result<sim::SharedFile> lock = sim::SharedFile::open(file, sim::SharedFile::Mode::append);
  if (!lock) return failure(lock.error().kind, fmt::format("{} {}", text_from_path(file), lock.error().message));
  if (!lock->try_lock()) {
    const std::string holder = lock->read_from(0).value_or("");
    return failure(
        ErrorKind::busy,
        fmt::format("another tbx watch already watches the cluster {}{}. To watch it from here, stop that one "
                    "first",
                    cluster, holder.empty() ? "" : ": " + holder));
  }
  const sim::LockEntry mine = sim::this_process("tbx watch");
  Status written = lock->cut(0);
  if (written) written = lock->append(fmt::format("process {} of {}, since {}", mine.process, mine.who, mine.since));
  if (!written)
    return failure(written.error().kind, fmt::format("{} {}", text_from_path(file), written.error().message));
  return WatchLock(*std::move(lock), cluster);
}

fs::path watch_lock_file(const SimArguments& sim, const std::string& cluster, const fs::path& folder) {
  const fs::path name = path_from_text(cluster + ".watched");
  if (!sim.file.empty()) return path_from_text(sim.file + ".out") / name;
  const fs::path own = own_folder("watch");
  return own.empty() ? folder.parent_path() / name : own / name;
}

}  // namespace tbx

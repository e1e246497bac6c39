#include "cli/session/earlier_rehearsals.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <vector>

#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "providers/sim/systems/sim_credentials.h"
#include "providers/sim/world/world_file.h"
#include "providers/store/credentials.h"
#include "providers/support/files/draft.h"
#include "providers/support/files/private_file.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

fs::path folder_aside(fs::path real) { return real += ".simulated"; }

/// IDs of the clusters that have machines or disks in this world.
std::set<std::string> cluster_ids_in(const sim::World& world) {
  std::set<std::string> ids;
  for (const auto& [key, machine] : world.machines) ids.insert(machine.mark.cluster_id);
  for (const auto& [key, disk] : world.disks) ids.insert(disk.mark.cluster_id);
  ids.erase("");
  return ids;
}

/// Copies the files of a rehearsal. Among real files it copies only the secrets, because tbx can make the rest again.
Status copy_rehearsal(const fs::path& from, const fs::path& to) {
  for (const fs::path& file : credential_files(from)) {
    if (file != credential_paths(from).secrets && !sim::is_of_simulated_cluster(file)) continue;
    const fs::path copy = to / file.lexically_relative(from);
    Status copied =
        read_private_file(file).and_then([&](const std::string& text) { return write_private_file(copy, text); });
    if (!copied) return copied;
  }
  return {};
}

/// Lists the folders that may hold the rehearsal's files: the real cluster's folder, the folder that such files were
/// moved to, and other worlds' folders, since this world may be a copy of another.
std::vector<fs::path> places_of_rehearsals(const fs::path& real, const fs::path& folder) {
  std::vector<fs::path> places{real, folder_aside(real)};
  const fs::path worlds = folder.parent_path().parent_path();
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(worlds.empty() ? "." : worlds, ignored)) {
    if (entry.path().extension() == ".out") places.push_back(entry.path() / folder.filename());
  }
  return places;
}

}  // namespace

Status move_rehearsal_aside(const fs::path& real, const Streams& streams) {
  const fs::path aside = folder_aside(real);
  std::vector<std::string> moved;
  for (const fs::path& file : credential_files(real)) {
    if (!sim::is_of_simulated_cluster(file)) continue;
    const fs::path name = file.lexically_relative(real);
    std::error_code error;
    fs::create_directories((aside / name).parent_path(), error);
    fs::rename(file, aside / name, error);
    if (error) return cannot_write(aside / name, error);
    moved.push_back(shown_path(name));
  }
  if (moved.empty()) return {};
  say(streams,
      fmt::format("A real cluster can't use the files that a rehearsal left in {}, so tbx moved them to {}: {}.",
                  shown_path(real), shown_path(aside), fmt::join(moved, ", ")));
  return {};
}

Status go_on_with_rehearsal(const fs::path& real, const std::string& world_file, const fs::path& folder) {
  if (!credential_files(folder).empty()) return {};
  const Result<sim::WorldFile> world = sim::WorldFile::open(path_from_text(world_file));
  if (!world) return tl::unexpected(world.error());
  const std::set<std::string> ids = cluster_ids_in(world->world());
  if (ids.empty()) return {};
  for (const fs::path& earlier : places_of_rehearsals(real, folder)) {
    if (ids.contains(CredentialReader(earlier).observe().cluster_id)) return copy_rehearsal(earlier, folder);
  }
  return {};
}

}  // namespace tbx

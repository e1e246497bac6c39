#include "cli/session/cluster_folder.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "cli/session/brought_secrets.h"
#include "cli/session/earlier_rehearsals.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

fs::path folder_beside(const std::string& spec_file, const fs::path& cluster) {
  return (path_from_text(spec_file).parent_path() / "_out" / cluster).lexically_normal();
}

/// Returns the folder that TBX_OUT names instead of `_out`. Empty if the variable is not set.
fs::path named_folder() { return path_from_text(read_environment("TBX_OUT").value_or("")); }

/// Returns the canonical path of the file's folder. If the file itself is a link, the link is not followed.
fs::path real_folder_of(const fs::path& file) {
  std::error_code ignored;
  return fs::weakly_canonical(fs::absolute(file, ignored).lexically_normal().parent_path(), ignored);
}

/// Returns the parent of the folder that holds all cluster folders. In a rehearsal, the world's file lies there.
fs::path folder_above_all(const fs::path& folder) { return real_folder_of(folder.parent_path()); }

/// Returns the path of the claim: a file that names the owner of a cluster folder that does not lie beside its spec.
/// The claim holds the spec's path, relative to folder_above_all().
fs::path claim_on(fs::path folder) { return folder += ".made-for"; }

/// Whether the cluster folder was made for a spec that still exists in another folder.
bool is_of_another_spec(const fs::path& folder, const fs::path& spec) {
  const auto claim = read_private_file(claim_on(folder));
  if (!claim || claim->empty()) return false;
  const fs::path owner = folder_above_all(folder) / path_from_text(*claim);
  std::error_code ignored;
  return fs::exists(owner, ignored) && real_folder_of(owner) != real_folder_of(spec);
}

fs::path folder_of_rehearsal(const fs::path& spec, const std::string& world_file, const fs::path& cluster) {
  fs::path folder = path_from_text(world_file + ".out") / cluster;
  if (!is_of_another_spec(folder, spec)) return folder;
  std::string way = text_from_path(real_folder_of(spec).lexically_relative(folder_above_all(folder)));
  std::ranges::replace_if(
      way, [](char letter) { return letter == '/' || letter == '.' || letter == ':'; }, '-');
  return folder += path_from_text("." + way);
}

/// Lets Git ignore the folder of all clusters. A folder that TBX_OUT names may contain other files that belong into
/// Git: there only the cluster's own folder is ignored. An existing `.gitignore` is not changed.
void keep_out_of_git(const fs::path& cluster) {
  const fs::path above = cluster.parent_path();
  const bool is_ours = above.filename() == "_out" || above.extension() == ".out";
  const fs::path file = (is_ours ? above : cluster) / ".gitignore";
  std::error_code ignored;
  if (!fs::exists(fs::symlink_status(file, ignored))) std::ofstream(file, std::ios::binary) << "*\n";
}

/// Records this spec as the owner of the cluster folder, unless the folder lies beside the spec.
void claim(const fs::path& folder, const std::string& spec_file) {
  if (folder == folder_beside(spec_file, folder.filename())) return;
  const auto there = read_private_file(claim_on(folder));
  if (there && there->empty()) return;  // an empty claim lets several checkouts share the folder
  const fs::path spec = real_folder_of(path_from_text(spec_file)) / path_from_text(spec_file).filename();
  const fs::path way = spec.lexically_relative(folder_above_all(folder));
  const std::string text = text_from_path(way.empty() ? spec : way);
  if (there && *there == text) return;
  // If this write fails, another spec with the same cluster name may use these secrets, as if `_out` had been copied.
  static_cast<void>(write_private_file(claim_on(folder), text));
}

/// Two checkouts, or two clusters of one name, may use the same folder by TBX_OUT: that is an error.
Status check_named_folder(const fs::path& folder, const std::string& spec_file, const Streams& streams) {
  const fs::path named = named_folder();
  if (named.empty()) return {};
  const std::string cluster = text_from_path(folder.filename());
  if (!named.is_absolute()) {
    return failure(ErrorKind::rejected,
                   fmt::format("TBX_OUT is {}, and has to be the full path of a folder", shown_path(named)));
  }
  if (is_of_another_spec(folder, path_from_text(spec_file))) {
    return failure(ErrorKind::rejected,
                   fmt::format("{} contains the files of a cluster {} that was made from a cluster file in another "
                               "folder. If yours is another cluster, change metadata.name. If it is the same cluster "
                               "and you moved its file, clear the record of the old folder by emptying {}",
                               shown_path(folder), cluster, shown_path(claim_on(folder))));
  }
  const fs::path beside = folder_beside(spec_file, folder.filename());
  std::error_code ignored;
  if (!fs::exists(folder, ignored) && fs::exists(credential_paths(beside).secrets, ignored)) {
    say_warning(streams, fmt::format("TBX_OUT is {0}, but the files of cluster {1} are in {2}: move {2} into {0}",
                                     shown_path(named), cluster, shown_path(beside)));
  }
  return {};
}

Status open_real_folder(const fs::path& folder, const std::string& spec_file, const std::string& cluster,
                        const Streams& streams) {
  return check_named_folder(folder, spec_file, streams)
      .and_then([&] { return move_rehearsal_aside(folder, streams); })
      .and_then([&] { return bring_secrets(folder, spec_file, cluster, streams); });
}

}  // namespace

fs::path cluster_folder(const std::string& spec_file, const SimArguments& sim, const std::string& cluster) {
  const fs::path name = path_from_text(cluster);
  if (!sim.file.empty()) return folder_of_rehearsal(path_from_text(spec_file), sim.file, name);
  const fs::path named = named_folder();
  return named.empty() ? folder_beside(spec_file, name) : (named / name).lexically_normal();
}

Result<fs::path> open_cluster_folder(const std::string& spec_file, const SimArguments& sim, const std::string& cluster,
                                     const Streams& streams) {
  fs::path folder = cluster_folder(spec_file, sim, cluster);
  const Status opened = sim.file.empty()
                            ? open_real_folder(folder, spec_file, cluster, streams)
                            : go_on_with_rehearsal(folder_beside(spec_file, path_from_text(cluster)), sim.file, folder);
  if (!opened) return tl::unexpected(opened.error());
  keep_out_of_git(folder);
  return folder;
}

Result<fs::path> cluster_folder_to_compare(const std::string& spec_file, const SimArguments& sim,
                                           const std::string& cluster, const Streams& streams) {
  if (!sim.file.empty()) return open_cluster_folder(spec_file, sim, cluster, streams);
  fs::path folder = cluster_folder(spec_file, sim, cluster);
  const Status brought = check_named_folder(folder, spec_file, streams).and_then([&] {
    return bring_secrets(folder, spec_file, cluster, streams);
  });
  if (!brought && brought.error().kind != ErrorKind::unreachable) return tl::unexpected(brought.error());
  if (!brought) say_warning(streams, brought.error().message);
  keep_out_of_git(folder);
  return folder;
}

void prepare_cluster_folder(const fs::path& folder, const std::string& spec_file) {
  std::error_code ignored;  // the next write into the folder reports the error
  fs::create_directories(folder.parent_path(), ignored);
  keep_out_of_git(folder);
  claim(folder, spec_file);
}

}  // namespace tbx

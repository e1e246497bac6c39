// tbx list: the clusters of this host.
#include <filesystem>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/list/cluster_list.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/progress.h"
#include "cli/wiring/wire.h"
#include "engine/facts/clusters_on_host.h"
#include "engine/run/look.h"
#include "engine/saved/applied_spec.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

/// Reads the versions from the file that each apply leaves beside the credentials, since a stopped cluster can't be
/// asked.
VersionsById applied_versions(const HostState& host, const SimArguments& sim) {
  VersionsById versions;
  for (const ClusterOnHost& cluster : clusters_on_host(host)) {
    if (cluster.made_from.empty()) continue;
    const std::filesystem::path folder = cluster_folder(cluster.made_from, sim, cluster.name);
    // Another cluster of this name may have taken the folder over.
    if (CredentialReader(folder).observe().cluster_id != cluster.cluster_id) continue;
    const std::filesystem::path file = credential_paths(folder).applied;
    const auto spec = read_private_file(file).and_then(
        [&](const std::string& text) { return applied_spec_from_json(text, shown_path(file)); });
    if (!spec) continue;
    // If the file named no version, the cluster may run another version than the default.
    const auto known = [](const std::string& version, VersionFrom from) {
      return from == VersionFrom::file ? version : std::string();
    };
    versions[cluster.cluster_id] = {known(spec->talos_version, spec->talos_version_from),
                                    known(spec->kubernetes_version, spec->kubernetes_version_from)};
  }
  return versions;
}

}  // namespace

ExitCode run_command(const ListArguments& arguments, Streams& streams) {
  ClusterSpec any;  // without a name, tbx looks for the disks of all clusters
  any.talos_version = default_talos_version();
  const Result<std::unique_ptr<Outside>> outside =
      wire(arguments.sim, any, cluster_folder("", arguments.sim, any.name), "tbx list");
  if (!outside) {
    say_error(streams, outside.error());
    return ExitCode::failed;
  }
  HostState host;
  {
    const Patience patience(streams, "Looking at the host. This takes a while ...");
    host = look((*outside)->only({System::hyperv}), any).host;
  }
  if (host.presence != Presence::present) {
    say_error(streams, "Hyper-V could not be checked: " + host.reason);
    return ExitCode::unobservable;
  }
  const VersionsById versions = applied_versions(host, arguments.sim);
  streams.out << (arguments.format == "json"
                      ? clusters_to_json(host, versions)
                      : clusters_to_text(host, versions, style_of(streams, streams.out_terminal)));
  return ExitCode::done;
}

}  // namespace tbx

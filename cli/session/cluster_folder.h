// Where the files of a cluster lie: secrets.yaml, talosconfig, kubeconfig, and etcd's snapshots.
#pragma once

#include <filesystem>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "cli/terminal/terminal.h"
#include "specs/base/error.h"

namespace tbx {

/// `_out/<cluster>` beside the spec. In a rehearsal `<world file>.out/<cluster>`, so that neither touches the other's.
/// A second folder with a cluster of that name has a place of its own there, too, as it has on a real host.
std::filesystem::path cluster_folder(const std::string& spec_file, const SimArguments& sim, const std::string& cluster);

/// The same, for a command that begins: what earlier releases mixed is put right, and a real cluster gets the secrets
/// that were brought (see brought_secrets.h). rejected: TBX_OUT leads to the files of another cluster.
Result<std::filesystem::path> open_cluster_folder(const std::string& spec_file, const SimArguments& sim,
                                                  const std::string& cluster, const Streams& streams);

/// For a command that only compares secrets, as with those of a snapshot: it goes on where none can be had.
Result<std::filesystem::path> cluster_folder_to_compare(const std::string& spec_file, const SimArguments& sim,
                                                        const std::string& cluster, const Streams& streams);

/// Before something is changed: Git takes nothing of what comes there, and no other spec's cluster of that name either.
void prepare_cluster_folder(const std::filesystem::path& folder, const std::string& spec_file);

}  // namespace tbx

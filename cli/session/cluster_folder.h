// Finds the folder of a cluster's files: secrets.yaml, talosconfig, kubeconfig, and etcd's snapshots.
#pragma once

#include <filesystem>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "cli/terminal/terminal.h"
#include "specs/base/error.h"

namespace tbx {

/// Returns `_out/<cluster>` beside the spec. A rehearsal uses `<world file>.out/<cluster>`, so that it never touches
/// the real files. There, as on a real host, a cluster of the same name from another folder gets a folder of its own.
std::filesystem::path cluster_folder(const std::string& spec_file, const SimArguments& sim, const std::string& cluster);

/// Returns cluster_folder() at the start of a command. Separates the real and simulated files that earlier releases
/// mixed, and brings the secrets of a real cluster (see brought_secrets.h). Fails with `rejected` if TBX_OUT leads to
/// the files of another cluster.
Result<std::filesystem::path> open_cluster_folder(const std::string& spec_file, const SimArguments& sim,
                                                  const std::string& cluster, const Streams& streams);

/// Opens the folder for a command that only compares secrets, for example with a snapshot. If sops can't decrypt the
/// secrets, that is only a warning.
Result<std::filesystem::path> cluster_folder_to_compare(const std::string& spec_file, const SimArguments& sim,
                                                        const std::string& cluster, const Streams& streams);

/// Call this before a change. Makes Git ignore the folder, and marks it as this spec's, so that another spec with the
/// same cluster name can't use it.
void prepare_cluster_folder(const std::filesystem::path& folder, const std::string& spec_file);

}  // namespace tbx

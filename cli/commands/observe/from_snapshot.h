// The input of a command with --from SNAPSHOT: the cluster's file, and a snapshot in place of the live state. Such a
// command needs neither the cluster nor its secrets.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "cli/arguments/sim_arguments.h"
#include "cli/terminal/terminal.h"
#include "engine/facts/observed_json.h"
#include "specs/load/load.h"

namespace tbx {

struct FromSnapshot {
  LoadedSpec loaded;   ///< `loaded.spec` is always set
  ClusterSpec wanted;  ///< the masked spec; without the cluster's key, secrets are not compared
  Snapshot snapshot;
  std::filesystem::path folder;  ///< the folder of the cluster's files; it need not exist
};

/// Says on stderr what is wrong, and how old the snapshot is. Empty after an error.
std::optional<FromSnapshot> open_snapshot(const std::string& snapshot_file, const std::string& spec_file,
                                          const SimArguments& sim, const Streams& streams);

}  // namespace tbx

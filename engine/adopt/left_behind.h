// Finds what scripts left behind from nodes and networks that are gone. tbx shows these leftovers but never deletes
// them.
#pragma once

#include <string>
#include <vector>

#include "engine/adopt/found_cluster.h"

namespace tbx {

struct LeftBehind {
  std::string what;                  ///< describes the leftover in a sentence or two
  std::vector<std::string> command;  ///< the PowerShell command that removes it; lines may break between parts
};

struct LeftBehinds {
  std::vector<LeftBehind> things;
  std::vector<std::string> unchecked;  ///< one sentence for each search that failed, with the reason
};

/// Lists etcd members and Nodes without a VM, unused disks, and old lines of the hosts file. The list omits anything
/// that may still be in use: a VM that is only off, a disk behind a checkpoint, somebody else's line. If a leftover's
/// VM might run on another host, the entry's `what` says so.
LeftBehinds left_behind_by_scripts(const FoundCluster& cluster, const ScriptTraces& traces, const HostState& host);

}  // namespace tbx

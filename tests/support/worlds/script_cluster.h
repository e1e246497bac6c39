// A cluster that scripts made, in a simulated world, as tbx adopt finds it.
#pragma once

#include <string>
#include <vector>

#include "engine/adopt/adoption.h"
#include "providers/sim/systems/script_made.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx::test {

/// The cluster is named lab, and has three control planes and two workers.
struct ScriptCluster {
  ScriptCluster() : lab(ClusterSpec()) {
    lab.world("script-made lab control-planes=3 workers=2");
    look();
    names = clusters().front().nodes;
  }

  /// Runs these verbs of `tbx world`, waits until all running VMs are up again, and observes.
  void happen(const std::vector<std::string>& verbs) {
    for (const std::string& verb : verbs) lab.world(verb);
    lab.world("wait 5m");
    look();
  }

  void look() {
    host = lab.look().host;
    found = sim::find_script_clusters(lab.state(), host);
  }

  std::vector<FoundCluster>& clusters() { return found.clusters; }

  /// Replaces each node's host name in the text with "<name of its VM>".
  std::string told_by_vm(std::string text) const {
    for (const FoundNode& node : names) {
      for (std::size_t at = 0; (at = text.find(node.talos.hostname, at)) != std::string::npos;) {
        text.replace(at, node.talos.hostname.size(), "<" + node.machine.name + ">");
      }
    }
    return text;
  }

  SimLab lab;
  HostState host;
  FoundClusters found;
  std::vector<FoundNode> names;  ///< the nodes as they were found at first
};

}  // namespace tbx::test

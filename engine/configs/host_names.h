// Translates between a node's name in tbx and its host name, which Talos, etcd and Kubernetes use. The two differ only
// in adopted clusters, where the VM's name may differ too (Machine::vm_name). The providers translate, so all other
// code sees one name.
#pragma once

#include <map>
#include <string>

#include "engine/facts/ownership.h"

namespace tbx {

class HostNames {
 public:
  /// Reads the host names from the marks of our machines and disks.
  HostNames(const ClusterSpec& wanted, const Observed& found);

  /// The host name of this node.
  std::string of(const std::string& node) const;
  /// The node with this host name. If a machine that is not ours has a host name equal to one of our node names, it
  /// gets a suffix, so that the two can't be confused.
  std::string node(const std::string& host_name) const;

 private:
  std::map<std::string, std::string> by_node_;  ///< both maps hold only names that differ
  std::map<std::string, std::string> by_host_name_;
};

}  // namespace tbx

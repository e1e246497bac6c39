// Says which effects of an op can't be undone, and which copies remain.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/views/explain/explain_parts.h"

namespace tbx {
namespace {

struct NoWayBack {
  const ClusterSpec& wanted;

  std::string snapshots() const { return fmt::format("_out/{}/snapshots", wanted.name); }

  std::string operator()(const GrowDisk&) const { return "A disk can't be made smaller again."; }
  std::string operator()(const DeleteDisk&) const {
    return "Everything on the disk is gone for good, including the node's local volumes and logs.";
  }
  std::string operator()(const DeleteMachine&) const {
    return "The VM is gone for good. Its disk stays, unless the plan also has a delete-disk action for it.";
  }
  std::string operator()(const LeaveEtcd& op) const {
    return fmt::format(
        "The etcd data on {} is gone for good. The other members have the same data, and the snapshot taken before "
        "is in {}.",
        op.target, snapshots());
  }
  std::string operator()(const RemoveEtcdMember&) const {
    return fmt::format(
        "The removed member can't come back with its old data. The other members have the same data, and the snapshot "
        "taken before is in {}.",
        snapshots());
  }
  std::string operator()(const UpgradeKubernetes&) const {
    return fmt::format(
        "Kubernetes can't go back to an older minor release. The etcd snapshot taken before the upgrade is in {}.",
        snapshots());
  }
  std::string operator()(const UpgradeTalos&) const {
    return fmt::format(
        "The old Talos release stays on the disk, so the node can roll back to it. The etcd snapshot taken before the "
        "upgrade is in {}.",
        snapshots());
  }
  std::string operator()(const UninstallRelease&) const {
    return "The release's objects are gone for good, including the PersistentVolumeClaims that its chart created and "
           "does not keep.";
  }
  std::string operator()(const RemoveCredentials&) const {
    return "Without secrets.yaml nobody can access the cluster any more. The etcd snapshots are deleted, too.";
  }
  /// All other ops lose nothing.
  template <class Kind>
  std::string operator()(const Kind&) const {
    return {};
  }
};

}  // namespace

std::string no_way_back(const Op& op, const ClusterSpec& wanted) { return std::visit(NoWayBack{wanted}, op); }

}  // namespace tbx

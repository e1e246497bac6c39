// The ops of Hyper-V: machines and their marks. At the end, one row for each, those of disks too; see op_traits.h.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/facts/observed_host.h"
#include "engine/ops/op_disks.h"
#include "engine/ops/op_traits.h"
#include "specs/base/boxed.h"

namespace tbx {

struct CreateMachine {
  std::string target;
  int cpu_count = 0;
  std::int64_t memory_mib = 0;
  std::string switch_name;
  std::string image;             ///< that Talos installs itself from; empty: its disk has a Talos
  Boxed<Mark> mark;              ///< bios_guid is empty when the host is to choose it
  std::string image_cache = {};  ///< for its drive; empty: none. Never beside `image`: Talos looks at one medium only
  bool has_own_card_outside = false;  ///< as Machine
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const CreateMachine&) const = default;
};
struct ResizeMachine {
  std::string target;
  std::string machine_id;
  int cpu_count = 0;
  std::int64_t memory_mib = 0;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const ResizeMachine&) const = default;
};
/// What Talos needs of a VM besides its sizes.
struct ConfigureMachine {
  std::string target;
  std::string machine_id;
  std::vector<MachineSetting> settings;  ///< those that are to be as Talos needs them
  std::string switch_name;               ///< that its card is to be connected to; empty: it stays as it is
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const ConfigureMachine&) const = default;
};
struct StartMachine {
  std::string target;
  std::string machine_id;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const StartMachine&) const = default;
};
struct StopMachine {
  std::string target;
  std::string machine_id;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const StopMachine&) const = default;
};
struct DeleteMachine {
  std::string target;
  std::string machine_id;
  bool replaces_node = false;  ///< the user asked for this node to be made anew
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const DeleteMachine&) const = default;
};
struct MarkBootstrapping {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const MarkBootstrapping&) const = default;
};
struct MarkBootstrapped {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const MarkBootstrapped&) const = default;
};
/// From now on its disk has more on it than the image that it is a copy of.
struct MarkBooted {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const MarkBooted&) const = default;
};
/// Whether its node may be deleted, written into its mark: there it outlives the node's line in the file.
struct SetProtection {
  std::string target;
  std::string machine_id;
  bool is_protected = true;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const SetProtection&) const = default;
};
/// All VMs of the cluster are to stay off, whatever its file says.
struct MarkAsleep {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const MarkAsleep&) const = default;
};
struct MarkAwake {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const MarkAwake&) const = default;
};
struct AwaitAddress {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const AwaitAddress&) const = default;
};

inline constexpr auto host_ops = [] {
  using namespace op_columns;
  return op_table(
      System::hyperv,
      row<DownloadImage>("download-image", 60, 1800, 2, cluster, of_host, harmless, unguarded, image_and_secrets,
                         create),
      row<FetchImages>("fetch-images", 260, 7200, 1, cluster, of_host, harmless, unguarded, image_and_secrets, create),
      row<CreateDisk>("create-disk", 3, 120, 4, node, of_host, harmless, guarded, machines, create),
      row<GrowDisk>("grow-disk", 3, 120, 2, node, of_host, harmless, guarded, machines, change),
      row<DeleteDisk>("delete-disk", 2, 120, 2, node, of_talos, member, guarded, machines, Verb::remove),
      row<CreateMachine>("create-machine", 8, 180, 4, node, of_host, harmless, guarded, machines, create),
      row<ResizeMachine>("resize-machine", 3, 120, 2, node, of_host, harmless, guarded, machines, change),
      row<ConfigureMachine>("configure-machine", 3, 120, 2, node, of_host, harmless, guarded, machines, change),
      row<StartMachine>("start-machine", 4, 120, 4, node, of_host, harmless, guarded, machines, change),
      row<StopMachine>("stop-machine", 20, 180, 2, node, of_talos, member, guarded, machines, change),
      row<DeleteMachine>("delete-machine", 3, 120, 2, node, of_talos, member, guarded, machines, Verb::remove),
      row<MarkBootstrapping>("mark-bootstrapping", 1, 60, 1, node, of_talos, membership, guarded, etcd_and_kubernetes,
                             change),
      row<MarkBootstrapped>("mark-bootstrapped", 1, 60, 4, node, of_host, harmless, guarded, etcd_and_kubernetes,
                            change),
      row<MarkBooted>("mark-booted", 1, 60, 4, node, of_host, harmless, unguarded, machines, change),
      row<SetProtection>("set-protection", 1, 60, 4, node, of_host, harmless, guarded, nodes, change),
      row<MarkAsleep>("mark-asleep", 2, 120, 1, cluster, of_talos, membership, guarded, machines, change),
      row<MarkAwake>("mark-awake", 2, 120, 1, cluster, of_host, harmless, unguarded, machines, change),
      row<ChangeToIso>("change-to-iso", 10, 180, 2, node, of_host, harmless, guarded, machines, change),
      row<EjectImages>("eject-images", 1, 60, 4, node, of_host, harmless, guarded, machines, change),
      row<AwaitAddress>("await-address", 20, 300, 4, node, of_host, harmless, unguarded, machines, wait));
}();

}  // namespace tbx

// The ops of Hyper-V for a cluster's own switch. The table at the end has one row for each; see op_traits.h.
#pragma once

#include <string>
#include <vector>

#include "engine/ops/op_traits.h"

namespace tbx {

struct CreateSwitch {
  std::string target;       ///< the cluster
  std::string switch_name;  ///< see own_switch_name()
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const CreateSwitch&) const = default;
};
/// Gives Windows a permanent address on the switch, so that it reaches the node addresses.
struct SetHostAddress {
  std::string target;
  std::string switch_name;
  std::string address;  ///< such as "10.77.5.1"
  int prefix_length = 0;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const SetHostAddress&) const = default;
};
struct DeleteSwitch {
  std::string target;
  std::string switch_name;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const DeleteSwitch&) const = default;
};
/// Adds a second card, even while the VM runs. The new card then uses DHCP, and the old one keeps the node address.
struct AddNetworkCard {
  std::string target;
  std::string machine_id;
  std::string mac;          ///< the new card's MAC address, in lower case with colons
  std::string switch_name;  ///< the switch that the file names
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const AddNetworkCard&) const = default;
};
/// Moves the cards with the node addresses to a switch, in quick succession: until all have moved, the nodes can't
/// reach one another.
struct ConnectNodes {
  std::string target;       ///< the cluster
  std::string switch_name;  ///< the cluster's own switch, or the one that the file names
  bool is_own = true;       ///< `switch_name` is the cluster's own switch
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const ConnectNodes&) const = default;
};

inline constexpr auto switch_ops = [] {
  using namespace op_columns;
  return op_table(
      System::hyperv,
      row<CreateSwitch>("create-switch", 3, 120, 1, cluster, of_host, harmless, guarded, machines, create),
      row<SetHostAddress>("set-host-address", 3, 120, 1, cluster, of_host, harmless, guarded, machines, change),
      row<DeleteSwitch>("delete-switch", 3, 120, 1, cluster, of_host, harmless, guarded, machines, Verb::remove),
      row<AddNetworkCard>("add-network-card", 3, 120, 4, node, of_host, harmless, guarded, machines, change),
      row<ConnectNodes>("connect-nodes", 10, 300, 1, cluster, of_host, harmless, guarded, machines, change));
}();

}  // namespace tbx

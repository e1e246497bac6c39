// Titles and steps of the actions on a cluster's own switch, as people read them.
#include "engine/ops/op_switch.h"

#include <fmt/format.h>

namespace tbx {

std::string CreateSwitch::describe() const { return fmt::format("create switch {}", switch_name); }
std::vector<std::string> CreateSwitch::steps() const {
  return {fmt::format("create the internal switch {}, which connects only this computer and the VMs of {}", switch_name,
                      target),
          "write into the notes of the switch which cluster it belongs to",
          "if the cluster already has VMs, connect their second network cards to the switch"};
}

std::string SetHostAddress::describe() const {
  return fmt::format("give the host the address {} on {}", address, switch_name);
}
std::vector<std::string> SetHostAddress::steps() const {
  return {"check that no other network of this computer uses the same subnet",
          fmt::format("turn DHCP off for this computer's network card on the switch {}", switch_name),
          fmt::format("give the card the address {}/{}, which Windows keeps when it restarts", address, prefix_length)};
}

std::string DeleteSwitch::describe() const { return fmt::format("delete switch {}", switch_name); }
std::vector<std::string> DeleteSwitch::steps() const {
  return {fmt::format("check in the notes of the switch {} that it belongs to {}, and that no VM is connected to it",
                      switch_name, target),
          "remove this computer's address on the switch, then the switch"};
}

std::string AddNetworkCard::describe() const { return fmt::format("add a network card to {}", target); }
std::vector<std::string> AddNetworkCard::steps() const {
  return {fmt::format("give the VM with the ID {} a second network card on the switch {}; the VM can keep running",
                      machine_id, switch_name),
          "write into the VM's notes, and into the file beside its disk, which network card is for which switch"};
}

std::string ConnectNodes::describe() const {
  return fmt::format("connect the nodes of {} to the switch {}", target, switch_name);
}
std::vector<std::string> ConnectNodes::steps() const {
  std::vector<std::string> steps{
      fmt::format("connect the network cards with the nodes' fixed addresses to the switch {}, one right after the "
                  "other; until all cards are connected, the nodes can't reach one another",
                  switch_name)};
  if (is_own) {
    steps.push_back(
        "check that this computer reaches each node at its fixed address; if not, connect all network cards to their "
        "former switch again");
  }
  return steps;
}

}  // namespace tbx

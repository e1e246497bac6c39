// Manages a cluster's own switch and the host's address on it, and moves nodes to that switch or back.
#include <chrono>
#include <map>
#include <string>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "engine/run/execute.h"
#include "providers/hyperv/mark_text.h"
#include "providers/hyperv/perform.h"
#include "providers/support/process/poll.h"

namespace tbx {

namespace {

/// Runs the script and drops all cached observations, because a change of the switch concerns every node.
Status change_switch(const HostWork& work, std::string_view script, const std::string& cluster,
                     nlohmann::json arguments) {
  Status changed = work.change(script, cluster, std::move(arguments));
  work.looks.forget();
  return changed;
}

Status connect_all(const HostWork& work, const ConnectNodes& op, bool is_own) {
  return change_switch(work, "switch-connect", op.target,
                       {{"isOwn", is_own}, {"switchName", work.context.spec.hyperv.switch_name}});
}

/// Returns the nodes whose Talos answers now. After the move, they have to answer at their node addresses.
std::map<std::string, std::string> answering_nodes(const HostWork& work) {
  const Observed& found = work.context.found;
  std::map<std::string, std::string> nodes;  // by node address
  for (const Machine& machine : found.host.machines) {
    if (machine.power == Power::running && !machine.dhcp_address.empty() &&
        is_ours(machine.mark, work.context.spec, found.credentials) &&
        work.looks.talos_answers_at(machine.dhcp_address)) {
      nodes.emplace(machine.mark.node_address, machine.name);
    }
  }
  return nodes;
}

/// Waits until the nodes answer at their node addresses. Real nodes answered two seconds after the change of switch.
Status await_there(const HostWork& work, const ConnectNodes& op, std::map<std::string, std::string> nodes) {
  const std::chrono::duration<double> patience(deadline_of(op, work.context) / 5);
  const auto end = std::chrono::steady_clock::now() + patience;
  return wait_until(work.stop, work.context.waiting_for, [&] {
    std::erase_if(nodes, [&](const auto& node) { return work.looks.talos_answers_at(node.first); });
    if (nodes.empty()) return it_is_so();
    const std::string silent = fmt::format("{} at {}", nodes.begin()->second, nodes.begin()->first);
    if (std::chrono::steady_clock::now() < end) return not_yet(fmt::format("waiting for an answer from {}", silent));
    return never(rolled_back(
        fmt::format("this computer did not reach {} on the switch {}, so all nodes are back on the switch {}", silent,
                    op.switch_name, work.context.spec.hyperv.switch_name),
        "Check that no VPN or firewall blocks this address, or set network.ownSwitch to false."));
  });
}

}  // namespace

Status perform(const HostWork& work, const ConnectNodes& op) {
  const auto nodes = op.is_own ? answering_nodes(work) : std::map<std::string, std::string>{};
  Status connected = connect_all(work, op, op.is_own);
  if (!connected) return connected;
  Status reached = await_there(work, op, nodes);
  // An interrupted run leaves the nodes where they are: the next apply finds them on either switch.
  if (reached || reached.error().kind == ErrorKind::cancelled) return reached;
  const Status back = connect_all(work, op, false);
  return back ? reached : back;
}

Status perform(const HostWork& work, const CreateSwitch& op) {
  Mark mark;
  mark.cluster = op.target;
  mark.cluster_id = work.cluster_id();
  mark.node = op.target;  // a mark without a node is not valid
  return change_switch(work, "switch-create", op.target, {{"mark", mark_text(mark)}});
}

Status perform(const HostWork& work, const SetHostAddress& op) {
  return change_switch(work, "switch-address", op.target, {{"address", op.address}, {"prefix", op.prefix_length}});
}

Status perform(const HostWork& work, const DeleteSwitch& op) {
  return change_switch(work, "switch-delete", op.target, nlohmann::json::object());
}

}  // namespace tbx

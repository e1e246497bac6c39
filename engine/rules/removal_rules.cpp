#include "engine/rules/removal_rules.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

// One apply ends the protection, and only the next one may delete the node. So no single edit of the file can delete
// something that is protected.

constexpr const char* switch_off_first =
    "First end the protection: set protect to false, take the name out of protectNodes, and run tbx apply. Then try "
    "again";

bool is_control_plane(const ClusterSpec& spec, const std::string& name) {
  const NodeSpec* node = wanted_node(spec, name);
  return node != nullptr && node->role == Role::control_plane;
}

}  // namespace

std::string way_to_let_go(const ClusterSpec& wanted, const std::string& node) {
  if (wanted_node(wanted, node) != nullptr) {
    return switch_off_first;
  }
  return fmt::format(
      "To delete it: {}",
      numbered_steps(
          {"put the node back into the cluster file without protection (protect: false, and not in protectNodes)",
           "run tbx apply", fmt::format("remove the node from the file again: tbx remove FILE {}", node),
           "run tbx apply"}));
}

Verdict not_protected(const Asked& asked, const std::string& node, const char* what) {
  if (!is_protected(asked.ours, node)) {
    note_passed(asked.passed, "protected",
                [&] { return fmt::format("neither the cluster file nor the VM's notes protect {}", node); });
    return std::nullopt;
  }
  return Refusal{"protected",
                 fmt::format("{} is protected: its {} stays. {}", node, what, way_to_let_go(asked.wanted, node))};
}

std::vector<RefusedRemoval> why_not_take_out(const Ownership& ours, const std::vector<std::string>& nodes) {
  const ClusterSpec& spec = ours.wanted();
  std::vector<std::string> control_planes;
  std::vector<std::string> kept;
  std::ranges::copy_if(nodes, std::back_inserter(control_planes),
                       [&](const std::string& node) { return is_control_plane(spec, node); });
  std::ranges::copy_if(nodes, std::back_inserter(kept),
                       [&](const std::string& node) { return is_protected(ours, node); });
  const auto all = std::ranges::count(spec.nodes, Role::control_plane, &NodeSpec::role);

  std::vector<RefusedRemoval> refused;
  if (!control_planes.empty() && all == std::ssize(control_planes)) {
    refused.push_back(
        {control_planes,
         {"last-control-plane", "no control plane would be left, and only tbx destroy removes the last one"}});
  }
  if (!kept.empty()) {
    refused.push_back({kept, {"protected", std::string("protected nodes are not deleted. ") + switch_off_first}});
  }
  return refused;
}

}  // namespace tbx

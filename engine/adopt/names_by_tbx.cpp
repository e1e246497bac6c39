// Chooses tbx's names for the nodes of a found cluster, whatever their VMs are called.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/adopt/adoption.h"

namespace tbx {

namespace {

constexpr std::string_view digits = "0123456789";

std::string name_of(const std::string& cluster, Role role, int number) {
  return fmt::format("{}-{}-{:02}", cluster, role == Role::control_plane ? "cp" : "worker", number);
}

/// Returns 2 for "worker-02". Returns 0 if the name ends in no number, or in one too long to be a node's number.
int number_at_end(const std::string& name) {
  const std::string number = name.substr(name.find_last_not_of(digits) + 1);
  constexpr std::size_t most_digits = 3;
  return number.empty() || number.size() > most_digits ? 0 : std::stoi(number);
}

/// The number in a node name of tbx's form, or 0 if the name has another form.
int number_by_tbx(const std::string& cluster, Role role, const std::string& name) {
  const std::string number = name.substr(name.find_last_not_of(digits) + 1);
  constexpr std::size_t most_digits = 5;
  const int told = number.empty() || number.size() > most_digits ? 0 : std::stoi(number);
  return name == name_of(cluster, role, told) ? told : 0;
}

}  // namespace

std::vector<int> numbers_by_tbx(const FoundCluster& cluster, Role role) {
  std::vector<const FoundNode*> nodes;
  for (const FoundNode& node : cluster.nodes) {
    if (node.role == role) nodes.push_back(&node);
  }
  std::vector<int> numbers(nodes.size());
  std::set<int> taken;
  const auto give = [&](const auto& number_for) {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      const int number = numbers[i] == 0 ? number_for(*nodes[i]) : 0;
      if (number != 0 && taken.insert(number).second) numbers[i] = number;
    }
  };
  give([&](const FoundNode& node) { return number_by_tbx(cluster.name, role, node.machine.mark.node); });
  give([&](const FoundNode& node) { return number_by_tbx(cluster.name, role, node.machine.name); });
  give([](const FoundNode& node) { return number_at_end(node.machine.name); });
  int free = 1;
  give([&](const FoundNode&) {
    while (taken.contains(free)) ++free;
    return free;
  });
  return numbers;
}

std::vector<std::string> names_by_tbx(const FoundCluster& cluster) {
  std::vector<std::string> names;
  for (const Role role : {Role::control_plane, Role::worker}) {
    for (const int number : numbers_by_tbx(cluster, role)) names.push_back(name_of(cluster.name, role, number));
  }
  return names;
}

bool is_named_like_a_node(const std::string& cluster, const std::string& machine) {
  return number_by_tbx(cluster, Role::control_plane, machine) != 0 ||
         number_by_tbx(cluster, Role::worker, machine) != 0;
}

}  // namespace tbx

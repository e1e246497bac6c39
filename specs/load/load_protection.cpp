#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "specs/did_you_mean.h"
#include "specs/load/load_steps.h"
#include "specs/names.h"

namespace tbx {
namespace {

/// The number at the end of the name, or 0 if there is none.
int number_in(std::string_view name) {
  const std::string_view digits = name.substr(name.find_last_not_of("0123456789") + 1);
  int number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return number;
}

/// The node that the user probably meant: one with the same number, even with other leading zeros. Empty if no node is
/// close enough.
std::string probable_node(const ClusterSpec& spec, std::string_view name) {
  std::vector<std::string> names;
  std::ranges::transform(spec.nodes, std::back_inserter(names), &NodeSpec::name);
  const int number = number_in(name);
  const auto others = std::ranges::stable_partition(names, [&](const auto& node) { return number_in(node) == number; });
  const std::string beginning = spec.name + "-";
  const std::string whole = lower_case(name).starts_with(beginning) ? std::string(name) : beginning + std::string(name);
  if (const auto nearest = nearest_word(whole, names)) return *nearest;
  const bool is_only_one = others.begin() - names.begin() == 1;
  return is_only_one ? names.front() : "";
}

/// The names of all pools in the file, including pools without nodes.
std::vector<std::string> pools_in(const Field& keys) {
  std::vector<std::string> pools{"cp"};
  const Field workers = member(keys, "workers");
  const bool is_list = workers && workers.value->is_array();
  if (!is_list) pools.emplace_back("worker");
  for (const Field& pool : is_list ? children(workers) : std::vector<Field>()) {
    pools.push_back(text_of(member(pool, "name")).value_or("worker"));
  }
  return pools;
}

/// Whether a node may have had this name before the count was lowered.
bool may_have_been(const std::string& cluster, const std::vector<std::string>& pools, const std::string& name) {
  const int number = number_in(name);
  return number > 0 && std::ranges::any_of(pools, [&](const std::string& pool) {
           return name == fmt::format("{}-{}-{:02}", cluster, pool, number);
         });
}

void check_name(Loading& loading, const std::vector<std::string>& pools, const Field& node, const std::string& name) {
  const ClusterSpec& spec = loading.spec;
  if (std::ranges::find(spec.nodes, name, &NodeSpec::name) != spec.nodes.end()) return;
  const std::string meant = may_have_been(spec.name, pools, name) ? "" : probable_node(spec, name);
  const std::string hint = meant.empty() ? "" : fmt::format(". Did you mean {}?", in_quotes(meant));
  const std::string beginning = spec.name + "-";
  if (!is_dns_label(name) || !name.starts_with(beginning)) {
    complain(loading, node.path,
             fmt::format("{} is not a node of this cluster, whose node names begin with {}{}", in_quotes(name),
                         in_quotes(beginning), hint));
    return;
  }
  warn(loading, node.path,
       fmt::format(
           "the file has no node {}, so this entry has no effect unless the host still has a VM with that name{}",
           in_quotes(name), hint));
}

}  // namespace

void load_protected_nodes(Loading& loading, const Field& spec) {
  const std::vector<std::string> pools = pools_in(spec);
  std::vector<std::string>& wanted = loading.spec.protected_nodes;
  for (const Field& node : children(member(spec, "protectNodes"))) {
    const auto name = text_of(node);
    if (!name) continue;
    check_name(loading, pools, node, *name);
    wanted.push_back(*name);
  }
  std::ranges::sort(wanted);
  const auto repeated = std::ranges::unique(wanted);
  wanted.erase(repeated.begin(), repeated.end());
}

}  // namespace tbx

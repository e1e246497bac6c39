#include "engine/configs/wanted_configs.h"

#include <algorithm>

#include <fmt/format.h>

#include "specs/base/json_text.h"

namespace tbx {

namespace {

std::string card_of(const std::string& mac) { return fmt::format("machine.network.interfaces[{}]", mac); }

/// The leaves of one node's card, under the name of another's.
void move_card(WantedConfigs::Config& config, const std::string& from, const std::string& to) {
  const std::string old_card = card_of(from);
  const std::string new_card = card_of(to);
  std::vector<std::string> paths;
  for (auto leaf = config.lower_bound(old_card); leaf != config.end() && leaf->first.starts_with(old_card); ++leaf) {
    paths.push_back(leaf->first);
  }
  for (const std::string& path : paths) {
    auto leaf = config.extract(path);
    leaf.key() = new_card + path.substr(old_card.size());
    config.insert(std::move(leaf));
  }
  config[new_card + ".deviceSelector.hardwareAddr"] = json_text(to);
}

/// All cards of one node, as another has them.
void move_cards(WantedConfigs::Config& config, const NodeNetwork& network, const NodeAddress& from,
                const NodeAddress& to) {
  move_card(config, from.mac, to.mac);
  if (!to.own_mac.empty()) move_card(config, from.own_mac, to.own_mac);
  const std::string with_address = card_of(to.own_mac.empty() ? to.mac : to.own_mac);
  config[with_address + ".addresses"] = fmt::format("[\"{}/{}\"]", to.address, network.prefix_length);
}

}  // namespace

WantedConfigs::Config WantedConfigs::of(const NodeSpec& node, const std::string& talos_version) {
  facts_.talos_version = talos_version;
  const NodeAddress& own = facts_.network.nodes.at(node.name);
  const bool has_address = !facts_.network.subnet.empty() && !own.address.empty();
  // A patch may speak of just this node's card.
  const bool is_special = std::ranges::any_of(
      node.patches, [](const std::string& patch) { return patch.find("hardwareAddr") != std::string::npos; });
  if (is_special) {
    return wanted_config(wanted_, node, facts_);
  }
  const int cards = !has_address ? 0 : own.own_mac.empty() ? 1 : 2;
  auto [place, is_new] = merged_.try_emplace({node.role, node.schedulable, cards, talos_version, node.patches});
  Merged& merged = place->second;
  if (is_new) {
    merged = {&node, wanted_config(wanted_, node, facts_)};
  }
  Config config = merged.config;
  if (merged.node != &node) {
    config["HostnameConfig.hostname"] = json_text(host_name_of(facts_.network, node.name));
    if (has_address) {
      move_cards(config, facts_.network, facts_.network.nodes.at(merged.node->name), own);
    }
  }
  return config;
}

}  // namespace tbx

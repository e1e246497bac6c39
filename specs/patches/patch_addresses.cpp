// Warns if a patch gives several nodes the same address or the same WireGuard key.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "specs/patches/patch_rules.h"

namespace tbx {
namespace {

using nlohmann::json;

/// Documents of Talos 1.12 that set the addresses of a network card. DummyLinkConfig is left out, because its addresses
/// are often shared on purpose.
constexpr std::array<std::string_view, 5> kinds_with_addresses{"LinkConfig", "BondConfig", "BridgeConfig", "VLANConfig",
                                                               "WireguardConfig"};

/// Whether the settings can't clash: a card that is selected by its MAC address is in one node only, and addresses of
/// lo or a dummy are shared on purpose.
bool is_on_one_node(const json& card) {
  const json selector = card.value("deviceSelector", json::object());
  const json name = card.value("interface", json());
  return (selector.is_object() && (selector.contains("hardwareAddr") || selector.contains("permanentAddr"))) ||
         name == "lo" || card.value("dummy", json()) == true;
}

class AddressCheck {
 public:
  AddressCheck(Loading& loading, const Patch& patch, std::size_t node_count)
      : loading_(loading), patch_(patch), node_count_(node_count) {}

  void check_card(const json& card, const std::string& path) {
    if (!card.is_object() || is_on_one_node(card)) return;
    check_text(card.value("cidr", json()), path + "/cidr");
    check_list(card.value("addresses", json()), path + "/addresses");
    check_cards(card.value("vlans", json()), path + "/vlans");
    check_key(card, path);
    check_key(card.value("wireguard", json()), path + "/wireguard");
  }

  /// The kubelet's address, if it is set directly and not chosen from a subnet.
  void check_node_ip() {
    const json::json_pointer place("/machine/kubelet/extraArgs/node-ip");
    if (patch_.value.contains(place)) check_text(patch_.value[place], place.to_string());
  }

  void check_cards(const json& cards, const std::string& path) {
    if (!cards.is_array()) return;
    for (std::size_t i = 0; i < cards.size(); ++i) check_card(cards[i], fmt::format("{}/{}", path, i));
  }

 private:
  void check_list(const json& addresses, const std::string& path) {
    if (!addresses.is_array()) return;
    for (std::size_t i = 0; i < addresses.size(); ++i) {
      const json& item = addresses[i];
      check_text(item.is_object() ? item.value("address", json()) : item, fmt::format("{}/{}", path, i));
    }
  }

  void check_key(const json& card, const std::string& path) {
    if (!card.is_object() || !card.contains("privateKey")) return;
    complain_about(loading_, patch_, path + "/privateKey",
                   fmt::format("{} nodes would share this private key, and WireGuard would take them for a single "
                               "peer: put the patch into a pool with one node",
                               node_count_),
                   Problem::warning);
  }

  void check_text(const json& address, const std::string& path) {
    if (!address.is_string()) return;
    complain_about(loading_, patch_, path,
                   fmt::format("{} nodes would get the same address, {}: put the patch into a pool with one node, or "
                               "select the network card by deviceSelector.hardwareAddr",
                               node_count_, address.get<std::string>()),
                   Problem::warning);
  }

  Loading& loading_;
  const Patch& patch_;
  std::size_t node_count_;
};

}  // namespace

void check_addresses(Loading& loading, const Patch& patch, std::size_t node_count) {
  if (node_count < 2) return;
  AddressCheck check(loading, patch, node_count);
  const json kind = patch.value.value("kind", json());
  if (kind.is_string()) {
    if (std::ranges::count(kinds_with_addresses, kind.get<std::string>()) > 0) check.check_card(patch.value, "");
    return;
  }
  check.check_node_ip();
  const json::json_pointer cards("/machine/network/interfaces");
  if (patch.value.contains(cards)) check.check_cards(patch.value[cards], cards.to_string());
}

}  // namespace tbx

#include "engine/facts/pod_network.h"

#include <algorithm>

#include "engine/facts/ownership.h"
#include "specs/addons/catalogue.h"
#include "specs/base/json_text.h"

namespace tbx {

bool has_network_of_talos(const ClusterSpec& wanted, const Observed& found) {
  const Ownership ours(wanted, found);
  const auto begins_one = [&](const auto& node) {
    const auto& [name, talos] = node;
    if (talos.config.empty() || !is_control_plane(ours, name)) {
      return false;
    }
    const auto network = talos.config.find("cluster.network.cni.name");
    return network == talos.config.end() || network->second != json_text("none");
  };
  // A patch may name one network while an addon provides another. The pods use the one that is installed.
  const auto is_network = [](const Release& release) { return release.ours && is_cni_chart(release.chart); };
  return !found.kubernetes.nodes.empty() && std::ranges::any_of(found.talos, begins_one) &&
         std::ranges::none_of(found.helm.releases, is_network);
}

}  // namespace tbx

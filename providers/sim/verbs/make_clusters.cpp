// The verbs of `tbx world` for clusters that scripts made.
#include <algorithm>
#include <optional>
#include <sstream>

#include <fmt/format.h>

#include "providers/sim/systems/script_made.h"
#include "providers/sim/systems/script_remains.h"
#include "providers/sim/verbs/disturbances.h"
#include "specs/base/text_layout.h"
#include "specs/names.h"

namespace tbx::sim {

namespace {

constexpr int most_nodes = 99;

using Names = std::vector<std::string>;

/// Returns the VM names for a count ("workers=2"), numbered as scripts do, or for a list
/// ("workers=k8s-worker-a,old-one"). The result is empty if the word has another key or an invalid value.
std::optional<Names> machines_in(const std::string& word, std::string_view key, const std::string& usual, int fewest) {
  if (!word.starts_with(key)) return std::nullopt;
  std::string rest = word.substr(key.size());
  if (rest.empty()) return std::nullopt;
  Names names;
  if (rest.find_first_not_of("0123456789") == std::string::npos) {
    const int count = rest.size() > 2 ? -1 : std::stoi(rest);
    if (count < fewest || count > most_nodes) return std::nullopt;
    for (int i = 1; i <= count; ++i) names.push_back(fmt::format("{}-{:02}", usual, i));
    return names;
  }
  std::istringstream list(rest);
  for (std::string name; std::getline(list, name, ',');) {
    // All disks lie in one folder, so each VM needs its own name.
    if (name.empty() || std::ranges::find(names, name) != names.end()) return std::nullopt;
    names.push_back(name);
  }
  return names;
}

Status take(const std::string& word, ScriptMade& wish) {
  if (auto control_planes = machines_in(word, "control-planes=", wish.cluster + "-cp", 1)) {
    wish.control_planes = *std::move(control_planes);
  } else if (auto workers = machines_in(word, "workers=", wish.cluster + "-worker", 0)) {
    wish.workers = *std::move(workers);
  } else if (word == "--cilium") {
    wish.has_cilium = true;
  } else if (word == "--traefik" || word == "--node-port") {
    wish.ingress = word == "--traefik" ? ScriptIngress::load_balancer : ScriptIngress::node_port;
  } else {
    return failure(ErrorKind::rejected,
                   fmt::format("\"{}\" is not known: write for example control-planes=3 workers=2 --cilium", word));
  }
  return {};
}

}  // namespace

Result<std::string> make_cluster_by_scripts(LiveWorld& live, std::span<const std::string> arguments) {
  ScriptMade wish{
      .cluster = arguments[0], .control_planes = {arguments[0] + "-cp-01"}, .workers = {arguments[0] + "-worker-01"}};
  if (!is_dns_label(wish.cluster)) {
    return failure(ErrorKind::rejected, fmt::format("\"{}\" can't be the name of a cluster", arguments[0]));
  }
  for (const std::string& word : arguments.subspan(1)) {
    if (Status taken = take(word, wish); !taken) return tl::unexpected(taken.error());
  }
  if (Status made = make_script_cluster(live, wish); !made) return tl::unexpected(made.error());
  const auto count = wish.control_planes.size() + wish.workers.size();
  return fmt::format("the cluster {} runs in {} that tbx did not make", wish.cluster, counted(count, "VM"));
}

Result<std::string> clean_up(LiveWorld& live, std::span<const std::string> arguments) {
  const int count = clean_up_remains(live, arguments[0]);
  if (count == 0) {
    return failure(ErrorKind::rejected, fmt::format("there is nothing to clean up: the cluster {} has no dead etcd "
                                                    "members, Nodes, disks or lines in the hosts file",
                                                    arguments[0]));
  }
  return fmt::format("removed {} of the script-made cluster {}", counted(static_cast<std::size_t>(count), "leftover"),
                     arguments[0]);
}

}  // namespace tbx::sim

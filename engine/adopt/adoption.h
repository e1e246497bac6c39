// What it would take to manage a found cluster with tbx: its file, what stands in the way, and the first plan.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/adopt/found_cluster.h"
#include "engine/adopt/own_settings.h"
#include "engine/facts/observed.h"
#include "engine/plan/plan.h"
#include "engine/rules/asked.h"

namespace tbx {

struct Adoption {
  std::string file;                ///< a cluster.yaml that says what runs
  std::vector<Refusal> obstacles;  ///< each with its way out
  std::optional<Plan> first_plan;  ///< empty: the file can't be read, and an obstacle says why
};

/// Pure, like make_plan. `host`: the look that found the cluster.
Adoption adoption_of(const FoundCluster& cluster, const HostState& host);

/// What tbx calls the nodes, in the order of `cluster.nodes`. Their VMs keep the names that they have in Hyper-V.
std::vector<std::string> names_by_tbx(const FoundCluster& cluster);

/// The numbers in these names, of the nodes of one role. Each node keeps the one that its VM's name ends in, if it can.
std::vector<int> numbers_by_tbx(const FoundCluster& cluster, Role role);

/// Whether tbx could give this name to a node of the cluster.
bool is_named_like_a_node(const std::string& cluster, const std::string& machine);

/// It begins with `protect: true`, names the versions that run, and holds no secret.
std::string file_of(const FoundCluster& cluster, const SharedSettings& settings = {});

/// Of the file: the network that somebody installed in place of Talos' own, as a patch (null: none), or the remark that
/// it is Talos' own. Without the patch tbx would have Talos bring Flannel back.
nlohmann::json network_patch(const FoundCluster& cluster);
std::string network_remark(const FoundCluster& cluster);
/// Where the control planes disagree, the cluster may have two networks.
std::optional<Refusal> why_not_keep_network(const FoundCluster& cluster);

/// What can be told without the file.
std::vector<Refusal> why_not_adopt(const FoundCluster& cluster, const HostState& host);

/// What a look will find when the cluster is taken over. `wanted`: the file.
Observed as_if_adopted(const FoundCluster& cluster, const HostState& host, const ClusterSpec& wanted);

}  // namespace tbx

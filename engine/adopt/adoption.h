// Works out what tbx needs to manage a found cluster: a cluster file, the obstacles, and the first plan.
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
  std::string file;                ///< the text of a cluster.yaml that describes the running cluster
  std::vector<Refusal> obstacles;  ///< each obstacle says how to remove it
  std::optional<Plan> first_plan;  ///< empty if `file` does not load; an obstacle then says why
};

/// Works out the adoption. `host` is the host's state when tbx found the cluster. Pure, like make_plan().
Adoption adoption_of(const FoundCluster& cluster, const HostState& host);

/// The names that tbx gives the nodes, in the order of `cluster.nodes`. The VMs keep their names in Hyper-V.
std::vector<std::string> names_by_tbx(const FoundCluster& cluster);

/// The numbers in the names of one role's nodes. If possible, a node keeps the number at the end of its VM's name.
std::vector<int> numbers_by_tbx(const FoundCluster& cluster, Role role);

/// Whether tbx could give this name to a node of the cluster.
bool is_named_like_a_node(const std::string& cluster, const std::string& machine);

/// Writes the cluster file. The file begins with `protect: true`, names the running versions, and holds no secret.
std::string file_of(const FoundCluster& cluster, const SharedSettings& settings = {});

/// Returns the patch that keeps a custom pod network; without it, an apply would make Talos install Flannel again. If
/// the cluster uses Talos' default network, the patch is null, and network_remark() returns a YAML comment that says
/// so.
nlohmann::json network_patch(const FoundCluster& cluster);
std::string network_remark(const FoundCluster& cluster);
/// Refuses if the control planes name different pod networks, because the cluster may then run two.
std::optional<Refusal> why_not_keep_network(const FoundCluster& cluster);

/// The obstacles that tbx can find without the cluster file.
std::vector<Refusal> why_not_adopt(const FoundCluster& cluster, const HostState& host);

/// Predicts the facts that tbx will observe after the adoption. `wanted` is the loaded cluster file.
Observed as_if_adopted(const FoundCluster& cluster, const HostState& host, const ClusterSpec& wanted);

}  // namespace tbx

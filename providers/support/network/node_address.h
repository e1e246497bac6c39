// Which of the addresses that the host knows for a VM's card is its node's own.
#pragma once

#include <functional>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "engine/facts/observed.h"
#include "specs/cluster_spec.h"

namespace tbx {

inline constexpr int talos_port = 50000;

/// Of these addresses, those at which Talos answers. Once `stop` is requested, it returns soon, and may miss some.
using WhereTalosAnswers =
    std::function<std::set<std::string>(const std::vector<std::string>& addresses, const std::stop_token& stop)>;

/// By a connection to Talos' port: all at once, for a second at most.
std::set<std::string> where_talos_answers(const std::vector<std::string>& addresses, const std::stop_token& stop = {});

/// Chooses each VM's `dhcp_address` among its `addresses`, which are in the order of trust. A node's card also answers
/// for the services that MetalLB shows there, and for a virtual address of the control planes; and old leases stay
/// known for a while. So Talos is asked where several are left, or none but one of a service. What is known of the
/// cluster's services is taken from `spec` and `found`. Takes what belongs to the cluster's VMs out of the host's
/// neighbours.
void choose_node_addresses(const ClusterSpec& spec, const Observed& found, const WhereTalosAnswers& where,
                           HostState& host, const std::stop_token& stop = {});

}  // namespace tbx

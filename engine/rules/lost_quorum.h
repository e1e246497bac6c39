// Explains an etcd that has lost its quorum, which tbx can't repair by itself.
#pragma once

#include <string>
#include <string_view>

#include "engine/rules/asked.h"

namespace tbx {

/// The facts as a phrase, such as "has lost its quorum: 1 of 3 known control planes runs, and electing a leader needs
/// 2; off: lab-cp-02, lab-cp-03".
std::string lost_quorum_facts(const Asked& asked);

/// Whether enough control planes run to elect a leader. An etcd that is starting or has slow disks briefly has none.
bool may_elect_a_leader(const Asked& asked);

/// The facts of lost_quorum_facts() as a sentence, followed by advice.
std::string lost_quorum_text(const Asked& asked);

/// Explains why the members lost one another when network.nodeSubnet is none, and gives advice.
std::string moved_addresses_text(const Asked& asked);

/// A control plane that still has etcd's data.
struct Survivor {
  std::string node;     ///< empty if no control plane has the data
  std::string address;  ///< for talosctl's -n
};

/// For a cluster that has lost its quorum or its data, explains how to restore a snapshot and how to start over.
/// Source: Talos docs, "Disaster Recovery".
std::string recovery_advice(const ClusterSpec& wanted, const Survivor& survivor = {});

/// The start of a talosctl command for one node, for the user to copy: "talosctl --talosconfig … -n ADDRESS".
std::string talosctl_for(const ClusterSpec& wanted, std::string_view address = "ADDRESS");

}  // namespace tbx

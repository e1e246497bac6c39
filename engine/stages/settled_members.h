// Predicts etcd's membership at the end of the plan.
#pragma once

#include <string>

#include "engine/stages/planning.h"

namespace tbx {

/// Returns null if the file names no such node.
const NodePlan* node_named(const Nodes& nodes, const std::string& name);

/// Whether the disk is ours and a VM has booted from it. False for null.
bool holds_our_data(const Planning& planning, const Disk* disk);

/// Whether the node's disk probably holds etcd's data: a VM has booted from it, and Talos does not report it missing.
bool has_data(const Planning& planning, const std::string& node);

/// Whether the node is a member with data that is off or still booting, so that it may restore etcd's quorum. While the
/// members can't be listed, every node with data may be a member.
bool wakes_up(const Planning& planning, const std::string& node);

/// Fills in `membership.settled`, and decides whether joins come last or departures first. Pre: the rest of
/// `membership` is decided.
void settle(const Planning& planning, const Foundation& base, const Nodes& nodes, Membership& membership);

}  // namespace tbx

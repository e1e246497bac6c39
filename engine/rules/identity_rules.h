// Checks that a VM or a Talos is the one that the plan means, and belongs to this cluster. policy_*.cpp call these
// rules.
#pragma once

#include <string>

#include "engine/ops/op_adopt.h"
#include "engine/rules/asked.h"

namespace tbx {

/// Rule unknown-is-not-absent: Hyper-V must have answered.
Verdict host_must_be_known(const Asked& asked);

/// Rule identity: if two VMs have the same name and mark, nobody can tell the node from its copy.
Verdict not_copied(const Asked& asked, const std::string& node);

/// Rules not-ours and identity: the VM of this name must be ours, and must have `machine_id` unless that is empty.
Verdict machine_is_the_planned_one(const Asked& asked, const std::string& node, const std::string& machine_id);

/// Rule identity: the Talos that answers under the node's name must run on the node's VM.
Verdict talos_is_of_the_machine(const Asked& asked, const std::string& node);

/// Rules identity and not-ours: a VM to take over must still be the one that tbx found, and no other cluster's.
Verdict why_not_take_over(const Asked& asked, const AdoptMachine& op);

/// Rule identity: a VM that tbx made had no earlier owner, so it can't be given back.
Verdict why_not_give_back(const Asked& asked, const ReleaseMachine& op);

}  // namespace tbx

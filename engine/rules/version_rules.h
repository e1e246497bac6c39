// Checks that versions of Talos and Kubernetes work together. The policy_*.cpp files call these rules.
#pragma once

#include "engine/ops/op.h"
#include "engine/rules/asked.h"

namespace tbx {

/// Rules version-skew and downgrade: a new node must get versions that work with those the cluster runs.
Verdict why_version_does_not_fit(const Asked& asked, const ApplyConfig& op);

/// Rules version-skew and one-disruption: all nodes must run, and their Talos must support the new Kubernetes. An
/// upgrade can't be undone, and it stops halfway at a node that does not answer.
Verdict why_not_upgrade_kubernetes(const Asked& asked, const UpgradeKubernetes& op);

}  // namespace tbx

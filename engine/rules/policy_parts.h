// The checks for the ops of each system, which policy.cpp combines. Other code includes policy.h.
#pragma once

#include "engine/ops/op.h"
#include "engine/rules/asked.h"

namespace tbx {

// Pre: the op belongs to the system that the function names.
Verdict check_hyperv_op(const Asked& asked, const Op& op);
Verdict check_talos_op(const Asked& asked, const Op& op);
Verdict check_kubernetes_op(const Asked& asked, const Op& op);
Verdict check_helm_op(const Asked& asked, const Op& op);
Verdict check_access_op(const Asked& asked, const Op& op);

/// Only unguarded ops get this default, so a guarded op without a rule of its own does not compile.
template <class Kind>
  requires(traits_of<Kind>().guard == Guard::unguarded)
Verdict check(const Asked&, const Kind&) {
  return std::nullopt;
}

}  // namespace tbx

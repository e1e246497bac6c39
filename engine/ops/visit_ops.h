// Dispatches an op of one system to the function for its kind.
#pragma once

#include "engine/ops/op.h"
#include "specs/base/assertion.h"

namespace tbx {

/// Calls `visit` with the op as its own type. This compiles only if `visit` takes every op of the system. Pre: the op
/// belongs to the system.
template <System system, class Answer, class Visit>
Answer visit_ops_of(const Op& op, const Visit& visit) {
  return std::visit(
      [&]<class Kind>(const Kind& each) -> Answer {
        if constexpr (traits_of<Kind>().system == system) {
          return visit(each);
        } else {
          TBX_ASSERT(false, "an action was sent to the wrong system");
          return {};
        }
      },
      op);
}

}  // namespace tbx

// Drops the expired entries of `accept`, the fields that the file leaves to somebody else, such as an autoscaler.
#pragma once

#include <string_view>

#include "specs/cluster_spec.h"

namespace tbx {

/// Removes the accepted fields whose last day is before `today`, such as "2026-12-24". An empty `today` removes none.
void leave_out_ended(std::string_view today, ClusterSpec& spec);

}  // namespace tbx

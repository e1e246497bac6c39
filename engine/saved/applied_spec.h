// The cluster's file as tbx applied it last. With it, `tbx drift` tells what somebody changed in the cluster from what
// somebody wrote into the file since.
#pragma once

#include <string>
#include <string_view>

#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// `spec`: masked.
std::string applied_spec_to_json(const ClusterSpec& spec);

/// The error says what is wrong with the text; `file` names it.
Result<ClusterSpec> applied_spec_from_json(std::string_view text, std::string_view file);

}  // namespace tbx

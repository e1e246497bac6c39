// Stores the cluster file as tbx last applied it. `tbx drift` uses it to tell changes in the cluster from later edits
// of the file.
#pragma once

#include <string>
#include <string_view>

#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Pre: the secrets in `spec` are masked.
std::string applied_spec_to_json(const ClusterSpec& spec);

/// The error says what is wrong with the text, and names `file`.
Result<ClusterSpec> applied_spec_from_json(std::string_view text, std::string_view file);

}  // namespace tbx

// A Helm upgrade reverts what somebody else has changed. This file keeps the changes that the cluster file accepts.
#pragma once

#include <string>
#include <vector>

#include "providers/helm/release_work.h"
#include "providers/helm/tool/carried_numbers.h"
#include "providers/support/files/private_work_folder.h"

namespace tbx {

/// The arguments and variables that make Helm pass the manifest through tbx.
struct PostRenderer {
  std::vector<std::string> arguments = {};
  ToolEnvironment environment = {};
};

/// Returns the live values of this release's fields that the cluster file accepts. Errors come from the API.
Result<std::vector<CarriedNumber>> numbers_to_carry(const ReleaseWork& work, const ReleaseRecord& record);

/// Returns a post-renderer that keeps the accepted fields at their live values, or an empty one if there are none. Helm
/// 3 calls any program, but Helm 4 calls only plugins, so this function writes a plugin into `folder`. An API error
/// fails the call, since the upgrade would otherwise revert the numbers.
Result<PostRenderer> post_renderer(const ReleaseWork& work, const ReleaseRecord& record, HelmVersion version,
                                   const PrivateWorkFolder& folder);

}  // namespace tbx

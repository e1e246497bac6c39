// An upgrade sets back what somebody else has changed. What the file accepts is carried over instead.
#pragma once

#include <string>
#include <vector>

#include "providers/helm/release_work.h"
#include "providers/helm/tool/carried_numbers.h"
#include "providers/support/files/private_work_folder.h"

namespace tbx {

/// How Helm is told to call tbx for the manifest.
struct PostRenderer {
  std::vector<std::string> arguments = {};
  ToolEnvironment environment = {};
};

/// What the file accepts of this release, as it lives now. Errors: what the API says.
Result<std::vector<CarriedNumber>> numbers_to_carry(const ReleaseWork& work, const ReleaseRecord& record);

/// For what the file accepts of this release, as it lives now; empty where there is nothing to carry. Helm 3 calls any
/// program; Helm 4 calls plugins alone, so one is written into `folder`. Errors: what the API says, since without an
/// answer the upgrade would set the numbers back.
Result<PostRenderer> post_renderer(const ReleaseWork& work, const ReleaseRecord& record, HelmVersion version,
                                   const PrivateWorkFolder& folder);

}  // namespace tbx

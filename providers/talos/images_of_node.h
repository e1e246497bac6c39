// The callback that tells the Talos provider which images a node should pull early.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "engine/run/provider.h"

namespace tbx {

/// Returns the op's container images, largest first, without those that can't be determined. The function is empty if
/// no source of image names exists.
using ImagesOfNode =
    std::function<std::vector<std::string>(const PullImages& op, const ApplyContext& context, std::stop_token stop)>;

}  // namespace tbx

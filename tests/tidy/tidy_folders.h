// Which folder may include which.
#pragma once

#include <string_view>

namespace tbx::tidy {

/// The folder that needs a README for this path: "specs", "engine", "providers/sim", "cli", "tests", or the first
/// folder of another path.
std::string_view layer_of(std::string_view path);

/// Whether the layer is one of ours.
bool is_known_layer(std::string_view layer);

/// Whether the file `from` may include the file `to`: paths relative to the root.
bool may_include(std::string_view from, std::string_view to);

}  // namespace tbx::tidy

// Which folder may include which: the arrows between the layers, and between the rooms of one layer.
#pragma once

#include <string_view>

namespace tbx::tidy {

/// "specs", "engine", "providers", "providers/sim", "cli", "tests", or the first folder of another path.
std::string_view layer_of(std::string_view path);

/// Whether the layer is one of ours.
bool is_known_layer(std::string_view layer);

/// Whether the file `from` may include the file `to`: paths relative to the root.
bool may_include(std::string_view from, std::string_view to);

}  // namespace tbx::tidy

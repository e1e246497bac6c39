// Builds the `Outside` for a command in which at least one system is real.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "cli/wiring/wire.h"
#include "providers/sim/world/world_file.h"

namespace tbx {

/// If `world` is set, it simulates the systems that `sim` names. Real tools observe and change all other systems.
std::unique_ptr<Outside> make_real_outside(std::optional<sim::WorldFile> world, const SimArguments& sim,
                                           const ClusterSpec& spec, const std::filesystem::path& folder,
                                           const std::string& command);

}  // namespace tbx

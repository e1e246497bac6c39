// The outside where at least one system is real.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "cli/wiring/wire.h"
#include "providers/sim/world/world_file.h"

namespace tbx {

/// `world`: where a part of the systems is simulated, those that `sim` names; the others are asked and changed by their
/// own tools.
std::unique_ptr<Outside> make_real_outside(std::optional<sim::WorldFile> world, const SimArguments& sim,
                                           const ClusterSpec& spec, const std::filesystem::path& folder,
                                           const std::string& command);

}  // namespace tbx

// A patch laid over a machine config by Talos' own rules.
// Source: Talos 1.12, pkg/machinery/config: merge, configpatcher, and the decoder of `$patch: delete`.
#pragma once

#include <nlohmann/json.hpp>
#include <vector>

namespace tbx {

/// Merges one document of a patch into the documents of a config. Lists grow, but for those that Talos replaces or
/// merges item by item; an empty text and a zero change nothing.
///
/// `$patch: delete` comes first, wherever it stands. Talos stops at one that finds nothing, which a patch for several
/// kinds of nodes can't help: it is taken out of `patch`, which is null when nothing else was in it.
void merge_config_patch(std::vector<nlohmann::json>& config, nlohmann::json& patch);

}  // namespace tbx

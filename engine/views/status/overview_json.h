// Writes an overview as the JSON document of `tbx status --format json`.
#pragma once

#include <string>

#include "engine/views/status/overview.h"

namespace tbx {

/// The document follows schemas/status.schema.json.
std::string overview_to_json(const Overview& overview);

}  // namespace tbx

// What scripts left behind, with the commands that remove it.
#pragma once

#include <string>

#include "engine/adopt/left_behind.h"
#include "specs/base/text_layout.h"

namespace tbx {

/// Empty where nothing was left. Long commands go on in the next line, so that PowerShell takes them as they are
/// copied.
std::string left_behind_text(const LeftBehinds& left, const TextStyle& style);

}  // namespace tbx

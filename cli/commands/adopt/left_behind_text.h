// Lists what the scripts that made a cluster left behind, with the commands that remove it.
#pragma once

#include <string>

#include "engine/adopt/left_behind.h"
#include "specs/base/text_layout.h"

namespace tbx {

/// The text is empty if nothing was left behind. Long commands wrap with a backtick, so that they can be pasted into
/// PowerShell.
std::string left_behind_text(const LeftBehinds& left, const TextStyle& style);

}  // namespace tbx

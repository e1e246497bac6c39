// Pages of docs/ that are built into the binary.
#pragma once

#include "specs/embedded.h"

namespace tbx {

/// Holds only docs/safety-rules.md, which has a section for each rule.
std::span<const EmbeddedFile> embedded_pages();

}  // namespace tbx

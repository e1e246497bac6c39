// Extracts the part of a chart's template that does not depend on the values.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

/// Drops conditions, loops and definitions, and replaces other expressions with the text `x`. The result is usually
/// YAML.
std::string unconditional_part(std::string_view chart_template);

}  // namespace tbx

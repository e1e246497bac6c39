// Detects variables that other programs would fill in. tbx passes them on unchanged, which is worth a warning.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tbx {

struct Placeholder {
  std::string text;  ///< as written: `${NAME}`, `$NAME`, `$env:NAME` or `%NAME%`
  std::string name;  ///< the variable's name
};

/// Finds a variable that the user seems to expect tbx to fill in. Scripts, queries and dashboards have their own
/// variables, and passwords contain dollar signs. So `${NAME}` counts only as the whole value, or in capitals within a
/// one-line value; the other forms count only as the whole value. `is_item` marks a list item, such as a container's
/// argument, where a shell may fill in `$NAME`.
std::optional<Placeholder> placeholder_in(std::string_view value, bool is_item);

}  // namespace tbx

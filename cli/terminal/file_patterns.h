// Expands patterns such as clusters/*/cluster.yaml, because Windows shells pass them on unexpanded.
#pragma once

#include <string>
#include <vector>

namespace tbx {

/// Returns the matching files, sorted. `*` matches any text and `?` any character, within one part of the path. A
/// pattern without a match is returned as a name, so that the error shows it.
std::vector<std::string> files_named(const std::string& pattern);

}  // namespace tbx

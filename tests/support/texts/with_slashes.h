// tbx prints paths with the system's separators, but tests expect those of Linux.
#pragma once

#include <string>

namespace tbx::test {

/// "home\_out\lab" -> "home/_out/lab". A doubled backslash, as in JSON, also becomes one slash.
inline std::string with_slashes(const std::string& text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\') {
      result += text[i];
      continue;
    }
    result += '/';
    if (i + 1 < text.size() && text[i + 1] == '\\') ++i;
  }
  return result;
}

}  // namespace tbx::test

// Finds all matches of a regular expression in a text.
#pragma once

#include <regex>
#include <string>
#include <vector>

namespace tbx::test {

/// Returns the first group of each match.
inline std::vector<std::string> matches_in(const std::string& text, const std::string& pattern) {
  const std::regex wanted(pattern);
  std::vector<std::string> found;
  for (std::sregex_iterator each(text.begin(), text.end(), wanted); each != std::sregex_iterator(); ++each) {
    found.push_back((*each)[1].str());
  }
  return found;
}

}  // namespace tbx::test

// Lays out terms and their meanings in two columns, for help pages.
#pragma once

#include <string>
#include <vector>

namespace tbx {

struct TextRow {
  std::string left;
  std::string right;  ///< may be empty
};

/// The left column is as wide as its terms, up to two fifths of the page. A longer term goes above its meaning.
std::string two_columns(const std::vector<TextRow>& rows, int width);

}  // namespace tbx

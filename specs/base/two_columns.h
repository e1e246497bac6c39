// Lists of words with what they mean, as help pages show them.
#pragma once

#include <string>
#include <vector>

namespace tbx {

struct TextRow {
  std::string left;
  std::string right;  ///< may be empty
};

/// The left column is as wide as its words are, up to two fifths of the page. Longer ones stand above what they mean.
std::string two_columns(const std::vector<TextRow>& rows, int width);

}  // namespace tbx

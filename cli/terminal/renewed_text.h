// Redraws a text in place on a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tbx {

class RenewedText {
 public:
  /// Returns the output that draws `text` over its previous version. `rows` is the terminal's height. A longer text is
  /// truncated, and its last line says so. Lines that are too wide are cut.
  std::string next(std::string_view text, std::size_t rows);

 private:
  std::size_t drawn_lines_ = 0;
};

}  // namespace tbx

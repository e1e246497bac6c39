// A text that takes the place of its last version on a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tbx {

class RenewedText {
 public:
  /// Returns the output that draws `text` over its previous version. `rows` is the terminal's height. A text with more
  /// lines loses its end, and a last line says so. Lines that are too wide are cut.
  std::string next(std::string_view text, std::size_t rows);

 private:
  std::size_t drawn_lines_ = 0;
};

}  // namespace tbx

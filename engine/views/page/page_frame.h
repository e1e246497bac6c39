// What all pages have around their contents: one file that asks nobody for anything, and runs no script but its own.
#pragma once

#include <string>

#include "engine/views/page/html.h"

namespace tbx {

struct PageFrame {
  std::string title;           ///< also on the browser's tab
  Sign sign = Sign::unknown;   ///< gives the page and its tab their colour
  std::string header;          ///< HTML, like `contents`
  std::string contents;        ///< the sections
  bool is_wide = true;         ///< the page has no side column
  bool renews_itself = false;  ///< `tbx watch` serves the page, which then asks only that server for updates
};

/// Returns one HTML file. It is pure ASCII if the frame's contents are.
std::string framed_page(const PageFrame& frame);

}  // namespace tbx

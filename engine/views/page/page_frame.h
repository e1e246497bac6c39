// The HTML frame that all pages share. A page is one file that loads nothing and runs only its own script.
#pragma once

#include <string>

#include "engine/views/page/html.h"

namespace tbx {

struct PageFrame {
  std::string title;           ///< shown on the browser's tab
  Sign sign = Sign::unknown;   ///< gives the page and its tab their colour
  std::string header;          ///< HTML, like `contents`
  std::string contents;        ///< the sections
  bool is_wide = true;         ///< the page has no side column
  bool renews_itself = false;  ///< `tbx watch` serves the page, which then polls that server for updates
};

/// Returns one HTML file. It is pure ASCII if the frame's contents are.
std::string framed_page(const PageFrame& frame);

}  // namespace tbx

// What all pages have around their contents: one file that asks nobody for anything, and runs no script but its own.
#pragma once

#include <string>

#include "engine/views/page/html.h"

namespace tbx {

struct PageFrame {
  std::string title;           ///< also on the browser's tab
  Sign sign = Sign::unknown;   ///< gives the page and its tab their colour
  std::string header;          ///< HTML, as all below
  std::string contents;        ///< the sections
  bool is_wide = true;         ///< nothing stands beside the others
  bool renews_itself = false;  ///< `tbx watch` serves it: it asks there, and nowhere else, for what is new
};

/// One HTML file of ASCII characters alone, where the contents are.
std::string framed_page(const PageFrame& frame);

}  // namespace tbx

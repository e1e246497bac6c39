// What all pages have around their contents: one file that asks nobody for anything, and runs no script but its own.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

struct PageFrame {
  std::string title;           ///< also on the browser's tab
  std::string_view kind;       ///< a sign of html_marks(): its colour is that of the page
  std::string header;          ///< HTML, as all below
  std::string contents;        ///< the sections
  bool is_wide = true;         ///< nothing stands beside the others
  bool renews_itself = false;  ///< `tbx watch` serves it: it asks there, and nowhere else, for what is new
};

/// One HTML file of ASCII characters alone, where the contents are.
std::string framed_page(const PageFrame& frame);

}  // namespace tbx

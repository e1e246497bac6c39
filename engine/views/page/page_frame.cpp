#include "engine/views/page/page_frame.h"

#include <fmt/format.h>

#include "engine/views/page/html.h"
#include "specs/embedded.h"

namespace tbx {
namespace {

/// The colour of the icon on the browser's tab.
std::string_view colour_of(Sign sign) {
  if (sign == Sign::ok) return "1a7f52";
  if (sign == Sign::absent || sign == Sign::edited || sign == Sign::busy) return "1f6fb5";
  if (sign == Sign::differs) return "a85b00";
  return sign == Sign::down ? "b3261e" : "5d6b66";
}

std::string icon(Sign sign) {
  return fmt::format(
      "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Ccircle "
      "cx='8' cy='8' r='7' fill='%23{}'/%3E%3C/svg%3E",
      colour_of(sign));
}

/// With JavaScript, the page updates itself and keeps its scroll position. Without, this tag reloads it.
constexpr std::string_view reload = "<noscript><meta http-equiv=\"refresh\" content=\"5\"></noscript>\n";

}  // namespace

std::string framed_page(const PageFrame& frame) {
  const std::string_view script = embedded_page_part("page.js");
  const bool renews = frame.renews_itself;
  return fmt::format(
      "<!doctype html>\n<html lang=\"en\"{}>\n<head>\n<meta charset=\"utf-8\">\n"
      "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
      "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; base-uri 'none'; form-action "
      "'none'; img-src data:; style-src 'unsafe-inline'; {}script-src '{}'\">\n{}"
      "<meta name=\"color-scheme\" content=\"light dark\">\n<title>{}</title>\n<link rel=\"icon\" href=\"{}\">\n"
      "<style>\n{}</style>\n</head>\n<body class=\"{}\">\n{}<header>{}</header>\n<main class=\"{}\">\n{}</main>\n"
      "<footer>{}</footer>\n<script>{}</script>\n</body>\n</html>\n",
      renews ? " data-renews" : "", renews ? "connect-src 'self'; " : "", script_digest(script),
      renews ? reload : std::string_view(), html_text(frame.title), icon(frame.sign), embedded_page_part("page.css"),
      class_of(frame.sign), html_marks(), frame.header, frame.is_wide ? "wide" : "", frame.contents,
      renews ? "Made by tbx watch. This page refreshes itself after each check."
             : "Made by tbx. This page makes no network requests.",
      script);
}

}  // namespace tbx

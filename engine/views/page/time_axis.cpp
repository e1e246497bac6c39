#include "engine/views/page/time_axis.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/views/page/html.h"

namespace tbx {
namespace {

/// The distance between two marks of the axis.
double tick_of(double total) {
  constexpr double most_ticks = 8;
  constexpr std::array steps{5, 10, 15, 30, 60, 120, 300, 600, 1200, 3600, 7200, 14400, 28800, 43200, 86400, 172800};
  const auto* fitting = std::ranges::find_if(steps, [&](int step) { return total / step <= most_ticks; });
  return fitting == steps.end() ? total : *fitting;
}

}  // namespace

double TimeAxis::share(double seconds) const {
  constexpr double hundred = 100;
  return total_ > 0 ? hundred * seconds / total_ : 0;
}

std::string TimeAxis::box(std::string_view css, double start, double end) const {
  return fmt::format(R"(<i class="{}" style="left:{:.2f}%;width:{:.2f}%"></i>)", css, share(start), share(end - start));
}

std::string TimeAxis::open_chart() const {
  const double tick = tick_of(total_);
  std::string out =
      fmt::format(R"(<div class="chart" style="--tick:{:.3f}%"><div class="axis" aria-hidden="true"><span>)"
                  R"(</span><span class="track">)",
                  share(tick));
  for (double at = 0; at < total_ - tick / 2; at += tick) {
    out += fmt::format(R"(<i style="left:{:.2f}%">{}</i>)", share(at), clock_text(at));
  }
  return out + fmt::format("<i class=\"end\">{}</i></span></div>\n", clock_text(total_));
}

}  // namespace tbx

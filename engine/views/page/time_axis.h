// Time from left to right, as the charts of the page draw it.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

class TimeAxis {
 public:
  explicit TimeAxis(double total_seconds) : total_(total_seconds) {}

  /// The position of a time, in percent of the chart's width.
  double share(double seconds) const;
  /// HTML of a stretch of time.
  std::string box(std::string_view css, double start, double end) const;
  /// HTML: opens a chart, with its first row, which has the times. Lanes and `</div>` follow.
  std::string open_chart() const;

 private:
  double total_;
};

}  // namespace tbx

// The horizontal time axis of the page's charts.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

class TimeAxis {
 public:
  explicit TimeAxis(double total_seconds) : total_(total_seconds) {}

  /// The position of a time, in percent of the chart's width.
  double share(double seconds) const;
  /// Returns an HTML element of class `css` that spans the time from `start` to `end`.
  std::string box(std::string_view css, double start, double end) const;
  /// Returns the HTML that opens a chart, including the row of time labels. The caller adds the lanes and `</div>`.
  std::string open_chart() const;

 private:
  double total_;
};

}  // namespace tbx

// Small charts in place of the public ones, which the lab can't fetch.
#pragma once

#include <string>

namespace tbx::test {

/// Returns the cluster file with each known addon's chart set to `./charts/NAME`, its stand-in from tests/lab/charts.
/// The paths of a test's own charts are moved one folder up.
std::string with_charts_of_the_lab(const std::string& spec);

}  // namespace tbx::test

// Properties whose cases start a program each.
#pragma once

#include <rapidcheck.h>

namespace tbx::test {

/// As check_property, with 20 cases, or 100 in a thorough run.
void check_slow_property(const rc::detail::Property& property);

}  // namespace tbx::test

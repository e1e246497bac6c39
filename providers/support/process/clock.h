// The present time, by this computer's clock.
#pragma once

#include <chrono>
#include <cstdint>

namespace tbx {

/// Returns the seconds since 1970. specs/base/time_text.h formats them.
inline std::int64_t seconds_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

}  // namespace tbx

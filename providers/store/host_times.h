// How long things took on this host, for the next estimate. Safe to lose.
#pragma once

#include "engine/plan/schedule.h"
#include "engine/run/events.h"

namespace tbx {

/// As for any host, where nothing is kept.
HostTimes read_host_times();

/// Notes what is done, and how fast the boot image came.
class RememberedTimes : public Events {
 public:
  void on(const Event& event, const Plan& plan, double at_seconds) override;
  /// Beside what was kept before; the latest counts. What can't be written is not.
  void keep() const;

 private:
  HostTimes noted_ = {.line_mbit = 0};
  bool has_images_ = false;  ///< the round's new machines, in their drives
};

}  // namespace tbx

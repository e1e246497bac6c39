// Stores how long steps took on this host, for the next estimate. Losing the file does no harm.
#pragma once

#include "engine/plan/schedule.h"
#include "engine/run/events.h"

namespace tbx {

/// Reads the stored times. Returns generic defaults if none are stored.
HostTimes read_host_times();

/// Notes how long each finished action took, and how fast the boot image was downloaded.
class RememberedTimes : public Events {
 public:
  void on(const Event& event, const Plan& plan, double at_seconds) override;
  /// Merges the noted times into the stored ones; the newest time wins. A failed write is ignored.
  void keep() const;

 private:
  HostTimes noted_ = {.line_mbit = 0};
  bool has_images_ = false;  ///< whether this round's new machines have the container images in their drives
};

}  // namespace tbx

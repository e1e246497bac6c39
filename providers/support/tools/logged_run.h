// Writes a run's rounds, retries, failures and refusals into the log of --log, between the calls that they explain.
#pragma once

#include "engine/run/events.h"

namespace tbx {

class LoggedRun : public Events {
 public:
  void on(const Event& event, const Plan& plan, double at_seconds) override;
};

/// Logs what the safety rules refused while tbx planned.
void log_refusals(const Plan& plan);

}  // namespace tbx

// The course of a run in the log of --log: its rounds, retries, failures and refusals, between the calls that they
// explain.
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

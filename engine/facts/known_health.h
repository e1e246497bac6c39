// Derives the host's health from the facts that every command observes, which are fewer than `tbx doctor` collects.
#pragma once

#include "engine/facts/health.h"
#include "engine/facts/observed_host.h"

namespace tbx {

/// If Hyper-V did not answer, the result holds only the reason.
HostHealth health_of(const HostState& host);

}  // namespace tbx

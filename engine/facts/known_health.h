// Derives the host's health from an ordinary look at the cluster, which learns less than `tbx doctor` does.
#pragma once

#include "engine/facts/health.h"
#include "engine/facts/observed_host.h"

namespace tbx {

/// If Hyper-V did not answer, the result holds only the reason.
HostHealth health_of(const HostState& host);

}  // namespace tbx

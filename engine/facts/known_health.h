// What a look at the cluster tells of its host's health: less than the host is asked by `tbx doctor`.
#pragma once

#include "engine/facts/health.h"
#include "engine/facts/observed_host.h"

namespace tbx {

/// Where Hyper-V did not answer, only why.
HostHealth health_of(const HostState& host);

}  // namespace tbx

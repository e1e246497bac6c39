// How etcd is, in numbers and in a sentence.
#pragma once

#include <string>

#include "engine/facts/ownership.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// "3 members, 3 healthy, tolerates 1 failure", where there is a leader; why nothing is known, or that etcd was never
/// bootstrapped.
std::string etcd_text(const EtcdState& etcd);

/// If etcd has lost its quorum or its data, the text says what is left.
EtcdOverview etcd_overview_of(const Ownership& ours);

}  // namespace tbx

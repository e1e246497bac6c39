// Summarizes etcd's health in numbers and in a sentence.
#pragma once

#include <string>

#include "engine/facts/ownership.h"
#include "engine/views/status/overview.h"

namespace tbx {

/// Returns a text such as "3 members, 3 healthy, tolerates 1 failure" for an etcd that has a leader. If etcd's state is
/// unknown or etcd was never bootstrapped, the text says so.
std::string etcd_text(const EtcdState& etcd);

/// Summarizes etcd. If etcd has lost its quorum or its data, the summary's `text` says what is left.
EtcdOverview etcd_overview_of(const Ownership& ours);

}  // namespace tbx

// Says how old the facts in a snapshot are.
#pragma once

#include <cstdint>
#include <string>

namespace tbx {

/// Returns the current time in the format of snapshots.
std::string time_now();

/// Returns a text such as "3 hours ago (2026-12-24 09:12 UTC)", or an empty text if a time is unknown. Both times have
/// the format of specs/base/time_text.h.
std::string age_of_facts(const std::string& taken_at, const std::string& now = time_now());

}  // namespace tbx

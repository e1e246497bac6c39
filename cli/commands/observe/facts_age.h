// How old the facts are that a snapshot holds.
#pragma once

#include <cstdint>
#include <string>

namespace tbx {

/// The present moment, as snapshots hold it.
std::string time_now();

/// "3 hours ago (2026-12-24 09:12 UTC)". `taken_at`, `now`: see specs/base/time_text.h. Empty: not known.
std::string age_of_facts(const std::string& taken_at, const std::string& now = time_now());

}  // namespace tbx

// Limits the age and length of the histories that tbx shows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "specs/base/time_text.h"

namespace tbx {

/// Adds the entry at the front. Drops entries that are over 30 days older than it, and all beyond the newest 100.
template <class Entry>
void keep_recent(std::vector<Entry>& newest_first, Entry entry, std::int64_t Entry::*time_seconds) {
  constexpr std::int64_t longest_seconds = 30 * day_seconds;
  constexpr std::size_t most = 100;
  std::erase_if(newest_first,
                [&](const Entry& each) { return entry.*time_seconds - each.*time_seconds > longest_seconds; });
  newest_first.insert(newest_first.begin(), std::move(entry));
  if (newest_first.size() > most) newest_first.resize(most);
}

}  // namespace tbx

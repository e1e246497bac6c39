// Records what a provider waits for, as the user would see it.
#pragma once

#include <functional>
#include <string>
#include <vector>

namespace tbx::test {

/// Returns a callback for ApplyContext::waiting_for, which drops a repeated text, as the executor does.
inline std::function<void(const std::string&)> note_waits_in(std::vector<std::string>& waits) {
  return [&waits](const std::string& what) {
    if (waits.empty() || waits.back() != what) waits.push_back(what);
  };
}

}  // namespace tbx::test

#include "engine/views/doctor/findings.h"

#include <algorithm>

#include "engine/views/doctor/finding_parts.h"

namespace tbx {

std::vector<Finding> findings_of(const Examination& examination) {
  std::vector<Finding> findings;
  for (const auto& checks :
       {hyperv_checks(), room_checks(), network_checks(), tool_checks(), proxy_checks(), local_checks()}) {
    for (const Check check : checks) {
      if (auto found = check(examination)) findings.push_back(*std::move(found));
    }
  }
  std::ranges::stable_sort(findings, {}, &Finding::level);
  return findings;
}

}  // namespace tbx

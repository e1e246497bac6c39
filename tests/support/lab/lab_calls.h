// What the lab's log of machine API calls tells about how etcd was treated.
#pragma once

#include <string>

namespace tbx::test {

/// Returns the first call in `log` (calls.jsonl) that broke a rule, with the rule, or an empty text. The rules: a
/// snapshot precedes each departure, there is one bootstrap, and a control plane restarts only after etcd was checked
/// on the previous one. The lab itself checks that a leader hands over before it leaves (anomalies.json).
std::string complaints_about(const std::string& log);

}  // namespace tbx::test

// The input of a safety rule, and its result: the checks that passed, and the refusal if there is one.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/facts/ownership.h"
#include "engine/ops/purpose.h"

namespace tbx {

struct Refusal {
  std::string rule;    ///< one of rule_names(), such as "etcd-quorum"
  std::string reason;  ///< the facts, and what to do
  bool operator==(const Refusal&) const = default;
};

/// A rule that checked the op and did not object.
struct PassedRule {
  std::string rule;
  std::string facts;  ///< the facts that decided it, with the numbers
  bool operator==(const PassedRule&) const = default;
};

struct Judgement {
  std::vector<PassedRule> passed;  ///< in the order in which the rules ran
  std::optional<Refusal> refusal;  ///< the first objection; no rule runs after it
  bool operator==(const Judgement&) const = default;
};

/// The list in which the rules record passed checks. It is null during planning, when nobody reads it.
using PassedRules = std::vector<PassedRule>*;

/// Records a passed check. `facts` builds the text, and is called only if `passed` is not null.
template <class Facts>
void note_passed(PassedRules passed, const char* rule, const Facts& facts) {
  if (passed != nullptr) {
    passed->push_back({rule, facts()});
  }
}

/// The Talos version of each node, with the leading v.
using TalosReleases = std::map<std::string, std::string>;

struct Asked {
  const ClusterSpec& wanted;
  const Observed& found;
  const Ownership& ours;
  Purpose purpose;
  const EtcdState& etcd;                         ///< etcd now, or as it will be when a planned step starts
  const TalosReleases* talos_by_then = nullptr;  ///< the versions when a planned step starts; null means as now
  PassedRules passed = nullptr;
};

using Verdict = std::optional<Refusal>;

}  // namespace tbx

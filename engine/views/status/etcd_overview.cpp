#include "engine/views/status/etcd_overview.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/rules/bootstrap_rules.h"
#include "engine/rules/etcd_quorum.h"
#include "engine/rules/lost_quorum.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

std::string text_of(const Ownership& ours) {
  const EtcdState& etcd = ours.found().etcd;
  if (etcd_phase(ours) == EtcdPhase::lost) return "data lost: no control plane has it (tbx plan shows what to do)";
  if (etcd.presence == Presence::present && !etcd.has_leader) {
    return lost_quorum_facts({ours.wanted(), ours.found(), ours, Purpose::converge, etcd});
  }
  return etcd_text(etcd);
}

}  // namespace

std::string etcd_text(const EtcdState& etcd) {
  if (etcd.presence == Presence::unknown) {
    return etcd.reason.empty() ? "unknown" : fmt::format("unknown: {}", printable(etcd.reason));
  }
  if (etcd.presence == Presence::absent) return "never bootstrapped";
  const VoterCount count = count_voters(etcd);
  std::string text =
      fmt::format("{}, {} healthy, ", counted(static_cast<std::size_t>(count.voters), "member"), count.healthy);
  if (count.healthy < quorum_of(count.voters)) {
    text += fmt::format("no quorum ({} of {} needed)", quorum_of(count.voters), count.voters);
  } else {
    const int spare = count.healthy - quorum_of(count.voters);
    text += fmt::format("tolerates {}{}", count.healthy < count.voters ? "only " : "",
                        counted(static_cast<std::size_t>(spare), "failure"));
  }
  if (count.learners > 0) text += fmt::format(", {}", counted(static_cast<std::size_t>(count.learners), "learner"));
  if (!etcd.lists_agree) text += "; the members report different member lists";
  for (const std::string& alarm : etcd.alarms) text += fmt::format("; alarm {}", printable(alarm));
  return text;
}

EtcdOverview etcd_overview_of(const Ownership& ours) {
  EtcdOverview etcd{.text = text_of(ours)};
  if (ours.found().etcd.presence != Presence::present) return etcd;
  const VoterCount count = count_voters(ours.found().etcd);
  etcd.members = count.voters;
  etcd.healthy = count.healthy;
  etcd.failures_tolerated = std::max(0, count.healthy - quorum_of(count.voters));
  return etcd;
}

}  // namespace tbx

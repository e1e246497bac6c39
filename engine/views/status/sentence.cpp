#include "engine/views/status/sentence.h"

#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/rules/bootstrap_rules.h"
#include "engine/run/look.h"
#include "specs/base/some_of.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

/// In a sentence that names the cluster, "worker-02" is enough for "lab-worker-02".
std::string short_name(const Overview& overview, const ThingOverview& thing) {
  const std::string prefix = overview.cluster + "-";
  return printable(thing.kind == ThingKind::node && thing.name.starts_with(prefix) ? thing.name.substr(prefix.size())
                                                                                   : thing.name);
}

struct WordsForKind {
  ThingKind kind;
  std::string_view noun;
  std::string_view one;   ///< the words that follow one name
  std::string_view many;  ///< the words that follow several names
};

constexpr std::array<WordsForKind, 3> all_words{{{ThingKind::node, "node", "is not Ready", "are not Ready"},
                                                 {ThingKind::addon, "addon", "is not ready", "are not ready"},
                                                 {ThingKind::route, "route", "does not answer", "do not answer"}}};

std::string listed(const std::vector<std::string>& names, const WordsForKind& words, std::string_view one,
                   std::string_view many) {
  if (names.empty()) return "";
  if (names.size() == 1) return fmt::format(" {} {}.", names[0], one);
  if (names.size() == 2) return fmt::format(" {} and {} {}.", names[0], names[1], many);
  return fmt::format(" {} {}.", counted(names.size(), words.noun), many);
}

/// Describes the first kind of thing that is not ready. Nodes come first, because a node that is down often causes the
/// failures of addons and routes.
std::string trouble_of(const Overview& overview) {
  for (const WordsForKind& words : all_words) {
    std::vector<std::string> ill;
    std::vector<std::string> missing;
    for (const ThingOverview& thing : overview.things) {
      if (thing.kind != words.kind || !thing.is_wanted || thing.state != Readiness::not_ready) continue;
      const bool is_missing = !thing.is_there && thing.kind != ThingKind::route;
      (is_missing ? missing : ill).push_back(short_name(overview, thing));
    }
    std::string text =
        listed(ill, words, words.one, words.many) + listed(missing, words, "does not exist", "do not exist");
    if (!text.empty()) return text;
  }
  return "";
}

std::string unseen_systems(const Overview& overview) {
  std::vector<std::string> names;
  for (const SystemOverview& system : overview.systems) {
    if (!system.is_observable) names.emplace_back(display_name(system.system));
  }
  return names.empty() ? "" : fmt::format(" {} could not be checked.", fmt::join(names, " and "));
}

std::string asleep(const Overview& overview, const Ownership& ours) {
  std::vector<std::string> running;
  for (const Machine& machine : ours.found().host.machines) {
    const bool still_runs = ours.is_ours(machine) && machine.power != Power::off && machine.power != Power::saved;
    if (still_runs) running.push_back(printable(machine.name));
  }
  if (running.empty()) return fmt::format("{} is stopped.", printable(overview.cluster));
  return fmt::format("{} was stopped, but {} still {}.", printable(overview.cluster), some_of(running, 3),
                     running.size() == 1 ? "runs" : "run");
}

bool has_node_in(const Overview& overview, Readiness state) {
  return std::ranges::any_of(overview.things, [state](const ThingOverview& thing) {
    return thing.kind == ThingKind::node && thing.state == state;
  });
}

std::string awake(const Overview& overview, const Ownership& ours) {
  const std::string name = printable(overview.cluster);
  if (const std::string why = why_down(overview, ours); !why.empty()) return fmt::format("{} is down: {}.", name, why);
  if (etcd_phase(ours) == EtcdPhase::never_bootstrapped) return fmt::format("{} is only partly set up.", name);
  if (!has_node_in(overview, Readiness::ready))
    return fmt::format("The VMs of {} run.{}", name, unseen_systems(overview));
  return fmt::format("{} runs.{}{}", name, trouble_of(overview), unseen_systems(overview));
}

}  // namespace

std::string why_down(const Overview& overview, const Ownership& ours) {
  if (overview.life != Life::running) return "";
  const EtcdPhase phase = etcd_phase(ours);
  const EtcdState& etcd = ours.found().etcd;
  if (phase == EtcdPhase::lost) return "all data of etcd is lost";
  if (etcd.presence == Presence::present && !etcd.has_leader) return "etcd has lost its quorum";
  const bool may_run = phase == EtcdPhase::never_bootstrapped || has_node_in(overview, Readiness::ready) ||
                       has_node_in(overview, Readiness::unknown);
  return may_run ? "" : "none of its nodes is Ready";
}

std::string sentence_of(const Overview& overview, const Ownership& ours) {
  const std::string name = printable(overview.cluster);
  switch (overview.life) {
    case Life::absent:
      return fmt::format("{} does not exist yet.", name);
    case Life::asleep:
      return asleep(overview, ours);
    case Life::running:
      return awake(overview, ours);
    case Life::unknown:
      break;
  }
  const std::string reason = printable(ours.found().host.reason);
  return as_sentence(fmt::format("{} could not be checked{}{}", name, reason.empty() ? "" : ": ", reason));
}

}  // namespace tbx

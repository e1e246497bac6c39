#include "engine/watch/watch_step.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/run/look.h"
#include "specs/base/text_layout.h"

namespace tbx {
namespace {

constexpr int looks_to_open = 2;
constexpr int looks_to_close = 2;
constexpr std::int64_t longest_settling_seconds = 600;
constexpr std::int64_t silence_to_tell_seconds = 3600;

/// Everything that one check has to report. tell_news() turns it into one message.
struct News {
  std::vector<const Trouble*> opened;
  std::vector<const Trouble*> worse;
  std::vector<MessageThing> closed;
  std::vector<MessageThing> silent;
  std::vector<MessageThing> answering;
};

/// Whether the nodes may still be starting, in which case the watch judges nothing.
bool is_settling(WatchState& state, const WatchLook& look, const WatchTime& time) {
  const std::int64_t pause = time.now_seconds - state.looked_seconds;
  const bool was_away = state.looked_seconds == 0 || pause < 0 || pause > 2 * time.interval_seconds;
  state.looked_seconds = time.now_seconds;
  if (was_away || look.is_asleep || look.is_busy) {
    state.settling_seconds = time.now_seconds;
    // Time during a pause does not count as silence. A silence that was already reported stays.
    std::erase_if(state.silences, [](const Silence& silence) { return !silence.is_told; });
  }
  if (look.is_asleep || look.is_busy) return true;
  if (state.settling_seconds == 0) return false;
  if (!look.are_nodes_ready && time.now_seconds - state.settling_seconds < longest_settling_seconds) return true;
  state.settling_seconds = 0;
  return false;
}

void see(LastingTrouble& finding, const Trouble& trouble, News& news) {
  finding.looks = std::max(finding.looks, 0) + 1;
  finding.text = trouble.text;
  finding.gravity = trouble.gravity;
  finding.is_address = trouble.is_address;
  finding.is_drift = trouble.is_mended_by_apply;
  std::vector<System> systems;
  std::ranges::set_union(finding.systems, trouble.systems, std::back_inserter(systems));
  finding.systems = std::move(systems);
  finding.worse_looks = finding.is_open && finding.gravity > finding.told ? finding.worse_looks + 1 : 0;
  if (trouble.is_address) return;
  if (!finding.is_open && finding.looks >= looks_to_open) {
    finding.is_open = true;
    finding.told = finding.gravity;
    news.opened.push_back(&trouble);
  } else if (finding.worse_looks >= looks_to_open) {
    finding.told = finding.gravity;
    finding.worse_looks = 0;
    news.worse.push_back(&trouble);
  }
}

/// Whether this check could have seen the trouble: the host and the systems that showed it must answer.
bool can_be_seen(const LastingTrouble& finding, const WatchLook& look) {
  return std::ranges::find(look.unseen, finding.thing) == look.unseen.end() &&
         std::ranges::none_of(look.silent, [&](const SilentSystem& silent) {
           return silent.system == System::hyperv ||
                  std::ranges::find(finding.systems, silent.system) != finding.systems.end();
         });
}

/// Counts a check that did not show the trouble. Returns true if the trouble is over.
bool miss(LastingTrouble& finding, News& news) {
  finding.looks = std::min(finding.looks, 0) - 1;
  finding.worse_looks = 0;
  if (!finding.is_open) return true;
  if (-finding.looks < looks_to_close) return false;
  // The thing may be healthy again, or gone from the file.
  news.closed.push_back({finding.thing, "no longer needs your attention"});
  return true;
}

void judge_things(WatchState& state, const WatchLook& look, const WatchTime& time, News& news) {
  for (const Trouble& trouble : look.troubles) {
    auto finding = std::ranges::find(state.findings, trouble.thing, &LastingTrouble::thing);
    if (finding == state.findings.end()) {
      state.findings.push_back({.thing = trouble.thing, .since_seconds = time.now_seconds});
      finding = std::prev(state.findings.end());
    }
    see(*finding, trouble, news);
  }
  std::erase_if(state.findings, [&](LastingTrouble& finding) {
    const bool is_seen = std::ranges::find(look.troubles, finding.thing, &Trouble::thing) != look.troubles.end();
    const bool is_over = !is_seen && can_be_seen(finding, look) && miss(finding, news);
    if (is_over && finding.is_open) keep_as_past(state, finding, time.now_seconds);
    return is_over;
  });
}

void judge_silences(WatchState& state, const WatchLook& look, const WatchTime& time, News& news) {
  for (const SilentSystem& silent : look.silent) {
    auto silence = std::ranges::find(state.silences, silent.system, &Silence::system);
    if (silence == state.silences.end()) {
      state.silences.push_back({.system = silent.system, .since_seconds = time.now_seconds});
      silence = std::prev(state.silences.end());
    }
    silence->answers = 0;
    // The cause of the silence was reported. Once the cause is over, the system has an hour to answer.
    if (silent.is_explained && !silence->is_told) silence->since_seconds = time.now_seconds;
    const bool is_long = time.now_seconds - silence->since_seconds >= silence_to_tell_seconds;
    if (silence->is_told || !is_long) continue;
    silence->is_told = true;
    news.silent.push_back({display_name(silent.system), "has not answered for an hour: " + silent.reason});
  }
  std::erase_if(state.silences, [&](Silence& silence) {
    if (std::ranges::find(look.silent, silence.system, &SilentSystem::system) != look.silent.end()) return false;
    if (silence.is_told && ++silence.answers < looks_to_close) return false;
    if (silence.is_told) news.answering.push_back({display_name(silence.system), "answers again"});
    return true;
  });
}

std::string state_text(Gravity gravity) {
  switch (gravity) {
    case Gravity::differs:
      return "differs from what was applied";
    case Gravity::not_ready:
      return "is not ready";
    case Gravity::missing:
      return "is missing";
    case Gravity::refused:
      break;
  }
  return "needs your attention";
}

std::string title_of(const News& news, const WatchState& state) {
  const std::size_t bad = news.opened.size() + news.worse.size();
  if (bad == 1) {
    const Trouble& only = news.opened.empty() ? *news.worse.front() : *news.opened.front();
    return fmt::format("{} {}", only.thing == state.cluster ? "the cluster" : only.thing, state_text(only.gravity));
  }
  if (bad > 1) return fmt::format("{} things need your attention", bad);
  if (!news.silent.empty()) return fmt::format("{} does not answer", news.silent.front().name);
  const bool is_all_well = std::ranges::none_of(state.findings, &LastingTrouble::is_open) &&
                           std::ranges::none_of(state.silences, &Silence::is_told);
  if (is_all_well) return "all is well again";
  std::vector<MessageThing> good = news.closed;
  good.insert(good.end(), news.answering.begin(), news.answering.end());
  return good.size() == 1 ? fmt::format("{} {}", good.front().name, good.front().text)
                          : fmt::format("{} problems are resolved", good.size());
}

MessageKind kind_of(const News& news) {
  if (!news.opened.empty()) return MessageKind::drift_opened;
  if (!news.worse.empty()) return MessageKind::drift_worse;
  if (!news.silent.empty()) return MessageKind::silent;
  return news.closed.empty() ? MessageKind::silent : MessageKind::drift_closed;
}

/// Queues all news of one check as one message.
void tell_news(WatchState& state, const News& news, const WatchLook& look, const WatchTime& time) {
  Message message;
  message.kind = kind_of(news);
  message.urgency = Urgency::good;
  bool is_for_apply = false;
  bool is_for_status = !news.silent.empty();
  for (const auto* troubles : {&news.opened, &news.worse}) {
    for (const Trouble* trouble : *troubles) {
      message.things.push_back({trouble->thing, trouble->text});
      const Urgency urgency = trouble->gravity == Gravity::refused ? Urgency::critical : Urgency::warning;
      message.urgency = std::max(message.urgency, urgency);
      (trouble->is_mended_by_apply ? is_for_apply : is_for_status) = true;
    }
  }
  if (!news.silent.empty()) message.urgency = std::max(message.urgency, Urgency::warning);
  for (const auto* things : {&news.silent, &news.closed, &news.answering}) {
    message.things.insert(message.things.end(), things->begin(), things->end());
  }
  if (message.things.empty()) return;
  message.title = fmt::format("{}: {}", look.cluster, title_of(news, state));
  if (is_for_apply || is_for_status) {
    message.command = fmt::format("tbx {} {}", is_for_apply ? "apply" : "status", look.arguments);
  }
  tell(state, std::move(message), time.now_seconds);
}

}  // namespace

WatchState watch_step(WatchState state, const WatchLook& look, const WatchTime& time) {
  state.cluster = look.cluster;
  if (look.is_absent) {  // destroyed on purpose, or not made yet: there is nothing to watch
    state.looked_seconds = time.now_seconds;
    state.findings.clear();
    state.silences.clear();
    return state;
  }
  if (is_settling(state, look, time)) return state;
  News news;
  judge_things(state, look, time, news);
  judge_silences(state, look, time, news);
  tell_news(state, news, look, time);
  return state;
}

bool needs_whole_look(const WatchState& state, const WatchTime& time) {
  constexpr std::int64_t between_comparisons_seconds = 3600;
  const bool was_away = time.now_seconds - state.looked_seconds > 2 * time.interval_seconds;
  const std::int64_t passed = time.now_seconds - state.compared_seconds;
  return was_away || passed < 0 || passed >= between_comparisons_seconds ||
         std::ranges::any_of(state.findings, [](const LastingTrouble& finding) {
           return std::ranges::find(finding.systems, System::helm) != finding.systems.end();
         });
}

}  // namespace tbx

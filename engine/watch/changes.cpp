#include "engine/watch/changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "engine/facts/open_versions.h"
#include "engine/plan/impact_limit.h"
#include "engine/views/drift/drift_groups.h"
#include "specs/base/time_text.h"
#include "specs/spec_json.h"

namespace tbx {
namespace {

constexpr std::array<std::int64_t, 2> pauses_seconds{std::int64_t{15} * 60, std::int64_t{60} * 60};

void add_thing(std::vector<MessageThing>& things, const std::string& name, const std::string& text) {
  const auto thing = std::ranges::find(things, name, &MessageThing::name);
  if (thing == things.end()) {
    things.push_back({name, text});
  } else {
    thing->text += "; " + text;
  }
}

Message message_of(MessageKind kind, Urgency urgency, const WatchState& state, const std::string& title) {
  Message message;
  message.kind = kind;
  message.urgency = urgency;
  message.title = fmt::format("{}: {}", state.cluster, title);
  return message;
}

void tell_once(WatchState& state, Message message, const WaitingChanges& changes, const LocalTime& time) {
  if (state.change.is_told) return;
  state.change.is_told = true;
  message.things = changes.things;
  message.command = changes.command;
  tell(state, std::move(message), time.now_seconds);
}

}  // namespace

WaitingChanges waiting_changes(const Plan& plan, const Drift& drift) {
  constexpr std::size_t longest_value = 40;
  WaitingChanges changes;
  changes.is_known = plan.complete();
  changes.is_refused = !plan.refused.empty();
  changes.impact = disturbance_of(plan);
  for (const DriftedField& field : drift.fields) {
    if (!field.is_edited()) continue;
    const std::string difference = difference_text(field, {}, longest_value);
    add_thing(changes.things, field.target,
              field.field.empty() ? difference : fmt::format("{} {}", field.field, difference));
  }
  for (const Refused& refused : drift.refused_edits) add_thing(changes.things, target_of(refused.op), refused.reason);
  return changes;
}

ChangeStep next_step(WatchState& state, const WaitingChanges& changes, const Limits& limits, const LocalTime& time) {
  ChangeState& change = state.change;
  if (change.version != changes.version) change = {.version = changes.version, .since_seconds = time.now_seconds};
  if (!changes.is_known) return ChangeStep::leave;
  if (changes.things.empty()) {
    if (change.attempts > 0) {
      Message done = message_of(MessageKind::apply_done, Urgency::good, state, changes.title + " is applied");
      tell(state, std::move(done), time.now_seconds);
    }
    change = {.version = changes.version};
    return ChangeStep::leave;
  }
  if (!limits.may || changes.impact > *limits.may || changes.is_refused) {
    tell_once(state, message_of(MessageKind::changes_wait, Urgency::notice, state, changes.title + " waits for you"),
              changes, time);
    return ChangeStep::leave;
  }
  const auto attempts = static_cast<std::size_t>(change.attempts);
  if (attempts > pauses_seconds.size()) {
    tell_once(state,
              message_of(
                  MessageKind::apply_failed, Urgency::critical, state,
                  fmt::format(
                      "{} could not be applied in {} attempts, so tbx watch has stopped trying: run tbx apply yourself",
                      changes.title, attempts)),
              changes, time);
    return ChangeStep::leave;
  }
  const bool is_too_soon =
      attempts > 0 && time.now_seconds - change.last_attempt_seconds < pauses_seconds.at(attempts - 1);
  const bool is_hour = !limits.between || limits.between->contains(time.minute_of_day);
  return is_too_soon || !is_hour ? ChangeStep::leave : ChangeStep::apply;
}

ChangeStep next_mending(const WatchState& state, const Plan& plan, const Limits& limits, const LocalTime& time) {
  const bool is_due = std::ranges::any_of(state.findings, [](const LastingTrouble& finding) {
    return finding.is_open || (finding.is_address && finding.looks >= 2);
  });
  if (!is_due || !limits.may || plan.actions.empty() || !plan.complete() || !plan.refused.empty()) {
    return ChangeStep::leave;
  }
  const bool is_hour = !limits.between || limits.between->contains(time.minute_of_day);
  if (disturbance_of(plan) > *limits.may || !is_hour) return ChangeStep::leave;
  const std::int64_t passed = time.now_seconds - state.mending.last_attempt_seconds;
  const auto attempts = static_cast<std::size_t>(state.mending.attempts);
  const bool may_begin = attempts == 0 || passed >= day_seconds ||
                         (attempts <= pauses_seconds.size() && passed >= pauses_seconds.at(attempts - 1));
  return may_begin ? ChangeStep::apply : ChangeStep::leave;
}

void note_mending(WatchState& state, const LocalTime& time) {
  if (time.now_seconds - state.mending.last_attempt_seconds >= day_seconds) state.mending.attempts = 0;
  ++state.mending.attempts;
  state.mending.last_attempt_seconds = time.now_seconds;
}

void note_attempt(WatchState& state, const LocalTime& time) {
  ++state.change.attempts;
  state.change.last_attempt_seconds = time.now_seconds;
}

AppliedSpec applied_spec(const ClusterSpec& wanted, std::string version) {
  return {.version = std::move(version), .spec = to_canonical_json(wanted), .open_versions = open_versions(wanted)};
}

Result<ClusterSpec> spec_of(const AppliedSpec& applied) {
  auto spec = from_canonical_json(applied.spec);
  if (!spec) return failure(ErrorKind::malformed_answer, spec.error());
  leave_open(applied.open_versions, *spec);
  return *std::move(spec);
}

}  // namespace tbx

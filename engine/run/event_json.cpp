#include "engine/run/event_json.h"

#include <cmath>

#include <nlohmann/json.hpp>

#include "engine/plan/timeline.h"

namespace tbx {
namespace {

using Json = nlohmann::ordered_json;

constexpr int event_format = 1;

/// To the millisecond: more is noise.
double rounded(double seconds) { return std::round(seconds * 1000) / 1000; }

Json error_json(const Error& error) {
  return {{"kind", to_string(error.kind)}, {"message", error.message}, {"detail", error.detail}};
}

/// What the round will do, as a plan's JSON says it: so whoever reads the events needs no plan.
Json steps_json(const Plan& plan, const HostTimes& times) {
  const Timeline timeline = timeline_of(plan, 0, times);
  Json steps = Json::array();
  for (ActionId action = 0; action < plan.actions.size(); ++action) {
    Json after = Json::array();
    for (const ActionId earlier : plan.graph.before(action)) after.push_back(id_of(plan.actions[earlier]));
    Json step{{"id", id_of(plan.actions[action])},
              {"title", describe(plan.actions[action].op)},
              {"after", std::move(after)},
              {"estimate_s", std::lround(timeline.seconds[action])}};
    if (timeline.starts_at_all(action)) step["start_s"] = std::lround(timeline.starts[action]);
    steps.push_back(std::move(step));
  }
  return steps;
}

/// One overload per event: its name, and the fields that are its own.
struct EventFields {
  const Plan& plan;
  const HostTimes& times;

  std::string id(ActionId action) const { return id_of(plan.actions[action]); }

  Json operator()(const RoundStarted& event) const {
    return {{"event", "round-started"},        {"round", event.round},           {"actions", plan.actions.size()},
            {"blocked", plan.blocked.size()},  {"refused", plan.refused.size()}, {"unknown", plan.unknown.size()},
            {"steps", steps_json(plan, times)}};
  }
  Json operator()(const ActionStarted& event) const {
    return {{"event", "action-started"},
            {"action", id(event.action)},
            {"attempt", event.attempt},
            {"deadline_s", rounded(event.deadline_seconds)}};
  }
  Json operator()(const ActionWaiting& event) const {
    return {{"event", "action-waiting"}, {"action", id(event.action)}, {"what", event.what}};
  }
  Json operator()(const ActionSucceeded& event) const {
    return {{"event", "action-succeeded"}, {"action", id(event.action)}, {"duration_s", rounded(event.seconds)}};
  }
  Json operator()(const ActionRetried& event) const {
    return {{"event", "action-retried"},
            {"action", id(event.action)},
            {"error", error_json(event.error)},
            {"delay_s", rounded(event.delay_seconds)}};
  }
  Json operator()(const ActionFailed& event) const {
    return {{"event", "action-failed"}, {"action", id(event.action)}, {"error", error_json(event.error)}};
  }
  Json operator()(const ActionRefused& event) const {
    return {{"event", "action-refused"}, {"action", id(event.action)}, {"rule", event.rule}, {"reason", event.reason}};
  }
  Json operator()(const ActionSkipped& event) const {
    return {{"event", "action-skipped"}, {"action", id(event.action)}, {"because", id(event.because)}};
  }
  Json operator()(const RoundFinished& event) const { return {{"event", "round-finished"}, {"round", event.round}}; }
  Json operator()(const StopRequested& event) const { return {{"event", "stop-requested"}, {"times", event.times}}; }
};

/// What a tool printed may be no UTF-8.
std::string line(const Json& json) { return json.dump(-1, ' ', false, Json::error_handler_t::replace); }

}  // namespace

std::string journal_header(const JournalHeader& header) {
  Json json{{"format_version", event_format}, {"cluster", header.cluster}, {"started_at", header.started_at}};
  if (!header.command.empty()) json["command"] = header.command;
  if (header.process != 0) json["process"] = header.process;
  if (!header.counted_in.empty()) json["counted_in"] = header.counted_in;
  return line(json);
}

std::string event_json(const Event& event, const Plan& plan, double at_seconds, const HostTimes& times) {
  Json json{{"at_s", rounded(at_seconds)}};
  json.update(std::visit(EventFields{plan, times}, event));
  return line(json);
}

std::string run_finished_json(ExitCode exit_code, const std::string& text, double at_seconds) {
  return line({{"at_s", rounded(at_seconds)},
               {"event", "run-finished"},
               {"exit_code", static_cast<int>(exit_code)},
               {"text", text}});
}

}  // namespace tbx

#include "engine/plan/plan_json.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <string_view>

#include "engine/plan/schedule.h"
#include "specs/base/json_writer.h"

namespace tbx {
namespace {

void separate(std::string& out, std::string_view separator) {
  if (out.back() != '[') out += separator;
}

void append_id(std::string& out, const Action& action) {
  append_json_string(out, traits_of(action.op).name);
  out.back() = '/';
  const std::size_t joint = out.size();
  append_json_string(out, target_of(action.op));
  out.erase(joint, 1);
  if (action.turn == 1) return;
  out.back() = '#';
  append_json(out, action.turn);
  out += '"';
}

void append_changes(std::string& out, const std::vector<Change>& changes) {
  out += '[';
  for (const Change& change : changes) {
    separate(out, ", ");
    out += '{';
    append_change(out, change.field, change.from, change.to);
    out += '}';
  }
  out += ']';
}

std::string_view word_of(Verb verb) {
  switch (verb) {
    case Verb::create:
      return "create";
    case Verb::change:
      return "change";
    case Verb::remove:
      return "remove";
    case Verb::wait:
      break;
  }
  return "wait";
}

class ActionWriter {
 public:
  ActionWriter(const Plan& plan, const Timeline* shown)
      : plan_(plan), shown_(shown), seconds_(estimated_seconds(plan)) {
    if (shown == nullptr) return;
    is_on_chain_.resize(plan.actions.size());
    for (const ActionId id : shown->chain) is_on_chain_[id] = true;
  }

  void append(std::string& out, ActionId id) {
    const Action& action = plan_.actions[id];
    const OpTraits& traits = traits_of(action.op);
    out += '{';
    append_key(out, "id");
    append_id(out, action);
    append_field(out, "op", traits.name);
    append_field(out, "target", target_of(action.op));
    append_field(out, "system", enum_name(traits.system));
    append_field(out, "impact", enum_name(action.impact));
    append_field(out, "reason", action.reason);
    append_key(out, "after");
    append_after(out, id);
    append_key(out, "estimate_s");
    append_json(out, std::lround(seconds_[id]));
    append_key(out, "changes");
    append_changes(out, action.changes);
    if (shown_ != nullptr) append_shown(out, id);
    if (std::binary_search(plan_.blocked.begin(), plan_.blocked.end(), id)) (append_key(out, "blocked"), out += "true");
    out += '}';
  }

 private:
  void append_after(std::string& out, ActionId id) const {
    out += '[';
    for (const ActionId earlier : plan_.graph.before(id)) {
      separate(out, ", ");
      append_id(out, plan_.actions[earlier]);
    }
    out += ']';
  }

  void append_shown(std::string& out, ActionId id) const {
    const Action& action = plan_.actions[id];
    append_field(out, "title", title_without_target(action.op));
    append_field(out, "verb", word_of(verb_of(action)));
    if (!shown_->starts_at_all(id)) return;
    append_key(out, "start_s");
    append_json(out, std::lround(shown_->starts[id]));
    if (is_on_chain_[id]) (append_key(out, "on_longest_chain"), out += "true");
  }

  const Plan& plan_;
  const Timeline* shown_;
  std::vector<bool> is_on_chain_;
  std::vector<double> seconds_;
};

void append_actions(std::string& out, const Plan& plan, const Timeline* shown) {
  out += '[';
  ActionWriter writer(plan, shown);
  for (ActionId id = 0; id < plan.actions.size(); ++id) {
    separate(out, ",");
    out += "\n  ";
    writer.append(out, id);
  }
  out += plan.actions.empty() ? "]" : "\n ]";
}

/// Of the systems and kinds that the plan has actions of.
void append_limits(std::string& out, const Plan& plan) {
  std::map<System, int> systems;
  std::map<std::string_view, int> kinds;
  for (const Action& action : plan.actions) {
    const OpTraits& traits = traits_of(action.op);
    systems[traits.system] = parallel_limit(traits.system);
    kinds[traits.name] = traits.parallel_limit;
  }
  out += "{\"systems\": {";
  for (const auto& [system, limit] : systems) {
    append_key(out, enum_name(system));
    append_json(out, limit);
  }
  out += "},\n  \"ops\": {";
  for (const auto& [kind, limit] : kinds) {
    append_key(out, kind);
    append_json(out, limit);
  }
  out += "}}";
}

}  // namespace

void append_key(std::string& out, std::string_view name) {
  using namespace std::string_view_literals;
  out += out.back() == '{' ? "\""sv : ", \""sv;
  (out += name) += "\": "sv;
}

void append_field(std::string& out, std::string_view name, std::string_view text) {
  append_key(out, name);
  append_json_string(out, text);
}

void append_change(std::string& out, std::string_view field, const Value& from, const Value& to) {
  append_field(out, "field", json_field(field, from, to));
  append_key(out, "from");
  append_json_raw(out, json_of(from));
  append_key(out, "to");
  append_json_raw(out, json_of(to));
}

void append_refused(std::string& out, const std::vector<Refused>& all) {
  out += '[';
  for (const Refused& refused : all) {
    separate(out, ",");
    out += "\n  {";
    append_field(out, "op", traits_of(refused.op).name);
    append_field(out, "target", target_of(refused.op));
    append_field(out, "rule", refused.rule);
    append_field(out, "reason", refused.reason);
    out += '}';
  }
  out += all.empty() ? "]" : "\n ]";
}

void append_unknown(std::string& out, const std::vector<Unknown>& all) {
  out += '[';
  for (const Unknown& unknown : all) {
    separate(out, ",");
    out += "\n  {";
    append_field(out, "system", enum_name(unknown.system));
    append_field(out, "reason", unknown.reason);
    out += '}';
  }
  out += all.empty() ? "]" : "\n ]";
}

void append_accepted(std::string& out, const std::vector<AcceptedDifference>& all) {
  if (all.empty()) return;
  out += ",\n \"accepted\": [";
  for (const AcceptedDifference& accepted : all) {
    separate(out, ",");
    out += "\n  {";
    append_field(out, "target", accepted.target);
    append_change(out, accepted.change.field, accepted.change.from, accepted.change.to);
    append_field(out, "why", accepted.why);
    if (!accepted.until.empty()) append_field(out, "until", accepted.until);
    out += '}';
  }
  out += "\n ]";
}

std::string plan_to_json(const Plan& plan, const PlanDigests& digests, const Timeline* shown) {
  constexpr std::size_t typical_action = 420;
  std::string out;
  out.reserve(1024 + typical_action * plan.actions.size());
  out += "{\"format_version\": 1";
  append_field(out, "cluster", plan.cluster);
  append_key(out, "complete");
  append_json(out, plan.complete());
  if (plan.is_of_sleeper()) {
    append_key(out, "asleep");
    append_json(out, true);
  }
  append_field(out, "spec_digest", digests.spec_digest);
  append_field(out, "observed_digest", digests.observed_digest);
  append_key(out, "estimate_s");
  append_json(out, shown != nullptr ? shown->total_seconds : simulated_makespan(plan));
  append_key(out, "lower_bound_s");
  append_json(out, makespan_lower_bound(plan));
  out += ",\n \"actions\": ";
  append_actions(out, plan, shown);
  out += ",\n \"refused\": ";
  append_refused(out, plan.refused);
  out += ",\n \"unknown\": ";
  append_unknown(out, plan.unknown);
  append_accepted(out, plan.accepted);
  out += ",\n \"limits\": ";
  append_limits(out, plan);
  out += "}\n";
  return out;
}

}  // namespace tbx

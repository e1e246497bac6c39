#include "engine/views/drift/drift.h"

#include <algorithm>
#include <map>
#include <unordered_map>

#include <fmt/format.h>

#include "engine/plan/plan_json.h"
#include "engine/views/drift/drift_groups.h"
#include "engine/views/plan/plan_outline.h"
#include "engine/views/plan/render_totals.h"
#include "specs/base/json_writer.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

using Fields = std::vector<DriftedField>;

DriftedField drifted_field(const Action& action, const Change& change) {
  return {.target = target_of(action.op),
          .field = change.field,
          .from = change.from,
          .to = change.to,
          .action = id_of(action),
          .reason = action.reason,
          .system = traits_of(action.op).system,
          .impact = action.impact,
          .kind = change.kind};
}

class FieldCollector {
 public:
  void add(const Action& action) {
    if (traits_of(action.op).is_wait()) return;
    Fields& fields = fields_of(target_of(action.op));
    for (const Change& change : action.changes) {
      const auto same =
          std::find_if(fields.begin(), fields.end(), [&](const auto& each) { return each.field == change.field; });
      if (same == fields.end()) {
        fields.push_back(drifted_field(action, change));
      } else {  // changed in two steps: keep the first value and the last
        same->to = change.to;
        same->action = id_of(action);
        same->impact = std::max(same->impact, action.impact);
      }
    }
    if (action.changes.empty()) fields.push_back(drifted_field(action, {"", Unset{}, Unset{}}));
  }

  Fields take() {
    Fields all;
    for (Fields& fields : by_target_) {
      const bool has_fields =
          std::any_of(fields.begin(), fields.end(), [](const auto& each) { return !each.field.empty(); });
      if (has_fields) std::erase_if(fields, [](const DriftedField& each) { return each.field.empty(); });
      std::move(fields.begin(), fields.end(), std::back_inserter(all));
    }
    return all;
  }

 private:
  Fields& fields_of(const std::string& target) {
    const auto [found, is_new] = index_.try_emplace(target, by_target_.size());
    if (is_new) by_target_.emplace_back();
    return by_target_[found->second];
  }

  std::unordered_map<std::string, std::size_t> index_;
  std::vector<Fields> by_target_;
};

std::size_t widest(const std::vector<DriftGroup>& groups, std::size_t most, bool of_fields) {
  std::size_t width = 0;
  for (const DriftGroup& group : groups) {
    if (!of_fields) width = std::max(width, display_width(printable(group.target)));
    for (const DriftedField* field : group.fields) {
      if (of_fields) width = std::max(width, display_width(printable(field->field)));
    }
  }
  return std::min(width, most);
}

void append_fields(std::string& out, const std::vector<DriftedField>& drifted, const TextStyle& style) {
  const std::vector<DriftGroup> groups = drift_groups(drifted);
  const auto width = static_cast<std::size_t>(std::max(style.width, 40));
  const std::size_t target_width = widest(groups, width / 3, false);
  const std::size_t field_width = widest(groups, width / 4, true);
  for (const DriftGroup& group : groups) {
    std::string target = printable(group.target);
    for (const DriftedField* field : group.fields) {
      const std::string name = printable(field->field);
      std::string first = fmt::format("  {}  {}  ", padded(target, target_width), padded(name, field_width));
      if (display_width(name) > field_width) {
        out += fmt::format("  {}  {}\n", padded(target, target_width), name);
        first.assign(target_width + 8, ' ');
      }
      append_wrapped(out, first, difference_text(*field, style), style);
      target.clear();
    }
    if (!group.as_well.empty()) {
      append_wrapped(out, "  ", printable(node_ranges(group.as_well, ellipsis(style))) + ": the same", style);
    }
    const std::string since = since_text(*group.fields.front());
    if (!since.empty()) append_wrapped(out, "      ", since, style, Ink::dim);
  }
}

}  // namespace

Drift drift_of(const Plan& plan) {
  FieldCollector collector;
  for (const Action& action : plan.actions) collector.add(action);
  return {plan.cluster, collector.take(), plan.refused, plan.unknown, plan.is_of_sleeper(), plan.accepted};
}

Drift drift_of(const Plan& plan, const Plan& applied) {
  Drift drift = drift_of(plan);
  std::map<std::pair<std::string, std::string>, Value> drifted;
  for (const DriftedField& field : drift_of(applied).fields)
    drifted.emplace(std::pair(field.target, field.field), field.to);
  for (DriftedField& field : drift.fields) {
    const auto before = drifted.find({field.target, field.field});
    field.is_waiting = before == drifted.end();
    if (!field.is_waiting && before->second != field.to) field.applied = before->second;
  }
  std::ranges::copy_if(drift.refused, std::back_inserter(drift.refused_edits), [&](const Refused& refused) {
    return std::ranges::find(applied.refused, refused) == applied.refused.end();
  });
  return drift;
}

ComparedPlan compared_plan(const ClusterSpec& wanted, const std::optional<ClusterSpec>& applied,
                           const std::function<Plan(const ClusterSpec&)>& plan_for) {
  Plan plan = plan_for(wanted);
  Drift drift = applied ? drift_of(plan, plan_for(*applied)) : drift_of(plan);
  return {std::move(plan), std::move(drift)};
}

bool Drift::has_changed_cluster() const {
  return refused.size() > refused_edits.size() || !std::ranges::all_of(fields, &DriftedField::is_waiting);
}

std::string drift_to_text(const Drift& drift, const TextStyle& style) {
  std::string out = painted(Ink::bold, printable(drift.cluster), style);
  if (drift.fields.empty()) {
    if (drift.is_asleep) {
      out += " was stopped with tbx stop: tbx compares it with its file again after tbx start.\n";
    } else if (!drift.complete()) {
      out += ": not everything could be compared\n";
    } else if (drift.refused.empty()) {
      out += " matches its file.\n";
    } else {
      out += fmt::format(": {}; nothing else differs from the file\n",
                         counted(drift.refused.size(), "step is refused", "steps are refused"));
    }
  } else {
    const DriftParts parts = parts_of(drift);
    out += ": " + title_of(parts) + '\n';
    if (!parts.drifted.empty()) out += '\n';
    append_fields(out, parts.drifted, style);
    if (!parts.waiting.empty()) out += fmt::format("\n{}:\n\n", painted(Ink::bold, waiting_title(parts), style));
    append_fields(out, parts.waiting, style);
  }
  Plan rest;
  rest.refused = drift.refused;
  rest.unknown = drift.unknown;
  append_refused_text(out, rest, style);
  append_unknown_text(out, rest, style);
  append_accepted_text(out, drift.accepted, style);
  return out;
}

std::string drift_to_json(const Drift& drift) {
  std::string out = "{\"format_version\": 1";
  append_field(out, "cluster", drift.cluster);
  append_key(out, "drifted");
  append_json(out, drift.drifted());
  append_key(out, "complete");
  append_json(out, drift.complete());
  if (drift.is_asleep) {
    append_key(out, "asleep");
    append_json(out, true);
  }
  out += ",\n \"fields\": [";
  for (const DriftedField& field : drift.fields) {
    out += &field == drift.fields.data() ? "\n  {" : ",\n  {";
    append_field(out, "target", field.target);
    append_change(out, field.field, field.from, field.to);
    append_field(out, "action", field.action);
    append_field(out, "reason", field.reason);
    append_field(out, "system", enum_name(field.system));
    append_field(out, "impact", enum_name(field.impact));
    if (field.since_seconds > 0) append_field(out, "since", time_text(field.since_seconds));
    if (field.is_waiting) {
      append_key(out, "waiting");
      append_json(out, true);
    }
    if (field.applied) {
      append_key(out, "applied");
      append_json_raw(out, json_of(*field.applied));
    }
    out += '}';
  }
  out += drift.fields.empty() ? "]" : "\n ]";
  out += ",\n \"refused\": ";
  append_refused(out, drift.refused);
  out += ",\n \"unknown\": ";
  append_unknown(out, drift.unknown);
  append_accepted(out, drift.accepted);
  out += "}\n";
  return out;
}

}  // namespace tbx

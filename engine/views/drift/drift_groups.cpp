#include "engine/views/drift/drift_groups.h"

#include <algorithm>
#include <unordered_map>

#include <fmt/format.h>

#include "engine/views/plan/plan_outline.h"
#include "engine/views/plan/shown_change.h"
#include "engine/views/plan/step_signature.h"
#include "specs/base/time_text.h"

namespace tbx {
namespace {

/// A thing that is deleted and created again has the same value before and after: only the reason says what is wrong.
bool is_replaced(const DriftedField& field) { return field.from == field.to; }

/// Only names that end in a number are nodes of one kind.
std::string signature_of(const DriftGroup& group) {
  const std::size_t end = group.target.find_last_not_of("0123456789");
  std::string signature =
      end == std::string::npos || end + 1 == group.target.size() ? group.target : group.target.substr(0, end);
  for (const DriftedField* field : group.fields) {
    append_without_own(signature, field->field, group.target);
    append_without_own(signature, json_of(field->from), group.target);
    append_without_own(signature, json_of(field->to), group.target);
    signature += since_text(*field);
    if (field->applied) append_without_own(signature, json_of(*field->applied), group.target);
    if (is_replaced(*field)) append_without_own(signature, field->reason, group.target);
  }
  return signature;
}

}  // namespace

DriftParts parts_of(const Drift& drift) {
  DriftParts parts;
  for (const DriftedField& field : drift.fields) (field.is_waiting ? parts.waiting : parts.drifted).push_back(field);
  return parts;
}

std::string title_of(const DriftParts& parts) {
  if (parts.drifted.empty()) return "nothing has changed in the cluster since the last apply";
  const std::string count = counted(parts.drifted.size(), "field differs", "fields differ");
  return fmt::format("{} from {}", count, parts.waiting.empty() ? "the file" : "what was applied last");
}

std::string waiting_title(const DriftParts& parts) {
  return fmt::format("The file has changed since then. {} for the next apply",
                     counted(parts.waiting.size(), "field waits", "fields wait"));
}

std::vector<DriftGroup> drift_groups(const std::vector<DriftedField>& fields) {
  std::vector<DriftGroup> groups;
  for (const DriftedField& field : fields) {
    if (groups.empty() || groups.back().target != field.target) groups.push_back({field.target, {}, {}});
    groups.back().fields.push_back(&field);
  }
  std::vector<DriftGroup> kept;
  std::unordered_map<std::string, std::size_t> same;
  for (DriftGroup& group : groups) {
    const auto [found, is_new] = same.try_emplace(signature_of(group), kept.size());
    if (is_new)
      kept.push_back(std::move(group));
    else
      kept[found->second].as_well.push_back(std::move(group.target));
  }
  for (DriftGroup& group : kept) std::sort(group.as_well.begin(), group.as_well.end(), natural_less);
  return kept;
}

std::string difference_text(const DriftedField& field, const TextStyle& style, std::size_t longest_value) {
  if (is_replaced(field)) return printable(field.reason);
  const auto [from, to] = shown_change(field.from, field.to, longest_value, style);
  const std::string is = is_unset(field.from) ? "is not there" : "is " + from;
  const std::string difference = is_unset(field.to) ? is + ", should not be there" : is + ", should be " + to;
  return field.applied ? fmt::format("{}; {}", difference, applied_text(field, style, longest_value)) : difference;
}

std::string applied_text(const DriftedField& field, const TextStyle& style, std::size_t longest_value) {
  if (!field.applied) return "";
  if (is_unset(*field.applied)) return "it was not set after the last apply";
  return fmt::format("it was {} after the last apply",
                     shown_change(field.from, *field.applied, longest_value, style).to);
}

std::string since_text(const DriftedField& field) {
  if (field.since_seconds == 0) return "";
  return "since " + minute_text(field.since_seconds);
}

}  // namespace tbx

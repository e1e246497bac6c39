#include "engine/views/page/differences.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/views/plan/shown_change.h"

namespace tbx {

DifferenceText difference_text(const DriftedField& field) {
  constexpr std::size_t width = 60;
  if (field.field.empty()) return {"", field.reason};
  if (is_absent(field.from)) return {field.field, "missing"};
  if (is_absent(field.to)) return {field.field, "not in the file"};
  const auto [from, to] = shown_change(field.from, field.to, width, {});
  if (is_unset(field.to)) return {field.field, fmt::format("{}, should not be there", from)};
  return {field.field, fmt::format("{}, should\u00a0be\u00a0{}", from, to)};
}

std::string short_difference(const DriftedField& field) {
  const DifferenceText difference = difference_text(field);
  const std::string& name = difference.field;
  const std::size_t cut = name.find_last_of(" .");
  return fmt::format("{}{}{}", cut == std::string::npos ? name : name.substr(cut + 1), name.empty() ? "" : " ",
                     difference.text);
}

bool is_missing(const std::vector<const DriftedField*>& fields) {
  return std::ranges::all_of(fields, [](const DriftedField* field) { return is_absent(field->from); });
}

DifferencesByTarget differences_by_target(const Drift& drift, bool is_waiting) {
  DifferencesByTarget all;
  for (const DriftedField& field : drift.fields) {
    if (field.is_waiting == is_waiting) all[field.target].push_back(&field);
  }
  return all;
}

}  // namespace tbx

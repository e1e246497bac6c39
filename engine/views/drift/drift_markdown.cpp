// Drift as Markdown; declared in drift.h.
#include <fmt/format.h>

#include "engine/views/drift/drift_groups.h"
#include "engine/views/plan/plan_outline.h"
#include "engine/views/plan/render_markdown.h"
#include "specs/base/markdown_text.h"

namespace tbx {
namespace {

std::string title_of(const Drift& drift) {
  if (!drift.fields.empty()) return title_of(parts_of(drift));
  if (drift.is_asleep) return "stopped with `tbx stop`; tbx will compare it with its file again after `tbx start`";
  if (!drift.complete()) return "not everything could be compared";
  if (drift.refused.empty()) return "matches its file";
  return fmt::format("{}; nothing else differs from the file",
                     counted(drift.refused.size(), "step is refused", "steps are refused"));
}

void add_group(std::vector<std::string>& lines, const DriftGroup& group) {
  std::string names = markdown_code(group.target);
  if (!group.as_well.empty()) names += " and, in the same way, " + markdown_text(node_ranges(group.as_well, "…"));
  if (const std::string since = since_text(*group.fields.front()); !since.empty()) names += ", " + since;
  lines.push_back(fmt::format("\n{}\n\n| field | is | should be | fixed by |\n|---|---|---|---|\n", names));
  for (const DriftedField* field : group.fields) {
    if (field->field.empty()) {
      lines.push_back(fmt::format("| | {} | | {} |\n", markdown_text(field->reason), markdown_code(field->action)));
      continue;
    }
    const auto [from, to] = markdown_change(field->from, field->to);
    const std::string before = field->applied ? "; " + markdown_text(applied_text(*field, {})) : "";
    lines.push_back(fmt::format("| {} | {} | {}{} | {} |\n", markdown_code(field->field),
                                is_unset(field->from) ? "not there" : from, is_unset(field->to) ? "not there" : to,
                                before, markdown_code(field->action)));
  }
}

std::vector<std::string> lines_of(const std::vector<DriftedField>& drifted) {
  std::vector<std::string> lines;
  for (const DriftGroup& group : drift_groups(drifted)) add_group(lines, group);
  return lines;
}

}  // namespace

std::string drift_to_markdown(const Drift& drift, std::size_t most_bytes) {
  MarkdownPage page(most_bytes);
  page.add(fmt::format("### {}: {}\n", markdown_text(drift.cluster), title_of(drift)));
  const DriftParts parts = parts_of(drift);
  page.add_lines(lines_of(parts.drifted), most_bytes / 2);
  if (!parts.waiting.empty()) page.add(fmt::format("\n#### {}\n", waiting_title(parts)));
  page.add_lines(lines_of(parts.waiting), most_bytes * 3 / 8);
  page.add_lines(markdown_refused(drift.refused), most_bytes / 4);
  page.add_lines(markdown_unknown(drift.unknown), 0);
  page.add_lines(markdown_accepted(drift.accepted), 0);
  if (!drift.fields.empty()) page.add("\n`tbx plan` shows how tbx would fix this, `tbx apply` fixes it.\n");
  return std::move(page).take();
}

}  // namespace tbx

#include "engine/views/doctor/render_findings.h"

#include <algorithm>

#include <fmt/format.h>

#include "specs/base/json_writer.h"

namespace tbx {
namespace {

std::size_t count_of_level(const Diagnosis& diagnosis, FindingLevel level) {
  return static_cast<std::size_t>(std::ranges::count(diagnosis.findings, level, &Finding::level));
}

std::string readiness(const Diagnosis& diagnosis) {
  const std::size_t needed = count_of_level(diagnosis, FindingLevel::needed);
  const std::size_t warnings = diagnosis.findings.size() - needed;
  if (diagnosis.findings.empty()) {
    return diagnosis.unchecked.empty() ? "No problems found: tbx apply can start."
                                       : "No problems found, but not everything could be checked.";
  }
  const std::string warned = counted(warnings, "warning");
  if (needed == 0) return fmt::format("tbx apply can start, with {}.", warned);
  return fmt::format("Found {} tbx apply{}.", counted(needed, "problem that stops", "problems that stop"),
                     warnings == 0 ? "" : ", and " + warned);
}

void append_finding(std::string& out, const Finding& finding, const TextStyle& style) {
  const bool is_needed = finding.level == FindingLevel::needed;
  const std::string mark = style.ascii ? (is_needed ? "x " : "! ") : (is_needed ? "✗ " : "! ");
  out += '\n';
  const std::vector<std::string> lines = wrapped(printable(finding.what), static_cast<std::size_t>(style.width) - 2);
  for (const std::string& line : lines) {
    out += &line == lines.data() ? painted(is_needed ? Ink::red : Ink::yellow, mark, style) : "  ";
    out += painted(Ink::bold, line, style) + '\n';
  }
  append_wrapped(out, "  ", printable(finding.why), style);
  if (finding.as_administrator) append_wrapped(out, "  ", "Run as administrator:", style, Ink::dim);
  out += "    " + painted(Ink::cyan, printable(finding.command), style) + '\n';
  if (finding.lines.empty()) return;
  append_wrapped(out, "  ", "In the cluster file, add below spec:", style, Ink::dim);
  out += "    " + painted(Ink::cyan, printable(finding.lines), style) + '\n';
}

/// Lists only the tools that work: the others have a finding.
void append_tools(std::string& out, const Diagnosis& diagnosis, const TextStyle& style) {
  std::string tools;
  for (const ToolHealth& tool : diagnosis.tools) {
    if (tool.problem.empty()) tools += fmt::format("{}{} {}", tools.empty() ? "" : ", ", tool.name, tool.version);
  }
  if (tools.empty()) return;
  out += '\n';
  append_wrapped(out, "Tools: ", printable(tools), style, Ink::dim);
}

}  // namespace

bool is_any_needed(const Diagnosis& diagnosis) { return count_of_level(diagnosis, FindingLevel::needed) > 0; }

std::string diagnosis_to_text(const Diagnosis& diagnosis, const TextStyle& style) {
  std::string out = readiness(diagnosis) + '\n';
  for (const Finding& finding : diagnosis.findings) append_finding(out, finding, style);
  append_tools(out, diagnosis, style);
  if (!diagnosis.unchecked.empty()) out += "\nNot checked:\n";
  for (const Unchecked& each : diagnosis.unchecked) {
    append_wrapped(out, "  ", printable(fmt::format("{}: {}", each.what, each.reason)), style, Ink::dim);
  }
  return out;
}

std::string diagnosis_to_json(const Diagnosis& diagnosis) {
  const auto rows = [](const auto& items) {
    std::string list;
    for (const auto& item : items) {
      list += list.empty() ? "\n  " : ",\n  ";
      append_json(list, item);
    }
    return list.empty() ? std::string("[]") : "[" + list + "\n ]";
  };
  return fmt::format(
      "{{\"format_version\": 1, \"ready\": {},\n \"findings\": {},\n \"unchecked\": {},\n \"tools\": {}}}\n",
      !is_any_needed(diagnosis), rows(diagnosis.findings), rows(diagnosis.unchecked), rows(diagnosis.tools));
}

}  // namespace tbx

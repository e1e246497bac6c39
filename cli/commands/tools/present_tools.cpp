#include "cli/commands/tools/present_tools.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "providers/support/tools/own_tools.h"
#include "providers/support/tools/tool_version.h"
#include "specs/base/json_writer.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

constexpr double seconds_for_version = 20;

ToolCall version_call(const std::string& tool) {
  static const std::map<std::string, std::vector<std::string>> arguments{
      {"talosctl", {"version", "--client", "--short"}},
      {"kubectl", {"version", "--client"}},
      {"helm", {"version", "--short"}}};
  return {.tool = tool,
          .arguments = arguments.at(tool),
          .environment = {{"NO_COLOR", "1"}, {"HELM_NO_PLUGINS", "1"}},
          .deadline_seconds = seconds_for_version};
}

PresentTool look_for_tool(LocalTools& tools, const NeededTool& needed) {
  PresentTool found{.needed = needed, .version = {}, .program = text_from_path(tools.program(needed.name))};
  if (found.program.empty()) return found;
  const auto output = tools.run(version_call(needed.name));
  const auto version = output && output->exit_code == 0 ? parse_version(version_in(output->out)) : std::nullopt;
  found.verdict = ToolVerdict::broken;
  if (!version) return found;
  found.version = plain_version(*version);
  const MinorRelease release{version->major, version->minor};
  const bool is_old = release < needed.fitting.oldest;
  found.verdict = needed.fitting.holds(release) ? ToolVerdict::fits
                  : is_old                      ? ToolVerdict::too_old
                                                : ToolVerdict::too_new;
  return found;
}

std::string verdict_text(ToolVerdict verdict) {
  if (verdict == ToolVerdict::broken) return "does not run";
  std::string text = enum_name(verdict);
  std::ranges::replace(text, '-', ' ');
  return text;
}

std::string release_text(const MinorRelease& release) { return fmt::format("{}.{}", release.major, release.minor); }

void append_member(std::string& out, std::string_view name, const std::string& text) {
  out += fmt::format("{}\"{}\": ", out.ends_with('{') ? "" : ", ", name);
  append_json_string(out, text);
}

}  // namespace

std::vector<PresentTool> look_for_tools(const std::vector<NeededTool>& needed) {
  FittingReleases fitting;
  for (const NeededTool& tool : needed) fitting.emplace(tool.name, tool.fitting);
  LocalTools tools(fitting);
  std::vector<PresentTool> found;
  for (const NeededTool& tool : needed) found.push_back(look_for_tool(tools, tool));
  return found;
}

std::string tools_to_text(const ToolsOfCluster& found, const TextStyle& style) {
  constexpr std::size_t name_width = 10;
  constexpr std::size_t range_width = 15;
  std::size_t version_width = 11;
  for (const PresentTool& tool : found.tools) version_width = std::max(version_width, tool.version.size() + 2);
  std::string out;
  append_wrapped(out, painted(Ink::bold, found.cluster, style) + "  ",
                 fmt::format("Talos {}, Kubernetes {}", found.talos, found.kubernetes), style);
  out += '\n' +
         painted(Ink::bold,
                 padded("tool", name_width) + padded("needed", range_width) + padded("installed", version_width) +
                     "verdict",
                 style) +
         '\n';
  for (const PresentTool& tool : found.tools) {
    out += padded(tool.needed.name, name_width) + padded(range_text(tool.needed.fitting), range_width) +
           padded(tool.version.empty() ? "-" : tool.version, version_width) +
           painted(tool.verdict == ToolVerdict::fits ? Ink::green : Ink::red, verdict_text(tool.verdict), style) + '\n';
    // The path is often long, so it gets a line of its own. It is not wrapped, so that it can be copied.
    if (!tool.program.empty()) out += std::string(name_width, ' ') + printable(tool.program) + '\n';
  }
  return out;
}

std::string tools_to_json(const ToolsOfCluster& found) {
  std::string out = "{\"format_version\": 1";
  append_member(out, "cluster", found.cluster);
  append_member(out, "talos", found.talos);
  append_member(out, "kubernetes", found.kubernetes);
  append_member(out, "folder", text_from_path(own_tools_folder()));
  out += ",\n \"tools\": [";
  for (const PresentTool& tool : found.tools) {
    const ReleaseRange& fitting = tool.needed.fitting;
    out += &tool == found.tools.data() ? "\n  {" : ",\n  {";
    append_member(out, "name", tool.needed.name);
    append_member(out, "verdict", enum_name(tool.verdict));
    append_member(out, "version", tool.version);
    append_member(out, "program", tool.program);
    append_member(out, "oldest", release_text(fitting.oldest));
    append_member(out, "newest", fitting.newest == ReleaseRange{}.newest ? "" : release_text(fitting.newest));
    append_member(out, "best", plain_version(tool.needed.best));
    out += '}';
  }
  return out + "\n ]}\n";
}

std::string plain_version(const Version& version) { return format_version(version).substr(1); }

}  // namespace tbx

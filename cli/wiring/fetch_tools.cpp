#include "cli/wiring/fetch_tools.h"

#include <fmt/format.h>

#include <cstdlib>

#include "cli/terminal/download_progress.h"
#include "cli/terminal/messages.h"
#include "providers/support/downloads/install_tool.h"
#include "providers/support/tools/own_tools.h"
#include "providers/support/tools/tool_version.h"

namespace tbx {
namespace {

Result<ToolSource> chosen_source(const std::string& tool, const Version& version) {
  ToolSource source = source_of(tool, version, this_platform());
  const char* mirror = std::getenv("TBX_TOOLS_MIRROR");
  return mirror == nullptr || *mirror == '\0' ? source : at_mirror(std::move(source), mirror);
}

Status has_folder() {
  if (!own_tools_folder().empty()) return {};
  return failure(ErrorKind::rejected,
                 "tbx can't tell where to install the tools: set the environment variable LOCALAPPDATA (HOME on "
                 "Linux), then repeat the command");
}

}  // namespace

Status fetch_best_release(const NeededTool& tool, const Streams& streams) {
  if (Status folder = has_folder(); !folder) return folder;
  const Result<ToolSource> source = chosen_source(tool.name, tool.best);
  if (!source) return tl::unexpected(source.error());
  const std::filesystem::path place = own_tool(tool.name, tool.best);
  say(streams, fmt::format("Fetching {} {}\n  from {}", tool.name, format_version(tool.best).substr(1), source->url));
  LocalTools tools;
  const DownloadProgress progress(streams, draft_of(place));
  return install_tool(tools, *source, place, progress.stop());
}

std::filesystem::path present_talosctl(LocalTools& tools, const std::string& release, const std::stop_token& stop) {
  const std::optional<Version> version = parse_version(release);
  std::filesystem::path own = version && has_folder() ? own_tool("talosctl", *version) : std::filesystem::path();
  std::error_code error;
  if (std::filesystem::exists(own, error)) return own;
  const auto told = tools.run({.tool = "talosctl", .arguments = {"version", "--client", "--short"}}, stop);
  return told && version_in(told->out) == release ? tools.program("talosctl") : std::filesystem::path();
}

Result<std::filesystem::path> exact_talosctl(LocalTools& tools, const std::string& release,
                                             const std::stop_token& stop) {
  const std::optional<Version> version = parse_version(release);
  if (!version) return failure(ErrorKind::rejected, fmt::format("{} is not a release of Talos", release));
  if (std::filesystem::path present = present_talosctl(tools, release, stop); !present.empty()) return present;
  if (const Status folder = has_folder(); !folder) return tl::unexpected(folder.error());
  std::filesystem::path own = own_tool("talosctl", *version);
  const Result<ToolSource> source = chosen_source("talosctl", *version);
  if (!source) return tl::unexpected(source.error());
  const Status is_there = install_tool(tools, *source, own, stop);
  return is_there ? Result<std::filesystem::path>(std::move(own)) : tl::unexpected(is_there.error());
}

}  // namespace tbx

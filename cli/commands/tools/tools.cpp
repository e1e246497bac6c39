// tbx tools: shows which talosctl, kubectl and helm the cluster needs and which are installed. --install downloads
// them.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/tools/present_tools.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "cli/wiring/fetch_tools.h"
#include "engine/facts/open_versions.h"
#include "providers/store/credentials.h"
#include "providers/support/tools/own_tools.h"

namespace tbx {
namespace {

struct Needs {
  ClusterSpec wanted;
  std::vector<NeededTool> tools;
};

std::vector<std::string> talos_releases_of(const Observed& found) {
  std::vector<std::string> releases;
  for (const auto& [name, node] : found.talos) {
    if (!node.version.empty()) releases.push_back(node.version);
  }
  return releases;
}

/// Asks an existing cluster which versions it runs: its file may name none, or one that is several upgrades away.
Needs find_needs(const Session& session, const Streams& streams) {
  CredentialReader credentials(session.folder);
  const bool is_simulated = session.outside->is_simulated();
  if (!is_simulated && credentials.observe().secrets != Presence::present) {
    return {session.spec, needed_tools(session.spec)};
  }
  Scope scope;
  scope.live_objects = false;
  const Observed found =
      look_at(session, session.outside->only({System::hyperv, System::talos, System::kubernetes}), streams, scope);
  std::vector<std::string> running = talos_releases_of(found);
  if (running.empty()) running = session.outside->running_talos();
  if (running.empty() && !is_simulated) {
    say(streams, "The running cluster did not report its versions, so tbx takes them from the file.");
  }
  ClusterSpec wanted = with_running_versions(session.spec, found);
  std::vector<NeededTool> tools = needed_tools(wanted, running);
  return {std::move(wanted), std::move(tools)};
}

/// Whether tbx would use a newly downloaded release: a tool that a variable names comes first.
bool can_be_replaced(const PresentTool& tool) {
  return tool.verdict != ToolVerdict::fits && named_tool(tool.needed.name).empty();
}

ExitCode install_what_does_not_fit(const std::vector<PresentTool>& tools, const Streams& streams) {
  std::vector<Error> errors;
  for (const PresentTool& tool : tools) {
    const Status is_there = can_be_replaced(tool) ? fetch_best_release(tool.needed, streams) : Status();
    if (is_there) continue;
    const Error& error = is_there.error();
    if (error.kind == ErrorKind::cancelled) {
      say(streams, "Stopped. What was downloaded is kept, and the same command continues from there.");
      return ExitCode::interrupted;
    }
    // An error of curl or of the mirror is the same for all tools, so it is reported once.
    if (errors.empty() || errors.back() != error) say_error(streams, error);
    errors.push_back(error);
  }
  if (std::ranges::count(errors, ErrorKind::unreachable, &Error::kind) > 0) {
    say(streams,
        "If this network needs a proxy, set HTTPS_PROXY; if it has a mirror, set TBX_TOOLS_MIRROR. What was downloaded "
        "is kept, and the same command continues from there.");
  }
  return errors.empty() ? ExitCode::done : ExitCode::failed;
}

void say_how_to_install(const std::vector<PresentTool>& tools, const std::string& spec_file, const Streams& streams) {
  std::vector<std::string> missing;
  for (const PresentTool& tool : tools) {
    if (can_be_replaced(tool))
      missing.push_back(fmt::format("{} {}", tool.needed.name, plain_version(tool.needed.best)));
    if (tool.verdict == ToolVerdict::fits || can_be_replaced(tool)) continue;
    say(streams, fmt::format("\nThe environment variable {0} points to a {1} with the wrong version for this cluster. "
                             "Unset the variable, so that tbx can use another {1}.",
                             variable_of(tool.needed.name), tool.needed.name));
  }
  if (missing.empty()) return;
  std::string text;
  append_wrapped(
      text, "",
      fmt::format("To download {} into {}, run:", fmt::join(missing, ", "), text_from_path(own_tools_folder())),
      style_of(streams, streams.err_terminal));
  say(streams, fmt::format("\n{}  tbx tools {} --install", text, spec_file));
}

}  // namespace

ExitCode run_command(const ToolsArguments& arguments, Streams& streams) {
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "tools", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  const Needs needs = find_needs(*session, streams);
  std::vector<PresentTool> tools = look_for_tools(needs.tools);
  ExitCode code = ExitCode::done;
  if (arguments.install) {
    code = install_what_does_not_fit(tools, streams);
    if (code == ExitCode::interrupted) return code;
    tools = look_for_tools(needs.tools);
  }
  const std::string& kubernetes = needs.wanted.kubernetes_version;
  const ToolsOfCluster found{
      .cluster = needs.wanted.name,
      .talos = needs.wanted.talos_version,
      .kubernetes = kubernetes.empty() ? default_kubernetes_version(needs.wanted.talos_version) : kubernetes,
      .tools = tools};
  streams.out << (arguments.format == "json" ? tools_to_json(found)
                                             : tools_to_text(found, style_of(streams, streams.out_terminal)))
              << std::flush;
  const bool all_fit =
      std::ranges::all_of(tools, [](const PresentTool& tool) { return tool.verdict == ToolVerdict::fits; });
  if (!all_fit && code == ExitCode::done) say_how_to_install(tools, arguments.spec, streams);
  return all_fit ? code : ExitCode::failed;
}

}  // namespace tbx

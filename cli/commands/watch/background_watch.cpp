#include "cli/commands/watch/background_watch.h"

#include <cstdlib>
#include <filesystem>
#include <ostream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/commands/watch/commit_file.h"
#include "cli/commands/watch/git_branch.h"
#include "cli/commands/watch/scheduled_task.h"
#include "cli/commands/watch/user_unit.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "providers/messages/receiver.h"
#include "providers/support/powershell/local_powershell.h"
#include "providers/support/process/own_program.h"
#include "providers/support/tools/local_tools.h"
#include "specs/base/described.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

std::string full_path(const std::string& file) {
  return text_from_path(fs::absolute(path_from_text(file)).lexically_normal());
}

std::string hours_word(const Hours& hours) {
  constexpr int minutes = 60;
  return fmt::format("{:02}:{:02}-{:02}:{:02}", hours.from / minutes, hours.from % minutes, hours.until / minutes,
                     hours.until % minutes);
}

ExitCode failed_by(const Streams& streams, const Error& error) {
  say_error(streams, error);
  return ExitCode::failed;
}

/// Checks the Git checkout at install time, because nobody would see the error of a watch in the background.
Status check_checkout(const WatchArguments& arguments) {
  if (arguments.branch.empty() && !arguments.pushes) return {};
  LocalTools tools;
  const auto git = GitBranch::open(tools, path_from_text(arguments.spec), arguments.branch);
  return git ? Status() : tl::unexpected(git.error());
}

/// Names the process that is changing the cluster now, which must not be ended halfway. Empty if there is none, or if
/// tbx can't tell.
std::string worker_on(const WatchArguments& arguments, const std::string& cluster) {
  const LoadedSpec loaded = load_cluster_file(path_from_text(arguments.spec), load_options(NeededSecrets::none));
  if (!loaded.spec) return {};
  const fs::path folder = cluster_folder(arguments.spec, arguments.sim, cluster);
  const auto outside = wire(arguments.sim, *loaded.spec, folder, "tbx watch --uninstall");
  return outside ? (*outside)->lock().holder(cluster).value_or("") : "";
}

#ifdef _WIN32
constexpr bool is_windows = true;
#else
constexpr bool is_windows = false;
#endif

Result<bool> remove_installed(const WatchArguments& arguments, const std::string& cluster) {
  if (!is_windows) {
    LocalTools tools;
    return remove_unit(cluster, tools);
  }
  if (const std::string worker = worker_on(arguments, cluster); !worker.empty()) {
    return failure(ErrorKind::busy, worker + ". Try again when that is done");
  }
  LocalPowerShell powershell;
  return remove_task(cluster, powershell);
}

/// The installed task or unit: its text and its place.
struct Written {
  std::string text;
  std::string place;
};

Result<Written> install_unit_for(const std::string& cluster, const std::vector<std::string>& command) {
  Written written{user_unit(cluster, command), text_from_path(unit_file(cluster))};
  LocalTools tools;
  const Status done = install_unit(cluster, written.text, tools);
  return done ? Result<Written>(std::move(written)) : tl::unexpected(done.error());
}

Result<Written> install_task_for(const WatchArguments& arguments, const std::string& cluster,
                                 const std::vector<std::string>& command) {
  if (const Result<bool> removed = remove_installed(arguments, cluster); !removed)
    return tl::unexpected(removed.error());
  Written written{scheduled_task(cluster, command),
                  fmt::format("Windows' Task Scheduler, as {}", in_quotes(task_name(cluster)))};
  LocalPowerShell powershell;
  const Status done = install_task(cluster, written.text, powershell);
  return done ? Result<Written>(std::move(written)) : tl::unexpected(done.error());
}

/// Warns that the installed watch won't get this terminal's environment variables.
void say_variables(const WatchArguments& arguments, const Streams& streams) {
  std::vector<std::string> names = arguments.variables;
  if (std::getenv("TBX_OUT") != nullptr) names.emplace_back("TBX_OUT");
  if (names.empty()) return;
  const std::string_view place =
      is_windows ? "in Windows' settings, under \"environment variables\"" : "in a file of ~/.config/environment.d";
  say_warning(
      streams,
      fmt::format("tbx watch runs without the environment variables of this terminal: set {} for your account, {}",
                  fmt::join(names, " and "), place));
}

void say_who_hears(const WatchArguments& arguments, const std::string& cluster, const Streams& streams) {
  const auto receivers = read_receivers(cluster_folder(arguments.spec, arguments.sim, cluster));
  if (!receivers || !receivers->empty()) return;
  say(streams, fmt::format("Nobody gets the messages of tbx watch yet. To add somebody, run tbx notify {} --add{}",
                           arguments.spec, sim_words(arguments.sim)));
}

}  // namespace

std::vector<std::string> watch_words(const WatchArguments& arguments) {
  std::vector<std::string> words{"watch", full_path(arguments.spec)};
  const auto add = [&](const std::string& option, const std::string& value) {
    if (!value.empty()) words.insert(words.end(), {option, value});
  };
  add("--branch", arguments.branch);
  add("--env", fmt::format("{}", fmt::join(arguments.variables, ",")));
  if (arguments.limits.may) add("--may", enum_name(*arguments.limits.may));
  if (arguments.limits.between) add("--between", hours_word(*arguments.limits.between));
  if (arguments.pushes) words.emplace_back("--push");
  if (arguments.sends_metrics) words.emplace_back("--send-metrics");
  if (arguments.port != 0) add("--port", std::to_string(arguments.port));
  if (arguments.every_minutes != WatchArguments().every_minutes) {
    add("--every", std::to_string(arguments.every_minutes));
  }
  const SimArguments& sim = arguments.sim;
  if (!sim.log.empty()) add("--log", full_path(sim.log));
  if (sim.file.empty()) return words;
  add("--sim", full_path(sim.file));
  std::vector<std::string> systems;
  for (const System system : sim.systems) systems.push_back(enum_name(system));
  add("--sim-systems", fmt::format("{}", fmt::join(systems, ",")));
  if (sim.pace > 0) add("--pace", fmt::format("{:g}", sim.pace));
  return words;
}

ExitCode install_watch(const WatchArguments& arguments, const Streams& streams) {
  const std::optional<std::string> cluster = read_cluster_name(arguments.spec, streams);
  if (!cluster) return ExitCode::failed;
  if (const Status checked = check_checkout(arguments); !checked) return failed_by(streams, checked.error());
  std::vector<std::string> command = watch_words(arguments);
  command.insert(command.begin(), text_from_path(own_program()));
  const Result<Written> written =
      is_windows ? install_task_for(arguments, *cluster, command) : install_unit_for(*cluster, command);
  if (!written) return failed_by(streams, written.error());
  streams.out << written->text << std::flush;
  say(streams, fmt::format("The watch is now set up in {}.", written->place));
  say(streams, fmt::format("tbx watches {} from now on, while you are logged in. To end that, run tbx watch {} "
                           "--uninstall",
                           *cluster, arguments.spec));
  say_variables(arguments, streams);
  say_who_hears(arguments, *cluster, streams);
  return ExitCode::done;
}

ExitCode uninstall_watch(const WatchArguments& arguments, const Streams& streams) {
  const std::optional<std::string> cluster = read_cluster_name(arguments.spec, streams);
  if (!cluster) return ExitCode::failed;
  const Result<bool> removed = remove_installed(arguments, *cluster);
  if (!removed) return failed_by(streams, removed.error());
  say(streams, *removed ? fmt::format("tbx does not watch {} any more.", *cluster)
                        : fmt::format("There is nothing to remove: tbx watch was not installed for {}.", *cluster));
  return ExitCode::done;
}

}  // namespace tbx

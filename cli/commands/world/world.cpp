// tbx world: shows a simulated world, or breaks something in it.
#include <fmt/format.h>

#include <algorithm>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "providers/sim/verbs/world_verbs.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

/// `tbx world power-off NODE`, without a file: then TBX_SIM names the world.
WorldArguments with_world_of_variable(WorldArguments arguments, const Streams& streams) {
  const SimArguments usual{
      .file = world_of_variable(), .is_from_variable = true, .systems = {all_systems.begin(), all_systems.end()}};
  const auto verbs = sim::world_verbs();
  const bool is_verb = std::ranges::find(verbs, arguments.file, &sim::WorldVerb::name) != verbs.end();
  if (usual.file.empty() || !is_verb) return arguments;
  say_world_of_variable(usual, streams);
  arguments.verb.insert(arguments.verb.begin(), arguments.file);
  arguments.file = usual.file;
  return arguments;
}

}  // namespace

ExitCode run_command(const WorldArguments& given, Streams& streams) {
  const WorldArguments arguments = with_world_of_variable(given, streams);
  if (arguments.verb.empty()) {
    say_error(streams,
              fmt::format("say what to do with {}, such as: tbx world {} show", arguments.file, arguments.file));
    say(streams, "Run tbx world --help for all verbs.");
    return ExitCode::failed;
  }
  Result<sim::WorldFile> file = sim::WorldFile::open(path_from_text(arguments.file));
  if (!file) {
    say_error(streams, file.error());
    return ExitCode::failed;
  }
  const Result<std::string> answer = sim::run_world_verb(*file, arguments.verb);
  if (!answer) {
    say_error(streams, answer.error());
    return ExitCode::failed;
  }
  streams.out << *answer;
  if (!answer->empty() && answer->back() != '\n') streams.out << '\n';
  return ExitCode::done;
}

}  // namespace tbx

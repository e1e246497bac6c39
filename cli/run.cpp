// Finds out what is asked for, and does it.
#include "cli/run.h"

#include <fmt/format.h>

#include <cstdlib>
#include <istream>
#include <iterator>
#include <ostream>

#include "cli/arguments/arguments.h"
#include "cli/arguments/other_words.h"
#include "cli/commands/commands.h"
#include "cli/file_of_folder.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "providers/helm/tool/carried_numbers.h"
#include "providers/support/files/private_file.h"
#include "specs/load/load.h"
#include "specs/versions/releases.h"

namespace tbx {

namespace {

/// The list of releases that TBX_RELEASES names; false when it can't be used, after saying why.
bool take_releases(const Streams& streams) {
  const char* named = std::getenv("TBX_RELEASES");
  use_releases(std::nullopt);
  if (named == nullptr || *named == '\0') return true;
  const auto text = read_file_from_disk(path_from_text(named));
  if (!text) {
    say_error(streams, fmt::format("TBX_RELEASES: {} can't be read: {}", named, text.error()));
    return false;
  }
  const auto source = make_source(named, *text);
  ReadReleases read = read_releases(source);
  say_problems(streams, read.problems, {{named, source}});
  const bool is_usable = read.releases.has_value();
  if (is_usable) use_releases(std::move(read.releases));
  return is_usable;
}

/// Helm calls tbx during an upgrade: with a manifest, of which it wants another version.
ExitCode carry_numbers(const std::string& file, const Streams& streams) {
  const std::string manifest(std::istreambuf_iterator<char>(streams.in), {});
  const auto carried = read_private_file(path_from_text(file));
  const auto changed = carried ? with_carried_numbers(manifest, *carried) : tl::unexpected(carried.error());
  if (!changed) {
    say_error(streams, changed.error());
    return ExitCode::failed;
  }
  streams.out << *changed;
  return ExitCode::done;
}

}  // namespace

ExitCode run(const std::vector<std::string>& words, Streams& streams) {
  if (words.empty()) {
    run_command(HelpArguments(), streams);
    return ExitCode::failed;
  }
  if (words.size() == 2 && words.front() == carry_word) return carry_numbers(words.back(), streams);
  auto arguments = parse_arguments(words);
  if (!arguments) {
    const UsageError& error = arguments.error();
    say_error(streams, error.message);
    const std::string command = error.command.empty() ? "" : fmt::format(" {}", error.command);
    say(streams, fmt::format("See tbx{} --help", command));
    return ExitCode::failed;
  }
  if (!take_releases(streams) || !take_file_of_folder(*arguments, streams)) return ExitCode::failed;
  return std::visit(
      [&](const auto& arguments) {
        if constexpr (requires { arguments.sim; }) {
          say_world_of_variable(arguments.sim, streams);
          say_mistyped_world(arguments.sim, streams);
        }
        if constexpr (requires { arguments.output; }) {
          const std::string doubt = misread_file(*find_command(words.front()), arguments.output);
          if (!doubt.empty()) say_warning(streams, doubt);
        }
        return run_command(arguments, streams);
      },
      *arguments);
}

}  // namespace tbx

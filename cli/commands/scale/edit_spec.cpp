// Edits a cluster file on behalf of a command.
#include "cli/commands/scale/edit_spec.h"

#include <fmt/format.h>

#include <algorithm>
#include <ostream>
#include <set>

#include "cli/session/cluster_folder.h"
#include "cli/session/load_spec.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/progress.h"
#include "engine/rules/removal_rules.h"
#include "engine/run/look.h"
#include "providers/support/files/output_file.h"
#include "specs/base/some_of.h"
#include "specs/did_you_mean.h"

namespace tbx {
namespace {

SpecLocation location_of(const std::string& name) { return {.file = text_from_path(path_from_text(name))}; }

constexpr std::size_t most_named = 8;

/// Names that the one has and the other has not.
std::vector<std::string> names_only_in(const ClusterSpec& spec, const ClusterSpec& other) {
  std::set<std::string> others;
  for (const NodeSpec& node : other.nodes) others.insert(node.name);
  std::vector<std::string> names;
  for (const NodeSpec& node : spec.nodes) {
    if (!others.contains(node.name)) names.push_back(node.name);
  }
  return names;
}

std::vector<std::string> nodes_that_go(const ClusterSpec& spec, const std::vector<PoolNumbers>& wanted) {
  std::vector<std::string> names;
  for (const NodeSpec& node : spec.nodes) {
    const auto pool = std::ranges::find(wanted, node.pool, &PoolNumbers::pool);
    if (pool != wanted.end() && !std::ranges::binary_search(pool->numbers, node.number)) names.push_back(node.name);
  }
  return names;
}

/// The host, for the marks of its machines. If the host can't be asked, or no secrets tell whose machines they are,
/// only the file counts here, and the later apply refuses what a mark protects.
Observed look_at_host(const SpecFile& file, const Streams& streams) {
  const Result<std::unique_ptr<Outside>> outside =
      wire(file.sim, file.spec, cluster_folder(file.name, file.sim, file.spec.name), "tbx scale");
  if (!outside) {
    say_warning(streams, outside.error().message);
    return {};
  }
  const Patience patience(streams, fmt::format("Checking the machines of {} ...", file.spec.name));
  Observed found = look((*outside)->only({System::hyperv}), file.spec);
  return found.credentials.cluster_id.empty() ? Observed() : std::move(found);
}

bool is_refused(const SpecFile& file, const std::vector<std::string>& nodes, const Streams& streams) {
  if (nodes.empty()) return false;
  const Observed found = look_at_host(file, streams);
  const auto refusals = why_not_take_out(Ownership(file.spec, found), nodes);
  for (const RefusedRemoval& each : refusals) {
    say_error(streams, fmt::format("removing {} from {} is refused ({}): {}", some_of(each.nodes, most_named),
                                   file.name, each.refusal.rule, each.refusal.reason));
  }
  if (!refusals.empty()) say(streams, "Nothing was changed.");
  return !refusals.empty();
}

ExitCode fail(const SpecFile& file, const EditFailure& failure, const Streams& streams) {
  say_problems(streams, failure.problems, failure.sources);
  if (failure.is_about_result) {
    say_error(streams, fmt::format("the edit would make {} invalid. The line numbers above are those after the edit",
                                   file.name));
  }
  say(streams, "Nothing was changed.");
  return ExitCode::failed;
}

std::string changes_text(const SpecFile& file, const std::vector<LineChange>& changes, const Streams& streams) {
  const TextStyle style = style_of(streams, streams.out_terminal);
  std::size_t digits = 1;
  for (const LineChange& change : changes) digits = std::max(digits, std::to_string(change.line).size());
  std::string text = file.name + "\n";
  for (const LineChange& change : changes) {
    const bool is_added = change.kind == LineChange::added;
    const std::string line =
        fmt::format("{:>{}} {} {}", change.line, digits, is_added ? '+' : '-', printable(change.text));
    const auto width = static_cast<std::size_t>(std::max(style.width - 2, 20));
    text += fmt::format("  {}\n", painted(is_added ? Ink::green : Ink::red, shortened(line, width, style), style));
  }
  return text;
}

/// What the next apply makes of it.
std::string consequence_text(const ClusterSpec& before, const ClusterSpec& after, const TextStyle& style) {
  const std::vector<std::string> coming = names_only_in(after, before);
  const std::vector<std::string> going = names_only_in(before, after);
  std::string text;
  if (!coming.empty()) append_wrapped(text, "The next apply makes ", some_of(coming, most_named) + ".", style);
  if (!going.empty())
    append_wrapped(text, "The next apply drains and deletes ", some_of(going, most_named) + ".", style);
  return text;
}

/// Fails if somebody else has changed the file meanwhile.
std::optional<std::string> replace_file(const SpecFile& file, const std::string& bytes) {
  const auto present = read_file_from_disk(path_from_text(file.name));
  if (!present || *present != file.bytes) {
    return fmt::format("another program or user changed {} meanwhile: run the same command again", file.name);
  }
  return write_file(path_from_text(file.name), bytes);
}

}  // namespace

std::string what_there_is(const std::string& unknown, const std::vector<std::string>& names,
                          const std::vector<std::string>& shown) {
  const std::string hint = did_you_mean(unknown, names);
  return fmt::format("{} There {} {}", hint.empty() ? "." : hint, names.size() == 1 ? "is" : "are",
                     some_of(shown, most_named));
}

std::optional<SpecFile> open_spec_file(const std::string& name, const SimArguments& sim, const Streams& streams) {
  std::error_code ignored;
  const std::filesystem::path path = path_from_text(name);
  if (std::filesystem::exists(path, ignored) && !std::filesystem::is_regular_file(path, ignored)) {
    say_error(streams, fmt::format("{} is not a regular file, so tbx can't edit it", name));
    return {};
  }
  const SpecLocation location = location_of(name);
  const LoadOptions options = load_options(NeededSecrets::none);
  const auto bytes = read_file_from_disk(path);
  LoadedSpec loaded = bytes ? load_cluster_spec(*bytes, location, options) : load_cluster_file(path, options);
  if (!loaded.spec) {
    say_problems(streams, loaded.problems, loaded.sources);
    return {};
  }
  return SpecFile{name, sim, *bytes, *std::move(loaded.spec), pools_of(*bytes, location, options)};
}

ExitCode edit_spec(const SpecFile& file, const std::vector<PoolNumbers>& wanted, const std::string& question,
                   const Streams& streams) {
  if (is_refused(file, nodes_that_go(file.spec, wanted), streams)) return ExitCode::refused;
  const auto edited = edit_pools(file.bytes, location_of(file.name), wanted, load_options(NeededSecrets::none));
  if (!edited) return fail(file, edited.error(), streams);
  say_problems(streams, edited->loaded.problems, edited->loaded.sources);
  if (edited->changes.empty()) {
    streams.out << fmt::format("{} already has these node counts: nothing was changed.\n", file.name);
    return ExitCode::done;
  }
  streams.out << changes_text(file, edited->changes, streams)
              << consequence_text(file.spec, *edited->loaded.spec, style_of(streams, streams.out_terminal))
              << std::flush;
  if (!question.empty() && !is_confirmed(streams, question)) return ExitCode::failed;
  if (const auto problem = replace_file(file, edited->bytes)) {
    say_error(streams, *problem);
    return ExitCode::failed;
  }
  streams.out << fmt::format("Next: tbx plan {0} shows the steps;\n      tbx apply {0} executes them.\n",
                             file.name + sim_words(file.sim));
  return ExitCode::done;
}

}  // namespace tbx

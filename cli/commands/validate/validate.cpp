// tbx validate: a summary of each file, or everything that is wrong with it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/session/load_spec.h"
#include "cli/terminal/file_patterns.h"
#include "cli/terminal/messages.h"
#include "specs/base/text_layout.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

std::string summary_of(const ClusterSpec& spec) {
  const auto is_control_plane = [](const NodeSpec& node) { return node.role == Role::control_plane; };
  const auto control_planes =
      static_cast<std::size_t>(std::count_if(spec.nodes.begin(), spec.nodes.end(), is_control_plane));
  return fmt::format("cluster {}: {}, {}, {}, {}", spec.name, counted(control_planes, "control plane"),
                     counted(spec.nodes.size() - control_planes, "worker"), counted(spec.addons.size(), "addon"),
                     counted(spec.routes.size(), "route"));
}

/// Warns of files with the same cluster name: on one host their machines would have the same names.
void warn_of_namesakes(const std::map<std::string, std::vector<std::string>>& files, const Streams& streams) {
  for (const auto& [cluster, names] : files) {
    if (names.size() < 2) continue;
    say_warning(streams, fmt::format("{} describe clusters of the same name, {}, and a host can have only one of them: "
                                     "give each cluster its own metadata.name",
                                     fmt::join(names, " and "), cluster));
  }
}

}  // namespace

ExitCode run_command(const ValidateArguments& arguments, Streams& streams) {
  ExitCode code = ExitCode::done;
  std::vector<std::string> files;
  for (const std::string& name : arguments.specs) std::ranges::move(files_named(name), std::back_inserter(files));
  std::map<std::string, std::vector<std::string>> files_by_cluster;
  for (const std::string& file : files) {
    if (const std::optional<ClusterSpec> spec = load_spec(file, streams, NeededSecrets::of_files)) {
      streams.out << fmt::format("{} is valid: {}\n", file, summary_of(*spec));
      std::vector<std::string>& others = files_by_cluster[spec->name];
      if (std::ranges::find(others, file) == others.end()) others.push_back(file);
    } else {
      code = ExitCode::failed;
    }
  }
  warn_of_namesakes(files_by_cluster, streams);
  return code;
}

}  // namespace tbx

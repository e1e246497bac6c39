// tbx init: writes an example as cluster.yaml, and the schema next to it.
#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/terminal/messages.h"
#include "providers/support/files/output_file.h"
#include "providers/support/powershell/local_powershell.h"
#include "specs/did_you_mean.h"
#include "specs/edit/pinned_versions.h"
#include "specs/embedded.h"
#include "specs/load/load.h"
#include "specs/names.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

constexpr std::string_view spec_file = "cluster.yaml";
constexpr std::string_view schema_file = "cluster.schema.json";
constexpr std::string_view schema_line = "# yaml-language-server: $schema=";
constexpr std::string_view own_switch =
    "  network: {ownSwitch: true}   # the cluster keeps its addresses when Windows restarts\n";

LoadedSpec load_alone(std::string_view text) {
  const auto nothing_beside = [](const std::filesystem::path&) -> tl::expected<std::string, std::string> {
    return tl::unexpected(std::string("not there"));
  };
  return load_cluster_spec(text, {.file = std::string(spec_file), .read_file = nothing_beside});
}

/// Examples that need no files beside them.
std::vector<std::string> example_names() {
  std::vector<std::string> names;
  for (const EmbeddedFile& example : embedded_examples()) {
    if (load_alone(example.text).spec) names.emplace_back(example.name);
  }
  return names;
}

/// `    grafana.talos.local: grafana` in the cluster's own domain: two clusters of one host can't share a name.
std::string in_own_domain(std::string_view route, std::string_view name) {
  const std::size_t domain = std::min(route.find('.'), route.size());
  return fmt::format("{}.{}.local{}", route.substr(0, domain), name,
                     route.substr(std::min(route.find(':'), route.size())));
}

/// The example as a file for a new cluster: with the schema beside it, under its own name, and on a switch of its own.
std::string adapted(std::string_view example, std::string_view name) {
  const bool has_network = example.find("\n  network:") != std::string_view::npos;
  std::string result;
  bool is_in_metadata = false;
  bool is_in_routes = false;
  while (!example.empty()) {
    const std::size_t end = std::min(example.find('\n'), example.size());
    const std::string_view line = example.substr(0, end);
    example.remove_prefix(std::min(end + 1, example.size()));
    if (!line.empty() && line.front() != ' ') is_in_metadata = line.starts_with("metadata:");
    if (!line.starts_with("    ")) is_in_routes = line == "  routes:";
    if (line.starts_with(schema_line)) {
      result += fmt::format("{}{}\n", schema_line, schema_file);
    } else if (is_in_metadata && !name.empty() && line.starts_with("  name:")) {
      result += fmt::format("  name: {}\n", name);
    } else if (is_in_routes && !name.empty() && line.starts_with("    ")) {
      result += in_own_domain(line, name) + '\n';
    } else {
      result += fmt::format("{}\n", line);
    }
    if (line == "spec:" && !has_network) result += own_switch;
  }
  return result;
}

/// Why the file can't be written without overwriting something; empty when it can.
std::string why_not_write(std::string_view file, std::string_view text) {
  const std::filesystem::path path = path_from_text(file);
  std::error_code ignored;
  if (!std::filesystem::exists(std::filesystem::symlink_status(path, ignored))) return {};
  const auto present = read_file_from_disk(path);
  if (file == schema_file && present && *present == text) return {};
  return fmt::format("{} exists already, and tbx init overwrites no file: move it away, or use another folder", file);
}

/// Whether the folder belongs to Windows. A PowerShell that was started as administrator opens in such a folder, and a
/// user's files and secrets don't belong there.
bool is_folder_of_windows(std::filesystem::path folder) {
  const char* root = std::getenv("SystemRoot");
  if (root == nullptr || *root == '\0') return false;
  std::error_code ignored;
  for (; folder.has_relative_path(); folder = folder.parent_path()) {
    if (std::filesystem::equivalent(folder, path_from_text(root), ignored)) return true;
  }
  return false;
}

/// Leads to a real cluster if this computer may have Hyper-V, otherwise to a simulated one.
std::string next_steps() {
  const bool may_have_hyperv = !find_powershell().empty();
  if (may_have_hyperv) {
    return fmt::format(
        "Next: tbx doctor {0}   says what is missing on this computer;\n"
        "      tbx apply {0}    shows the plan, asks, and makes the cluster.\n"
        "To rehearse first, in a simulated world: tbx apply {0} --sim world.json\n",
        spec_file);
  }
  return fmt::format(
      "Next: tbx apply {0} --sim world.json   makes the cluster in a simulated world.\n"
      "A real cluster needs Windows with Hyper-V. There, run tbx doctor {0}, then tbx apply {0}\n",
      spec_file);
}

/// "My Lab" -> "my-lab"; "lab" if no letter or digit is left.
std::string possible_name(std::string_view text) {
  constexpr std::size_t longest = 53;
  std::string name;
  for (const char letter : lower_case(text)) {
    const bool is_usable = (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9');
    if (is_usable) {
      name += letter;
    } else if (!name.empty() && name.back() != '-') {
      name += '-';
    }
  }
  name = name.substr(0, longest);
  while (name.ends_with('-')) name.pop_back();
  if (is_windows_device(name)) name += "-lab";
  return name.empty() ? "lab" : name;
}

ExitCode fail(const Streams& streams, std::string_view message) {
  say_error(streams, message);
  return ExitCode::failed;
}

ExitCode write_both(const Streams& streams, const std::string& spec, std::string_view schema) {
  for (const auto& [file, text] :
       {std::pair<std::string_view, std::string_view>{spec_file, spec}, {schema_file, schema}}) {
    if (const std::string why = why_not_write(file, text); !why.empty()) return fail(streams, why);
  }
  if (const auto problem = write_file(path_from_text(schema_file), schema)) return fail(streams, *problem);
  if (const auto problem = write_file(path_from_text(spec_file), spec)) return fail(streams, *problem);
  return ExitCode::done;
}

}  // namespace

ExitCode run_command(const InitArguments& arguments, Streams& streams) {
  std::error_code ignored;
  if (const auto here = std::filesystem::current_path(ignored); is_folder_of_windows(here)) {
    return fail(
        streams,
        fmt::format("the folder {} belongs to Windows, so nothing was written. Repeat the command in a folder of your "
                    "own: cd $HOME; mkdir lab; cd lab",
                    text_from_path(here)));
  }
  const std::string example = arguments.example.empty() ? "sandbox" : arguments.example;
  const std::vector<std::string> names = example_names();
  if (std::find(names.begin(), names.end(), example) == names.end()) {
    if (!embedded_example(example).empty()) {
      return fail(streams,
                  fmt::format("the example {0} needs other files next to it: copy the folder examples/{0} from the "
                              "source code of tbx",
                              example));
    }
    const std::string guess = did_you_mean(example, names);
    return fail(streams, fmt::format("there is no example {}{}", in_quotes(example),
                                     guess.empty() ? fmt::format("; there are {}", fmt::join(names, ", ")) : guess));
  }
  std::string spec = adapted(embedded_example(example), arguments.name);
  const LoadedSpec loaded = load_alone(spec);
  if (!loaded.spec) {
    const char* why =
        is_windows_device(arguments.name)
            ? "Windows reserves this name for a device"
            : "use at most 53 lower-case letters, digits and hyphens, beginning and ending with a letter or digit";
    return fail(streams, fmt::format("{} is not a valid cluster name: {}. For example: tbx init {}",
                                     in_quotes(arguments.name), why, possible_name(arguments.name)));
  }
  spec = with_pinned_versions(spec, *loaded.spec);
  if (const ExitCode code = write_both(streams, spec, embedded_schema("cluster")); code != ExitCode::done) return code;
  streams.out << fmt::format("Wrote {} for the cluster {}, from the example {}. Editors check the file with {}.\n{}",
                             spec_file, loaded.spec->name, example, schema_file, next_steps());
  return ExitCode::done;
}

}  // namespace tbx

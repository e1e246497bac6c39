#include "cli/from_wsl.h"

#ifdef _WIN32

namespace tbx {

std::optional<int> run_by_windows(const std::vector<std::string>&, const Streams&) { return {}; }

}  // namespace tbx

#else

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string_view>
#include <type_traits>

#include <fmt/format.h>

#include "cli/arguments/arguments.h"
#include "cli/session/cluster_folder.h"
#include "cli/terminal/messages.h"
#include "providers/access/users_kubeconfig.h"
#include "providers/support/process/attached_program.h"
#include "providers/support/process/child_process.h"
#include "providers/support/tools/local_tools.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// tbx sets this variable when it starts tbx.exe. Otherwise a Linux copy of tbx with that name would start itself
/// forever.
constexpr const char* started_by_wsl = "TBX_STARTED_BY_WSL";

bool has_variable(const char* name) { return !read_environment(name).value_or("").empty(); }

std::string text_in(const fs::path& file) {
  std::ifstream stream(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(stream), {}};
}

/// sudo removes WSL_DISTRO_NAME, so the kernel's name is checked, too.
bool is_wsl() { return has_variable("WSL_DISTRO_NAME") || text_in("/proc/version").find("WSL2") != std::string::npos; }

/// Whether a command looks at this computer's Hyper-V. The others need only files, and work here as well.
bool needs_host(const Arguments& arguments) {
  return std::visit(
      [](const auto& each) {
        using Each = std::decay_t<decltype(each)>;
        if constexpr (std::is_same_v<Each, KubeconfigArguments>) {
          return each.sim.file.empty() && each.what != KubeconfigArguments::show;
        } else if constexpr (std::is_same_v<Each, FetchArguments>) {
          return each.sim.file.empty();
        } else if constexpr (requires {
                               each.sim;
                               each.from;
                             }) {
          return each.sim.file.empty() && each.from.empty();
        } else if constexpr (requires { each.sim; }) {
          return each.sim.file.empty();
        } else {
          return false;
        }
      },
      arguments);
}

std::string spec_of(const Arguments& arguments) {
  return std::visit(
      [](const auto& each) -> std::string {
        if constexpr (requires { each.spec; }) {
          return each.spec;
        } else {
          return "";
        }
      },
      arguments);
}

/// Translates `/home/jo/plan.json` to `\\wsl.localhost\Debian\home\jo\plan.json`, even if the file does not exist yet.
std::string path_in_windows(const std::string& path) {
  const fs::path full(path);
  std::error_code ignored;
  const bool is_there = fs::exists(full, ignored);
  LocalTools tools;
  const auto output =
      tools.run({.tool = "wslpath", .arguments = {"-w", (is_there ? full : full.parent_path()).string()}});
  if (!output || output->exit_code != 0) return path;
  std::string found = output->out.substr(0, output->out.find_first_of("\r\n"));
  if (is_there) return found;
  if (!found.ends_with('\\')) found += '\\';
  return found + full.filename().string();
}

/// Translates an absolute path in a word, also after an option, as in `--output=/tmp/plan.json`. Relative paths need no
/// translation.
std::string word_in_windows(const std::string& word) {
  const std::size_t equals = word.starts_with("--") ? word.find('=') : std::string::npos;
  const std::size_t begin = equals == std::string::npos ? 0 : equals + 1;
  return begin < word.size() && word[begin] == '/' ? word.substr(0, begin) + path_in_windows(word.substr(begin)) : word;
}

/// Adds the names of the variables that a cluster file reads with `!env`.
void add_variables_of(const fs::path& file, std::vector<std::string>& names) {
  constexpr std::string_view tag = "!env";
  const std::string text = text_in(file);
  for (std::size_t at = text.find(tag); at != std::string::npos; at = text.find(tag, at + 1)) {
    const std::size_t begin = std::min(text.find_first_not_of(" \t\"'", at + tag.size()), text.size());
    const auto is_of_name = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '_'; };
    const std::size_t end = static_cast<std::size_t>(
        std::ranges::find_if_not(text.begin() + static_cast<std::ptrdiff_t>(begin), text.end(), is_of_name) -
        text.begin());
    if (end > begin) names.push_back(text.substr(begin, end - begin));
  }
}

std::vector<std::string> variables_for(const std::string& spec) {
  std::vector<std::string> names;
  constexpr std::array<std::string_view, 6> proxies{"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY",
                                                    "http_proxy", "https_proxy", "no_proxy"};
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string_view text(*variable);
    const std::string_view name = text.substr(0, text.find('='));
    const bool is_ours = name.starts_with("TBX_") || name.starts_with("SOPS_");
    if (is_ours || std::ranges::count(proxies, name) > 0) names.emplace_back(name);
  }
  if (!spec.empty()) {
    add_variables_of(path_from_text(spec), names);
    return names;
  }
  std::error_code error;
  for (fs::directory_iterator entry(".", error), end; !error && entry != end; entry.increment(error)) {
    const fs::path extension = entry->path().extension();
    if (extension == ".yaml" || extension == ".yml") add_variables_of(entry->path(), names);
  }
  return names;
}

/// Windows programs see only the variables that WSLENV names; `/p` has WSL translate a path.
void name_variables(const std::string& spec) {
  constexpr std::array<std::string_view, 5> tools{"TBX_TALOSCTL", "TBX_KUBECTL", "TBX_HELM", "TBX_SOPS", "TBX_CURL"};
  std::string list = read_environment("WSLENV").value_or("");
  for (const std::string& name : variables_for(spec)) {
    const std::string value = read_environment(name).value_or("");
    const bool is_for_linux = std::ranges::count(tools, name) > 0 && !value.ends_with(".exe");
    const std::string entry = value.starts_with('/') ? name + "/p" : name;
    const bool is_named = fmt::format(":{}:", list).find(fmt::format(":{}:", entry)) != std::string::npos;
    if (!value.empty() && !is_for_linux && !is_named) list += (list.empty() ? "" : ":") + entry;
  }
  setenv("WSLENV", list.c_str(), 1);
}

/// Updates WSL's kubeconfigs after tbx.exe has run. tbx.exe can't do that, because other users could read a file that
/// it writes in WSL.
class OwnKubeconfigs {
 public:
  explicit OwnKubeconfigs(const std::string& spec) {
    const fs::path all = cluster_folder(spec.empty() ? "cluster.yaml" : spec, {}, "any").parent_path();
    std::error_code error;
    for (fs::directory_iterator entry(all, error), end; !error && entry != end; entry.increment(error)) {
      if (!merged_into(entry->path()).empty()) {
        merged_.emplace_back(entry->path(), text_from_path(entry->path().filename()));
      }
    }
  }
  void follow(const Streams& streams) const {
    for (const MergedEntries& each : merged_) {
      for (const Error& error : each.follow()) say_warning(streams, error.message);
    }
  }

 private:
  std::vector<MergedEntries> merged_;
};

/// Creates the folder for credentials before an apply. If Windows created it, every Linux user could read them.
class PrivateFolder {
 public:
  explicit PrivateFolder(const Arguments& arguments) {
    if (!std::holds_alternative<ApplyArguments>(arguments)) return;
    const std::string spec = spec_of(arguments);
    const fs::path all = cluster_folder(spec.empty() ? "cluster.yaml" : spec, {}, "any").parent_path();
    std::error_code error;
    if (!fs::create_directory(all, error)) return;
    fs::permissions(all, fs::perms::owner_all, error);
    made_ = all;
  }
  /// Removes the folder again if the apply wrote nothing into it.
  ~PrivateFolder() {
    std::error_code ignored;
    if (!made_.empty()) fs::remove(made_, ignored);  // only if it is empty
  }
  PrivateFolder(const PrivateFolder&) = delete;
  PrivateFolder& operator=(const PrivateFolder&) = delete;

 private:
  fs::path made_;
};

}  // namespace

std::optional<int> run_by_windows(const std::vector<std::string>& words, const Streams& streams) {
  // If TBX_POWERSHELL is set, the Linux tbx calls that PowerShell itself.
  if (words.empty() || has_variable("TBX_POWERSHELL") || has_variable(started_by_wsl) || !is_wsl()) return {};
  const auto arguments = parse_arguments(words);
  if (!arguments || !needs_host(*arguments)) return {};
  const fs::path file = find_in_path("tbx.exe");
  if (file.empty()) {
    if (has_variable("WSL_DISTRO_NAME")) {
      say_warning(streams, "from WSL, tbx manages Hyper-V through tbx.exe: copy it into a folder of Windows' PATH");
    }
    return {};
  }
  const std::string spec = spec_of(*arguments);
  const OwnKubeconfigs own(spec);
  const PrivateFolder folder(*arguments);
  name_variables(spec);
  std::vector<std::string> translated;
  std::ranges::transform(words, std::back_inserter(translated), word_in_windows);
  setenv(started_by_wsl, "1", 1);
  const Result<int> ended = run_attached(file, std::move(translated));
  unsetenv(started_by_wsl);
  if (!ended) {
    say_error(streams,
              fmt::format("{}. WSL may not be allowed to start Windows programs: see [interop] in /etc/wsl.conf",
                          ended.error().message));
    return static_cast<int>(ExitCode::failed);
  }
  const bool has_own_share = std::holds_alternative<KubeconfigArguments>(*arguments) && *ended == 0;
  if (has_own_share) return {};
  own.follow(streams);
  return *ended;
}

}  // namespace tbx

#endif

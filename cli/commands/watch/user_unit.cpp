#include "cli/commands/watch/user_unit.h"

#include <cstdlib>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "providers/support/files/output_file.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

constexpr double longest_end_seconds = 330;  // a little more than the unit's TimeoutStopSec

std::string unit_name(const std::string& cluster) { return "tbx-watch-" + cluster + ".service"; }

/// Quotes a word for systemd's command line, where % and $ have a special meaning.
std::string unit_word(std::string_view word) {
  std::string quoted = "\"";
  for (const char letter : word) {
    if (letter == '"' || letter == '\\') quoted += '\\';
    if (letter == '%' || letter == '$') quoted += letter;
    quoted += letter;
  }
  return quoted + "\"";
}

Status systemctl(Tools& tools, std::vector<std::string> words, double deadline_seconds = 30) {
  words.insert(words.begin(), "--user");
  const std::string line = fmt::format("systemctl {}", fmt::join(words, " "));
  const auto output = tools.run({.tool = "systemctl",
                                 .arguments = std::move(words),
                                 .deadline_seconds = deadline_seconds,
                                 .effect = ToolEffect::changes});
  if (!output) return tl::unexpected(output.error());
  if (output->exit_code == 0) return {};
  return failure(ErrorKind::rejected, fmt::format("{} failed", line), output->err);
}

}  // namespace

std::string user_unit(const std::string& cluster, const std::vector<std::string>& command) {
  std::string line;
  for (const std::string& word : command) line += (line.empty() ? "" : " ") + unit_word(word);
  return fmt::format(
      "# Written by tbx watch --install, removed by tbx watch --uninstall.\n"
      "[Unit]\n"
      "Description=tbx watches the cluster {}\n"
      "\n"
      "[Service]\n"
      "ExecStart={}\n"
      "Restart=on-failure\n"
      "RestartSec=1min\n"
      "# As with Ctrl-C, the running steps of an apply finish first.\n"
      "KillSignal=SIGINT\n"
      "KillMode=mixed\n"
      "TimeoutStopSec=5min\n"
      "SuccessExitStatus=130\n"
      "\n"
      "[Install]\n"
      "WantedBy=default.target\n",
      cluster, line);
}

fs::path unit_file(const std::string& cluster) {
  const auto folder_in = [](const char* variable) {
    const char* value = std::getenv(variable);
    return value == nullptr ? fs::path() : path_from_text(value);
  };
  fs::path settings = folder_in("XDG_CONFIG_HOME");
  if (const fs::path home = folder_in("HOME"); settings.empty() && !home.empty()) settings = home / ".config";
  return settings.empty() ? fs::path() : settings / "systemd" / "user" / unit_name(cluster);
}

Status install_unit(const std::string& cluster, const std::string& unit, Tools& tools) {
  const fs::path file = unit_file(cluster);
  if (file.empty())
    return failure(ErrorKind::rejected,
                   "tbx has no folder for the systemd unit: set the environment variable HOME to the full path of your "
                   "home folder");
  std::error_code error;
  fs::create_directories(file.parent_path(), error);
  if (const auto problem = write_file(file, unit)) return failure(ErrorKind::rejected, *problem);
  if (Status read = systemctl(tools, {"daemon-reload"}); !read) return read;
  if (Status enabled = systemctl(tools, {"enable", unit_name(cluster)}); !enabled) return enabled;
  return systemctl(tools, {"restart", unit_name(cluster)}, longest_end_seconds);
}

Result<bool> remove_unit(const std::string& cluster, Tools& tools) {
  const fs::path file = unit_file(cluster);
  std::error_code error;
  if (file.empty() || !fs::exists(file, error)) return false;
  if (const Status ended = systemctl(tools, {"disable", "--now", unit_name(cluster)}, longest_end_seconds); !ended) {
    return tl::unexpected(ended.error());
  }
  if (!fs::remove(file, error)) {
    return failure(ErrorKind::rejected, fmt::format("{} can't be deleted: {}", text_from_path(file), error.message()));
  }
  if (const Status read = systemctl(tools, {"daemon-reload"}); !read) return tl::unexpected(read.error());
  return true;
}

}  // namespace tbx

#include "providers/support/tools/own_tools.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

#ifdef _WIN32
constexpr std::string_view program_ending = ".exe";
#else
constexpr std::string_view program_ending = "";
#endif

fs::path folder_in(const char* variable) {
  const char* value = std::getenv(variable);
  const fs::path folder = value == nullptr ? fs::path() : path_from_text(value);
  return folder.is_absolute() ? folder : fs::path();
}

/// "talosctl-1.13.12.exe" -> 1.13.12. An unfinished download has another ending, so it does not match.
std::optional<Version> version_of_file(std::string_view file, const std::string& tool) {
  const std::string beginning = tool + "-";
  if (!file.starts_with(beginning) || !file.ends_with(program_ending)) return std::nullopt;
  file.remove_prefix(beginning.size());
  file.remove_suffix(std::min(program_ending.size(), file.size()));
  return parse_version(file);
}

std::map<Version, fs::path> own_releases(const std::string& tool) {
  std::map<Version, fs::path> releases;
  std::error_code error;
  for (fs::directory_iterator entry(own_tools_folder(), error), end; !error && entry != end; entry.increment(error)) {
    if (const auto version = version_of_file(text_from_path(entry->path().filename()), tool)) {
      releases.emplace(*version, entry->path());
    }
  }
  return releases;
}

MinorRelease minor_release(const Version& version) { return {version.major, version.minor}; }

}  // namespace

fs::path own_folder(const char* name) {
#ifdef _WIN32
  const fs::path data = folder_in("LOCALAPPDATA");
#else
  fs::path data = folder_in("XDG_DATA_HOME");
  if (const fs::path home = folder_in("HOME"); data.empty() && !home.empty()) data = home / ".local" / "share";
#endif
  return data.empty() ? data : data / "tbx" / name;
}

fs::path own_tools_folder() { return own_folder("tools"); }

fs::path own_tool(const std::string& tool, const Version& version) {
  return own_tools_folder() /
         path_from_text(fmt::format("{}-{}{}", tool, format_version(version).substr(1), program_ending));
}

fs::path fitting_own_tool(const std::string& tool, const ReleaseRange& fitting) {
  fs::path newest;
  fs::path best;
  for (const auto& [version, program] : own_releases(tool)) {
    const MinorRelease release = minor_release(version);
    if (fitting.holds(release)) newest = program;
    if (fitting.holds(release) && release == fitting.best) best = program;
  }
  return best.empty() ? newest : best;
}

fs::path nearest_own_tool(const std::string& tool, const ReleaseRange& fitting) {
  fs::path nearest;
  for (const auto& [version, program] : own_releases(tool)) {
    if (nearest.empty() || minor_release(version) <= fitting.newest) nearest = program;
  }
  return nearest;
}

}  // namespace tbx

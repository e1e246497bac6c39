#include "providers/support/powershell/host_files.h"

#include "specs/load/load.h"

#ifndef _WIN32
#include <algorithm>
#include <cctype>
#include <cstdlib>
#endif

namespace tbx {

#ifdef _WIN32

std::filesystem::path LocalHostFiles::local_file(const std::string& path) const { return path_from_text(path); }

#else

std::filesystem::path LocalHostFiles::local_file(const std::string& path) const {
  const bool has_drive = path.size() > 1 && path[1] == ':' && std::isalpha(static_cast<unsigned char>(path[0])) != 0;
  if (!has_drive) return path_from_text(path);
  const char* named = std::getenv("TBX_DRIVES");
  const std::string drive(1, static_cast<char>(std::tolower(static_cast<unsigned char>(path[0]))));
  std::string below = path.substr(std::min(path.size(), path.find_first_not_of(":\\/", 1)));
  std::ranges::replace(below, '\\', '/');
  return path_from_text(named == nullptr ? "/mnt" : named) / drive / path_from_text(below);
}

#endif

std::vector<std::string> LocalHostFiles::names_beside(const std::string& path) {
  std::vector<std::string> names;
  std::error_code error;
  std::filesystem::directory_iterator entry(local_file(path).parent_path(), error);
  for (const std::filesystem::directory_iterator end; !error && entry != end; entry.increment(error)) {
    names.push_back(text_from_path(entry->path().filename()));
  }
  return names;
}

void LocalHostFiles::remove(const std::string& path) {
  std::error_code ignored;
  std::filesystem::remove(local_file(path), ignored);
}

std::string host_path_beside(const std::string& path, const std::string& name) {
  return path.substr(0, path.find_last_of("\\/") + 1) + name;
}

}  // namespace tbx

#include "cli/terminal/file_patterns.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

bool is_pattern(const std::string& text) { return text.find_first_of("*?") != std::string::npos; }

bool fits(std::string_view pattern, std::string_view name) {
  if (pattern.empty()) return name.empty();
  if (pattern.front() == '*') {
    return fits(pattern.substr(1), name) || (!name.empty() && fits(pattern, name.substr(1)));
  }
  const bool begins_so = !name.empty() && (pattern.front() == '?' || pattern.front() == name.front());
  return begins_so && fits(pattern.substr(1), name.substr(1));
}

/// Hidden entries match only if the pattern begins with a dot, too.
std::vector<fs::path> entries_that_fit(const fs::path& folder, const std::string& pattern) {
  std::vector<fs::path> found;
  std::error_code error;
  for (fs::directory_iterator entry(folder.empty() ? "." : folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = text_from_path(entry->path().filename());
    const bool is_hidden = name.starts_with('.') && !pattern.starts_with('.');
    if (!is_hidden && fits(pattern, name)) found.push_back(folder / entry->path().filename());
  }
  std::ranges::sort(found);
  return found;
}

}  // namespace

std::vector<std::string> files_named(const std::string& pattern) {
  const fs::path whole = path_from_text(pattern);
  std::error_code ignored;
  if (!is_pattern(pattern) || fs::exists(whole, ignored)) return {pattern};
  std::vector<fs::path> found{whole.root_path()};
  for (const fs::path& part : whole.relative_path()) {
    const std::string name = text_from_path(part);
    std::vector<fs::path> next;
    for (const fs::path& folder : found) {
      std::ranges::move(is_pattern(name) ? entries_that_fit(folder, name) : std::vector{folder / part},
                        std::back_inserter(next));
    }
    std::erase_if(next, [&](const fs::path& path) { return !fs::exists(path, ignored); });
    found = std::move(next);
  }
  std::vector<std::string> names;
  std::ranges::transform(found, std::back_inserter(names), text_from_path);
  return names.empty() ? std::vector{pattern} : names;
}

}  // namespace tbx

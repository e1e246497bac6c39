#include "cli/session/folder_as_seen.h"

#include <algorithm>
#include <cctype>

#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

bool is_of_name(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '-'; }

/// Whether a path starts at `at`, and is not in the middle of a longer one.
bool starts_path(const std::string& text, std::size_t at) {
  constexpr std::string_view inside = "/\\._";
  return at == 0 || (!is_of_name(text[at - 1]) && inside.find(text[at - 1]) == std::string_view::npos);
}

/// Finds the end of a path in a text. A final full stop belongs to the sentence, not to the path.
std::size_t end_of_path(const std::string& text, std::size_t at) {
  std::size_t end = std::min(text.find_first_of(" \n,;:)'\"", at), text.size());
  while (end > at && text[end - 1] == '.') --end;
  return end;
}

std::string fit_for_shell(const std::string& path) {
  return path.find(' ') == std::string::npos ? path : "'" + path + "'";
}

}  // namespace

std::string shown_path(fs::path path) {
  const std::u8string text = path.make_preferred().u8string();
  return {text.begin(), text.end()};
}

std::string with_folder_as_seen(const std::string& text, const std::string& cluster, const fs::path& folder) {
  const std::string name = "_out/" + cluster;
  std::string seen;
  std::size_t done = 0;
  for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 1)) {
    const std::size_t rest = at + name.size();
    if (!starts_path(text, at) || (rest < text.size() && is_of_name(text[rest]))) continue;
    const std::size_t end = end_of_path(text, rest);
    fs::path path = folder;
    path += path_from_text(text.substr(rest, end - rest));
    seen += text.substr(done, at - done) + fit_for_shell(shown_path(path));
    done = end;
  }
  return seen + text.substr(done);
}

void name_folder_as_seen(Plan& plan, const fs::path& folder) {
  for (Refused& each : plan.refused) each.reason = with_folder_as_seen(each.reason, plan.cluster, folder);
  for (Unknown& each : plan.unknown) each.reason = with_folder_as_seen(each.reason, plan.cluster, folder);
}

void name_folder_as_seen(ConvergeResult& result, const fs::path& folder) {
  name_folder_as_seen(result.plan, folder);
  for (Refused& each : result.refused) each.reason = with_folder_as_seen(each.reason, result.plan.cluster, folder);
}

void name_folder_as_seen(Explanation& explanation, const std::string& cluster, const fs::path& folder) {
  for (ExplainedSection& section : explanation.sections) {
    for (ExplainedLine& line : section.lines) line.text = with_folder_as_seen(line.text, cluster, folder);
  }
}

}  // namespace tbx

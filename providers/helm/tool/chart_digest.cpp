#include "providers/helm/tool/chart_digest.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <vector>

#include <fmt/format.h>

#include "specs/addons/chart_reference.h"
#include "specs/base/sha256.h"
#include "specs/load/chart_source.h"
#include "specs/load/load.h"
#include "specs/text/line_ends.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// A release's Secret takes 1 MiB of the packed chart; what is much larger is no chart.
constexpr std::uintmax_t most_bytes = std::uintmax_t{64} << 20U;
constexpr std::size_t digits = 16;

tl::unexpected<Error> unreadable(const fs::path& path, const std::string& why) {
  return failure(ErrorKind::rejected, fmt::format("the chart {} can't be read: {}", text_from_path(path), why));
}

bool is_left_out(const std::string& name) {
  constexpr std::array<std::string_view, 5> endings{".swp", ".bak", ".tmp", ".orig", "~"};
  return name.starts_with('.') ||
         std::ranges::any_of(endings, [&](std::string_view ending) { return name.ends_with(ending); });
}

/// All files of the folder, by their paths below it, sorted.
Result<std::vector<fs::path>> files_in(const fs::path& folder) {
  std::vector<fs::path> files;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (is_left_out(text_from_path(at->path().filename()))) {
      at.disable_recursion_pending();
    } else if (at->is_regular_file(error)) {
      files.push_back(at->path().lexically_relative(folder));
    }
  }
  if (error) return unreadable(folder, error.message());
  std::ranges::sort(files);
  return files;
}

/// Adds what the file holds; false when it can't be read, or is too much.
bool append_content(const fs::path& file, std::string& content) {
  std::error_code error;
  const std::uintmax_t size = fs::file_size(file, error);
  if (error || size + content.size() > most_bytes) return false;
  std::ifstream in(file, std::ios::binary);
  const std::size_t before = content.size();
  content.resize(before + size);
  return static_cast<bool>(in.read(content.data() + before, static_cast<std::streamsize>(size)));
}

enum class LineEnds { do_not_count, count };

/// Git tells texts from other files in the same way.
bool is_text(std::string_view content) {
  constexpr std::size_t looked_at = 8000;
  return content.substr(0, looked_at).find('\0') == std::string_view::npos;
}

Result<std::string> digest_with(const fs::path& chart, LineEnds line_ends) {
  std::error_code error;
  const bool is_folder = fs::is_directory(chart, error);
  Result<std::vector<fs::path>> files = is_folder ? files_in(chart) : std::vector<fs::path>{""};
  if (!files) return tl::unexpected(files.error());
  std::string content;
  for (const fs::path& file : *files) {
    std::string name = text_from_path(file);
    std::ranges::replace(name, '\\', '/');
    // With its length, so that no file's end can pass for another's name.
    content += fmt::format("{}:{}", name.size(), name);
    const std::size_t before = content.size();
    if (!append_content(is_folder ? chart / file : chart, content)) {
      return unreadable(is_folder ? chart / file : chart,
                        "the file is missing or unreadable, or it makes the chart too large for tbx");
    }
    if (is_folder && line_ends == LineEnds::do_not_count && is_text(std::string_view(content).substr(before))) {
      content.replace(before, std::string::npos, with_plain_line_ends(content.substr(before)));
    }
    content += fmt::format(":{}", content.size() - before);
  }
  return sha256_hex(content).substr(0, digits);
}

}  // namespace

Result<std::string> chart_digest(const fs::path& chart) { return digest_with(chart, LineEnds::do_not_count); }

Result<std::string> digest_of(const AddonSpec& addon, const fs::path& credentials, const std::string& before) {
  if (!is_local_chart(addon)) return "";
  const auto chart = chart_source(addon, credentials);
  if (!chart) return tl::unexpected(chart.error());
  const fs::path path = path_from_text(*chart);
  auto digest = chart_digest(path);
  const bool is_as_before = digest && *digest != before && digest_with(path, LineEnds::count) == before;
  return is_as_before ? Result<std::string>(before) : digest;
}

}  // namespace tbx

#include "providers/support/http/fetch_file.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include <fmt/format.h>

#include "specs/base/sha256.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

constexpr std::size_t largest_file = 1U << 30U;
constexpr double seconds_for_text = 120;
/// This deadline is long enough for a slow connection. curl itself gives up when nothing arrives any more.
constexpr double seconds_for_file = 4 * 3600;
/// Limits the attempts on a connection that breaks often, but transfers something each time.
constexpr int most_attempts = 20;

/// A redirect never leads from https to http. Plain http is allowed only for a mirror on this machine.
ToolCall curl(const std::string& url, std::vector<std::string> arguments, double deadline_seconds) {
  const std::string protocol = url.starts_with("http://") ? "=http" : "=https";
  arguments.insert(arguments.end(), {"--fail", "--location", "--silent", "--show-error", "--netrc-optional", "--proto",
                                     protocol, "--proto-redir", protocol, "--connect-timeout", "30", "--retry", "3",
                                     "--speed-limit", "1", "--speed-time", "60", "--url", url});
  return {.tool = "curl", .arguments = std::move(arguments), .deadline_seconds = deadline_seconds};
}

/// "curl: (22) The requested URL returned error: 404" -> "The requested URL returned error: 404"
std::string words_of_curl(std::string_view printed) {
  printed = printed.substr(0, printed.find_first_of("\r\n"));
  const std::size_t end = printed.find(") ");
  return std::string(printed.starts_with("curl: (") && end != std::string_view::npos ? printed.substr(end + 2)
                                                                                     : printed);
}

constexpr int http_error = 22;

/// Returns the status in "The requested URL returned error: 503", or 0 for any other output.
int http_status(const CommandOutput& output) {
  const std::string why = words_of_curl(output.err);
  const std::size_t colon = why.rfind(": ");
  int status = 0;
  if (output.exit_code == http_error && colon != std::string::npos) {
    std::from_chars(why.data() + colon + 2, why.data() + why.size(), status);
  }
  return status;
}

/// The server is busy or was asked too often: the same request may succeed later.
bool is_passing(int status) { return status == 408 || status == 429 || status >= 500; }

tl::unexpected<Error> not_fetched(const std::string& url, const CommandOutput& output) {
  const std::string why = words_of_curl(output.err);
  const std::string message =
      fmt::format("{} can't be fetched: {}", url,
                  why.empty() ? fmt::format("curl ended with exit code {}", output.exit_code) : why);
  const bool is_final = output.exit_code == http_error && !is_passing(http_status(output));
  return failure(is_final ? ErrorKind::rejected : ErrorKind::unreachable, message);
}

std::uintmax_t size_of(const std::filesystem::path& file) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file, error);
  return error ? 0 : size;
}

std::optional<std::string> whole_file(const RemoteFile& file) {
  auto bytes = read_large_file(file.draft, largest_file);
  if (!bytes || sha256_hex(*bytes) != file.checksum) return std::nullopt;
  return *std::move(bytes);
}

/// Whether a download from the beginning may succeed: the server can't continue in the middle of the file, or has
/// nothing after the part that is already here.
bool refuses_the_rest(const CommandOutput& output) {
  constexpr std::array codes{33, 36};
  return std::ranges::find(codes, output.exit_code) != codes.end() ||
         (output.exit_code == http_error && !is_passing(http_status(output)));
}

}  // namespace

Result<std::string> fetch_text(Tools& tools, const std::string& url, std::stop_token stop) {
  const auto output = tools.run(curl(url, {"--max-filesize", "1000000"}, seconds_for_text), std::move(stop));
  if (!output) return tl::unexpected(output.error());
  if (output->exit_code != 0) return not_fetched(url, *output);
  return output->out;
}

Result<std::string> fetch_file(Tools& tools, const RemoteFile& file, const std::stop_token& stop) {
  // --no-buffer: when curl is killed, everything that has arrived is in the file.
  const std::vector<std::string> arguments{"--continue-at", "-", "--no-buffer", "--output", text_from_path(file.draft)};
  for (int attempts = 1;; ++attempts) {
    const std::uintmax_t before = size_of(file.draft);
    if (auto bytes = before > 0 ? whole_file(file) : std::nullopt) return *std::move(bytes);
    const auto output = tools.run(curl(file.url, arguments, seconds_for_file), stop);
    if (!output) return tl::unexpected(output.error());
    std::error_code ignored;
    if (output->exit_code == 0) {
      if (auto bytes = whole_file(file)) return *std::move(bytes);
      std::filesystem::remove(file.draft, ignored);
      // The part that was already here may have belonged to another file.
      if (before > 0 && attempts < most_attempts) continue;
      return failure(ErrorKind::malformed_answer,
                     fmt::format("the file from {} is damaged, or was changed on the way: its SHA-256 is not {}",
                                 file.url, file.checksum),
                     "A proxy may have sent its own page instead of the file. tbx has deleted the download.");
    }
    const bool is_anew = before > 0 && refuses_the_rest(*output);
    if (is_anew) std::filesystem::remove(file.draft, ignored);
    if (attempts == most_attempts || (!is_anew && size_of(file.draft) <= before)) {
      return not_fetched(file.url, *output);
    }
  }
}

}  // namespace tbx

#include "providers/support/tools/call_log.h"

#include <memory>
#include <mutex>

#include <fmt/format.h>

#ifdef _WIN32
#define SPDLOG_WCHAR_FILENAMES  // else no name beyond the code page can be opened
#endif
#include <spdlog/sinks/rotating_file_sink.h>
#include <spdlog/spdlog.h>

#include "providers/support/tools/redact.h"
#include "specs/base/text_layout.h"
#include "specs/load/load.h"
#include "specs/versions/version.h"

namespace tbx {

namespace {

constexpr std::size_t most_bytes = std::size_t{5} << 20U;
constexpr std::size_t older_files = 3;

std::mutex mutex;
std::shared_ptr<spdlog::logger> calls;  ///< null: no log is wanted

std::shared_ptr<spdlog::logger> current_log() {
  const std::scoped_lock lock(mutex);
  return calls;
}

}  // namespace

Status log_calls_to(const std::filesystem::path& file) {
  std::shared_ptr<spdlog::logger> next;
  if (!file.empty()) {
    try {
      auto sink = std::make_shared<spdlog::sinks::rotating_file_sink_mt>(file.native(), most_bytes, older_files);
      next = std::make_shared<spdlog::logger>("calls", std::move(sink));
      next->set_pattern("%Y-%m-%dT%H:%M:%S.%e%z %v");
      next->flush_on(spdlog::level::info);
      next->info("tbx {} begins", version());
    } catch (const spdlog::spdlog_ex& error) {
      return failure(ErrorKind::rejected, fmt::format("the log can't be written: {}", error.what()));
    }
  }
  const std::scoped_lock lock(mutex);
  calls = std::move(next);
  return {};
}

void log_line(std::string_view text) {
  if (const auto current = current_log()) current->info("{}", printable(redact(text)));
}

void LoggedCall::ended(std::string_view what, std::string_view outcome) const {
  const auto current = current_log();
  if (!current) return;
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began_;
  current->info("{:8.3f} s  {}: {}", took.count(), redact(what), redact(outcome));
}

}  // namespace tbx

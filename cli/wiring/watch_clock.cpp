#include "cli/wiring/watch_clock.h"

#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <thread>

#include "providers/sim/verbs/world_verbs.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

using std::chrono::system_clock;

constexpr std::int64_t first_of_january = 1'798'761'600;  // 2027
constexpr int minutes_of_day = 24 * 60;

bool is_virtual(const SimArguments& sim) { return !sim.file.empty() && sim.systems.size() == all_systems.size(); }

int minute_of_day(std::int64_t seconds) {
  const std::time_t now = seconds;
  std::tm local{};
#ifdef _WIN32
  localtime_s(&local, &now);
#else
  localtime_r(&now, &local);
#endif
  return local.tm_hour * 60 + local.tm_min;
}

}  // namespace

Result<LocalTime> watch_time(const SimArguments& sim) {
  if (!is_virtual(sim)) {
    const std::int64_t now = system_clock::to_time_t(system_clock::now());
    return LocalTime{now, minute_of_day(now)};
  }
  const Result<sim::WorldFile> file = sim::WorldFile::open(path_from_text(sim.file));
  if (!file) return tl::unexpected(file.error());
  const auto seconds = static_cast<std::int64_t>(file->world().clock.now_seconds);
  return LocalTime{first_of_january + seconds, static_cast<int>(seconds / 60 % minutes_of_day)};
}

Status wait_for_next_look(const SimArguments& sim, std::chrono::minutes interval) {
  constexpr std::chrono::seconds longest_nap{10};  // a steady clock may stand still while the computer sleeps
  const double pace = is_virtual(sim) && sim.pace > 0 ? sim.pace : 1;
  const auto due = system_clock::now() + std::chrono::duration_cast<system_clock::duration>(interval / pace);
  for (auto now = system_clock::now(); now < due; now = system_clock::now()) {
    std::this_thread::sleep_for(std::min<system_clock::duration>(longest_nap, due - now));
  }
  if (!is_virtual(sim)) return {};
  Result<sim::WorldFile> file = sim::WorldFile::open(path_from_text(sim.file));
  if (!file) return tl::unexpected(file.error());
  const std::vector<std::string> words{"wait", fmt::format("{}m", interval.count())};
  const Result<std::string> waited = sim::run_world_verb(*file, words);
  return waited ? Status() : tl::unexpected(waited.error());
}

}  // namespace tbx

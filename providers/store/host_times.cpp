#include "providers/store/host_times.h"

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "providers/support/files/output_file.h"
#include "providers/support/tools/own_tools.h"

namespace tbx {
namespace {

using nlohmann::json;

/// Each user of this computer has one file, because all their clusters share the same disk and network.
std::filesystem::path file_of_times() { return own_folder("times.json"); }

/// False for nonsense that somebody wrote into the file by hand.
bool is_time(double seconds) { return seconds > 0 && seconds < 1e5; }

}  // namespace

HostTimes read_host_times() {
  HostTimes times;
  std::ifstream file(file_of_times());
  const json kept = json::parse(file, nullptr, false);
  if (!kept.is_object()) return times;
  if (const auto line = kept.find("line_mbit"); line != kept.end() && line->is_number() && is_time(*line)) {
    times.line_mbit = *line;
  }
  const json seconds = kept.value("seconds", json::object());
  for (const auto& [name, value] : seconds.items()) {
    if (value.is_number() && is_time(value)) times.seconds.emplace(name, value);
  }
  return times;
}

void RememberedTimes::on(const Event& event, const Plan& plan, double /*at_seconds*/) {
  if (std::holds_alternative<RoundStarted>(event)) has_images_ = has_images_at_hand(plan);
  const auto* done = std::get_if<ActionSucceeded>(&event);
  if (done == nullptr || !is_time(done->seconds)) return;
  const Op& op = plan.actions[done->action].op;
  const auto* image = std::get_if<DownloadImage>(&op);
  if (image == nullptr) {
    noted_.seconds[remembered_as(op, has_images_)] = done->seconds;
  } else if (is_disk_image(image->target)) {
    constexpr double bits = 8;
    noted_.line_mbit = megabytes_of_disk_image * bits / done->seconds;
  }
}

void RememberedTimes::keep() const {
  if (noted_.seconds.empty() && noted_.line_mbit == 0) return;
  HostTimes all = read_host_times();
  if (noted_.line_mbit > 0) all.line_mbit = noted_.line_mbit;
  for (const auto& [name, seconds] : noted_.seconds) all.seconds[name] = seconds;
  std::error_code ignored;
  std::filesystem::create_directories(file_of_times().parent_path(), ignored);
  const json kept{{"format_version", 1}, {"line_mbit", all.line_mbit}, {"seconds", all.seconds}};
  write_file(file_of_times(), kept.dump(2) + "\n");
}

}  // namespace tbx

#include "providers/helm/helm_note.h"

#include "providers/support/files/private_file.h"
#include "providers/support/files/private_work_folder.h"
#include "providers/support/process/process_number.h"

namespace tbx {

namespace {

using nlohmann::json;

/// From its start to its lock, helm renders the chart and asks the API what it knows.
constexpr std::int64_t most_seconds_to_lock = 120;

}  // namespace

HelmNote::HelmNote(const std::filesystem::path& credentials, const std::string& release)
    : path_(PrivateWorkFolder::named(credentials, "helm-" + release) / "process.json") {}

void HelmNote::begin(std::int64_t process) const {
  const json note{{"process", process}, {"counted", where_processes_are_counted()}, {"began", seconds_since_epoch()}};
  static_cast<void>(write_private_file(path_, note.dump()));
}

void HelmNote::fail() const {
  json note = read();
  if (!note.is_object()) return;
  note["ended"] = seconds_since_epoch();
  static_cast<void>(write_private_file(path_, note.dump()));
}

json HelmNote::read() const {
  const auto text = read_private_file(path_);
  return text ? json::parse(*text, nullptr, false) : json();
}

void HelmNote::end() const {
  std::error_code ignored;
  std::filesystem::remove_all(path_.parent_path(), ignored);
}

bool HelmNote::tells_of_a_dead_lock(const ReleaseRecord& record) const {
  const json note = read();
  if (!note.is_object() || note.value("counted", json()) != where_processes_are_counted()) return false;
  const json began = note.value("began", json());
  const json process = note.value("process", json());
  if (!began.is_number_integer() || !process.is_number_integer()) return false;
  const json ended = note.value("ended", json());
  const std::int64_t first = began.get<std::int64_t>();
  const std::int64_t last = ended.is_number_integer() ? ended.get<std::int64_t>() : first + most_seconds_to_lock;
  return record.changed_at >= first && record.changed_at <= last && !may_run(process.get<std::int64_t>());
}

}  // namespace tbx

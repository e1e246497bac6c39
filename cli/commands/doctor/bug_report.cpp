#include "cli/commands/doctor/bug_report.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <iterator>

#include "cli/commands/doctor/pseudonyms.h"
#include "engine/facts/machine_paths.h"
#include "engine/facts/observed_json.h"
#include "specs/addons/catalogue.h"
#include "specs/base/json_writer.h"
#include "specs/load/load.h"
#include "specs/versions/version.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// The report keeps only the end of a larger file, because the trouble shows there.
constexpr std::size_t most_kept_bytes = std::size_t{1} << 20;

/// Common names of folders, which tell nothing about anybody and stay readable.
constexpr std::array<std::string_view, 20> common_folders{
    "programdata", "program files", "microsoft", "documents", "desktop", "downloads", "onedrive",           "temp",
    "appdata",     "local",         "roaming",   "projects",  "repos",   "source",    "virtual hard disks", "system32",
    "iso",         "lab",           "vms",       "home"};

std::string lower_text(std::string text) {
  std::ranges::transform(text, text.begin(),
                         [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return text;
}

void add_folders(Pseudonyms& names, std::string_view path) {
  while (!path.empty()) {
    const std::size_t end = std::min(path.find_first_of("/\\"), path.size());
    const std::string_view folder = path.substr(0, end);
    path.remove_prefix(std::min(end + 1, path.size()));
    if (std::ranges::find(common_folders, lower_text(std::string(folder))) == common_folders.end()) {
      names.add("folder", folder);
    }
  }
}

/// Machines of the cluster are named after it, so the cluster's pseudonym covers them.
void add_machine(Pseudonyms& names, const std::string& machine, const std::string& cluster) {
  if (cluster.empty() || !machine.starts_with(cluster)) names.add("machine", machine);
}

void add_host(Pseudonyms& names, const Examined& examined, const std::string& cluster) {
  for (const char* variable : {"USERNAME", "USER", "LOGNAME"}) {
    if (const char* name = std::getenv(variable)) names.add("user", name);
  }
  for (const char* variable : {"COMPUTERNAME", "HOSTNAME", "USERDOMAIN"}) {
    if (const char* name = std::getenv(variable)) names.add("computer", name);
  }
  const HostHealth& host = examined.host;
  if (host.hypervisor) names.add("computer", host.hypervisor->guest_name);
  for (const RunningMachine& machine : host.running) add_machine(names, machine.name, cluster);
  if (host.host_switch) {
    names.add("network", host.host_switch->name);
    for (const std::string& other : host.host_switch->others) names.add("network", other);
  }
  for (const RouteHealth& route : host.routes) names.add("network", route.card);
  if (host.cards) {
    for (const CardHealth& card : *host.cards) names.add("network", card.name);
  }
  if (host.disk_folder) add_folders(names, host.disk_folder->path);
  add_folders(names, examined.local.folder);
}

void add_found(Pseudonyms& names, const Observed& found) {
  for (const Machine& machine : found.host.machines) {
    names.add("cluster", machine.mark.cluster);
    add_machine(names, machine.name, machine.mark.cluster);
    names.add("network", machine.switch_name);
  }
  const std::vector<std::string> known = catalogue_names();
  for (const Release& release : found.helm.releases) {
    if (std::ranges::find(known, release.name) == known.end()) names.add("release", release.name);
  }
  for (const KubernetesNode& node : found.kubernetes.nodes) {
    for (const auto& [label, value] : node.labels) names.add("label", value);
  }
}

Pseudonyms pseudonyms_for(const BugReport& report) {
  Pseudonyms names;
  // The cluster first: its nodes and folders are called after it.
  if (report.spec != nullptr) {
    names.add("cluster", report.spec->name);
    add_folders(names, report.spec->hyperv.path);
    add_folders(names, report.spec->hyperv.iso_path);
    names.add("network", report.spec->hyperv.switch_name);
  }
  add_host(names, report.examined, report.spec == nullptr ? std::string() : report.spec->name);
  if (report.found != nullptr) add_found(names, *report.found);
  return names;
}

/// Takes out the values that users wrote into charts and configs. Only the names of the fields stay.
Observed without_values(Observed found) {
  const std::string left_out = "\"(left out)\"";
  for (auto& [name, node] : found.talos) {
    for (auto& [path, value] : node.config) value = left_out;
  }
  for (Release& release : found.helm.releases) {
    release.values = "{}";
    for (LiveDrift& drift : release.live_drift) drift.live = drift.wanted = left_out;
  }
  return without_machine_paths(std::move(found));
}

std::string end_of_file(const fs::path& path) {
  std::ifstream in(path, std::ios::binary);
  std::string text{std::istreambuf_iterator<char>(in), {}};
  if (text.size() <= most_kept_bytes) return text;
  const std::size_t line = text.find('\n', text.size() - most_kept_bytes);
  return line == std::string::npos ? std::string() : text.substr(line + 1);
}

/// Returns the folder's newest file that has this extension and has `sign` in its first line. Empty if there is none.
fs::path newest_in(const fs::path& folder, const fs::path& extension, std::string_view sign) {
  fs::path newest;
  fs::file_time_type changed{};
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    if (entry.path().extension() != extension || !entry.is_regular_file(ignored)) continue;
    std::ifstream in(entry.path());
    std::string first;
    std::getline(in, first);
    const fs::file_time_type time = entry.last_write_time(ignored);
    if (first.find(sign) == std::string::npos || (!newest.empty() && time < changed)) continue;
    newest = entry.path();
    changed = time;
  }
  return newest;
}

std::string versions_text(const Examined& examined) {
  std::string text = fmt::format("tbx {}\n", version());
  for (const ToolHealth& tool : examined.local.tools) {
    text += fmt::format("{} {}\n", tool.name, tool.problem.empty() ? tool.version : tool.problem);
  }
  if (!examined.host.windows) return text;
  const WindowsHealth& windows = *examined.host.windows;
  return text + fmt::format("Windows{} of edition {}, {}\n", windows.is_server ? " Server" : "", windows.edition,
                            windows.arch);
}

}  // namespace

std::vector<ArchiveMember> members_of(const BugReport& report) {
  const fs::path folder = path_from_text(report.examined.local.folder);
  const fs::path log = report.call_log.empty() ? newest_in(folder, ".log", " tbx ") : report.call_log;
  const fs::path journal = newest_in(folder, ".jsonl", "\"format_version\"");
  std::vector<ArchiveMember> members{
      {"findings.txt", diagnosis_to_text(report.diagnosis, {.width = 80, .colour = false, .ascii = true})},
      {"findings.json", diagnosis_to_json(report.diagnosis)},
      {"versions.txt", versions_text(report.examined)},
      {"host.json", to_json_text(report.examined.host) + "\n"},
      {"machine.json", to_json_text(report.examined.local) + "\n"}};
  if (!log.empty()) members.push_back({"calls.log", end_of_file(log)});
  if (!report.own_log.empty()) members.push_back({"doctor.log", end_of_file(report.own_log)});
  if (!journal.empty()) members.push_back({"journal.jsonl", end_of_file(journal)});
  if (report.found != nullptr) {
    members.push_back({"snapshot.json", snapshot_to_json({report.spec->name, without_values(*report.found)})});
  }
  Pseudonyms names = pseudonyms_for(report);
  for (ArchiveMember& member : members) member.text = names(member.text);
  return members;
}

}  // namespace tbx

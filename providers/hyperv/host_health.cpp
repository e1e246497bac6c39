#include "providers/hyperv/host_health.h"

#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "providers/hyperv/host_scripts.h"
#include "providers/hyperv/mark_text.h"
#include "providers/support/powershell/powershell_refusal.h"
#include "providers/support/process/parallel.h"
#include "providers/support/tools/call_log.h"
#include "specs/base/json_place.h"
#include "specs/names.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

using nlohmann::json;

/// Two PowerShells ask in parallel, because loading the Hyper-V module takes as long as all other questions together.
const std::array<std::vector<std::string>, 2> health_parts{{{"windows", "network"}, {"hyperv"}}};
/// On a cold computer, loading the Hyper-V module alone may take more than ten seconds.
constexpr double health_deadline_seconds = 30;

bool flag_at(const json& value, std::string_view key) { return at(value, {key}) == true; }

int count_at(const json& value, std::string_view key) { return static_cast<int>(number_at(value, {key})); }

std::int64_t mib_at(const json& value, std::string_view key) { return number_at(value, {key}) / mebibyte; }

/// PowerShell sometimes turns a list of one item into that item, and an empty list into nothing.
template <class Item, class Read>
std::vector<Item> items_at(const json& value, std::string_view key, const Read& read) {
  const json& found = at(value, {key});
  std::vector<Item> items;
  if (found.is_array()) {
    for (const json& each : found) items.push_back(read(each));
  } else if (!found.is_null() && !(found.is_object() && found.empty())) {
    items.push_back(read(found));
  }
  return items;
}

std::vector<std::string> texts_at(const json& value, std::string_view key) {
  return items_at<std::string>(value, key, [](const json& each) { return text_at(each, {}); });
}

/// Returns the IDs in lower case, because Windows writes them in either case.
std::vector<std::string> ids_at(const json& value, std::string_view key) {
  return items_at<std::string>(value, key, [](const json& each) { return lower_case(text_at(each, {})); });
}

/// Returns an empty optional if the script did not answer this question.
template <class Read>
auto part_at(const json& answer, std::string_view key, const Read& read) -> std::optional<decltype(read(answer))> {
  const json& part = at(answer, {key});
  if (part.is_null()) return {};
  return read(part);
}

void read_windows(const json& answer, HostHealth& host) {
  host.windows = part_at(answer, "windows", [](const json& row) {
    return WindowsHealth{.edition = count_at(row, "sku"),
                         .is_server = flag_at(row, "isServer"),
                         .memory_mib = mib_at(row, "memory"),
                         .free_memory_mib = mib_at(row, "freeMemory"),
                         .language_mode = text_at(row, {"language"}),
                         .arch = text_at(row, {"arch"})};
  });
  host.services = part_at(answer, "services", [&](const json&) {
    return items_at<ServiceHealth>(answer, "services", [](const json& row) {
      return ServiceHealth{text_at(row, {"name"}), text_at(row, {"state"}), text_at(row, {"start"})};
    });
  });
  host.feature = part_at(answer, "feature", [&](const json&) { return count_at(answer, "feature"); });
  host.hypervisor = part_at(answer, "hypervisor", [](const json& row) {
    return HypervisorHealth{flag_at(row, "present"), flag_at(row, "firmware"), text_at(row, {"driver"}),
                            text_at(row, {"guestName"})};
  });
  host.rights = part_at(answer, "rights", [](const json& row) {
    return RightsHealth{flag_at(row, "administrator"), flag_at(row, "hypervAdministrator"),
                        flag_at(row, "isNewMember")};
  });
}

void read_network(const json& answer, HostHealth& host) {
  host.cards = part_at(answer, "cards", [&](const json&) {
    return items_at<CardHealth>(answer, "cards", [](const json& row) {
      return CardHealth{.name = text_at(row, {"name"}),
                        .id = lower_case(text_at(row, {"id"})),
                        .index = count_at(row, "index"),
                        .status = text_at(row, {"status"}),
                        .is_physical = flag_at(row, "isPhysical"),
                        .addresses = texts_at(row, "addresses")};
    });
  });
  host.routes = items_at<RouteHealth>(answer, "routes", [](const json& row) {
    return RouteHealth{text_at(row, {"destination"}), count_at(row, "index"), text_at(row, {"card"})};
  });
  host.proxy = part_at(answer, "proxy", [](const json& row) {
    return ProxyHealth{text_at(row, {"server"}), text_at(row, {"script"})};
  });
  host.protection = part_at(answer, "protection", [](const json& row) {
    return ProtectionHealth{flag_at(row, "isOn"), text_at(row, {"profile"}), texts_at(row, "folders"),
                            texts_at(row, "allowed")};
  });
}

void read_hyperv(const json& answer, HostHealth& host) {
  host.hyperv = part_at(answer, "limits", [](const json& row) {
    return HypervHealth{text_at(row, {"error"}), count_at(row, "processors"), text_at(row, {"defaultFolder"})};
  });
  host.host_switch = part_at(answer, "switch", [](const json& row) {
    return SwitchHealth{.is_present = flag_at(row, "present"),
                        .name = text_at(row, {"name"}),
                        .is_default = flag_at(row, "isDefault"),
                        .type = count_at(row, "type"),
                        .cards = ids_at(row, "cards"),
                        .others = texts_at(row, "others")};
  });
  host.running = items_at<RunningMachine>(answer, "running", [](const json& row) {
    return RunningMachine{text_at(row, {"name"}), mib_at(row, "memory"), flag_at(row, "isNode"),
                          read_mark(text_at(row, {"mark"})).mark.cluster};
  });
  host.disks = items_at<DiskFileHealth>(answer, "disks", [](const json& row) {
    return DiskFileHealth{text_at(row, {"name"}), mib_at(row, "bytes")};
  });
  host.disk_folder = part_at(answer, "diskFolder", [](const json& row) {
    return DiskFolderHealth{text_at(row, {"path"}), flag_at(row, "isCompressed"), flag_at(row, "isEncrypted")};
  });
  host.drives = items_at<DriveHealth>(answer, "drives", [](const json& row) {
    return DriveHealth{.letter = text_at(row, {"letter"}),
                       .is_missing = flag_at(row, "isMissing"),
                       .is_network = flag_at(row, "isNetwork"),
                       .free_mib = mib_at(row, "free"),
                       .file_system = text_at(row, {"fileSystem"})};
  });
}

/// Records why PowerShell failed. If PowerShell itself does not work, all parts fail alike, and that is reported once.
void take_failure(const PowerShellError& error, const std::vector<std::string>& parts, HostHealth& host) {
  const ShellTrouble trouble = shell_trouble_of(error);
  if (trouble == ShellTrouble::none) {
    host.unchecked.push_back({fmt::format("{}", fmt::join(parts, ", ")), error.error.message});
  } else if (host.shell_trouble == ShellTrouble::none) {
    host.shell_trouble = trouble;
    host.shell_reason = error.error.message;
  }
}

}  // namespace

json health_arguments(const HealthQuestion& question, const std::vector<std::string>& parts) {
  const ClusterSpec none;
  const ClusterSpec& spec = question.spec == nullptr ? none : *question.spec;
  return {{"parts", parts},           {"folder", question.folder},         {"cluster", spec.name},
          {"root", spec.hyperv.path}, {"isoFolder", spec.hyperv.iso_path}, {"switchName", spec.hyperv.switch_name}};
}

HostHealth read_host_health(const json& answer) {
  HostHealth host;
  read_windows(answer, host);
  read_network(answer, host);
  read_hyperv(answer, host);
  host.unchecked = items_at<Unchecked>(answer, "troubles", [](const json& row) {
    return Unchecked{text_at(row, {"probe"}), text_at(row, {"reason"})};
  });
  return host;
}

HostHealth examine_host(const std::function<std::unique_ptr<PowerShell>()>& start, const HealthQuestion& question) {
  std::array<PowerShellResult, health_parts.size()> answers;
  in_parallel(health_parts.size(), health_parts.size(), [&](std::size_t i) {
    const LoggedCall logged;
    answers[i] = start()->ask({.script = host_script("doctor"),
                               .arguments = health_arguments(question, health_parts[i]),
                               .deadline_seconds = health_deadline_seconds});
    logged.ended(fmt::format("PowerShell doctor ({})", fmt::join(health_parts[i], ", ")),
                 answers[i] ? "done" : answers[i].error().error.message);
  });
  json whole = {{"troubles", json::array()}};
  for (const PowerShellResult& answer : answers) {
    if (!answer || !answer->is_object()) continue;
    for (const auto& [key, value] : answer->items()) {
      if (key != "troubles") whole[key] = value;
    }
    for (const json& trouble : at(*answer, {"troubles"})) whole["troubles"].push_back(trouble);
  }
  HostHealth host = read_host_health(whole);
  for (std::size_t i = 0; i < answers.size(); ++i) {
    if (!answers[i]) take_failure(answers[i].error(), health_parts[i], host);
  }
  return host;
}

}  // namespace tbx

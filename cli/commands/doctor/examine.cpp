#include "cli/commands/doctor/examine.h"

#include <cstdlib>
#include <filesystem>
#include <functional>

#include <fmt/format.h>

#include "cli/session/cluster_folder.h"
#include "cli/wiring/wire.h"
#include "engine/facts/known_health.h"
#include "engine/run/look.h"
#include "providers/access/hosts_file.h"
#include "providers/hyperv/host_health.h"
#include "providers/support/powershell/host_connection.h"
#include "providers/support/process/parallel.h"
#include "providers/support/tools/tool_version.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

bool is_simulated(const SimArguments& sim, System system) { return !sim.file.empty() && sim.systems.contains(system); }

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string() : value;
}

/// Returns the value of the first variable that is set.
std::string first_variable(std::initializer_list<const char*> names) {
  for (const char* name : names) {
    if (std::string value = variable(name); !value.empty()) return value;
  }
  return {};
}

/// Takes the user out of a proxy's address: http://name:password@proxy:8080.
std::string without_user(std::string address) {
  const std::size_t sign = address.rfind('@');
  const std::size_t start = address.find("://");
  if (sign != std::string::npos)
    address.erase(start == std::string::npos ? 0 : start + 3, sign + 1 - (start == std::string::npos ? 0 : start + 3));
  return address;
}

std::string folder_of(const std::string& spec_file) {
  std::error_code ignored;
  const fs::path here = fs::current_path(ignored);
  return text_from_path(spec_file.empty() ? here : (here / path_from_text(spec_file)).lexically_normal().parent_path());
}

/// Opens the hosts file for writing to test the access, and changes nothing in it.
void look_at_hosts_file(LocalHealth& local) {
  const fs::path path = hosts_file_path();
  local.hosts_file = text_from_path(path);
  const HostsAccess access = hosts_file_access(path);
  local.hosts_problem = access.problem;
  local.is_hosts_file_locked = access.is_read_only;
}

struct ToolQuestion {
  System system;  ///< the system that the tool talks to
  const char* name;
  std::vector<std::string> arguments;
};

std::vector<ToolQuestion> tool_questions(const SimArguments& sim) {
  std::vector<ToolQuestion> questions{{System::talos, "talosctl", {"version", "--client", "--short"}},
                                      {System::kubernetes, "kubectl", {"version", "--client", "--output=json"}},
                                      {System::helm, "helm", {"version", "--short"}}};
  std::erase_if(questions, [&](const ToolQuestion& question) { return is_simulated(sim, question.system); });
  return questions;
}

/// Returns the health of the simulated world's host.
Result<HostHealth> simulated_host(const SimArguments& sim, const std::string& spec_file, const ClusterSpec* spec) {
  ClusterSpec any;
  any.name = "tbx";
  if (spec != nullptr) any = *spec;
  const Result<std::unique_ptr<Outside>> outside =
      wire(sim, any, cluster_folder(spec_file, sim, any.name), "tbx doctor");
  if (!outside) return tl::unexpected(outside.error());
  return health_of(look((*outside)->only({System::hyperv}), any).host);
}

}  // namespace

LocalHealth look_around(const SimArguments& sim, const std::string& spec_file) {
  LocalHealth local;
  local.spec_file = spec_file;
  local.folder = folder_of(spec_file);
  local.windows_folder = variable("SystemRoot");
  for (const char* name : {"OneDrive", "OneDriveConsumer", "OneDriveCommercial"}) {
    if (std::string folder = variable(name); !folder.empty()) local.cloud_folders.push_back(std::move(folder));
  }
  local.proxy = without_user(first_variable({"HTTPS_PROXY", "https_proxy"}));
  local.has_lockdown_variable = !variable("__PSLockdownPolicy").empty();
  if (!is_simulated(sim, System::access)) look_at_hosts_file(local);
  return local;
}

Result<Examined> examine(const SimArguments& sim, const std::string& spec_file, const ClusterSpec* spec) {
  if (Status is_open = open_call_log(sim); !is_open) return tl::unexpected(is_open.error());
  Examined examined{.host = {}, .local = look_around(sim, spec_file)};
  const std::vector<ToolQuestion> questions = tool_questions(sim);
  examined.local.tools.resize(questions.size());
  const bool is_host_real = !is_simulated(sim, System::hyperv);
  if (!is_host_real) {
    Result<HostHealth> host = simulated_host(sim, spec_file, spec);
    if (!host) return tl::unexpected(host.error());
    examined.host = *std::move(host);
  }
  const std::size_t count = questions.size() + (is_host_real ? 1 : 0);
  in_parallel(count, count, [&](std::size_t i) {
    if (i < questions.size()) {
      examined.local.tools[i] = ask_version(questions[i].name, questions[i].arguments);
      return;
    }
    constexpr double first_answer_seconds = 8;
    const auto connection = connect_to_host();
    const auto start = [&] { return connection->open_powershell(first_answer_seconds); };
    examined.host = examine_host(start, {.folder = examined.local.folder, .spec = spec});
  });
  return examined;
}

}  // namespace tbx

// Checks whether tbx can control Hyper-V at all: PowerShell, edition, feature, hypervisor, service, module, rights.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/views/doctor/finding_parts.h"

namespace tbx {
namespace {

constexpr std::string_view show_policy = "Get-AppLockerPolicy -Effective -Xml > applocker.xml";

bool is_server(const HostHealth& host) { return host.windows && host.windows->is_server; }

/// Source: Windows' table of product types, which calls the Home editions "Core".
bool is_home(const HostHealth& host) {
  constexpr int core_n = 98, core = 101;
  return host.windows && host.windows->edition >= core_n && host.windows->edition <= core;
}

bool has_service(const HostHealth& host) { return service_named(host, "vmms") != nullptr; }

/// Whether Hyper-V's service exists. Without it, other findings about Hyper-V would only confuse.
bool is_switched_on(const HostHealth& host) { return host.services && has_service(host); }

Found powershell_absent(const Examination& seen) {
  if (seen.host.shell_trouble != ShellTrouble::missing) return {};
  const std::string& file = seen.local.spec_file;
  return Finding{
      .id = "powershell",
      .what = "Windows PowerShell was not found.",
      .why =
          "tbx controls Hyper-V through Windows PowerShell, which only Windows has. On other systems tbx can "
          "simulate the host.",
      .command = file.empty() ? "tbx init lab; tbx plan cluster.yaml --sim world.json"
                              : fmt::format("tbx plan {} --sim world.json", file)};
}

Found constrained_language(const Examination& seen) {
  const bool is_said = seen.host.windows && !seen.host.windows->language_mode.empty() &&
                       seen.host.windows->language_mode != "FullLanguage";
  if (seen.host.shell_trouble != ShellTrouble::language_mode && !is_said) return {};
  Finding found{.id = "language-mode",
                .what = "PowerShell runs in Constrained Language Mode.",
                .why =
                    "In Constrained Language Mode, PowerShell can't control Hyper-V. A policy (AppLocker or App "
                    "Control) sets this mode. The command saves the policy to a file: send it to this computer's "
                    "administrator, and ask for an exception.",
                .command = std::string(show_policy)};
  if (!seen.local.has_lockdown_variable) return found;
  found.why =
      "In Constrained Language Mode, PowerShell can't control Hyper-V. The environment variable __PSLockdownPolicy "
      "sets the mode: remove it, then log on again.";
  found.command =
      "Remove-ItemProperty 'HKLM:\\SYSTEM\\CurrentControlSet\\Control\\Session Manager\\Environment' "
      "__PSLockdownPolicy";
  found.as_administrator = true;
  return found;
}

Found scanner_stops_it(const Examination& seen) {
  if (seen.host.shell_trouble != ShellTrouble::scanner) return {};
  return Finding{
      .id = "scanner",
      .what = "A virus scanner blocks the PowerShell that tbx starts.",
      .why =
          "Without PowerShell tbx can't control Hyper-V. In Windows Security, open Protection history and allow "
          "what was blocked. Other virus scanners have a similar history.",
      .command = "Start-Process windowsdefender://threat/"};
}

Found powershell_fails(const Examination& seen) {
  const bool is_forbidden = seen.host.shell_trouble == ShellTrouble::policy;
  if (!is_forbidden && seen.host.shell_trouble != ShellTrouble::other) return {};
  return Finding{.id = "powershell-fails",
                 .what = seen.host.shell_reason + ".",
                 .why = is_forbidden
                            ? "tbx needs PowerShell to control Hyper-V, and a policy forbids it. The command saves the "
                              "policy to a file: send it to this computer's administrator, and ask for an exception."
                            : "tbx needs PowerShell to control Hyper-V. Run this command to see the cause.",
                 .command = is_forbidden ? std::string(show_policy) : "powershell.exe -NoProfile -Command Get-VMHost"};
}

Found home_edition(const Examination& seen) {
  if (!is_home(seen.host)) return {};
  return Finding{
      .id = "edition",
      .what = "This Windows is a Home edition, which has no Hyper-V.",
      .why = "tbx can't create VMs without Hyper-V. Windows Pro has it; an upgrade keeps your programs and files.",
      .command = "Start-Process ms-settings:activation"};
}

Found feature_off(const Examination& seen) {
  const HostHealth& host = seen.host;
  if (is_home(host) || !host.feature || *host.feature == 1 || has_service(host)) return {};
  return Finding{.id = "feature",
                 .what = "Hyper-V is switched off.",
                 .why = "tbx can't create VMs without Hyper-V. It is part of Windows; switching it on needs a restart.",
                 .command = is_server(host)
                                ? "Install-WindowsFeature -Name Hyper-V -IncludeManagementTools -Restart"
                                : "Enable-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V -All",
                 .as_administrator = true};
}

Found restart_pending(const Examination& seen) {
  const HostHealth& host = seen.host;
  if (is_home(host) || !host.services || has_service(host) || host.feature != 1) return {};
  return Finding{.id = "restart",
                 .what = "Hyper-V is switched on, but Windows has not restarted since.",
                 .why = "tbx can't create VMs until Windows restarts.",
                 .command = "Restart-Computer"};
}

Found firmware_forbids(const Examination& seen) {
  const auto& hypervisor = seen.host.hypervisor;
  if (!hypervisor || hypervisor->is_present || hypervisor->is_allowed || is_home(seen.host)) return {};
  return Finding{.id = "virtualization",
                 .what = "Virtualization is switched off in this computer's firmware.",
                 .why =
                     "No VM can start. The command restarts this computer and opens its firmware settings: switch on "
                     "VT-x, AMD-V or SVM there.",
                 .command = "shutdown /r /fw /t 0",
                 .as_administrator = true};
}

Found hypervisor_off(const Examination& seen) {
  const auto& hypervisor = seen.host.hypervisor;
  if (!hypervisor || hypervisor->is_present || !hypervisor->is_allowed || !is_switched_on(seen.host)) return {};
  return Finding{.id = "hypervisor",
                 .what = "Hyper-V's hypervisor does not run.",
                 .why =
                     "No VM can start without the hypervisor. Another program, such as a game or other VM software, "
                     "may have switched it off.",
                 .command = "bcdedit /set hypervisorlaunchtype auto; Restart-Computer",
                 .as_administrator = true};
}

/// If this Windows runs in a VM, the hypervisor that it sees belongs to the outer host.
Found no_nested_virtualization(const Examination& seen) {
  const auto& hypervisor = seen.host.hypervisor;
  if (!hypervisor || !hypervisor->is_present || hypervisor->machine_driver != "Stopped") return {};
  if (!is_switched_on(seen.host)) return {};
  if (hypervisor->guest_name.empty()) {
    return Finding{
        .id = "machine-driver",
        .level = FindingLevel::warning,
        .what = "A driver that Hyper-V's VMs need is not running.",
        .why = "VMs may fail to start. Emulators and programs that tune Windows sometimes switch this driver off.",
        .command =
            "Get-PnpDevice -FriendlyName '*Virtualization Infrastructure Driver' | Enable-PnpDevice "
            "-Confirm:$false",
        .as_administrator = true};
  }
  return Finding{.id = "nested",
                 .level = FindingLevel::warning,
                 .what = "This Windows runs in a VM without nested virtualization.",
                 .why =
                     "Without nested virtualization, this Windows can't start VMs of its own. Shut it down, then run "
                     "the command on the Hyper-V host that runs it.",
                 .command = fmt::format("Set-VMProcessor -VMName {} -ExposeVirtualizationExtensions $true",
                                        shell_quoted(hypervisor->guest_name)),
                 .as_administrator = true};
}

Found service_down(const Examination& seen) {
  const ServiceHealth* vmms = service_named(seen.host, "vmms");
  if (vmms == nullptr || vmms->state == "Running") return {};
  const bool is_disabled = vmms->start == "Disabled";
  return Finding{
      .id = "service",
      .what = fmt::format("Hyper-V's management service {}.", is_disabled ? "is disabled" : "does not run"),
      .why = "Without this service Hyper-V shows no VMs, and tbx can't create any.",
      .command = is_disabled ? "Set-Service vmms -StartupType Automatic; Start-Service vmms" : "Start-Service vmms",
      .as_administrator = true};
}

bool lacks_module(const HostHealth& host) {
  constexpr std::array<std::string_view, 2> signs{"CouldNotAutoLoadModule", "CommandNotFoundException"};
  return host.hyperv &&
         std::ranges::any_of(signs, [&](std::string_view sign) { return host.hyperv->error.starts_with(sign); });
}

Found module_missing(const Examination& seen) {
  if (!lacks_module(seen.host) || !is_switched_on(seen.host)) return {};
  return Finding{
      .id = "module",
      .what = "The PowerShell module Hyper-V does not load.",
      .why =
          "tbx creates VMs with this module. If the module is installed already, run Import-Module Hyper-V to see "
          "why it does not load.",
      .command = is_server(seen.host) ? "Install-WindowsFeature -Name Hyper-V-PowerShell"
                                      : "Enable-WindowsOptionalFeature -Online -FeatureName "
                                        "Microsoft-Hyper-V-Management-PowerShell -All",
      .as_administrator = true};
}

bool lacks_rights(const HostHealth& host) {
  return host.rights && !host.rights->is_administrator && !host.rights->is_hyperv_administrator;
}

Found no_rights(const Examination& seen) {
  if (!lacks_rights(seen.host)) return {};
  if (seen.host.rights->is_new_member) {
    return Finding{
        .id = "log-on-again",
        .what = "You were added to the group Hyper-V Administrators after you logged on.",
        .why = "You get the group's rights when you log on again. The command logs you off: save your work first.",
        .command = "shutdown /l"};
  }
  return Finding{.id = "rights",
                 .what = "This PowerShell has no right to use Hyper-V.",
                 .why =
                     "The command opens a PowerShell with administrator's rights: run tbx there. Or ask an "
                     "administrator to add you to the "
                     "group Hyper-V Administrators.",
                 .command = elevate_command(seen)};
}

Found commands_fail(const Examination& seen) {
  const HostHealth& host = seen.host;
  const ServiceHealth* vmms = service_named(host, "vmms");
  const bool is_explained = lacks_module(host) || lacks_rights(host) || vmms == nullptr || vmms->state != "Running";
  if (!host.hyperv || host.hyperv->error.empty() || is_explained) return {};
  return Finding{.id = "hyperv-fails",
                 .what = fmt::format("Hyper-V's commands fail with {}.", host.hyperv->error),
                 .why =
                     "Hyper-V's management service runs, but does not respond correctly. Restart the service; running "
                     "VMs keep running.",
                 .command = "Restart-Service vmms",
                 .as_administrator = true};
}

}  // namespace

std::span<const Check> hyperv_checks() {
  static constexpr std::array checks{
      powershell_absent, constrained_language, scanner_stops_it, powershell_fails, home_edition,
      feature_off,       restart_pending,      firmware_forbids, hypervisor_off,   no_nested_virtualization,
      service_down,      module_missing,       no_rights,        commands_fail};
  return checks;
}

}  // namespace tbx

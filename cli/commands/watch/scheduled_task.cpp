#include "cli/commands/watch/scheduled_task.h"

#include <fmt/format.h>

#include "providers/support/process/windows_words.h"
#include "specs/base/xml_text.h"
#include "specs/embedded.h"

namespace tbx {
namespace {

PowerShellResult run_script(PowerShell& powershell, std::string_view script, nlohmann::json arguments) {
  return powershell.ask(
      {.script = embedded_script(script), .arguments = std::move(arguments), .effect = ToolEffect::changes});
}

Error task_error(const PowerShellError& failed) {
  Error error = failed.error;
  if (failed.failure && failed.failure->code == "0x80070005") {
    error.message =
        "Windows lets only administrators do this: run the command in a PowerShell that was started as "
        "administrator";
  }
  return error;
}

}  // namespace

std::string task_name(const std::string& cluster) { return "tbx watch " + cluster; }

/// A console program would open a window, and closing that window would end it. conhost runs tbx without a window, but
/// hides its exit code, so Windows can't restart tbx on failure. Instead, the task starts every 5 minutes unless it is
/// already running. The battery and time limit settings keep Windows from ending the task on battery or after three
/// days.
std::string scheduled_task(const std::string& cluster, const std::vector<std::string>& command) {
  std::string line = "--headless";
  for (const std::string& word : command) line += " " + windows_word(word);
  return fmt::format(R"(<?xml version="1.0" encoding="UTF-16"?>
<Task version="1.2" xmlns="http://schemas.microsoft.com/windows/2004/02/mit/task">
  <RegistrationInfo>
    <Description>tbx watches the cluster {}. To remove this task: tbx watch --uninstall</Description>
  </RegistrationInfo>
  <Triggers>
    <TimeTrigger>
      <Repetition>
        <Interval>PT5M</Interval>
        <StopAtDurationEnd>false</StopAtDurationEnd>
      </Repetition>
      <StartBoundary>2020-01-01T00:00:00</StartBoundary>
      <Enabled>true</Enabled>
    </TimeTrigger>
  </Triggers>
  <Principals>
    <Principal id="Author">
      <UserId>@USER@</UserId>
      <LogonType>InteractiveToken</LogonType>
      <RunLevel>HighestAvailable</RunLevel>
    </Principal>
  </Principals>
  <Settings>
    <MultipleInstancesPolicy>IgnoreNew</MultipleInstancesPolicy>
    <DisallowStartIfOnBatteries>false</DisallowStartIfOnBatteries>
    <StopIfGoingOnBatteries>false</StopIfGoingOnBatteries>
    <StartWhenAvailable>true</StartWhenAvailable>
    <ExecutionTimeLimit>PT0S</ExecutionTimeLimit>
    <Priority>5</Priority>
  </Settings>
  <Actions Context="Author">
    <Exec>
      <Command>%SystemRoot%\System32\conhost.exe</Command>
      <Arguments>{}</Arguments>
    </Exec>
  </Actions>
</Task>
)",
                     xml_text(cluster), xml_text(line));
}

Status install_task(const std::string& cluster, const std::string& task, PowerShell& powershell) {
  const auto done = run_script(powershell, "watch-install", {{"name", task_name(cluster)}, {"task", task}});
  return done ? Status() : tl::unexpected(task_error(done.error()));
}

Result<bool> remove_task(const std::string& cluster, PowerShell& powershell) {
  const auto done = run_script(powershell, "watch-remove", {{"name", task_name(cluster)}});
  if (!done) return tl::unexpected(task_error(done.error()));
  return done->value("wasThere", false);
}

}  // namespace tbx

// A stand-in for a Windows host: tbx's real scripts run in a PowerShell engine, against modules that keep state.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "tests/support/environment_variable.h"

namespace tbx::test {

/// The engine that TBX_POWERSHELL names, or the one that tests/powershell_engine/build.sh made. Empty if none exists.
std::filesystem::path powershell_engine();

/// The message of a test that is skipped for lack of an engine.
inline constexpr const char* no_powershell_engine =
    "there is no PowerShell engine: run tests/powershell_engine/build.sh";

/// While this object lives, tbx's PowerShell runs on a stand-in host whose state and drives lie in `folder`.
/// Pre: there is an engine.
class StandInHost {
 public:
  explicit StandInHost(const std::filesystem::path& folder);
  virtual ~StandInHost() = default;
  StandInHost(const StandInHost&) = delete;
  StandInHost& operator=(const StandInHost&) = delete;

  /// Runs tests/hyperv_host/control.ps1, and returns its output. Fails the test if the script fails.
  virtual std::string control(const std::vector<std::string>& words) const;

  /// Runs tests/hyperv_host/selfcheck.ps1, which checks that the host acts like a real one. Pre: the host is empty.
  std::string selfcheck() const;

  /// A loopback address for a quiet switch, which no other test process uses.
  static std::string own_loopback_address();

  /// The JSON file with the host's machines and switches.
  std::filesystem::path state_file() const { return folder_ / "host.json"; }
  /// The drive C: as a folder of this machine.
  std::filesystem::path drive() const { return folder_ / "drives" / "C"; }

  struct Request {
    std::string script;
    nlohmann::json arguments;
  };
  /// The requests of tbx so far, in order, without the empty script that each PowerShell begins with.
  std::vector<Request> requests() const;
  /// The command line of each PowerShell that tbx has started.
  std::vector<std::string> command_lines() const;
  void forget_requests() const;

  /// The next PowerShell kills its tbx after this many lines of input, and still runs the last request.
  /// The first line is the empty script.
  void kill_asker_after(int lines) const;
  /// Waits until the latest PowerShell has ended. Pre: its tbx has ended.
  void await_rest() const;
  /// Empties the host, except for the boot images.
  void reset() const;
  /// Sets these variables (NAME=VALUE) for each later PowerShell, in place of those of an earlier call.
  void set_environment(const std::vector<std::string>& assignments) const;
  /// Copies each later PowerShell's output into the returned file, and turns off CLIXML, which would hide traces.
  std::filesystem::path keep_output() const;

 protected:
  const std::filesystem::path& folder() const { return folder_; }

 private:
  static std::filesystem::path program_in(const std::filesystem::path& folder);
  std::string run(const std::string& script, const std::vector<std::string>& words, double deadline_seconds) const;

  std::filesystem::path folder_;
  EnvironmentVariable powershell_;
  EnvironmentVariable control_;
  EnvironmentVariable drives_;
};

}  // namespace tbx::test

// Single scripts of tbx on a stand-in host, in one PowerShell that tells which of their lines it executes.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "providers/support/powershell/local_powershell.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/stand_in_host.h"

namespace tbx::test {

/// The mark of a node of the cluster "lab".
std::string mark_of(const std::string& cluster_id, const std::string& node = "n1");

/// Scripts are asked about the node n1 of the cluster lab, whose ID is c1, with a root C:\\vm and two boot images.
class TracedScripts : public CommandTest {
 protected:
  /// Skips the test where there is no PowerShell engine.
  void SetUp() override;

  const StandInHost& host() const { return *host_; }
  void put(const std::string& file, const std::string& text) const;  ///< `file`: below the folder of drives
  bool is_there(const std::string& file) const;

  /// Runs any script text, without tracing it.
  nlohmann::json run(const std::string& script, nlohmann::json arguments = {});
  /// Runs a verb of tests/hyperv_host/control.ps1 in the same PowerShell.
  void control(const std::vector<std::string>& words);

  /// Runs a script of tbx and returns its result, or {"thrown": TEXT}. `changed` overrides the usual arguments.
  nlohmann::json ask(const std::string& script, const nlohmann::json& changed = {});
  nlohmann::json look(const nlohmann::json& changed = {}) { return ask("observe", changed); }
  /// Runs a script of tbx and returns its action or state, or the text that it threw.
  std::string say(const std::string& script, const nlohmann::json& changed = {});
  void expect_thrown(const std::string& part, const std::string& script, const nlohmann::json& changed = {});
  /// Sets the VM that later scripts work on.
  void know_machine(std::string id) { machine_id_ = std::move(id); }

  /// Expects that this share of the scripts' statements ran, and every `throw`. Prints the lines that did not run, and
  /// returns the number of all lines. The shared functions count as the script "common".
  std::size_t expect_executed(double percent, const std::set<std::string>& scripts);
  static std::set<std::string> all_scripts_but(const std::set<std::string>& others);

 private:
  std::optional<StandInHost> host_;
  std::optional<LocalPowerShell> shell_;
  std::filesystem::path trace_;
  std::string machine_id_ = "none";
};

}  // namespace tbx::test

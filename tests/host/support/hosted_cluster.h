// A small cluster on a stand-in host: Hyper-V by tbx's own scripts, the rest simulated.
#pragma once

#include <memory>

#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"
#include "tests/support/fakes/stand_in_host.h"

namespace tbx::test {

class HostedCluster : public CommandTest {
 protected:
  /// Skips the test where there is no PowerShell engine. Writes cluster.yaml, and applies nothing.
  void SetUp() override;
  /// By default, all commands of a test process share one engine.
  virtual std::unique_ptr<StandInHost> make_host() const;

  const StandInHost& host() const { return *host_; }
  /// Writes a file of examples/ as cluster.yaml, with the host's folders, and gives the host enough memory.
  void use(const std::string& example) const;
  /// Runs a command, and expects this exit code. `input` is what the user types on a terminal.
  static CommandResult tbx(int code, const std::string& line, const std::string& input = "");
  /// Applies the file, and expects an empty plan and no drift.
  static void converge();
  /// Applies the file, or copies the result of an earlier call with the same name in this process.
  static void converge_or_copy(const std::string& name);
  /// The host's part of `tbx observe`.
  static nlohmann::json host_seen();

 private:
  std::unique_ptr<StandInHost> host_;
};

}  // namespace tbx::test

// The lab of tests/lab around a test: real talosctl, kubectl and helm, and what runs in the machines of the world.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tests/support/command_result.h"
#include "tests/support/fakes/stand_in_host.h"
#include "tests/support/lab/lab_process.h"

namespace tbx::test {

/// Of the machines. Out of reach, their images come from the medium in their drives, or not at all.
enum class Registries { in_reach, out_of_reach };

/// Runs a test's commands in two worlds beside each other: the embedded one in `twin/`, and in `lab/` the lab, for
/// which Hyper-V alone is simulated. Both start from the test's files, and whenever a plan of the lab is empty, what is
/// observed there has to be what is observed in the other.
class Lab {
 public:
  /// Whether TBX_LAB_BIN names the folder of the lab's programs (scripts/lab_tools.sh).
  static bool is_asked_for();

  /// In the working folder, which is the test's own.
  Lab();
  /// Checks the lab's log of calls, and ends it.
  ~Lab();
  Lab(const Lab&) = delete;
  Lab& operator=(const Lab&) = delete;

  /// What `tbx` says in the lab. A command that changes something is run in the twin, too, and has to end with `code`
  /// there as well.
  CommandResult run(std::vector<std::string> words, int code, const std::string& input, Stage stage);

  /// Lets tbx use the talosctl of another minor release from now on, "1.14". False: scripts/lab_tools.sh recording has
  /// not built it.
  static bool take_talosctl(const std::string& release);

  /// The command lines of all tools that tbx started so far, such as "kubectl get nodes -o json".
  static std::vector<std::string> processes();
  /// Asks the lab for something on its control socket, such as "/hang?node=ha-worker-01".
  void post(const std::string& target);

  /// What runs in the machines of this host, in place of a simulated one; `run` is of no use then.
  void follow(const StandInHost& host, Registries registries = Registries::in_reach);
  /// Until the lab has seen what changed on the host, and Kubernetes has noticed which machines are gone.
  void settle();

 private:
  void start();
  std::string disturb(const std::string& verb, const std::vector<std::string>& arguments);
  void expect_same_observed();

  std::unique_ptr<LabProcess> process_;
  std::vector<std::string> alarmed_;  ///< nodes whose etcd has an alarm
  std::string applies_;               ///< the progress of all applies so far: a retry in it may explain a difference
};

}  // namespace tbx::test

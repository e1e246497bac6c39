// The lab of tests/lab around a test: real talosctl, kubectl and helm, and what runs in the machines of the world.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tests/support/command_result.h"
#include "tests/support/fakes/stand_in_host.h"
#include "tests/support/lab/lab_process.h"

namespace tbx::test {

/// Whether the machines reach registries. If not, only the images on the medium in their drives are available.
enum class Registries { in_reach, out_of_reach };

/// Runs a test's commands in two worlds beside each other: the embedded one in `twin/`, and in `lab/` the lab, for
/// which Hyper-V alone is simulated. Both start from the test's files, and whenever a plan of the lab is empty, what is
/// observed there has to be what is observed in the other.
class Lab {
 public:
  /// Whether TBX_LAB_BIN names the folder of the lab's programs (scripts/lab_tools.sh).
  static bool is_asked_for();

  /// Sets up both worlds in the test's working folder.
  Lab();
  /// Ends the lab, and checks its log of calls.
  ~Lab();
  Lab(const Lab&) = delete;
  Lab& operator=(const Lab&) = delete;

  /// Runs tbx in the lab and returns its output. A command that changes something also runs in the twin, where it must
  /// exit with `code`.
  CommandResult run(std::vector<std::string> words, int code, const std::string& input, Stage stage);

  /// Lets tbx use the talosctl of a minor release, such as "1.14", from now on. Returns false if that talosctl is
  /// missing (scripts/lab_tools.sh).
  static bool take_talosctl(const std::string& release);

  /// The command lines of all tools that tbx started so far, such as "kubectl get nodes -o json".
  static std::vector<std::string> processes();
  /// Asks the lab for something on its control socket, such as "/hang?node=ha-worker-01".
  void post(const std::string& target);

  /// Runs the lab in the machines of a stand-in host instead of a simulated one. `run` can't be used afterwards.
  void follow(const StandInHost& host, Registries registries = Registries::in_reach);
  /// Waits until the lab has seen the host's changes, and Kubernetes has noticed which machines are gone.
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

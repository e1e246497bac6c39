// The running program of tests/lab.
#pragma once

#include <memory>
#include <string>
#include <vector>

namespace tbx::test {

/// The lab runs in the working folder, and keeps its state in `lab/state`. It ends when the test is killed.
class LabProcess {
 public:
  /// Starts the lab, or throws. `source` holds the arguments that name the lab's host.
  explicit LabProcess(const std::vector<std::string>& source);
  ~LabProcess();
  LabProcess(const LabProcess&) = delete;
  LabProcess& operator=(const LabProcess&) = delete;

  /// Asks the lab's control socket; fails the test when it refuses.
  void post(const std::string& target);
  /// Waits until Kubernetes, too, has noticed which machines are gone.
  void settle();

 private:
  struct Inside;
  std::unique_ptr<Inside> inside_;
};

}  // namespace tbx::test

// One PowerShell engine for all tests of a process. A new engine compiles for two seconds before it is fast, and a
// scenario would start one for each command of tbx.
#pragma once

#include <filesystem>
#include <string>
#include <thread>
#include <vector>

#include "tests/support/fakes/stand_in_host.h"

namespace tbx::test {

/// A stand-in host that runs in the shared engine, which serves one tbx at a time. The program that tbx starts only
/// announces itself (tests/hyperv_host/powershell.sh), and a thread of this object answers its requests.
/// Pre: no other SharedEngineHost lives.
class SharedEngineHost : public StandInHost {
 public:
  explicit SharedEngineHost(const std::filesystem::path& folder);
  ~SharedEngineHost() override;

  std::string control(const std::vector<std::string>& words) const override;

 private:
  void serve_clients() const;

  std::thread server_;
};

}  // namespace tbx::test

// How tbx reaches the Hyper-V host. All commands get the host's PowerShell and its files from here.
#pragma once

#include <cstdint>
#include <memory>

#include "providers/support/powershell/host_files.h"
#include "providers/support/powershell/powershell.h"

namespace tbx {

class HostConnection {
 public:
  virtual ~HostConnection() = default;

  /// Opens another PowerShell on the host, which starts with its first request. The start may take
  /// `first_answer_seconds`.
  virtual std::unique_ptr<PowerShell> open_powershell(double first_answer_seconds) const = 0;
  virtual HostFiles& files() = 0;
  /// Returns tbx's process ID on the host, which uses the ID to detect abandoned locks. Returns 0 if the host can't see
  /// the process.
  virtual std::int64_t own_process() const = 0;
};

/// The host is always this computer, or the Windows that runs this WSL.
std::unique_ptr<HostConnection> connect_to_host();

}  // namespace tbx

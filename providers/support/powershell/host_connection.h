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

  /// Another PowerShell on the host; its first request starts it. `first_answer_seconds`: how long that start may take.
  virtual std::unique_ptr<PowerShell> open_powershell(double first_answer_seconds) const = 0;
  virtual HostFiles& files() = 0;
  /// The host's ID for the process of tbx, by which it tells whether a lock is abandoned. 0 if it can't see the
  /// process.
  virtual std::int64_t own_process() const = 0;
};

/// The host is always this computer, or the Windows that runs this WSL.
std::unique_ptr<HostConnection> connect_to_host();

}  // namespace tbx

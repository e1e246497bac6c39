#include "providers/support/powershell/host_connection.h"

#include <fstream>
#include <iterator>
#include <string>

#include "providers/support/powershell/local_powershell.h"
#include "providers/support/process/process_number.h"

namespace tbx {
namespace {

class LocalConnection : public HostConnection {
 public:
  std::unique_ptr<PowerShell> open_powershell(double first_answer_seconds) const override {
    return std::make_unique<LocalPowerShell>(first_answer_seconds);
  }

  HostFiles& files() override { return files_; }

  /// Windows does not know the processes within WSL.
  std::int64_t own_process() const override {
    std::ifstream file("/proc/sys/kernel/osrelease");
    const std::string release{std::istreambuf_iterator<char>(file), {}};
    return release.find("icrosoft") == std::string::npos ? process_number() : 0;
  }

 private:
  LocalHostFiles files_;
};

}  // namespace

std::unique_ptr<HostConnection> connect_to_host() { return std::make_unique<LocalConnection>(); }

}  // namespace tbx

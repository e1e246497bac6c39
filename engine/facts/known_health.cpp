#include "engine/facts/known_health.h"

#include <algorithm>

namespace tbx {

HostHealth health_of(const HostState& host) {
  HostHealth health;
  if (host.presence != Presence::present) {
    health.unchecked.push_back({"host", host.reason});
    return health;
  }
  std::int64_t taken_mib = 0;
  for (const Machine& machine : host.machines) {
    if (machine.power != Power::running) continue;
    health.running.push_back({machine.name, machine.memory_mib, !machine.mark.cluster.empty(), machine.mark.cluster});
    taken_mib += machine.memory_mib;
  }
  // The look does not report free memory, so estimate it: the total, less the running VMs and Windows itself.
  WindowsHealth& windows = health.windows.emplace();
  windows.memory_mib = host.memory_mib;
  windows.free_memory_mib = std::max<std::int64_t>(host.memory_mib - taken_mib - memory_of_windows_mib, 0);
  windows.arch = host.arch;
  health.hyperv.emplace().processors = host.processor_count;
  if (host.switch_presence == Presence::absent) health.host_switch = SwitchHealth{};
  return health;
}

}  // namespace tbx

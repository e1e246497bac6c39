// The numbers that the operating system gives processes.
#pragma once

#include <cstdint>
#include <string>

namespace tbx {

/// Of this process: for others to see whether it still runs. Given again to another process some time after its end.
std::int64_t process_number();

/// Whether any process has this number; true as well where that can't be told.
bool may_run(std::int64_t process);

/// Where such a number means the same: this machine, and of Linux this container or distribution of WSL.
std::string where_processes_are_counted();

}  // namespace tbx

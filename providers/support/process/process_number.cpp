#include "providers/support/process/process_number.h"

#include <boost/asio/ip/host_name.hpp>

#ifdef _WIN32
#include <windows.h>
#else
#include <cerrno>
#include <csignal>
#include <filesystem>

#include <unistd.h>
#endif

namespace tbx {

namespace {

std::string machine_name() {
  boost::system::error_code ignored;
  return boost::asio::ip::host_name(ignored);
}

}  // namespace

#ifdef _WIN32
std::int64_t process_number() { return static_cast<std::int64_t>(GetCurrentProcessId()); }

bool may_run(std::int64_t process) {
  const HANDLE handle = OpenProcess(SYNCHRONIZE, FALSE, static_cast<DWORD>(process));
  if (handle == nullptr) return GetLastError() != ERROR_INVALID_PARAMETER;
  const bool has_ended = WaitForSingleObject(handle, 0) == WAIT_OBJECT_0;
  CloseHandle(handle);
  return !has_ended;
}

std::string where_processes_are_counted() { return machine_name() + " windows"; }
#else
std::int64_t process_number() { return getpid(); }

bool may_run(std::int64_t process) { return ::kill(static_cast<pid_t>(process), 0) == 0 || errno != ESRCH; }

std::string where_processes_are_counted() {
  std::error_code ignored;
  return machine_name() + " " + std::filesystem::read_symlink("/proc/self/ns/pid", ignored).string();
}
#endif

}  // namespace tbx

#include "providers/support/process/own_program.h"

#ifdef _WIN32
#include <windows.h>

#include <string>
#endif

namespace tbx {

#ifdef _WIN32
std::filesystem::path own_program() {
  constexpr std::size_t longest_path = 32768;
  std::wstring name(longest_path, L'\0');
  name.resize(GetModuleFileNameW(nullptr, name.data(), static_cast<DWORD>(name.size())));
  return name;
}
#else
std::filesystem::path own_program() {
  std::error_code error;
  const std::filesystem::path program = std::filesystem::read_symlink("/proc/self/exe", error);
  return error ? std::filesystem::path() : program;
}
#endif

}  // namespace tbx

#include "providers/access/open_browser.h"

#include "specs/load/load.h"

#ifdef _WIN32
#include <windows.h>

#include <shellapi.h>
#else
#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <array>
#include <cstring>
#include <filesystem>

#include "providers/support/process/child_process.h"
#endif

namespace tbx {

#ifdef _WIN32
Status open_in_browser(const std::string& address) {
  constexpr INT_PTR last_error = 32;
  const std::wstring wide = path_from_text(address).native();  // converts the text to UTF-16
  const HINSTANCE answer = ShellExecuteW(nullptr, L"open", wide.c_str(), nullptr, nullptr, SW_SHOWNORMAL);
  if (reinterpret_cast<INT_PTR>(answer) > last_error) return {};
  return failure(ErrorKind::unreachable, "Windows has no default browser");
}
#else
Status open_in_browser(const std::string& address) {
  const auto is_set = [](const char* name) { return !read_environment(name).value_or("").empty(); };
  if (!is_set("DISPLAY") && !is_set("WAYLAND_DISPLAY")) return failure(ErrorKind::unreachable, "there is no display");
  const std::filesystem::path program = find_in_path("xdg-open");
  if (program.empty()) return failure(ErrorKind::unreachable, "xdg-open is not installed");
  // The browser may run for hours as a child of xdg-open, so xdg-open gets its own session and no terminal.
  posix_spawn_file_actions_t files;
  posix_spawnattr_t attributes;
  posix_spawn_file_actions_init(&files);
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDWR, 0);
  posix_spawn_file_actions_adddup2(&files, STDIN_FILENO, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, STDIN_FILENO, STDERR_FILENO);
  std::string name = program.string();
  std::string argument = address;
  const std::array<char*, 3> words{name.data(), argument.data(), nullptr};
  pid_t process = 0;
  const int error = posix_spawn(&process, program.c_str(), &files, &attributes, words.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&attributes);
  return error == 0 ? Status() : failure(ErrorKind::unreachable, std::string("xdg-open: ") + std::strerror(error));
}
#endif

}  // namespace tbx

#include "providers/support/process/attached_program.h"

#include <fmt/format.h>

#ifdef _WIN32

namespace tbx {

Result<int> run_attached(const std::filesystem::path& program, std::vector<std::string>) {
  return failure(ErrorKind::rejected, fmt::format("{} can't be started from Windows", program.string()));
}

}  // namespace tbx

#else

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstring>

namespace tbx {
namespace {

std::atomic<pid_t> attached{0};

/// Forwards only signals that a program sent. Signals from the terminal, such as Ctrl-C, reach both programs anyway.
void pass_on(int signal_number, siginfo_t* info, void*) {
  const pid_t process = attached;
  const bool is_sent_by_program = info->si_code <= 0;
  if (process > 0 && is_sent_by_program) kill(process, signal_number);
}

/// While this object exists, signals go to the attached program, and don't end tbx.
class PassSignalsOn {
 public:
  PassSignalsOn() {
    struct sigaction action {};
    action.sa_sigaction = pass_on;
    action.sa_flags = SA_SIGINFO | SA_RESTART;
    sigemptyset(&action.sa_mask);
    for (std::size_t i = 0; i < signals.size(); ++i) sigaction(signals[i], &action, &before_[i]);
  }
  ~PassSignalsOn() {
    attached = 0;
    for (std::size_t i = 0; i < signals.size(); ++i) sigaction(signals[i], &before_[i], nullptr);
  }
  PassSignalsOn(const PassSignalsOn&) = delete;
  PassSignalsOn& operator=(const PassSignalsOn&) = delete;

 private:
  static constexpr std::array signals{SIGINT, SIGTERM, SIGHUP};
  std::array<struct sigaction, signals.size()> before_{};
};

}  // namespace

Result<int> run_attached(const std::filesystem::path& program, std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), program.string());
  std::vector<char*> words;
  for (std::string& argument : arguments) words.push_back(argument.data());
  words.push_back(nullptr);
  const PassSignalsOn signals;
  pid_t process = 0;
  const int error = posix_spawn(&process, program.c_str(), nullptr, nullptr, words.data(), environ);
  if (error != 0) return failure(ErrorKind::rejected, fmt::format("{}: {}", program.string(), std::strerror(error)));
  attached = process;
  int status = 0;
  while (waitpid(process, &status, 0) < 0 && errno == EINTR) continue;
  constexpr int ended_by_signal = 128;
  return WIFEXITED(status) ? WEXITSTATUS(status) : ended_by_signal + WTERMSIG(status);
}

}  // namespace tbx

#endif

// The handler only counts, or ends the program; both are allowed in a signal handler.
#include "cli/terminal/interrupt.h"

#include <csignal>
#include <cstdlib>

#ifdef _WIN32
#include <io.h>
#include <process.h>
#include <windows.h>
#else
#include <termios.h>
#include <unistd.h>
#endif

#include "engine/run/exit_code.h"
#include "providers/support/process/poll.h"

namespace tbx {
namespace {

constexpr int presses_that_end_at_once = 3;
constexpr char show_cursor[] = "\x1b[?25h";
constexpr char hide_cursor[] = "\x1b[?25l";

std::atomic<int> count{0};
std::atomic<bool> counting{false};
std::atomic<bool> cursor_is_hidden{false};
std::atomic<bool> input_is_hidden{false};
static_assert(std::atomic<int>::is_always_lock_free && std::atomic<bool>::is_always_lock_free);

template <std::size_t size>
void write_to_terminal(const char (&text)[size]) {
#ifdef _WIN32
  [[maybe_unused]] const auto written = _write(2, text, static_cast<unsigned>(size - 1));
#else
  [[maybe_unused]] const auto written = write(STDERR_FILENO, text, size - 1);
#endif
}

/// How the terminal took input before it was hidden; read only while it is.
#ifdef _WIN32
DWORD former_input = 0;

bool hide_input() {
  const HANDLE input = GetStdHandle(STD_INPUT_HANDLE);
  return GetConsoleMode(input, &former_input) != 0 &&
         SetConsoleMode(input, former_input & ~DWORD{ENABLE_ECHO_INPUT}) != 0;
}

void show_input() { SetConsoleMode(GetStdHandle(STD_INPUT_HANDLE), former_input); }
#else
termios former_input{};

bool hide_input() {
  if (tcgetattr(STDIN_FILENO, &former_input) != 0) return false;
  termios hidden = former_input;
  hidden.c_lflag &= ~static_cast<tcflag_t>(ECHO);
  return tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden) == 0;
}

void show_input() { tcsetattr(STDIN_FILENO, TCSAFLUSH, &former_input); }
#endif

[[noreturn]] void end_at_once() {
  if (input_is_hidden) show_input();
  if (cursor_is_hidden) write_to_terminal(show_cursor);
  _exit(static_cast<int>(ExitCode::interrupted));
}

void on_request(bool is_ctrl_c) {
  if (!counting) end_at_once();
  const int presses = is_ctrl_c ? 1 : 2;
  if (count.fetch_add(presses) + presses >= presses_that_end_at_once && is_ctrl_c) end_at_once();
}

#ifdef _WIN32
/// Runs in a thread of its own. Windows ends the program when this returns after the window was closed, the user has
/// logged off, or the machine shuts down: so it does not, and what runs has the seconds that Windows gives.
BOOL WINAPI on_console_event(DWORD event) {
  on_request(event == CTRL_C_EVENT);
  if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) Sleep(INFINITE);
  return TRUE;
}
#else
extern "C" void on_signal(int signal_number) { on_request(signal_number == SIGINT); }
#endif

}  // namespace

void handle_interrupts() {
#ifdef _WIN32
  SetConsoleCtrlHandler(on_console_event, TRUE);
#else
  struct sigaction action {};
  action.sa_handler = on_signal;
  sigemptyset(&action.sa_mask);
  for (const int signal_number : {SIGINT, SIGTERM, SIGHUP}) sigaction(signal_number, &action, nullptr);
#endif
}

const std::atomic<int>& interrupt_count() { return count; }

CountInterrupts::CountInterrupts() {
  count = 0;
  counting = true;
  constexpr double glance_seconds = 0.05;
  watch_ = std::jthread([this](const std::stop_token& is_over) {
    while (count == 0 && pause(is_over, glance_seconds)) continue;
    if (count > 0) stop_.request_stop();
  });
}

CountInterrupts::~CountInterrupts() { counting = false; }

HideCursor::HideCursor() {
  cursor_is_hidden = true;
  write_to_terminal(hide_cursor);
}

HideCursor::~HideCursor() {
  write_to_terminal(show_cursor);
  cursor_is_hidden = false;
}

HideInput::HideInput() { input_is_hidden = hide_input(); }

HideInput::~HideInput() {
  if (input_is_hidden.exchange(false)) show_input();
}

}  // namespace tbx

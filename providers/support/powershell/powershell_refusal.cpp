#include "providers/support/powershell/powershell_refusal.h"

#include <algorithm>
#include <array>

namespace tbx {

namespace {

/// Error codes of Windows (winerror.h): ERROR_VIRUS_INFECTED, ERROR_VIRUS_DELETED, ERROR_ACCESS_DISABLED_BY_POLICY.
constexpr std::array scanner_codes{225, 226};
constexpr int policy_code = 1260;

constexpr const char* a_scanner =
    "a virus scanner blocked it: open the scanner's history (in Windows Security: Protection history), and allow tbx "
    "there";

constexpr const char* a_silent_scanner =
    "PowerShell printed nothing, so perhaps a virus scanner blocked it: open the scanner's history (in Windows "
    "Security: Protection history), and allow tbx there";
constexpr const char* a_policy = "a policy of this computer forbids it: ask your administrator";
constexpr const char* constrained_mode =
    "PowerShell runs in Constrained Language Mode, in which tbx can't use Hyper-V: a policy of this computer "
    "(AppLocker, App Control) sets this mode, so ask your administrator for an exception";
/// Parts of the IDs of errors that scripts and method calls fail with. IDs are not translated.
constexpr std::string_view malicious_sign = "ScriptContainedMaliciousContent", constrained_sign = "ConstrainedLanguage";

/// PowerShell wraps lines at the width of its console, even in the middle of a word.
std::string without_blanks(std::string_view text) {
  std::string letters(text);
  std::erase_if(letters, [](char letter) { return letter == ' ' || letter == '\n' || letter == '\r'; });
  return letters;
}

}  // namespace

std::string why_not_started(const std::error_code& error) {
  if (std::ranges::find(scanner_codes, error.value()) != scanner_codes.end()) return a_scanner;
  if (error.value() == policy_code) return a_policy;
  if (error != std::errc::permission_denied) return {};
  return "a virus scanner blocks it (see Windows Security, Protection history), a policy of this computer forbids it, "
         "or this user has no right to run it";
}

std::string why_it_ended(std::string_view printed) {
  const std::string letters = without_blanks(printed);
  const auto holds = [&](std::string_view part) { return letters.find(part) != std::string::npos; };
  if (holds(constrained_sign)) return constrained_mode;
  if (holds(malicious_sign)) return a_scanner;
  return letters.empty() ? a_silent_scanner : "";
}

ShellTrouble shell_trouble_of(const PowerShellError& failed) {
  const auto holds = [](const std::string& text, std::string_view part) {
    return text.find(part) != std::string::npos;
  };
  if (failed.failure) {
    if (holds(failed.failure->id, malicious_sign)) return ShellTrouble::scanner;
    return holds(failed.failure->id, constrained_sign) ? ShellTrouble::language_mode : ShellTrouble::none;
  }
  const std::string& message = failed.error.message;
  if (message.starts_with("Windows PowerShell was not found")) return ShellTrouble::missing;
  if (holds(message, constrained_mode)) return ShellTrouble::language_mode;
  if (holds(message, a_scanner) || holds(message, a_silent_scanner)) return ShellTrouble::scanner;
  if (holds(message, a_policy)) return ShellTrouble::policy;
  const ErrorKind kind = failed.error.kind;
  return kind == ErrorKind::timed_out || kind == ErrorKind::cancelled ? ShellTrouble::none : ShellTrouble::other;
}

}  // namespace tbx

#include "providers/support/powershell/powershell_envelope.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>

#include "specs/base/json_place.h"
#include "specs/embedded.h"

namespace tbx {

namespace {

using nlohmann::json;

constexpr std::string_view sentinel = "@TBX1 ";
constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";

/// Without comments, indentation and line ends, which end a command for some shells. See the script for what it avoids.
std::string command_text(std::string_view script) {
  std::string code;
  while (!script.empty()) {
    std::string_view line = script.substr(0, script.find('\n'));
    script.remove_prefix(std::min(line.size() + 1, script.size()));
    line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
    if (!line.starts_with('#')) {
      code += (code.empty() ? "" : " ") + std::string(line);
    }
  }
  return code;
}

/// It comes as text, as all of a failure does.
int number_of(const std::string& text) {
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return std::max(number, 0);
}

/// HResult is the same for all errors of Hyper-V: what tells them apart stands in the message, as in
/// "The file exists. (0x80070050)". Some hosts put it in quotes.
std::string code_in(std::string_view message) {
  constexpr std::size_t digits = 8;
  for (std::size_t at = message.find("0x"); at != std::string_view::npos; at = message.find("0x", at + 1)) {
    const std::string_view before = message.substr(0, at);
    const std::string_view code = message.substr(at + 2, digits);
    const std::string_view after = message.substr(std::min(at + 2 + digits, message.size()));
    const bool all_digits = code.size() == digits &&
                            std::ranges::all_of(code, [](unsigned char letter) { return std::isxdigit(letter) != 0; });
    const bool stands_alone =
        (before.ends_with('(') && after.starts_with(')')) || (before.ends_with("('") && after.starts_with("')"));
    if (all_digits && stands_alone) {
      std::string text = "0x";
      std::ranges::transform(code, std::back_inserter(text),
                             [](unsigned char letter) { return static_cast<char>(std::toupper(letter)); });
      return text;
    }
  }
  return {};
}

PowerShellFailure failure_of(const json& error) {
  const std::string message = text_at(error, {"message"});
  std::string code = code_in(message);
  // Errors of files have theirs there alone: one of Windows, such as a file that somebody holds.
  if (const std::string own = text_at(error, {"hresult"}); code.empty() && own.starts_with("0x8007")) code = own;
  return {text_at(error, {"id"}), text_at(error, {"category"}), message, std::move(code),
          number_of(text_at(error, {"line"}))};
}

/// The name of the first argument with bytes that are not UTF-8.
std::string damaged_argument(const json& arguments) {
  for (const auto& [name, value] : arguments.items()) {
    if (json::parse(value.dump(-1, ' ', true, json::error_handler_t::replace)) != value) return name;
  }
  return {};
}

}  // namespace

std::vector<std::string> powershell_arguments() {
  // A policy is wanted, for with none the modules of Windows may not be loaded; the text itself needs none.
  return {"-NoLogo",
          "-NoProfile",
          "-NonInteractive",
          "-ExecutionPolicy",
          "RemoteSigned",
          "-Command",
          command_text(embedded_script("bootstrap"))};
}

Result<std::string> request_line(int number, const PowerShellRequest& request) {
  const json envelope = {{"n", number}, {"script", request.script}, {"args", request.arguments}};
  try {
    // All but ASCII as \uXXXX: Windows reads the line in the code page of the console.
    return envelope.dump(-1, ' ', true) + "\n";
  } catch (const json::type_error&) {
    return failure(ErrorKind::rejected,
                   fmt::format("tbx can't pass the value of {} to Windows PowerShell, because it is not UTF-8 text",
                               damaged_argument(request.arguments)));
  }
}

std::optional<PowerShellAnswer> read_answer(std::string_view line) {
  if (line.starts_with(utf8_mark)) {
    line.remove_prefix(utf8_mark.size());
  }
  if (!line.starts_with(sentinel)) {
    return std::nullopt;
  }
  const json envelope = json::parse(line.substr(sentinel.size()), nullptr, false);
  if (!envelope.is_object() || !envelope.contains("n") || !envelope["n"].is_number_integer() ||
      !envelope.contains("ok") || !envelope["ok"].is_boolean()) {
    return PowerShellAnswer{};
  }
  PowerShellAnswer answer{envelope["n"].get<int>(), envelope.value("result", json()), {}};
  if (!envelope["ok"].get<bool>()) {
    answer.failure = failure_of(envelope.value("error", json::object()));
  }
  return answer;
}

}  // namespace tbx

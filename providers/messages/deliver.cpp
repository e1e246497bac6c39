#include "providers/messages/deliver.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <ctime>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "providers/messages/render_message.h"
#include "providers/support/tools/redact.h"
#include "specs/base/sha256.h"
#include "specs/base/text_layout.h"
#include "specs/embedded.h"

namespace tbx {

namespace {

constexpr double longest_delivery_seconds = 20;

/// Writes one line of curl's config. Escapes quotes and drops line breaks, which would end the value.
std::string in_config(std::string_view name, std::string_view value) {
  std::string line = fmt::format("{} = \"", name);
  for (const char letter : value) {
    if (letter == '"' || letter == '\\') line += '\\';
    if (letter != '\n' && letter != '\r') line += letter;
  }
  return line + "\"\n";
}

/// Every user of the machine can read arguments, so the address, headers and body go through stdin.
ToolCall curl(const MessageRequest& request) {
  std::string config = in_config("url", request.url) + in_config("data-raw", request.body);
  for (const std::string& header : request.headers) config += in_config("header", header);
  config += in_config("header", "Expect:");  // stops curl from asking for "100 Continue" before a long body
  return {.tool = "curl",
          .arguments = {"--config", "-", "--silent", "--show-error", "--include", "--suppress-connect-headers",
                        "--globoff", "--proto", "=http,https", "--user-agent", "tbx", "--connect-timeout", "10",
                        "--max-time", "18", "--max-filesize", "1000000"},
          .input = std::move(config),
          .deadline_seconds = longest_delivery_seconds};
}

struct Answer {
  int status = 0;
  int retry_after_seconds = 0;  ///< 0 if the server did not say
  std::string body;
};

int number_in(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

/// Parses the last header block, since a status of 1xx only announces the real answer.
Answer read_answer(std::string_view text) {
  Answer answer;
  while (text.starts_with("HTTP/") && answer.status < 200) {
    const std::size_t end = std::min(text.find("\r\n\r\n"), text.size());
    std::string head(text.substr(0, end));
    text.remove_prefix(std::min(end + 4, text.size()));
    std::ranges::transform(head, head.begin(),
                           [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
    answer.status = number_in(std::string_view(head).substr(std::min(head.find(' '), head.size())));
    constexpr std::string_view wait = "\r\nretry-after:";
    const std::size_t place = head.find(wait);
    if (place != std::string::npos)
      answer.retry_after_seconds = number_in(std::string_view(head).substr(place + wait.size()));
  }
  answer.body = text;
  return answer;
}

/// Whether the text contains a part of the address after its host. Servers often quote the requested path.
bool tells_address(const std::string& text, const Receiver& receiver) {
  constexpr std::size_t shortest_part = 4;
  const std::string address = receiver.address;
  const std::size_t host = std::min(address.find("://"), address.size());
  std::string part;
  for (std::size_t i = std::min(address.find('/', host + 3), address.size()); i <= address.size(); ++i) {
    if (i < address.size() && std::isalnum(static_cast<unsigned char>(address[i])) != 0) {
      part += address[i];
      continue;
    }
    if (part.size() >= shortest_part && text.find(part) != std::string::npos) return true;
    part.clear();
  }
  return false;
}

/// Returns the server's reason, such as ", invalid_blocks", if the reason is short and holds no secret.
std::string reason_in(const std::string& body, const Receiver& receiver) {
  constexpr std::size_t longest_reason = 200;
  std::string reason = body;
  const nlohmann::json answer = nlohmann::json::parse(body, nullptr, false);
  for (const char* key : {"message", "error"}) {
    if (answer.is_object() && answer.contains(key) && answer[key].is_string()) reason = answer[key];
  }
  reason = redact(reason);
  const bool is_page = reason.find('<') != std::string::npos || (answer.is_structured() && reason == body);
  if (reason.empty() || reason.size() > longest_reason || is_page || tells_address(reason, receiver)) return "";
  return ", " + printable(reason);
}

Status judge(const Answer& answer, const Receiver& receiver) {
  constexpr int too_many = 429;
  const std::string host = host_of(receiver);
  const std::string status = fmt::format("HTTP {}{}", answer.status, reason_in(answer.body, receiver));
  if (answer.status >= 200 && answer.status < 300) return {};
  if (answer.status == 0) return failure(ErrorKind::malformed_answer, host + " answers, but not with HTTP");
  if (answer.status == too_many) {
    const std::string wait =
        answer.retry_after_seconds > 0 ? " for " + duration_text(answer.retry_after_seconds) : " for a while";
    return failure(ErrorKind::busy,
                   fmt::format("{} has reached its rate limit, and accepts no more messages{}", host, wait));
  }
  if (answer.status >= 500 || answer.status == 408) {
    return failure(ErrorKind::unreachable, fmt::format("{} can't accept messages now: {}", host, status));
  }
  if (answer.status < 400) {
    return failure(ErrorKind::rejected,
                   fmt::format("{} has moved ({}). Open the old address in a browser to find the new one. Then add the "
                               "new one with tbx notify, and remove the old one",
                               host, status));
  }
  if ((answer.status > 400 && answer.status <= 404) || answer.status == 410) {
    return failure(ErrorKind::rejected,
                   fmt::format("{} does not accept messages at this address ({}). Create a new webhook address there, "
                               "add it with tbx notify, and remove the old one",
                               host, status));
  }
  return failure(ErrorKind::rejected, fmt::format("{} refused the message: {}", host, status));
}

Status send(const Message& message, const Receiver& receiver, Tools& tools, const std::stop_token& stop) {
  const auto output = tools.run(curl(render_message(message, receiver, std::time(nullptr))), stop);
  const std::string host = host_of(receiver);
  if (!output) {
    const Error& error = output.error();
    if (error.kind == ErrorKind::timed_out) {
      return failure(error.kind, fmt::format("{} did not answer within {:g} s", host, longest_delivery_seconds));
    }
    // If curl is missing, nothing was sent, so tbx can try again once curl is installed.
    return failure(error.kind == ErrorKind::rejected ? ErrorKind::unreachable : error.kind, error.message);
  }
  if (output->exit_code == 0) return judge(read_answer(output->out), receiver);
  std::string why = last_words(redact(output->err));
  why.erase(0, why.starts_with("curl: (") ? std::min(why.find(") "), why.size() - 2) + 2 : 0);
  if (tells_address(why, receiver)) why = fmt::format("curl ended with exit code {}", output->exit_code);
  return failure(ErrorKind::unreachable, fmt::format("{} can't be reached: {}", host, why));
}

Status show_toast(const Message& message, PowerShell& powershell, const std::stop_token& stop) {
  constexpr std::size_t longest_tag = 16;
  const auto shown = powershell.ask(
      {.script = embedded_script("toast"),
       .arguments = {{"xml", render_toast(message)}, {"tag", sha256_hex(message.id).substr(0, longest_tag)}},
       .deadline_seconds = longest_delivery_seconds},
      stop);
  if (!shown) {
    return failure(shown.error().error.kind, "Windows showed no notification: " + shown.error().error.message,
                   shown.error().error.detail);
  }
  const std::string setting = shown->value("setting", "");
  if (!setting.starts_with("Disabled")) return {};
  return failure(
      ErrorKind::rejected,
      "notifications of tbx are turned off on this computer: turn them on in Settings, System, Notifications");
}

}  // namespace

std::vector<Status> deliver(const Message& message, const std::vector<Receiver>& receivers, const Carriers& carriers,
                            const std::stop_token& stop) {
  std::vector<Status> results;
  for (const Receiver& receiver : receivers) {
    results.push_back(receiver.kind == ReceiverKind::toast ? show_toast(message, carriers.powershell, stop)
                                                           : send(message, receiver, carriers.tools, stop));
  }
  return results;
}

}  // namespace tbx

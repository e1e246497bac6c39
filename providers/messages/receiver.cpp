#include "providers/messages/receiver.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "providers/support/files/private_file.h"
#include "specs/base/base64.h"
#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

/// The contents of receivers.json. A later tbx may add members, whose defaults must have no effect.
struct ReceiversFile {
  int version = 1;
  std::vector<Receiver> receivers;
};
BOOST_DESCRIBE_STRUCT(ReceiversFile, (), (version, receivers))

std::filesystem::path file_in(const std::filesystem::path& folder) { return folder / "receivers.json"; }

/// "https://user:password@Example.org:8443/path" -> "example.org"
std::string host_in(std::string_view address) {
  constexpr std::string_view start = "://";
  const std::size_t begin = address.find(start);
  if (begin == std::string_view::npos) return "";
  address.remove_prefix(begin + start.size());
  address = address.substr(0, address.find_first_of("/?#"));
  address.remove_prefix(address.rfind('@') + 1);  // npos + 1 is 0
  const std::size_t bracket = address.find(']');
  std::string host(address.substr(0, bracket == std::string_view::npos ? address.find(':') : bracket + 1));
  std::ranges::transform(host, host.begin(),
                         [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return host;
}

bool is_of(std::string_view host, std::string_view domain) {
  return host == domain || (host.ends_with(domain) && host[host.size() - domain.size() - 1] == '.');
}

ReceiverKind kind_of(std::string_view host) {
  struct Known {
    std::string_view domain;
    ReceiverKind kind;
  };
  constexpr std::array known{
      Known{"hooks.slack.com", ReceiverKind::slack},       Known{"hooks.slack-gov.com", ReceiverKind::slack},
      Known{"discord.com", ReceiverKind::discord},         Known{"discordapp.com", ReceiverKind::discord},
      Known{"logic.azure.com", ReceiverKind::teams},       Known{"api.powerplatform.com", ReceiverKind::teams},
      Known{"api.powerautomate.com", ReceiverKind::teams}, Known{"ntfy.sh", ReceiverKind::ntfy}};
  const auto found = std::ranges::find_if(known, [&](const Known& each) { return is_of(host, each.domain); });
  if (found != known.end()) return found->kind;
  return host.starts_with("ntfy.") ? ReceiverKind::ntfy : ReceiverKind::webhook;
}

std::string new_secret() {
  constexpr std::size_t secret_bytes = 32;
  std::string bytes(secret_bytes, '\0');
  randombytes_buf(bytes.data(), bytes.size());
  return "whsec_" + to_base64(bytes);
}

/// Returns why the address can't receive messages, or an empty text if it can.
std::string why_unfit(std::string_view address, std::string_view host, ReceiverKind kind) {
  const bool is_web = address.starts_with("https://") || address.starts_with("http://");
  const bool is_plain = std::ranges::all_of(address, [](char letter) { return letter > ' ' && letter <= '~'; });
  if (!is_web || !is_plain || host.empty()) {
    return "this address is incomplete: copy all of it, beginning with https://";
  }
  if (is_of(host, "webhook.office.com") || is_of(host, "outlook.office.com")) {
    return fmt::format(
        "Microsoft has shut down the webhooks at {}: in Teams, add the workflow \"Send webhook alerts to a channel\", "
        "and use the address that it shows",
        host);
  }
  const std::string_view path = address.substr(0, address.find_first_of("?#"));
  if (kind == ReceiverKind::ntfy && (std::ranges::count(path, '/') != 3 || path.ends_with('/'))) {
    return "an ntfy address has to end with the topic, as in https://ntfy.sh/my-topic";
  }
  return "";
}

}  // namespace

Result<Receiver> make_receiver(std::string_view address, std::optional<ReceiverKind> kind) {
  if (kind == ReceiverKind::toast) return Receiver{.kind = *kind, .address = "", .secret = ""};
  const std::string host = host_in(address);
  Receiver made{.kind = kind.value_or(kind_of(host)), .address = std::string(address), .secret = ""};
  if (const std::string why = why_unfit(address, host, made.kind); !why.empty()) {
    return failure(ErrorKind::rejected, why);
  }
  if (made.kind == ReceiverKind::webhook) made.secret = new_secret();
  return made;
}

std::string host_of(const Receiver& receiver) {
  return receiver.kind == ReceiverKind::toast ? "this computer" : host_in(receiver.address);
}

std::vector<std::string> names_of(const std::vector<Receiver>& receivers) {
  std::vector<std::string> hosts;
  std::vector<std::string> names;
  for (const Receiver& receiver : receivers) {
    hosts.push_back(host_of(receiver));
    const auto count = std::ranges::count(hosts, hosts.back());
    names.push_back(count == 1 ? hosts.back() : fmt::format("{}#{}", hosts.back(), count));
  }
  return names;
}

Result<std::vector<Receiver>> read_receivers(const std::filesystem::path& folder) {
  const auto text = read_private_file(file_in(folder));
  if (!text && text.error().kind == ErrorKind::unreachable) return std::vector<Receiver>();
  if (!text) return tl::unexpected(text.error());
  // The error gives no details, because they would quote the file, which holds secrets.
  const auto damaged = [&] {
    return failure(ErrorKind::rejected,
                   fmt::format("{} is damaged: delete it, then add the addresses for messages again with tbx notify",
                               text_from_path(file_in(folder))));
  };
  try {
    ReceiversFile file;
    from_json_value(parse_quickly(*text, {}), file);
    return file.receivers;
  } catch (const ShapeError&) {
    return damaged();
  } catch (const nlohmann::json::parse_error&) {
    return damaged();
  }
}

Status write_receivers(const std::filesystem::path& folder, const std::vector<Receiver>& receivers) {
  return write_private_file(file_in(folder), to_json_text(ReceiversFile{.receivers = receivers}) + "\n");
}

}  // namespace tbx

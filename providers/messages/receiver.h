// The receivers of the messages of `tbx watch`, and the file that stores them.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/describe.hpp>

#include "specs/base/error.h"

namespace tbx {

/// Each kind has its own message format.
enum class ReceiverKind {
  slack,
  teams,
  discord,
  ntfy,
  webhook,  ///< any server that checks a signature by the rules of Standard Webhooks
  toast,    ///< a Windows notification on this computer
};
BOOST_DESCRIBE_ENUM(ReceiverKind, slack, teams, discord, ntfy, webhook, toast)

struct Receiver {
  ReceiverKind kind = ReceiverKind::webhook;
  std::string address;  ///< never shown, because anybody who knows it can post there; empty for a toast
  std::string secret;   ///< the key that signs a webhook's messages: "whsec_" and base64
  bool operator==(const Receiver&) const = default;
};
BOOST_DESCRIBE_STRUCT(Receiver, (), (kind, address, secret))

/// Without `kind`, the address decides the kind. Fails if the address is not valid, or belongs to a service that has
/// shut down. Errors don't contain the address.
Result<Receiver> make_receiver(std::string_view address, std::optional<ReceiverKind> kind);

/// Returns the only part of an address that tbx ever shows: "hooks.slack.com", or "this computer" for a toast.
std::string host_of(const Receiver& receiver);

/// Names each receiver after its host. A second receiver at the same host is "hooks.slack.com#2".
std::vector<std::string> names_of(const std::vector<Receiver>& receivers);

/// `folder` is _out/<cluster>. Returns no receivers if the file is missing, and an error if it can't be read.
Result<std::vector<Receiver>> read_receivers(const std::filesystem::path& folder);
/// Only the owner can read the written file.
Status write_receivers(const std::filesystem::path& folder, const std::vector<Receiver>& receivers);

}  // namespace tbx

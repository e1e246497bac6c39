// Who is told what `tbx watch` has to say, and where that is kept.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/describe.hpp>

#include "specs/base/error.h"

namespace tbx {

/// Each has a format of its own.
enum class ReceiverKind {
  slack,
  teams,
  discord,
  ntfy,
  webhook,  ///< any server that checks a signature by the rules of Standard Webhooks
  toast,    ///< a notification of Windows, on this computer
};
BOOST_DESCRIBE_ENUM(ReceiverKind, slack, teams, discord, ntfy, webhook, toast)

struct Receiver {
  ReceiverKind kind = ReceiverKind::webhook;
  std::string address;  ///< whoever knows it can write there, so it is never shown; empty for a toast
  std::string secret;   ///< of a webhook, which signs with it: "whsec_" and base64
  bool operator==(const Receiver&) const = default;
};
BOOST_DESCRIBE_STRUCT(Receiver, (), (kind, address, secret))

/// A new one. `kind`: empty takes the one that the address belongs to. Errors, which don't hold the address: it is
/// none, or belongs to a service that has ended.
Result<Receiver> make_receiver(std::string_view address, std::optional<ReceiverKind> kind);

/// "hooks.slack.com", and "this computer" for a toast: all that is ever shown of an address.
std::string host_of(const Receiver& receiver);

/// What people call each of them: its host; the second one there is "hooks.slack.com#2".
std::vector<std::string> names_of(const std::vector<Receiver>& receivers);

/// From `folder`, _out/<cluster>; none where no file is. Error: the file can't be read.
Result<std::vector<Receiver>> read_receivers(const std::filesystem::path& folder);
/// For the owner's eyes alone.
Status write_receivers(const std::filesystem::path& folder, const std::vector<Receiver>& receivers);

}  // namespace tbx

// Formats a message for each kind of receiver, with that receiver's limits and escapes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/watch/message.h"
#include "providers/messages/receiver.h"

namespace tbx {

/// The HTTP POST request that delivers a message.
struct MessageRequest {
  std::string url;                   ///< as secret as the receiver's address
  std::vector<std::string> headers;  ///< "Content-Type: application/json"
  std::string body;
};

/// This function is pure. Text from users appears literally, mentions nobody, and is cut to the receiver's limits.
/// `now_seconds` is the time of sending, which a webhook's signature covers. Pre: the receiver is not a toast.
MessageRequest render_message(const Message& message, const Receiver& receiver, std::int64_t now_seconds);

/// Returns the XML of a Windows notification.
std::string render_toast(const Message& message);

/// Signs by the rules of Standard Webhooks, and returns "v1," and base64. `secret` is "whsec_" and base64.
std::string webhook_signature(const std::string& secret, const std::string& id, std::int64_t now_seconds,
                              const std::string& body);

}  // namespace tbx

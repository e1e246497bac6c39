// How long a certificate is valid: the one thing that tbx itself reads of X.509.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>

namespace tbx {

struct Validity {
  std::chrono::system_clock::time_point begins;
  std::chrono::system_clock::time_point ends;
};

/// `text`: base64 of a PEM block, as talosconfig and kubeconfig hold it. Empty when it is none.
/// Source: RFC 5280, section 4.1: the validity is the fifth field of the part that is signed.
std::optional<Validity> validity_of_certificate(std::string_view text);

}  // namespace tbx

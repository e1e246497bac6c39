// SHA-256, for digests that are shown and compared.
#pragma once

#include <sodium.h>

#include <string>
#include <string_view>

namespace tbx {

/// 64 lower-case hexadecimal digits.
std::string sha256_hex(std::string_view bytes);

/// The same of what comes piece by piece.
class Sha256 {
 public:
  Sha256();
  void add(std::string_view bytes);
  /// Once, at the end.
  std::string hex();

 private:
  crypto_hash_sha256_state state_;
};

}  // namespace tbx

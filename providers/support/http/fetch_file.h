// Files of the internet, by the program curl, which every Windows has since 2018: it knows the user's proxies, trusts
// whom the system trusts, and goes on with what broke off.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>

#include "providers/support/tools/tools.h"

namespace tbx {

/// A short text, such as a list of checksums.
Result<std::string> fetch_text(Tools& tools, const std::string& url, std::stop_token stop);

struct WantedFile {
  std::string url;
  std::string checksum;         ///< SHA-256, 64 lower-case digits
  std::filesystem::path draft;  ///< where it comes to; what lies there of it already is not fetched again
};

/// The whole file, which has that checksum. The draft stays, also when the download breaks off. Errors: rejected and
/// unreachable as curl says, malformed_answer when something else came, cancelled, timed_out.
Result<std::string> fetch_file(Tools& tools, const WantedFile& file, const std::stop_token& stop);

}  // namespace tbx

// Downloads files with curl, which every Windows has had since 2018. curl knows the user's proxies, trusts the system's
// certificates, and resumes broken downloads.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>

#include "providers/support/tools/tools.h"

namespace tbx {

/// Downloads a short text, such as a list of checksums.
Result<std::string> fetch_text(Tools& tools, const std::string& url, std::stop_token stop);

struct RemoteFile {
  std::string url;
  std::string checksum;         ///< SHA-256, 64 lower-case digits
  std::filesystem::path draft;  ///< the file to download into; bytes that it already holds are not fetched again
};

/// Returns the file's contents, verified against the checksum. The draft stays, even if the download breaks off.
/// Errors: rejected or unreachable, depending on curl's error; malformed_answer for a wrong checksum; cancelled;
/// timed_out.
Result<std::string> fetch_file(Tools& tools, const RemoteFile& file, const std::stop_token& stop);

}  // namespace tbx

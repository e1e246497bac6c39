// Where the makers of talosctl, kubectl and helm publish their programs and checksums.
#pragma once

#include <string>
#include <string_view>

#include "specs/base/error.h"
#include "specs/versions/versions.h"

namespace tbx {

/// A system and a processor, with Go's names: "windows", "amd64".
struct Platform {
  std::string system;
  std::string processor;
};

/// Returns the platform that this tbx was built for. On ARM64 Windows, an x64 tbx runs emulated, and so do its tools.
Platform this_platform();

struct ToolSource {
  std::string url;
  std::string checksums_url;
  std::string file;        ///< the download's name in the list of checksums
  std::string in_archive;  ///< the program's path in the archive; empty if the download is the program itself
};

/// Pre: `tool` is talosctl, kubectl or helm.
ToolSource source_of(std::string_view tool, const Version& version, const Platform& platform);

/// Points the source at a mirror, whose address replaces `https://`:
/// "https://mirror.example/tbx/github.com/siderolabs/…". The error is `rejected` if `mirror` has a password in it, or
/// is neither https nor http on this machine.
Result<ToolSource> at_mirror(ToolSource source, std::string_view mirror);

/// Finds the file's checksum in the output of `sha256sum`, or in a text with only a checksum. Returns 64 lower-case
/// digits, or an empty text if there is none.
std::string checksum_in(std::string_view list, std::string_view file);

}  // namespace tbx

// Where the makers of talosctl, kubectl and helm publish their programs, and the checksums of those.
#pragma once

#include <string>
#include <string_view>

#include "specs/base/error.h"
#include "specs/versions/versions.h"

namespace tbx {

/// As Go names systems and processors: "windows", "amd64".
struct Platform {
  std::string system;
  std::string processor;
};

/// What this tbx was built for. On an ARM64 Windows one for x64 runs emulated, and so do the tools that fit it.
Platform this_platform();

struct ToolSource {
  std::string url;
  std::string checksums_url;
  std::string file;        ///< its name in the list of checksums
  std::string in_archive;  ///< the program's path in it; empty: the file is the program itself
};

/// Pre: `tool` is one of those three.
ToolSource source_of(std::string_view tool, const Version& version, const Platform& platform);

/// The same at a mirror: `https://` gives way to its address, "https://mirror.example/tbx/github.com/siderolabs/…".
/// rejected when `mirror` is neither https nor http on this machine, or has a password in it.
Result<ToolSource> at_mirror(ToolSource source, std::string_view mirror);

/// 64 lower-case digits of this file, out of what `sha256sum` printed, or of a checksum alone. Empty: there is none.
std::string checksum_in(std::string_view list, std::string_view file);

}  // namespace tbx

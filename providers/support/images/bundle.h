// Packs the downloads of `tbx fetch` into one file, for a machine without a network.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <stop_token>
#include <string>

#include "specs/base/error.h"

namespace tbx {

/// Maps each name in the bundle, such as "host/v1.13.12-amd64.vhdx", to a local file.
using BundledFiles = std::map<std::string, std::filesystem::path>;

/// Writes a .cpio, which Windows' own tar opens, with a list of checksums as its last member. The bundle appears whole
/// or not at all. Errors: rejected, cancelled.
Status write_bundle(const BundledFiles& files, const std::filesystem::path& bundle, const std::stop_token& stop);

/// Puts each file where `place_of` says, and returns the files. Nothing changes until all checksums match the list.
/// Errors: those of `place_of`; rejected; malformed_answer when the file is not a bundle or is damaged; cancelled.
Result<BundledFiles> unpack_bundle(
    const std::filesystem::path& bundle,
    const std::function<Result<std::filesystem::path>(const std::string& name)>& place_of, const std::stop_token& stop);

}  // namespace tbx

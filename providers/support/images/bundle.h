// What `tbx fetch` has brought, as one file for a machine without a network.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <stop_token>
#include <string>

#include "specs/base/error.h"

namespace tbx {

/// By their names in the bundle, such as "host/v1.13.12-amd64.vhdx".
using BundledFiles = std::map<std::string, std::filesystem::path>;

/// A .cpio, which Windows' own tar opens, with a list of checksums as its last member. Whole or not there. Errors:
/// rejected, cancelled.
Status write_bundle(const BundledFiles& files, const std::filesystem::path& bundle, const std::stop_token& stop);

/// Puts each file where `place_of` says, once all of them have the checksums of the list. Returns them. Errors: those
/// of `place_of`; rejected; malformed_answer when it is no bundle, or a damaged one; cancelled. Until all of it is
/// known to be whole, nothing changes.
Result<BundledFiles> unpack_bundle(
    const std::filesystem::path& bundle,
    const std::function<Result<std::filesystem::path>(const std::string& name)>& place_of, const std::stop_token& stop);

}  // namespace tbx

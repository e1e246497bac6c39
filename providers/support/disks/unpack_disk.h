// Converts a published disk image into a virtual disk that Hyper-V reads.
#pragma once

#include <filesystem>
#include <stop_token>

#include "specs/base/error.h"

namespace tbx {

/// Unpacks a raw disk (.raw.zst) into the virtual disk `vhdx`, in pieces, since the disk may be larger than the memory.
/// Errors: rejected when a file can't be read or written, malformed_answer when `packed` is damaged or cut off,
/// cancelled. After an error, `vhdx` is not a valid virtual disk.
Status unpack_disk(const std::filesystem::path& packed, const std::filesystem::path& vhdx, const std::stop_token& stop);

}  // namespace tbx

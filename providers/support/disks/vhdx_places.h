// The offsets of the VHDX fields that must be set anew in each copy of a virtual disk that tbx wrote.
#pragma once

#include <cstdint>

namespace tbx {

inline constexpr std::uint64_t vhdx_size_place = 0x210008;  ///< 8 bytes: how large the disk is
inline constexpr std::uint64_t vhdx_id_place = 0x210010;    ///< 16 bytes: the disk's GUID

}  // namespace tbx

// Where the virtual disks that tbx writes have what differs in each copy of them.
#pragma once

#include <cstdint>

namespace tbx {

inline constexpr std::uint64_t vhdx_size_place = 0x210008;  ///< 8 bytes: how large the disk is
inline constexpr std::uint64_t vhdx_id_place = 0x210010;    ///< 16 bytes: its GUID

}  // namespace tbx

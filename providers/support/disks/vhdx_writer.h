// Writes a virtual disk for Hyper-V that takes space only where it has data. Source of the format: Microsoft,
// [MS-VHDX].
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

class VhdxWriter {
 public:
  /// Begins a new file, replacing any existing one.
  explicit VhdxWriter(const std::filesystem::path& file);

  /// Appends the next bytes of the disk.
  void append(std::string_view bytes);

  /// The file becomes a valid virtual disk only with this call. Errors: rejected when a write failed, or when the data
  /// is larger than a virtual disk can be.
  Status finish();

 private:
  void write_piece();

  std::filesystem::path path_;
  std::ofstream file_;
  std::string piece_;                  ///< the appended bytes that are not written yet
  std::uint64_t size_ = 0;             ///< the disk's size, up to the last piece that was written
  std::vector<std::uint64_t> blocks_;  ///< each block's offset in the file; 0 for a block without data
  std::uint64_t end_;                  ///< the offset of the file's end
};

}  // namespace tbx

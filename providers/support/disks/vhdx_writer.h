// A virtual disk for Hyper-V that takes room only where it has data. Source of the format: Microsoft, [MS-VHDX].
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
  /// Begins a new file in place of one that may be there.
  explicit VhdxWriter(const std::filesystem::path& file);

  /// The next bytes of the disk.
  void append(std::string_view bytes);

  /// Before this the file is no virtual disk to anybody. Errors: rejected when some of it could not be written, or is
  /// more than a disk holds.
  Status finish();

 private:
  void write_piece();

  std::filesystem::path path_;
  std::ofstream file_;
  std::string piece_;                  ///< what has come since the last one was written
  std::uint64_t size_ = 0;             ///< of the disk, up to the last piece that was written
  std::vector<std::uint64_t> blocks_;  ///< where each lies in the file; 0: it has no data
  std::uint64_t end_;                  ///< of the file
};

}  // namespace tbx

#include "providers/support/images/file_sum.h"

#include <fstream>

#include "specs/base/sha256.h"

namespace tbx {

std::string sum_of_file(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  Sha256 digest;
  std::string piece(1U << 20U, '\0');
  while (stream.read(piece.data(), static_cast<std::streamsize>(piece.size())), stream.gcount() > 0) {
    digest.add({piece.data(), static_cast<std::size_t>(stream.gcount())});
  }
  return digest.hex();
}

}  // namespace tbx

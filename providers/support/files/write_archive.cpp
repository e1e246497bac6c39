#include "providers/support/files/write_archive.h"

#include <algorithm>
#include <numeric>

#include <fmt/format.h>
#include <zlib.h>

#include "providers/support/files/private_file.h"
#include "specs/base/assertion.h"

namespace tbx {

namespace {

constexpr std::size_t tar_block = 512;

/// The offsets of the fields in a POSIX tar header. All other fields stay zero.
struct TarField {
  static constexpr std::size_t name = 0, mode = 100, size = 124, time = 136, checksum = 148, kind = 156, magic = 257;
};

void put(std::string& header, std::size_t place, std::string_view text) {
  std::ranges::copy(text, header.begin() + static_cast<std::ptrdiff_t>(place));
}

std::string tar_header(const ArchiveMember& member, std::int64_t changed_at) {
  constexpr std::size_t longest_name = 100;
  TBX_ASSERT(member.name.size() <= longest_name, "a file in the report has too long a name");
  std::string header(tar_block, '\0');
  put(header, TarField::name, member.name);
  put(header, TarField::mode, "0000600");
  put(header, TarField::size, fmt::format("{:011o}", member.text.size()));
  put(header, TarField::time, fmt::format("{:011o}", std::max<std::int64_t>(changed_at, 0)));
  put(header, TarField::kind, "0");
  put(header, TarField::magic, std::string_view("ustar\00000", 8));
  // The checksum is computed with spaces in its own field.
  put(header, TarField::checksum, "        ");
  const auto sum = std::accumulate(header.begin(), header.end(), 0U, [](unsigned total, char letter) {
    return total + static_cast<unsigned char>(letter);
  });
  put(header, TarField::checksum, fmt::format("{:06o}", sum));
  header[TarField::checksum + 6] = '\0';
  return header;
}

}  // namespace

std::string gzip(std::string_view text) {
  constexpr int window_with_gzip_header = 15 + 16, usual_memory = 8;
  z_stream stream{};
  const int began =
      deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, window_with_gzip_header, usual_memory, Z_DEFAULT_STRATEGY);
  TBX_ASSERT(began == Z_OK, "there is not enough memory to pack the report");
  std::string packed(deflateBound(&stream, static_cast<uLong>(text.size())), '\0');
  // zlib only reads the input, but its pointer type is not const.
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int ended = deflate(&stream, Z_FINISH);
  TBX_ASSERT(ended == Z_STREAM_END, "the packed report is larger than expected");
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  return packed;
}

std::string pack_archive(const std::vector<ArchiveMember>& members, std::int64_t changed_at) {
  std::string tar;
  for (const ArchiveMember& member : members) {
    tar += tar_header(member, changed_at);
    tar += member.text;
    tar.resize((tar.size() + tar_block - 1) / tar_block * tar_block, '\0');
  }
  tar.append(2 * tar_block, '\0');
  return gzip(tar);
}

Status write_archive(const std::filesystem::path& path, const std::vector<ArchiveMember>& members,
                     std::int64_t changed_at) {
  return write_private_file(path, pack_archive(members, changed_at));
}

}  // namespace tbx

#include "providers/support/disks/vhdx_writer.h"

#include <algorithm>
#include <array>
#include <bit>
#include <boost/crc.hpp>
#include <cerrno>
#include <system_error>

#include "providers/support/disks/vhdx_places.h"
#include "providers/support/files/draft.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

static_assert(std::endian::native == std::endian::little, "VHDX files can be written only on little-endian processors");

constexpr std::uint64_t kibibyte = 1024;
constexpr std::uint64_t unit = 1024 * kibibyte;  // all offsets and lengths in the file are multiples of this
constexpr std::uint64_t block_size = 32 * unit;  // the block size that New-VHD uses
constexpr std::uint64_t largest_disk = 64 * unit * unit;
constexpr std::uint32_t sector_size = 512;
constexpr std::uint64_t blocks_in_chunk = (std::uint64_t{1} << 23U) * sector_size / block_size;

// The layout of the file. The block table has an extra entry after each chunk, which only differencing disks use.
constexpr std::uint64_t header_places[] = {64 * kibibyte, 128 * kibibyte};
constexpr std::uint64_t region_places[] = {192 * kibibyte, 256 * kibibyte};
constexpr std::uint64_t log_place = unit;
constexpr std::uint64_t metadata_place = 2 * unit;
constexpr std::uint64_t table_place = 3 * unit;
constexpr std::uint64_t most_blocks = largest_disk / block_size;
constexpr std::uint64_t table_length = 17 * unit;
constexpr std::uint64_t data_place = table_place + table_length;
static_assert((most_blocks + most_blocks / blocks_in_chunk) * 8 <= table_length);

using Guid = std::array<std::uint8_t, 16>;

/// Encodes a GUID as VHDX stores it: the first three groups are little-endian.
constexpr Guid guid(std::uint32_t first, std::uint16_t second, std::uint16_t third, std::uint64_t rest) {
  Guid bytes{};
  for (std::size_t i = 0; i < 4; ++i) bytes[i] = static_cast<std::uint8_t>(first >> (8 * i));
  for (std::size_t i = 0; i < 2; ++i) bytes[4 + i] = static_cast<std::uint8_t>(second >> (8 * i));
  for (std::size_t i = 0; i < 2; ++i) bytes[6 + i] = static_cast<std::uint8_t>(third >> (8 * i));
  for (std::size_t i = 0; i < 8; ++i) bytes[8 + i] = static_cast<std::uint8_t>(rest >> (8 * (7 - i)));
  return bytes;
}

constexpr Guid table_region = guid(0x2DC27766, 0xF623, 0x4200, 0x9D64115E9BFD4A08);
constexpr Guid metadata_region = guid(0x8B7CA206, 0x4790, 0x4B9A, 0xB8FE575F050F886E);
/// The ID of this disk and of its contents. Each copy of the file gets its own disk ID, and Hyper-V changes the
/// contents' IDs when it writes.
constexpr Guid own_id = guid(0x7462782D, 0x6469, 0x736B, 0x8D6F667269737421);

/// A part of the file before it is written.
class Part {
 public:
  explicit Part(std::size_t size) : bytes_(size, '\0') {}

  template <class T>
  void put(std::size_t place, const T& value) {
    put_text(place, {reinterpret_cast<const char*>(&value), sizeof(T)});
  }
  void put_text(std::size_t place, std::string_view text) { bytes_.replace(place, text.size(), text); }

  /// Stores the CRC-32C of the whole part at `place`, which must still hold zeros.
  void put_checksum(std::size_t place) {
    boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> sum;
    sum.process_bytes(bytes_.data(), bytes_.size());
    put(place, static_cast<std::uint32_t>(sum.checksum()));
  }

  const std::string& bytes() const { return bytes_; }

 private:
  std::string bytes_;
};

std::string header(std::uint64_t sequence_number) {
  Part part(4 * kibibyte);
  part.put_text(0, "head");
  part.put(8, sequence_number);
  part.put(16, own_id);
  part.put(32, own_id);
  constexpr std::uint16_t version = 1;
  part.put(66, version);
  part.put(68, static_cast<std::uint32_t>(unit));
  part.put(72, log_place);
  part.put_checksum(4);
  return part.bytes();
}

std::string regions() {
  Part part(64 * kibibyte);
  part.put_text(0, "regi");
  constexpr std::uint32_t count = 2;
  constexpr std::uint32_t is_required = 1;
  part.put(8, count);
  std::size_t place = 16;
  const auto add = [&](const Guid& region, std::uint64_t begins, std::uint64_t length) {
    part.put(place, region);
    part.put(place + 16, begins);
    part.put(place + 24, static_cast<std::uint32_t>(length));
    part.put(place + 28, is_required);
    place += 32;
  };
  add(table_region, table_place, table_length);
  add(metadata_region, metadata_place, unit);
  part.put_checksum(4);
  return part.bytes();
}

/// Builds the metadata region: a table of items, followed by their values.
std::string metadata(std::uint64_t disk_size) {
  constexpr std::size_t items_place = 64 * kibibyte;
  constexpr std::uint32_t is_required = 4;
  constexpr std::uint32_t is_of_disk = 2;
  Part part(unit);
  part.put_text(0, "metadata");
  std::uint16_t count = 0;
  std::size_t place = items_place;
  const auto add = [&](const Guid& item, const auto& value, std::uint32_t flags) {
    const std::size_t entry = 32 + 32 * std::size_t{count};
    part.put(entry, item);
    part.put(entry + 16, static_cast<std::uint32_t>(place));
    part.put(entry + 20, static_cast<std::uint32_t>(sizeof(value)));
    part.put(entry + 24, flags | is_required);
    part.put(place, value);
    place += sizeof(value);
    part.put(10, ++count);
  };
  constexpr std::uint32_t physical_sector_size = 4096;
  add(guid(0xCAA16737, 0xFA36, 0x4D43, 0xB3B633F0AA44E76B), block_size,
      0);  // the upper half of this value holds flags, and none is set
  static_assert(vhdx_size_place == metadata_place + items_place + 8 && vhdx_id_place == vhdx_size_place + 8);
  add(guid(0x2FA54224, 0xCD1B, 0x4876, 0xB2115DBED83BF4B8), disk_size, is_of_disk);
  add(guid(0xBECA12AB, 0xB2E6, 0x4523, 0x93EFC309E000C746), own_id, is_of_disk);
  add(guid(0x8141BF1D, 0xA96F, 0x4709, 0xBA47F233A8FAAB5F), sector_size, is_of_disk);
  add(guid(0xCDA348C7, 0x445D, 0x4471, 0x9CC9E9885251C556), physical_sector_size, is_of_disk);
  return part.bytes();
}

/// Builds the beginning of the block table. The rest stays zero, which means that there are no further blocks.
std::string block_table(const std::vector<std::uint64_t>& blocks) {
  constexpr std::uint64_t is_there = 6;
  Part part(8 * (blocks.size() + blocks.size() / blocks_in_chunk));
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    if (blocks[i] != 0) part.put(8 * (i + i / blocks_in_chunk), blocks[i] | is_there);
  }
  return part.bytes();
}

std::string first_words() {
  Part part(64 * kibibyte);
  part.put_text(0, "vhdxfile");
  return part.bytes();
}

}  // namespace

VhdxWriter::VhdxWriter(const std::filesystem::path& file)
    : path_(file), file_(file, std::ios::binary | std::ios::trunc), end_(data_place) {}

void VhdxWriter::append(std::string_view bytes) {
  while (!bytes.empty()) {
    const std::string_view taken = bytes.substr(0, unit - piece_.size());
    piece_ += taken;
    bytes.remove_prefix(taken.size());
    if (piece_.size() == unit) write_piece();
  }
}

void VhdxWriter::write_piece() {
  if (size_ >= largest_disk) file_.setstate(std::ios::failbit);
  const std::size_t block = size_ / block_size;
  blocks_.resize(block + 1);
  if (std::ranges::any_of(piece_, [](char byte) { return byte != 0; })) {
    if (blocks_[block] == 0) {
      blocks_[block] = end_;
      end_ += block_size;
    }
    file_.seekp(static_cast<std::streamoff>(blocks_[block] + size_ % block_size));
    file_.write(piece_.data(), static_cast<std::streamsize>(piece_.size()));
  }
  size_ += unit;
  piece_.clear();
}

Status VhdxWriter::finish() {
  if (!piece_.empty()) {
    piece_.resize(unit);
    write_piece();
  }
  const auto write_at = [&](std::uint64_t place, const std::string& bytes) {
    file_.seekp(static_cast<std::streamoff>(place));
    file_.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  };
  // The last block may end in zeros, which were not written.
  if (file_.tellp() < static_cast<std::streamoff>(end_)) write_at(end_ - 1, std::string(1, '\0'));
  write_at(table_place, block_table(blocks_));
  write_at(metadata_place, metadata(size_));
  for (const std::uint64_t place : region_places) write_at(place, regions());
  std::uint64_t sequence_number = 0;
  for (const std::uint64_t place : header_places) write_at(place, header(++sequence_number));
  file_.flush();
  write_at(0, first_words());
  file_.close();
  return file_ ? Status() : cannot_write(path_, std::error_code(errno, std::generic_category()));
}

}  // namespace tbx

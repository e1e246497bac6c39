// Reads the format that every tar writes (POSIX ustar): blocks of 512 bytes, with a header block before each file.
#include "providers/support/files/read_archive.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "providers/support/files/gunzip.h"

namespace tbx {

namespace {

constexpr std::size_t block_bytes = 512;

/// The field's text, up to the first zero byte.
std::string_view field(std::string_view header, std::size_t begin, std::size_t size) {
  const std::string_view bytes = header.substr(begin, size);
  return bytes.substr(0, bytes.find('\0'));
}

/// Reads a number in octal digits with spaces around.
std::optional<std::size_t> octal(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  text = text.substr(0, text.find(' '));
  constexpr std::size_t most_digits = 12;
  if (text.empty() || text.size() > most_digits) return std::nullopt;
  std::size_t number = 0;
  for (const char digit : text) {
    if (digit < '0' || digit > '7') return std::nullopt;
    number = number * 8 + static_cast<std::size_t>(digit - '0');
  }
  return number;
}

/// The checksum is the sum of all bytes, with spaces in place of the checksum itself.
bool has_right_checksum(std::string_view header) {
  constexpr std::size_t begin = 148;
  constexpr std::size_t size = 8;
  std::size_t sum = size * ' ';
  for (std::size_t i = 0; i < header.size(); ++i) {
    if (i < begin || i >= begin + size) sum += static_cast<unsigned char>(header[i]);
  }
  return octal(field(header, begin, size)) == sum;
}

std::string path_of_entry(std::string_view header) {
  // POSIX stores the folder of a long path at byte 345. GNU tar, which writes a space after "ustar", stores other data
  // there.
  const bool has_folder = header.substr(257, 5) == "ustar" && header[262] == '\0';
  const std::string_view folder = has_folder ? field(header, 345, 155) : "";
  std::string path = folder.empty() ? "" : fmt::format("{}/", folder);
  path += field(header, 0, 100);
  return path.starts_with("./") ? path.substr(2) : path;
}

tl::unexpected<Error> damaged(std::string_view why) {
  return failure(ErrorKind::malformed_answer, fmt::format("the archive is damaged: {}", why));
}

}  // namespace

Result<std::string> file_in_archive(std::string_view tar_gz, std::string_view name, std::size_t most_bytes) {
  const Result<std::string> unpacked = gunzip(tar_gz, most_bytes);
  if (!unpacked) return damaged(unpacked.error().message);
  std::string_view rest = *unpacked;
  while (rest.size() >= block_bytes && rest.front() != '\0') {
    const std::string_view header = rest.substr(0, block_bytes);
    const auto size = octal(field(header, 124, 12));
    if (!size || !has_right_checksum(header)) return damaged("it contains a file that can't be unpacked");
    rest.remove_prefix(block_bytes);
    if (*size > rest.size()) return damaged("its end is missing");
    const char kind = header[156];
    if ((kind == '0' || kind == '\0') && path_of_entry(header) == name) return std::string(rest.substr(0, *size));
    rest.remove_prefix(std::min(rest.size(), (*size + block_bytes - 1) / block_bytes * block_bytes));
  }
  return failure(ErrorKind::malformed_answer, fmt::format("the archive has no file {}", name));
}

}  // namespace tbx

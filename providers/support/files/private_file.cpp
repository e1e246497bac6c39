#include "providers/support/files/private_file.h"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <iterator>
#include <random>

#include <fmt/format.h>

#ifdef _WIN32
#include <io.h>
#else
#include <unistd.h>
#endif

#include "providers/support/files/file_descriptor.h"
#include "providers/support/files/private_access.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

tl::unexpected<Error> cannot(const char* what, const fs::path& path, const std::string& why) {
  return failure(ErrorKind::rejected, fmt::format("cannot {} {}", what, path.string()), why);
}

#ifdef _WIN32
bool sync(int file) { return _commit(file) == 0; }
#else
bool sync(int file) { return ::fsync(file) == 0; }
#endif

bool write_all(int file, std::string_view text) {
  while (!text.empty()) {
    long written = write_some(file, text.data(), text.size());
    if (written < 0 && errno == EINTR) {
      continue;
    }
    if (written <= 0) {
      return false;
    }
    text.remove_prefix(static_cast<std::size_t>(written));
  }
  return sync(file);
}

Status make_private_folder(const fs::path& folder) {
  std::error_code error;
  if (folder.empty() || fs::is_directory(folder, error)) {
    return {};
  }
  fs::create_directories(folder, error);
  if (error) {
    return cannot("make the folder", folder, error.message());
  }
  keep_folder_private(folder);
  return {};
}

}  // namespace

Status write_private_file(const fs::path& path, std::string_view text) {
  if (Status made = make_private_folder(path.parent_path()); !made) {
    return made;
  }
  fs::path beside = path;
  beside += fmt::format(".{:08x}.tmp", std::random_device{}());
  int file = create_private_file(beside);
  if (file < 0) {
    return cannot("write", path, std::strerror(errno));
  }
  bool complete = write_all(file, text);
  std::string why = complete ? "" : std::strerror(errno);
  close_file(file);
  std::error_code error;
  if (complete) {
    fs::rename(beside, path, error);
    why = error ? error.message() : "";
  }
  if (!why.empty()) {
    fs::remove(beside, error);
    return cannot("write", path, why);
  }
  return {};
}

Result<std::string> read_private_file(const fs::path& path) {
  std::error_code error;
  if (!fs::exists(path, error)) {
    return failure(ErrorKind::unreachable, fmt::format("{} is not there", path.string()));
  }
  std::ifstream in(path, std::ios::binary);
  std::string text{std::istreambuf_iterator<char>(in), {}};
  if (!in.good() && !in.eof()) {
    return cannot("read", path, std::strerror(errno));
  }
  return text;
}

}  // namespace tbx

#include "providers/support/files/shared_file.h"

#include <cerrno>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>

#include <fmt/format.h>

#ifdef _WIN32
#include <io.h>
#include <windows.h>
#else
#include <sys/file.h>
#include <unistd.h>
#endif

#include "providers/support/files/file_descriptor.h"

namespace tbx::sim {

namespace {

#ifdef _WIN32
constexpr int reading = _O_RDONLY | _O_BINARY | _O_NOINHERIT;
constexpr int appending = _O_RDWR | _O_APPEND | _O_CREAT | _O_BINARY | _O_NOINHERIT;
int open_path(const std::filesystem::path& path, int flags) {
  return _wopen(path.c_str(), flags, _S_IREAD | _S_IWRITE);
}
long read_at(int file, char* data, std::size_t size, std::uint64_t offset) {
  return _lseeki64(file, static_cast<long long>(offset), SEEK_SET) < 0 ? -1
                                                                       : _read(file, data, static_cast<unsigned>(size));
}
bool cut_file(int file, std::uint64_t size) { return _chsize_s(file, static_cast<long long>(size)) == 0; }
/// Beyond the contents, so that reading goes on.
OVERLAPPED place_of_lock() {
  OVERLAPPED place{};
  place.OffsetHigh = 0x40000000;
  return place;
}
void set_lock(int file, bool held) {
  OVERLAPPED place = place_of_lock();
  auto handle = reinterpret_cast<HANDLE>(_get_osfhandle(file));
  held ? LockFileEx(handle, LOCKFILE_EXCLUSIVE_LOCK, 0, 1, 0, &place) : UnlockFileEx(handle, 0, 1, 0, &place);
}
bool try_to_lock(int file) {
  OVERLAPPED place = place_of_lock();
  auto handle = reinterpret_cast<HANDLE>(_get_osfhandle(file));
  return LockFileEx(handle, LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &place) != 0;
}
/// By the numbers that the file system gives: the C runtime's stat knows none.
bool is_same_file(int file, const std::filesystem::path& path) {
  const HANDLE there = CreateFileW(path.c_str(), 0, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                   OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr);
  if (there == INVALID_HANDLE_VALUE) return false;
  BY_HANDLE_FILE_INFORMATION of_path{};
  BY_HANDLE_FILE_INFORMATION own{};
  const bool are_known = GetFileInformationByHandle(there, &of_path) != 0 &&
                         GetFileInformationByHandle(reinterpret_cast<HANDLE>(_get_osfhandle(file)), &own) != 0;
  CloseHandle(there);
  return are_known && own.dwVolumeSerialNumber == of_path.dwVolumeSerialNumber &&
         own.nFileIndexHigh == of_path.nFileIndexHigh && own.nFileIndexLow == of_path.nFileIndexLow;
}
#else
constexpr int reading = O_RDONLY | O_CLOEXEC;
constexpr int appending = O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC;
int open_path(const std::filesystem::path& path, int flags) { return ::open(path.c_str(), flags, 0600); }
long read_at(int file, char* data, std::size_t size, std::uint64_t offset) {
  return ::pread(file, data, size, static_cast<off_t>(offset));
}
bool cut_file(int file, std::uint64_t size) { return ::ftruncate(file, static_cast<off_t>(size)) == 0; }
void set_lock(int file, bool held) {
  while (::flock(file, held ? LOCK_EX : LOCK_UN) != 0 && errno == EINTR) {
  }
}
bool try_to_lock(int file) {
  int outcome = -1;
  do {
    outcome = ::flock(file, LOCK_EX | LOCK_NB);
  } while (outcome != 0 && errno == EINTR);
  return outcome == 0;
}
bool is_same_file(int file, const std::filesystem::path& path) {
  struct stat own {};
  struct stat there {};
  return ::fstat(file, &own) == 0 && ::stat(path.c_str(), &there) == 0 && own.st_ino == there.st_ino &&
         own.st_dev == there.st_dev;
}
#endif

tl::unexpected<Error> failed(const char* what) {
  return failure(ErrorKind::rejected, fmt::format("can't be {}: {}", what, std::strerror(errno)));
}

}  // namespace

Result<SharedFile> SharedFile::open(const std::filesystem::path& path, Mode mode) {
  SharedFile file;
  file.descriptor_ = open_path(path, mode == Mode::read ? reading : appending);
  if (file.is_open() || (mode == Mode::read && errno == ENOENT)) {
    return file;
  }
  return failed("opened");
}

SharedFile::SharedFile(SharedFile&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}

SharedFile& SharedFile::operator=(SharedFile&& other) noexcept {
  std::swap(descriptor_, other.descriptor_);
  return *this;
}

SharedFile::~SharedFile() {
  if (is_open()) {
    close_file(descriptor_);
  }
}

std::uint64_t SharedFile::size() const {
  struct stat facts {};
  return ::fstat(descriptor_, &facts) == 0 ? static_cast<std::uint64_t>(facts.st_size) : 0;
}

bool SharedFile::is_still_at(const std::filesystem::path& path) const { return is_same_file(descriptor_, path); }

Result<std::string> SharedFile::read_from(std::uint64_t offset) const {
  std::uint64_t end = size();
  std::string text(end > offset ? end - offset : 0, '\0');
  std::size_t have = 0;
  while (have < text.size()) {
    long count = read_at(descriptor_, text.data() + have, text.size() - have, offset + have);
    if (count < 0 && errno == EINTR) {
      continue;
    }
    if (count < 0) {
      return failed("read");
    }
    if (count == 0) {
      break;
    }
    have += static_cast<std::size_t>(count);
  }
  text.resize(have);
  return text;
}

Status SharedFile::append(std::string_view text) {
  std::uint64_t before = size();
  long written = write_some(descriptor_, text.data(), text.size());
  if (written == static_cast<long>(text.size())) {
    return {};
  }
  int reason = errno;
  cut_file(descriptor_, before);
  errno = written < 0 ? reason : ENOSPC;
  return failed("written");
}

Status SharedFile::cut(std::uint64_t size) {
  if (!cut_file(descriptor_, size)) {
    return failed("written");
  }
  return {};
}

void SharedFile::lock() { set_lock(descriptor_, true); }
bool SharedFile::try_lock() { return try_to_lock(descriptor_); }
void SharedFile::unlock() { set_lock(descriptor_, false); }

}  // namespace tbx::sim

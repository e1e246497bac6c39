// Wraps the file descriptor functions whose names differ between Windows and POSIX.
#pragma once

#include <cstddef>

#ifdef _WIN32
#include <io.h>
#else
#include <unistd.h>
#endif

namespace tbx {

#ifdef _WIN32
inline long write_some(int file, const char* data, std::size_t size) {
  return _write(file, data, static_cast<unsigned>(size));
}
inline void close_file(int file) { _close(file); }
#else
inline long write_some(int file, const char* data, std::size_t size) { return ::write(file, data, size); }
inline void close_file(int file) { ::close(file); }
#endif

}  // namespace tbx

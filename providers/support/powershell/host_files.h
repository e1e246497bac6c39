// The files of the Hyper-V host that tbx itself reads or writes: disk images, and media with container images.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <vector>

#include "specs/base/error.h"

namespace tbx {

/// Each `path` is a path of the host, as Windows writes it. tbx works on a local file, and then hands it to the host.
class HostFiles {
 public:
  virtual ~HostFiles() = default;

  /// The local file that stands for `path`. It may not exist, but its folder does if the host's folder does.
  virtual std::filesystem::path local_file(const std::string& path) const = 0;
  /// Makes the local file equal to the host's file, and returns it.
  virtual Result<std::filesystem::path> get(const std::string& path, const std::stop_token& stop) = 0;
  /// Makes the host's file equal to the local file. The host sees the whole file or none of it.
  virtual Status put(const std::string& path, const std::stop_token& stop) = 0;
  /// The names of the files in the folder that holds `path`.
  virtual std::vector<std::string> names_beside(const std::string& path) = 0;
  /// Removes the host's file and the local one. This only frees space, so a failure is not reported.
  virtual void remove(const std::string& path) = 0;
};

/// The host is this computer, so the local file is the host's file, and nothing has to be copied. Linux has the drives
/// of its Windows host in a folder: within WSL, "C:\iso\a.iso" is /mnt/c/iso/a.iso. TBX_DRIVES names another folder.
class LocalHostFiles : public HostFiles {
 public:
  std::filesystem::path local_file(const std::string& path) const override;
  Result<std::filesystem::path> get(const std::string& path, const std::stop_token& /*stop*/) override {
    return local_file(path);
  }
  Status put(const std::string& /*path*/, const std::stop_token& /*stop*/) override { return {}; }
  std::vector<std::string> names_beside(const std::string& path) override;
  void remove(const std::string& path) override;
};

/// The host's path of the file `name` in the folder that holds `path`.
std::string host_path_beside(const std::string& path, const std::string& name);

}  // namespace tbx

#include "providers/support/files/private_access.h"

#include <fmt/format.h>

#ifndef _WIN32
#include <fcntl.h>
#endif

namespace tbx {

namespace fs = std::filesystem;

std::string private_access_list(std::string_view user, PrivateKind kind) {
  // P: protected from the folder above. OICI: files and folders within inherit it. FA: all rights.
  const char* within = kind == PrivateKind::folder ? "OICI" : "";
  return fmt::format("D:P(A;{0};FA;;;SY)(A;{0};FA;;;BA)(A;{0};FA;;;{1})", within, user);
}

#ifndef _WIN32
int create_private_file(const fs::path& path) {
  return ::open(path.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0600);
}

std::error_code keep_folder_private(const fs::path& folder) {
  std::error_code error;
  fs::permissions(folder, fs::perms::owner_all, error);
  return error;
}
#endif

}  // namespace tbx

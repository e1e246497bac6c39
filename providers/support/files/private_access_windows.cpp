#ifdef _WIN32

#include <fcntl.h>
#include <io.h>
#include <windows.h>

#include <aclapi.h>
#include <sddl.h>

#include <array>
#include <cerrno>
#include <vector>

#include "providers/support/files/private_access.h"

namespace tbx {

namespace {

/// Of the process' user; empty: Windows does not tell.
std::string own_sid() {
  HANDLE token = nullptr;
  if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token)) return {};
  std::vector<char> answer(sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE);
  DWORD size = 0;
  const bool is_known =
      GetTokenInformation(token, TokenUser, answer.data(), static_cast<DWORD>(answer.size()), &size) != 0;
  CloseHandle(token);
  char* text = nullptr;
  if (!is_known || !ConvertSidToStringSidA(reinterpret_cast<TOKEN_USER*>(answer.data())->User.Sid, &text)) return {};
  std::string sid = text;
  LocalFree(text);
  return sid;
}

/// An access list as Windows takes it; null where it could not be made.
class AccessList {
 public:
  explicit AccessList(PrivateKind kind) {
    const std::string user = own_sid();
    if (user.empty()) return;
    ConvertStringSecurityDescriptorToSecurityDescriptorA(private_access_list(user, kind).c_str(), SDDL_REVISION_1,
                                                         &descriptor_, nullptr);
  }
  ~AccessList() { LocalFree(descriptor_); }
  AccessList(const AccessList&) = delete;
  AccessList& operator=(const AccessList&) = delete;

  PSECURITY_DESCRIPTOR descriptor() const { return descriptor_; }
  PACL entries() const {
    PACL list = nullptr;
    BOOL is_there = FALSE;
    BOOL is_default = FALSE;
    const bool is_read =
        descriptor_ != nullptr && GetSecurityDescriptorDacl(descriptor_, &is_there, &list, &is_default) != 0;
    return is_read && is_there ? list : nullptr;
  }

 private:
  PSECURITY_DESCRIPTOR descriptor_ = nullptr;
};

std::error_code windows_error(DWORD code) { return {static_cast<int>(code), std::system_category()}; }

/// Those of drives without such lists, and of shares whose folders nobody may set one for.
bool means_no_lists(DWORD code) {
  constexpr std::array<DWORD, 3> codes{ERROR_INVALID_FUNCTION, ERROR_NOT_SUPPORTED, ERROR_ACCESS_DENIED};
  for (const DWORD each : codes) {
    if (each == code) return true;
  }
  return false;
}

}  // namespace

int create_private_file(const std::filesystem::path& path) {
  const AccessList list(PrivateKind::file);
  if (list.descriptor() == nullptr) {
    errno = EACCES;
    return -1;
  }
  SECURITY_ATTRIBUTES attributes{sizeof(SECURITY_ATTRIBUTES), list.descriptor(), FALSE};
  const HANDLE file = CreateFileW(path.c_str(), GENERIC_WRITE, FILE_SHARE_READ, &attributes, CREATE_NEW,
                                  FILE_ATTRIBUTE_NORMAL, nullptr);
  if (file == INVALID_HANDLE_VALUE) {
    const std::error_condition meaning = windows_error(GetLastError()).default_error_condition();
    errno = meaning.category() == std::generic_category() ? meaning.value() : EIO;
    return -1;
  }
  return _open_osfhandle(reinterpret_cast<intptr_t>(file), _O_BINARY);
}

std::error_code keep_folder_private(const std::filesystem::path& folder) {
  const AccessList list(PrivateKind::folder);
  if (list.entries() == nullptr) return windows_error(ERROR_INVALID_ACL);
  std::wstring name = folder.native();
  const DWORD code = SetNamedSecurityInfoW(name.data(), SE_FILE_OBJECT,
                                           DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION, nullptr,
                                           nullptr, list.entries(), nullptr);
  return code == ERROR_SUCCESS || means_no_lists(code) ? std::error_code{} : windows_error(code);
}

}  // namespace tbx

#endif

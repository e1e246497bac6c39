// Who may read what holds secrets: its owner; on Windows the system and its administrators, too, whom nothing keeps
// out.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

namespace tbx {

/// A new file, open to be written to, or -1 with errno. Nobody else may read it at any moment; no child inherits it.
int create_private_file(const std::filesystem::path& path);

/// Makes a folder its owner's alone; on Windows with all that is in it. No error where the drive knows no such thing.
std::error_code keep_folder_private(const std::filesystem::path& folder);

enum class PrivateKind { file, folder };

/// Windows' text of the access list (SDDL), which counts instead of what the folder above hands down. `user`: the SID
/// of whoever runs tbx. A started administrator's files belong to the whole group, so that the owner says too little.
std::string private_access_list(std::string_view user, PrivateKind kind);

}  // namespace tbx

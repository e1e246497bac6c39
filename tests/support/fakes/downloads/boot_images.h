// Provides the boot images of a stand-in host, so that tests download none.
#pragma once

#include <filesystem>
#include <string>

namespace tbx::test {

/// Writes the ISO `name`, such as "v1.12.4-amd64", and the disk image of the same name into `folder`. The disk image is
/// a real, blank virtual disk.
void put_boot_images(const std::filesystem::path& folder, const std::string& name);

}  // namespace tbx::test

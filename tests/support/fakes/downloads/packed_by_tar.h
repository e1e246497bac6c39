// Makes archives with this machine's real tar.
#pragma once

#include <string>

namespace tbx::test {

/// Returns a .tar.gz with one file and its folders. `format` is gnu, ustar or pax.
std::string packed_by_tar(const std::string& path, const std::string& text, const std::string& format = "gnu");

}  // namespace tbx::test

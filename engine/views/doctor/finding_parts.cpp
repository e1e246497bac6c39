#include "engine/views/doctor/finding_parts.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

namespace tbx {
namespace {

std::string as_windows_compares(std::string_view path) {
  std::string plain(path);
  for (char& letter : plain) {
    letter = letter == '\\' ? '/' : static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  }
  while (plain.size() > 1 && plain.back() == '/') plain.pop_back();
  return plain;
}

/// On other systems tbx simulates the host, and the user has another shell.
bool is_on_windows(const Examination& examination) { return !examination.local.windows_folder.empty(); }

}  // namespace

std::string edit_command(const Examination& examination) {
  const std::string& file = examination.local.spec_file;
  const std::string_view editor = is_on_windows(examination) ? "notepad" : "${EDITOR:-vi}";
  return fmt::format("{} {}", editor, shell_argument(file));
}

std::string elevate_command(const Examination& examination) {
  return is_on_windows(examination) ? "Start-Process powershell -Verb RunAs \"-NoExit -Command Set-Location '$PWD'\""
                                    : "sudo -s";
}

std::string size_text(std::int64_t mib) {
  constexpr std::int64_t gib = 1024;
  return mib % gib == 0 || mib >= 10 * gib ? fmt::format("{}Gi", mib / gib)
                                           : fmt::format("{:.1f}Gi", static_cast<double>(mib) / gib);
}

const ServiceHealth* service_named(const HostHealth& host, std::string_view name) {
  if (!host.services) return nullptr;
  const auto found = std::ranges::find(*host.services, name, &ServiceHealth::name);
  return found == host.services->end() ? nullptr : &*found;
}

bool lies_in(std::string_view path, std::string_view folder) {
  if (folder.empty()) return false;
  const std::string inner = as_windows_compares(path), outer = as_windows_compares(folder);
  return inner == outer || inner.starts_with(outer.ends_with('/') ? outer : outer + "/");
}

const DriveHealth* drive_of(const HostHealth& host, std::string_view path) {
  const auto found = std::ranges::find_if(
      host.drives, [&](const DriveHealth& drive) { return !drive.letter.empty() && lies_in(path, drive.letter); });
  return found == host.drives.end() ? nullptr : &*found;
}

bool is_remote(const HostHealth& host, std::string_view path) {
  const DriveHealth* drive = drive_of(host, path);
  return path.starts_with("\\\\") || (drive != nullptr && drive->is_network);
}

}  // namespace tbx

// Sources: the release pages of siderolabs/talos and helm/helm, Helm's own scripts/get-helm-3, and "Install Tools" in
// the documentation of Kubernetes. All three publish for Windows on ARM64, too.
#include "providers/support/downloads/tool_source.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "specs/base/assertion.h"

namespace tbx {

namespace {

constexpr std::string_view secure = "https://";

ToolSource talosctl_source(const std::string& version, const Platform& platform, std::string_view ending) {
  const std::string release = fmt::format("https://github.com/siderolabs/talos/releases/download/{}/", version);
  const std::string file = fmt::format("talosctl-{}-{}{}", platform.system, platform.processor, ending);
  return {release + file, release + "sha256sum.txt", file, ""};
}

ToolSource kubectl_source(const std::string& version, const Platform& platform, std::string_view ending) {
  const std::string file = fmt::format("kubectl{}", ending);
  const std::string url =
      fmt::format("https://dl.k8s.io/release/{}/bin/{}/{}/{}", version, platform.system, platform.processor, file);
  return {url, url + ".sha256", file, ""};
}

ToolSource helm_source(const std::string& version, const Platform& platform, std::string_view ending) {
  const std::string folder = fmt::format("{}-{}", platform.system, platform.processor);
  const std::string file = fmt::format("helm-{}-{}.tar.gz", version, folder);
  const std::string url = "https://get.helm.sh/" + file;
  return {url, url + ".sha256sum", file, fmt::format("{}/helm{}", folder, ending)};
}

/// "http://127.0.0.1:8080/x" -> "127.0.0.1"
std::string_view host_of(std::string_view url) {
  url.remove_prefix(std::min(url.find("//") + 2, url.size()));
  url = url.substr(0, url.find('/'));
  return url.starts_with('[') ? url.substr(0, url.find(']') + 1) : url.substr(0, url.find(':'));
}

bool is_on_this_machine(std::string_view url) {
  const std::string_view host = host_of(url);
  return url.starts_with("http://") && (host == "127.0.0.1" || host == "localhost" || host == "[::1]");
}

bool is_checksum(std::string_view word) {
  constexpr std::size_t digits = 64;
  return word.size() == digits && std::ranges::all_of(word, [](unsigned char c) { return std::isxdigit(c) != 0; });
}

/// Whether the rest of a checksum line names this file, or no file. A "*" before the name marks binary mode.
bool names(std::string_view rest, std::string_view file) {
  rest.remove_prefix(std::min(rest.find_first_not_of(" *"), rest.size()));
  return rest.empty() || rest == file;
}

}  // namespace

Platform this_platform() {
#ifdef _WIN32
  const char* system = "windows";
#else
  const char* system = "linux";
#endif
#if defined(__aarch64__) || defined(_M_ARM64)
  return {system, "arm64"};
#else
  return {system, "amd64"};
#endif
}

ToolSource source_of(std::string_view tool, const Version& version, const Platform& platform) {
  const std::string release = format_version(version);
  const std::string_view ending = platform.system == "windows" ? ".exe" : "";
  if (tool == "talosctl") return talosctl_source(release, platform, ending);
  if (tool == "kubectl") return kubectl_source(release, platform, ending);
  TBX_ASSERT(tool == "helm", "tbx does not know where to download this tool");
  return helm_source(release, platform, ending);
}

Result<ToolSource> at_mirror(ToolSource source, std::string_view mirror) {
  while (mirror.ends_with('/')) mirror.remove_suffix(1);
  if (!mirror.starts_with(secure) && !is_on_this_machine(mirror)) {
    return failure(ErrorKind::rejected, "TBX_TOOLS_MIRROR has to begin with https://");
  }
  if (mirror.find('@') != std::string_view::npos) {
    return failure(ErrorKind::rejected,
                   "TBX_TOOLS_MIRROR holds a user or password, which others could read in the list of processes: write "
                   "them into the .netrc of your home folder, which curl reads");
  }
  for (std::string* url : {&source.url, &source.checksums_url}) {
    *url = fmt::format("{}/{}", mirror, url->substr(secure.size()));
  }
  return source;
}

std::string checksum_in(std::string_view list, std::string_view file) {
  while (!list.empty()) {
    std::string_view line = list.substr(0, list.find('\n'));
    list.remove_prefix(std::min(line.size() + 1, list.size()));
    line = line.substr(0, line.find_last_not_of(" \r") + 1);
    const std::string_view word = line.substr(0, line.find(' '));
    if (!is_checksum(word) || !names(line.substr(word.size()), file)) continue;
    std::string checksum(word);
    std::ranges::transform(checksum, checksum.begin(),
                           [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    return checksum;
  }
  return {};
}

}  // namespace tbx

#include "providers/support/downloads/tool_source.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

const Platform windows{"windows", "amd64"};
const std::string sum(64, 'a');

TEST(ToolSource, ToolDownloadUrlsPointToTheOfficialReleases) {
  const ToolSource talosctl = source_of("talosctl", {1, 13, 12, ""}, windows);
  const std::string talos = "https://github.com/siderolabs/talos/releases/download/v1.13.12/";
  EXPECT_EQ(talosctl.url, talos + "talosctl-windows-amd64.exe");
  EXPECT_EQ(talosctl.checksums_url, talos + "sha256sum.txt");
  const ToolSource kubectl = source_of("kubectl", {1, 36, 6, ""}, windows);
  EXPECT_EQ(kubectl.url, "https://dl.k8s.io/release/v1.36.6/bin/windows/amd64/kubectl.exe");
  EXPECT_EQ(kubectl.checksums_url, kubectl.url + ".sha256");
  const ToolSource helm = source_of("helm", {4, 1, 4, ""}, windows);
  EXPECT_EQ(helm.url, "https://get.helm.sh/helm-v4.1.4-windows-amd64.tar.gz");
  EXPECT_EQ(helm.checksums_url, helm.url + ".sha256sum");
  EXPECT_EQ(helm.in_archive, "windows-amd64/helm.exe");
}

TEST(ToolSource, LinuxToolDownloadsHaveNoExeSuffix) {
  const Platform linux{"linux", "arm64"};
  EXPECT_TRUE(source_of("talosctl", {1, 14, 0, "rc.1"}, linux).url.ends_with("/v1.14.0-rc.1/talosctl-linux-arm64"));
  EXPECT_TRUE(source_of("kubectl", {1, 36, 6, ""}, linux).url.ends_with("/bin/linux/arm64/kubectl"));
  EXPECT_EQ(source_of("helm", {4, 1, 4, ""}, linux).in_archive, "linux-arm64/helm");
}

TEST(ToolSource, AToolsMirrorUrlReplacesTheHttpsPrefixOfDownloadUrls) {
  const ToolSource source = source_of("kubectl", {1, 36, 6, ""}, windows);
  const std::string rest = "dl.k8s.io/release/v1.36.6/bin/windows/amd64/kubectl.exe";
  const auto mirrored = at_mirror(source, "https://mirror.example/tbx/");
  EXPECT_EQ(mirrored->url, "https://mirror.example/tbx/" + rest);
  EXPECT_EQ(mirrored->checksums_url, "https://mirror.example/tbx/" + rest + ".sha256");
  EXPECT_EQ(at_mirror(source, "http://127.0.0.1:8080")->url, "http://127.0.0.1:8080/" + rest);
}

TEST(ToolSource, AToolsMirrorUrlNeedsHttpsAndMayNotContainCredentials) {
  const ToolSource source = source_of("kubectl", {1, 36, 6, ""}, windows);
  for (const std::string mirror : {"http://mirror.example", "http://127.0.0.1.example", "mirror.example", "ftp://a"}) {
    EXPECT_EQ(at_mirror(source, mirror).error().message, "TBX_TOOLS_MIRROR has to begin with https://") << mirror;
  }
  EXPECT_EQ(at_mirror(source, "https://me:secret@mirror.example").error().message,
            "TBX_TOOLS_MIRROR holds a user or password, which others could read in the list of processes: write them "
            "into the .netrc of your home folder, which curl reads");
}

TEST(ToolSource, AToolsChecksumIsFoundInEachChecksumFileFormat) {
  EXPECT_EQ(checksum_in(sum, "kubectl"), sum);
  EXPECT_EQ(checksum_in(sum + "\r\n", "kubectl"), sum);
  const std::string list = std::string(64, 'b') + "  talosctl-linux-amd64.sig\n" + std::string(64, 'A') +
                           " *talosctl-linux-amd64\n" + std::string(64, 'c') + "  vmlinuz-amd64\n";
  EXPECT_EQ(checksum_in(list, "talosctl-linux-amd64"), sum);
  EXPECT_EQ(checksum_in(list, "talosctl-linux-arm64"), "");
  EXPECT_EQ(checksum_in("<html>please log in</html>", "kubectl"), "");
}

}  // namespace
}  // namespace tbx

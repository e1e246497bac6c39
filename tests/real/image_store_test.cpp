// The real talosctl fetches an image from a registry on this machine.
#include "providers/support/images/image_store.h"

#include <fmt/format.h>
#include <atomic>
#include <chrono>
#include <future>

#include "providers/support/tools/local_tools.h"
#include "specs/base/sha256.h"
#include "tests/real/support/real_tool.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/http_server.h"

namespace tbx::test {
namespace {

const std::string config = R"({"architecture":"amd64","os":"linux","rootfs":{"type":"layers","diff_ids":["sha256:)"
                           "0000000000000000000000000000000000000000000000000000000000000000\"]}}";
const std::string layer = "the bytes of a layer";

std::string digest_of(const std::string& bytes) { return "sha256:" + sha256_hex(bytes); }

std::string manifest() {
  constexpr std::string_view type = "application/vnd.docker.distribution.manifest.v2+json";
  const auto part = [](std::string_view kind, const std::string& bytes) {
    return fmt::format(R"({{"mediaType":"application/vnd.docker.{}","size":{},"digest":"{}"}})", kind, bytes.size(),
                       digest_of(bytes));
  };
  return fmt::format(R"({{"schemaVersion":2,"mediaType":"{}","config":{},"layers":[{}]}})", type,
                     part("container.image.v1+json", config), part("image.rootfs.diff.tar.gzip", layer));
}

HttpReply answer(const std::string& body) {
  return {
      fmt::format("HTTP/1.1 200 OK\r\nContent-Type: application/vnd.docker.distribution.manifest.v2+json\r\n"
                  "Docker-Content-Digest: {}\r\nContent-Length: {}\r\n\r\n{}",
                  digest_of(body), body.size(), body)};
}

HttpReply registry(const std::string& head) {
  for (const std::string& bytes : {config, layer}) {
    if (head.find("/blobs/" + digest_of(bytes)) != std::string::npos) return answer(bytes);
  }
  return answer(head.find("/manifests/") == std::string::npos ? "{}" : manifest());
}

/// Answers as `registry` does, but cuts off the first download of the layer.
HttpReply registry_that_breaks_off(const std::string& head, std::atomic<bool>& has_broken_off) {
  HttpReply reply = registry(head);
  if (head.starts_with("GET") && head.find(digest_of(layer)) != std::string::npos && !has_broken_off.exchange(true)) {
    reply.text.resize(reply.text.size() - layer.size() / 2);
  }
  return reply;
}

class RealTalosctl : public CommandTest {
 protected:
  RealTalosctl() : talosctl_("TBX_TALOSCTL", real_tool("talosctl")) {}
  void SetUp() override {
    if (real_tool("talosctl").empty()) GTEST_SKIP() << "talosctl: " << no_real_tool;
  }

  const EnvironmentVariable talosctl_;
};

TEST_F(RealTalosctl, AContainerImageIsFetchedIntactDespiteADroppedRegistryConnection) {
  std::atomic<bool> has_broken_off = false;
  const HttpServer server([&](const std::string& head) { return registry_that_breaks_off(head, has_broken_off); });
  LocalTools tools;
  const ImageStore store(tools, std::filesystem::absolute("store"), "amd64");
  std::stop_source stop;
  auto fetched = std::async(std::launch::async, [&] {
    return store.fetch(fmt::format("127.0.0.1:{}/test/app:v1", server.port()), stop.get_token());
  });
  // talosctl itself tries for half an hour.
  if (fetched.wait_for(std::chrono::minutes(1)) != std::future_status::ready) stop.request_stop();
  const auto image = fetched.get();
  ASSERT_TRUE(image) << image.error().message << "\n" << image.error().detail;
  EXPECT_EQ(image->digest, digest_of(manifest()));
  EXPECT_EQ(image->bytes, static_cast<std::int64_t>(config.size() + layer.size()));
  EXPECT_EQ(read((image->folder / "blob" / ("sha256-" + sha256_hex(layer))).string()), layer);
}

}  // namespace
}  // namespace tbx::test

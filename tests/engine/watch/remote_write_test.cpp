// The bytes that Prometheus takes.
#include "engine/watch/remote_write.h"

#include <gtest/gtest.h>

#include <fmt/format.h>

#include "engine/views/status/overview.h"
#include "engine/watch/metrics.h"

namespace tbx {
namespace {

std::string in_hex(const std::string& bytes) {
  std::string out;
  for (const char byte : bytes) out += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return out;
}

TEST(RemoteWrite, ARemoteWriteBodyIsSnappyEncodedProtobufWithSortedLabels) {
  EXPECT_EQ(in_hex(remote_write_body("# HELP up Whether it is up.\nup{b=\"y\",a=\"x\"} 1.5\n", 1000)),
            "30fc2f000000"                      // 48 bytes, as they are
            "0a2e"                              // a series
            "0a0e0a085f5f6e616d655f5f12027570"  // __name__ up
            "0a060a01611201780a060a0162120179"  // a x, b y
            "120c09000000000000f83f10e807");    // 1.5 at 1000
}

TEST(RemoteWrite, TheMetricsOfTbxCanBeEncodedForPrometheusRemoteWrite) {
  Overview overview;
  overview.cluster = "lab";
  const std::string metrics = metrics_text(overview, {}, {.credentials_end = {{"kubeconfig", 5}}});
  EXPECT_GT(remote_write_body(metrics, 1000).size(), 1000U);
}

}  // namespace
}  // namespace tbx

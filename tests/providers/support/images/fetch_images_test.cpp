// Fetches all container images of a cluster with a fake talosctl, which writes the same folders as the real one.
#include "providers/support/images/fetch_images.h"

#include <gtest/gtest.h>

#include <fmt/format.h>
#include <algorithm>
#include <fstream>
#include <mutex>

#include "specs/base/sha256.h"
#include "tests/support/command_line.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/recorded.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;
using Names = std::vector<std::string>;

class FetchingTalosctl : public tbx::Tools {
 public:
  Result<CommandOutput> run(const ToolCall& call, std::stop_token) override {
    if (call.arguments.at(1) != "cache-create") return recorded_output(recording, 0);
    const std::string image = value_of(call, "--images=");
    const std::scoped_lock lock(mutex_);
    fetched.push_back(image);
    if (image == refused) return CommandOutput{1, "", "manifest unknown"};
    const fs::path folder = value_of(call, "--image-cache-path=");
    const fs::path manifests = folder / "manifests" / "registry" / "name";
    put(manifests / "reference" / image.substr(image.rfind(':') + 1), "{}");
    put(manifests / "reference" / "sha256-0123.sig", "about its signature");
    const std::string layer(1000, static_cast<char>('a' + fetched.size() % 26));
    put(folder / "blob" / ("sha256-" + sha256_hex(layer)), comes_damaged-- > 0 ? layer.substr(0, 400) : layer);
    return CommandOutput{};
  }

  std::string recording = "talosctl-1.12.6/offline/image-k8s-bundle";
  Names fetched;
  std::string refused;
  int comes_damaged = 0;  ///< how many downloads arrive damaged without talosctl noticing

 private:
  static void put(const fs::path& file, const std::string& text) {
    fs::create_directories(file.parent_path());
    std::ofstream(file, std::ios::binary) << text;
  }

  static std::string value_of(const ToolCall& call, const std::string& option) {
    const auto place =
        std::ranges::find_if(call.arguments, [&](const std::string& argument) { return argument.starts_with(option); });
    return place == call.arguments.end() ? "" : place->substr(option.size());
  }

  std::mutex mutex_;
};

class FetchesImages : public CommandTest {
 protected:
  Result<std::vector<StoredImage>> fetch() {
    const ImageSources sources{talosctl_, "", "store",
                               [](const ClusterSpec&, const std::string&, const std::stop_token&) -> Result<Names> {
                                 return Names{"quay.io/cilium/cilium:v1.18.5"};
                               }};
    return fetch_images(sources, {"demo", "images-demo-0a1b2c3d", "amd64", "v1.34.1"},
                        {spec_, found_, [](const std::string&) {}}, "medium.iso", {});
  }

  ClusterSpec spec_ = small_cluster(1, 1, "cilium");
  const Observed found_;
  FetchingTalosctl talosctl_;
};

TEST_F(FetchesImages, FetchPullsChartImagesAndImagesOfTheConfiguredKubernetesVersion) {
  const auto images = fetch();
  ASSERT_TRUE(images) << images.error().message;
  std::ranges::sort(talosctl_.fetched);
  EXPECT_EQ(talosctl_.fetched,
            (Names{"ghcr.io/siderolabs/kubelet:v1.34.1", "quay.io/cilium/cilium:v1.18.5",
                   "registry.k8s.io/coredns/coredns:v1.13.2", "registry.k8s.io/etcd:v3.6.8",
                   "registry.k8s.io/kube-apiserver:v1.34.1", "registry.k8s.io/kube-controller-manager:v1.34.1",
                   "registry.k8s.io/kube-scheduler:v1.34.1", "registry.k8s.io/pause:3.10"}))
      << "Cilium takes the place of Flannel and kube-proxy";
  EXPECT_EQ(images->front().bytes, 1000);
  EXPECT_EQ(images->front().digest, "sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a");
  EXPECT_TRUE(exists("medium.iso"));
}

TEST_F(FetchesImages, FetchKeepsTheDefaultTagsOfImagesNotVersionedWithKubernetes) {
  talosctl_.recording = "talosctl-releases/1.13.0/image-default";
  spec_.addons.clear();
  ASSERT_TRUE(fetch());
  std::ranges::sort(talosctl_.fetched);
  EXPECT_EQ(
      talosctl_.fetched,
      (Names{"ghcr.io/siderolabs/flannel:v0.28.4", "ghcr.io/siderolabs/kubelet:v1.34.1",
             "quay.io/cilium/cilium:v1.18.5", "registry.k8s.io/coredns/coredns:v1.14.2", "registry.k8s.io/etcd:v3.6.9",
             "registry.k8s.io/kube-apiserver:v1.34.1", "registry.k8s.io/kube-controller-manager:v1.34.1",
             "registry.k8s.io/kube-proxy:v1.34.1", "registry.k8s.io/kube-scheduler:v1.34.1",
             "registry.k8s.io/networking/kube-network-policies:v1.0.0", "registry.k8s.io/pause:3.10.1"}));
}

TEST_F(FetchesImages, CachedContainerImagesAreNotFetchedAgain) {
  ASSERT_TRUE(fetch());
  talosctl_.fetched.clear();
  ASSERT_TRUE(fetch());
  EXPECT_EQ(talosctl_.fetched, Names{});
}

TEST_F(FetchesImages, AContainerImageThatArrivesDamagedIsFetchedAgain) {
  talosctl_.comes_damaged = 2;
  const auto images = fetch();
  ASSERT_TRUE(images) << images.error().message;
  EXPECT_EQ(talosctl_.fetched.size(), images->size() + 2);
  EXPECT_TRUE(std::ranges::all_of(*images, [](const StoredImage& image) { return image.bytes == 1000; }));
}

TEST_F(FetchesImages, AContainerImageDamagedOnDiskIsDeletedAndFetchedAgain) {
  const auto images = fetch();
  ASSERT_TRUE(images);
  const fs::path layer = fs::directory_iterator(images->front().folder / "blob")->path();
  std::ofstream(layer, std::ios::binary | std::ios::app) << "x";
  EXPECT_TRUE(contains(fetch().error().message, "was damaged, so tbx has deleted it"));
  EXPECT_TRUE(fetch());
}

TEST_F(FetchesImages, FetchNamesAnImageThatTheRegistryRefusesAndWritesNoIso) {
  talosctl_.refused = "quay.io/cilium/cilium:v1.18.5";
  const auto images = fetch();
  ASSERT_FALSE(images);
  EXPECT_EQ(images.error().message, "talosctl can't fetch quay.io/cilium/cilium:v1.18.5");
  EXPECT_EQ(images.error().detail, "manifest unknown");
  EXPECT_FALSE(exists("medium.iso"));
}

}  // namespace
}  // namespace tbx::test

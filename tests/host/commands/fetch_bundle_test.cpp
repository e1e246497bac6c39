// tbx fetch on a host, and its bundle on another one.
#include "engine/plan/plan.h"
#include "providers/support/tools/own_tools.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/stand_in_host.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class FetchBundle : public CommandTest {
 protected:
  void SetUp() override {
    if (powershell_engine().empty()) GTEST_SKIP() << no_powershell_engine;
  }

  /// Puts all images that the cluster file needs on the host, and returns their paths.
  static std::vector<fs::path> put_images(const StandInHost& host, const std::string& spec) {
    std::vector<fs::path> images;
    for (const Action& action : make_fetch_plan(spec_from(spec), empty_host()).actions) {
      const auto* medium = std::get_if<FetchImages>(&action.op);
      const std::string name = medium == nullptr ? target_of(action.op) : medium->image_cache + ".iso";
      images.push_back(host.drive() / "iso" / name);
      write(images.back().string(), "bytes of " + name);
    }
    return images;
  }
};

TEST_F(FetchBundle, ABundleCarriesImagesAndToolsToAnOfflineComputer) {
  const std::string spec =
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {hyperv: {isoPath: 'C:\\iso'}}\n";
  write("cluster.yaml", spec);
  const StandInHost host("host");
  std::vector<fs::path> files = put_images(host, spec);
  ASSERT_EQ(files.size(), 2U) << "the boot image, and the medium with container images";
  for (const char* tool : {"talosctl-1.13.12", "kubectl-1.36.6", "helm-4.1.4"}) {
    files.push_back(own_tools_folder() / tool);
    fs::create_directories(own_tools_folder());
    write(files.back().string(), std::string("bytes of ") + tool);
  }
  EXPECT_TRUE(contains(expect(0, "fetch cluster.yaml --bundle lab.cpio").out,
                       "On the other computer, run: tbx fetch cluster.yaml --from lab.cpio"));
  for (const fs::path& file : files) fs::remove(file);
  EXPECT_TRUE(contains(expect(0, "fetch cluster.yaml --from lab.cpio").out, "was already on this computer"));
  for (const fs::path& file : files) EXPECT_TRUE(contains(read(file.string()), "bytes of "));
}

TEST_F(FetchBundle, FetchNamesTheChartThatItCannotPull) {
  write("cluster.yaml",
        "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n"
        "spec: {hyperv: {isoPath: 'C:\\iso'}, addons: [cilium]}\n");
  write("talosctl", "#!/bin/sh\n[ $1 = version ] && echo v1.13.12 && exit\necho registry.k8s.io/pause:3.10\n");
  write("helm", "#!/bin/sh\n[ $1 = version ] && echo v4.1.4 && exit\necho 'Error: no such host' >&2\nexit 1\n");
  for (const char* tool : {"talosctl", "helm"}) fs::permissions(tool, fs::perms::owner_all);
  const EnvironmentVariable talosctl("TBX_TALOSCTL", fs::absolute("talosctl").string());
  const EnvironmentVariable helm("TBX_HELM", fs::absolute("helm").string());
  const StandInHost host("host");
  write((host.drive() / "iso/v1.13.12-amd64.vhdx").string(), "a disk");
  const CommandResult result = expect(1, "fetch cluster.yaml");
  EXPECT_TRUE(contains(result.err, "pulling the chart of cilium"));
  EXPECT_TRUE(contains(result.err, "Fix the cause, then run this to continue from here:\n  tbx fetch cluster.yaml"));
}

}  // namespace
}  // namespace tbx::test

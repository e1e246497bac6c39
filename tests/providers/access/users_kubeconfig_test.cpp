// The user's own kubeconfig, which other programs change as well.
#include "providers/access/users_kubeconfig.h"

#include <filesystem>
#include <future>
#include <thread>

#include <fmt/format.h>

#include "providers/store/credentials.h"
#include "specs/load/load.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

KubeconfigEntries entries_of(const std::string& name, const std::string& server = "https://10.0.0.2:6443") {
  return {name, server, "QUI=", "QkM=", "Q0Q="};
}

class UsersKubeconfig : public CommandTest {
 protected:
  /// Writes the cluster's own kubeconfig, as Talos would.
  static void write_own(const std::string& server) {
    fs::create_directories("_out/lab");
    write("_out/lab/kubeconfig", "clusters:\n- name: lab\n  cluster: {server: \"" + server +
                                     "\", certificate-authority-data: QUI=}\nusers:\n- name: admin@lab\n"
                                     "  user: {client-certificate-data: QkM=, client-key-data: Q0Q=}\n");
  }

  static Result<bool> merge(const std::string& name) {
    return edit_users_kubeconfig("config", entries_of(name), KubeconfigEdit::merge);
  }
};

TEST_F(UsersKubeconfig, MergeTargetsTheFirstKubeconfigFileThatIsNotTheClustersOwn) {
  write_own("https://10.0.0.2:6443");
  const fs::path here = fs::current_path();
  const EnvironmentVariable home("HOME", here.string());
#ifdef _WIN32
  const std::string separator = ";";
#else
  const std::string separator = ":";
#endif
  for (const auto& [variable, file] :
       std::vector<std::pair<std::string, fs::path>>{{"", here / ".kube/config"},
                                                     {"a" + separator + "b", here / "a"},
                                                     {separator + "b", here / "b"},
                                                     {"_out/lab/kubeconfig", here / ".kube/config"}}) {
    const EnvironmentVariable named("KUBECONFIG", variable);
    EXPECT_EQ(users_kubeconfig("_out/lab"), file) << variable;
  }
}

TEST_F(UsersKubeconfig, AKubeconfigMergeKeepsFilePermissionsAndSymbolicLinks) {
  ASSERT_TRUE(merge("lab").value());
  EXPECT_FALSE(merge("lab").value()) << "it says so already";
#ifndef _WIN32
  const auto mode_of = [](const char* file) { return fs::status(file).permissions(); };
  EXPECT_EQ(mode_of("config"), fs::perms(0600));
  fs::permissions("config", fs::perms(0640));
  fs::rename("config", "elsewhere");
  fs::create_symlink("elsewhere", "config");
  ASSERT_TRUE(merge("work").value());
  EXPECT_TRUE(fs::is_symlink("config"));
  EXPECT_EQ(mode_of("elsewhere"), fs::perms(0640));
#endif
  EXPECT_TRUE(contains(read("config"), "name: work"));
  EXPECT_FALSE(exists("config.lock"));
}

TEST_F(UsersKubeconfig, ParallelKubeconfigMergesLoseNoEntry) {
  std::vector<std::future<Result<bool>>> merges;
  for (int i = 0; i < 8; ++i) {
    merges.push_back(std::async(std::launch::async, [i] { return merge(fmt::format("lab-{}", i)); }));
  }
  for (auto& each : merges) {
    const Result<bool> merged = each.get();
    EXPECT_TRUE(merged) << merged.error().message;
  }
  for (int i = 0; i < 8; ++i) EXPECT_TRUE(contains(read("config"), fmt::format("\n  name: lab-{}\n", i)));
}

TEST_F(UsersKubeconfig, AKubeconfigMergeIsRefusedWhileKubectlHoldsTheLock) {
  write("config.lock", "");
  const Result<bool> refused = merge("lab");
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().kind, ErrorKind::busy);
  EXPECT_EQ(refused.error().message,
            "config can't be changed: another program has locked the file. If no program is changing the file, delete "
            "config.lock");
  EXPECT_TRUE(exists("config.lock"));
  EXPECT_FALSE(exists("config"));
}

TEST_F(UsersKubeconfig, MergedEntriesFollowChangesOfTheClustersKubeconfig) {
  write_own("https://10.0.0.2:6443");
  ASSERT_TRUE(merge("lab"));
  ASSERT_TRUE(remember_merged_into("_out/lab", "config"));
  {
    const MergedEntries merged("_out/lab", "lab");
    write_own("https://172.28.16.9:6443");
    EXPECT_TRUE(merged.follow().empty());
  }
  EXPECT_TRUE(contains(read("config"), "server: https://172.28.16.9:6443"));
  const MergedEntries merged("_out/lab", "lab");
  ASSERT_TRUE(remove_credentials("_out/lab"));
  EXPECT_FALSE(exists("_out/lab")) << "with the note of where it was merged";
  EXPECT_TRUE(merged.follow().empty());
  EXPECT_FALSE(contains(read("config"), "lab"));
}

}  // namespace
}  // namespace tbx::test

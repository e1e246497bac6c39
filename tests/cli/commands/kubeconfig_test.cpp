// tbx kubeconfig: a path for scripts, and the cluster in the user's own file.
#include <filesystem>
#include <regex>

#include "tests/support/command_line.h"
#include "tests/support/texts/matches.h"

namespace tbx::test {
namespace {

class KubeconfigCommand : public CommandTest {
 protected:
  void SetUp() override {
    write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
    write("own", "untouched\n");
  }
  static std::string run(const std::string& options, int code = 0) {
    const CommandResult result = expect(code, "kubeconfig cluster.yaml --sim w.json" + options);
    return code == 0 ? result.out : result.err;
  }
  static std::vector<std::string> servers_in(const std::string& file) {
    return matches_in(read(file), "server: (\\S+)");
  }

  const std::string of_user_ = "w.json.out/.kube/config";
  const std::string of_cluster_ = "w.json.out/lab/kubeconfig";
  EnvironmentVariable kubeconfig_{"KUBECONFIG", "own"};  // no rehearsal may touch this file
};

TEST_F(KubeconfigCommand, TheKubeconfigCommandPrintsOnlyThePathOnStdout) {
  EXPECT_TRUE(contains(run("", 1), "lab has no kubeconfig yet: run tbx apply cluster.yaml"));
  expect(0, "apply --sim w.json --yes");
  const CommandResult result = expect(0, "kubeconfig cluster.yaml --sim w.json");
  const std::string path = (std::filesystem::current_path() / of_cluster_).make_preferred().string();
  EXPECT_EQ(result.out, path + "\n");
  EXPECT_TRUE(contains(result.err, "KUBECONFIG"));
#ifndef _WIN32
  EXPECT_EQ(result.err, "To use it in this shell:\n  export KUBECONFIG='" + path + "'\n");
#endif
  EXPECT_TRUE(contains(run(" --merge --remove", 1), "--merge and --remove can't be combined"));
}

TEST_F(KubeconfigCommand, EachApplyUpdatesAMergedKubeconfig) {
  expect(0, "apply --sim w.json --yes");
  EXPECT_EQ(run(" --merge"), (std::filesystem::current_path() / of_user_).make_preferred().string() + "\n");
  EXPECT_TRUE(contains(read(of_user_), "current-context: lab\n"));
  const std::vector<std::string> before = servers_in(of_user_);
  EXPECT_EQ(before, servers_in(of_cluster_));

  expect(0, "world w.json readdress");
  expect(0, "apply --sim w.json --yes");
  EXPECT_NE(servers_in(of_user_), before);
  EXPECT_EQ(servers_in(of_user_), servers_in(of_cluster_));

  run(" --remove");
  EXPECT_FALSE(contains(read(of_user_), "lab"));
  EXPECT_TRUE(contains(expect(0, "kubeconfig --sim w.json --remove").err, "has no entry of lab"));
  run(" --merge");
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_FALSE(contains(read(of_user_), "lab")) << "it would lead nowhere";
  EXPECT_FALSE(exists("w.json.out/lab"));
  EXPECT_EQ(read("own"), "untouched\n");
}

TEST_F(KubeconfigCommand, AKubeconfigMergeThatConflictsSaysWhatToDo) {
  expect(0, "apply --sim w.json --yes");
  std::filesystem::create_directories("w.json.out/.kube");
  const std::string other = "clusters:\n- name: lab\n  cluster: {server: https://other}\n";
  write(of_user_, other);
  const std::string said = run(" --merge", 1);
  EXPECT_TRUE(
      contains(said, "your kubeconfig already has a different cluster named lab. To delete that one: kubectl config"));
  EXPECT_TRUE(contains(said, "Nothing was changed."));
  EXPECT_EQ(read(of_user_), other);
}

}  // namespace
}  // namespace tbx::test

// The real kubectl reads a kubeconfig that tbx has edited as tbx does.
#include <nlohmann/json.hpp>

#include "providers/support/tools/local_tools.h"
#include "specs/edit/kubeconfig_entries.h"
#include "tests/real/support/real_tool.h"
#include "tests/support/command_line.h"
#include "tests/support/texts/edited_text.h"

namespace tbx::test {
namespace {

using nlohmann::json;

const KubeconfigEntries lab{"lab", "https://10.0.0.2:6443", "QUI=", "QkM=", "Q0Q="};

class KubeconfigReading : public CommandTest {};

TEST_F(KubeconfigReading, TheRealKubectlReadsTheEditedKubeconfig) {
  const std::string kubectl = real_tool("kubectl");
  if (kubectl.empty()) GTEST_SKIP() << no_real_tool;
  const EnvironmentVariable program("TBX_KUBECTL", kubectl);
  const auto ask = [](std::vector<std::string> words) {
    words.insert(words.begin(), {"config", "--kubeconfig=config"});
    LocalTools tools;
    const auto output = tools.run({.tool = "kubectl", .arguments = std::move(words)});
    return output ? output->out + output->err : output.error().message;
  };
  const std::string others =
      "# mine\nclusters:\n- {name: prod, cluster: {server: https://prod}}\ncontexts:\n  - name: prod\n    context:\n"
      "      cluster: prod\n      user: jo\nusers: []\n";
  for (const std::string& before : written_by_all_editors(others)) {
    const auto merged = edit_kubeconfig(before, lab, KubeconfigEdit::merge);
    ASSERT_TRUE(merged) << merged.error();
    write("config", *merged);
    EXPECT_EQ(ask({"current-context"}), "lab\n");
    const std::string clusters = ask({"get-clusters"});  // kubectl lists them in any order
    EXPECT_TRUE(clusters == "NAME\nprod\nlab\n" || clusters == "NAME\nlab\nprod\n") << clusters;
    const json seen = json::parse(ask({"view", "--raw", "--minify", "-o=json"}), nullptr, false);
    ASSERT_TRUE(seen.is_object());
    EXPECT_EQ(seen.at("clusters").at(0).at("cluster").at("server"), "https://10.0.0.2:6443");
    EXPECT_EQ(seen.at("users").at(0).at("user").at("client-key-data"), "Q0Q=");
    write("config", edit_kubeconfig(*merged, lab, KubeconfigEdit::remove).value());
    EXPECT_EQ(ask({"get-contexts", "-o=name"}), "prod\n");
  }
}

}  // namespace
}  // namespace tbx::test

// `tbx` in WSL starts tbx.exe. In these tests, shell scripts stand in for tbx.exe and wslpath.
#include "cli/from_wsl.h"

#include <unistd.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <optional>
#include <sstream>
#include <thread>

#include <fmt/format.h>

#include "providers/access/users_kubeconfig.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

class FromWsl : public CommandTest {
 protected:
  FromWsl() {
    fs::create_directory("bin");
    write("cluster.yaml", "spec: {addons: [{name: monitoring, values: {password: !env GRAFANA_PASSWORD}}]}\n");
    program("wslpath", R"(printf '\\\\wsl.localhost\\Debian%s\n' "$2" | tr / '\\')");
    program("tbx.exe", "printf '%s\\n' \"$PWD\" \"$@\" >words; echo \"$WSLENV\" >variables; exit 3");
  }

  static void program(const std::string& name, const std::string& script) {
    write("bin/" + name, "#!/bin/sh\n" + script + "\n");
    fs::permissions("bin/" + name, fs::perms::owner_all);
  }

  /// Returns the exit code of tbx.exe, or nothing if the Linux tbx runs the command itself.
  std::optional<int> ask(const std::string& line) {
    std::istringstream in;
    std::ostringstream out;
    const Streams streams{.in = in, .out = out, .err = err_};
    return run_by_windows(words_of(line), streams);
  }

  std::ostringstream err_;
  EnvironmentVariable path_{"PATH", fs::absolute("bin").string() + ":/usr/bin:/bin"};
  EnvironmentVariable distribution_{"WSL_DISTRO_NAME", "Debian"};
  EnvironmentVariable home_{"HOME", fs::current_path().string()};
  EnvironmentVariable kubeconfig_{"KUBECONFIG", ""};
  EnvironmentVariable powershell_{"TBX_POWERSHELL", ""};
};

TEST_F(FromWsl, WslRunsTbxExeInTheSameFolderWithTranslatedPathsAndVariables) {
  const EnvironmentVariable password("GRAFANA_PASSWORD", "secret"), key("SOPS_AGE_KEY_FILE", "/home/jo/key"),
      kubectl("TBX_KUBECTL", "/usr/bin/kubectl"), others("WSLENV", "MINE/u");
  EXPECT_EQ(ask("plan cluster.yaml --format json -o /tmp/p.json --log=/tmp/tbx.log"), 3);
  EXPECT_EQ(read("words"), fs::current_path().string() + "\nplan\ncluster.yaml\n--format\njson\n-o\n" +
                               R"(\\wsl.localhost\Debian\tmp\p.json)" + "\n" +
                               R"(--log=\\wsl.localhost\Debian\tmp\tbx.log)" + "\n");
  const std::string variables = ":" + read("variables").substr(0, read("variables").size() - 1) + ":";
  for (const char* name : {":MINE/u:", ":GRAFANA_PASSWORD:", ":SOPS_AGE_KEY_FILE/p:"}) {
    EXPECT_TRUE(contains(variables, name));
  }
  EXPECT_FALSE(contains(variables, "TBX_KUBECTL")) << "Windows can't run it";
}

TEST_F(FromWsl, WslDoesNotRunTbxExeForCommandsThatNeedNoHyperV) {
  for (const char* line : {"plan --sim w.json", "plan --from snapshot.json", "validate", "completion bash",
                           "kubeconfig", "--version", "plan --no-such-option"}) {
    EXPECT_EQ(ask(line), std::nullopt) << line;
  }
  {
    const EnvironmentVariable world("TBX_SIM", "w.json");
    EXPECT_EQ(ask("apply --yes"), std::nullopt);
  }
  {
    const EnvironmentVariable named("TBX_POWERSHELL", "/mnt/c/powershell.exe");
    EXPECT_EQ(ask("plan"), std::nullopt);
  }
  {
    const EnvironmentVariable itself("TBX_STARTED_BY_WSL", "1");
    EXPECT_EQ(ask("plan"), std::nullopt) << "this program, under the name tbx.exe";
  }
  {
    const EnvironmentVariable plain_linux("WSL_DISTRO_NAME", "");
    EXPECT_EQ(ask("plan"), std::nullopt);
  }
  EXPECT_FALSE(exists("words"));
  EXPECT_EQ(err_.str(), "");
  fs::remove("bin/tbx.exe");
  EXPECT_EQ(ask("plan"), std::nullopt);
  EXPECT_TRUE(contains(err_.str(), "warning: from WSL, tbx manages Hyper-V through tbx.exe"));
}

TEST_F(FromWsl, TheWslKubeconfigIsUpdatedAfterTbxExeAppliesOrDestroys) {
  const auto own = [](const std::string& server) {
    return "clusters:\n- name: lab\n  cluster: {server: \"" + server +
           "\", certificate-authority-data: QUI=}\nusers:\n- name: admin@lab\n"
           "  user: {client-certificate-data: QkM=, client-key-data: Q0Q=}\n";
  };
  program("tbx.exe", "exit 0");
  EXPECT_EQ(ask("kubeconfig --merge"), std::nullopt) << "after tbx.exe it is the turn of WSL's own file";
  fs::create_directories("_out/lab");
  write("_out/lab/kubeconfig", own("https://10.0.0.2:6443"));
  ASSERT_TRUE(edit_users_kubeconfig(".kube/config", own_entries("_out/lab", "lab").value(), KubeconfigEdit::merge));
  ASSERT_TRUE(remember_merged_into("_out/lab", fs::absolute(".kube/config")));
  write("new", own("https://172.28.16.9:6443"));
  program("tbx.exe", "cp new _out/lab/kubeconfig");
  EXPECT_EQ(ask("apply --yes"), 0);
  EXPECT_TRUE(contains(read(".kube/config"), "server: https://172.28.16.9:6443"));
  program("tbx.exe", "rm -r _out/lab");
  EXPECT_EQ(ask("destroy cluster.yaml --yes"), 0);
  EXPECT_FALSE(contains(read(".kube/config"), "lab"));
}

TEST_F(FromWsl, WslMakesTheCredentialsFolderPrivateBeforeRunningTbxExe) {
  program("tbx.exe", "stat -c %a _out >mode; touch _out/file");
  EXPECT_EQ(ask("apply --yes"), 0);
  EXPECT_EQ(read("mode"), "700\n");
  fs::remove_all("_out");
  program("tbx.exe", "exit 1");
  EXPECT_EQ(ask("apply --yes"), 1);
  EXPECT_FALSE(exists("_out"));
}

TEST_F(FromWsl, WslForwardsSigtermToTbxExe) {
  program("tbx.exe", "trap 'exit 7' TERM\ntouch ready\nwhile :; do sleep 0.05; done");
  const std::jthread other([] {
    while (!exists("ready")) std::this_thread::sleep_for(std::chrono::milliseconds(10));
    ::kill(::getpid(), SIGTERM);
  });
  EXPECT_EQ(ask("apply --yes"), 7);
}

}  // namespace
}  // namespace tbx::test

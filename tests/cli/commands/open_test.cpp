// tbx open: the address of a dashboard, its login, and the browser.
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class OpenCommand : public CommandTest {
 protected:
  void SetUp() override { write_spec("{}"); }

  static void write_spec(const std::string& grafana) {
    write("cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n"
          "  addons: [cilium, metallb, traefik, {name: monitoring, values: {grafana: " +
              grafana +
              "}}]\n  routes: {grafana.lab.local: grafana, hubble.lab.local: hubble, "
              "shop.lab.local: {service: shop/web, port: 80}}\n");
  }

  static void program(const std::string& name, const std::string& script) {
    write(name, "#!/bin/sh\n" + script + "\n");
    std::filesystem::permissions(name, std::filesystem::perms::owner_all);
  }

  static std::string here(const std::string& file) { return (std::filesystem::current_path() / file).string(); }
};

TEST_F(OpenCommand, OpenListsTheDashboardsIfTheUserNamesNone) {
  const CommandResult result = expect(0, "open --sim w.json");
  EXPECT_EQ(result.out,
            "grafana  http://grafana.lab.local/\n"
            "hubble   http://hubble.lab.local/\n"
            "shop     http://shop.lab.local/\n");
  EXPECT_EQ(result.err, "To open one: tbx open cluster.yaml grafana --sim w.json\n");
  EXPECT_EQ(expect(0, "open shop.lab.local --sim w.json").out, "http://shop.lab.local/\n");
  EXPECT_TRUE(contains(expect(1, "open grafna --sim w.json").err, "lab has no route \"grafna\": did you mean"));
}

TEST_F(OpenCommand, OpenSaysThatTheClusterIsStopped) {
  write("cluster.yaml", replaced(read("cluster.yaml"), ", shop.lab.local: {service: shop/web, port: 80}", ""));
  expect(0, "apply --sim w.json --yes");
  expect(0, "stop --sim w.json --yes");
  const CommandResult result = expect(1, "open grafana --sim w.json");
  EXPECT_EQ(result.out, "");
  EXPECT_TRUE(contains(result.err, "error: lab is stopped: "));
  EXPECT_TRUE(contains(result.err, "To start it again: tbx start cluster.yaml --sim w.json\n"));
}

TEST_F(OpenCommand, OpenShowsDashboardCredentialsOnlyOnATerminal) {
  const std::string line = "open cluster.yaml grafana --sim w.json";
  EXPECT_TRUE(contains(expect(0, line, "", Stage::terminal).err, "User: admin\nPassword: admin\n"));
  EXPECT_EQ(expect(0, line).out, "http://grafana.lab.local/\n");
  EXPECT_FALSE(contains(expect(0, line).err, "admin"));
  EXPECT_FALSE(contains(expect(0, "open hubble --sim w.json", "", Stage::terminal).err, "Password"));

  write_spec("{adminPassword: !env TBX_TEST_PASSWORD}");
  EXPECT_TRUE(contains(expect(0, line, "", Stage::terminal).err, "The password is in the Secret monitoring/"));
  const EnvironmentVariable password("TBX_TEST_PASSWORD", "s3cret");
  EXPECT_TRUE(contains(expect(0, line, "", Stage::terminal).err, "Password: s3cret\n"));
}

TEST_F(OpenCommand, OpenLaunchesTheBrowserAndReadsCredentialsFromAKubernetesSecret) {
  write_spec("{admin: {existingSecret: login, passwordKey: pass}}");
  program("xdg-open", "printf '%s' \"$1\" >opened.new && mv opened.new opened");
  program("kubectl", R"(echo "$*" >asked; echo '{"data": {"admin-user": "am8=", "pass": "czNjcmV0"}}')");
  std::filesystem::create_directories("_out/lab");
  write("_out/lab/kubeconfig", "clusters: [{name: lab, cluster: {server: \"https://127.0.0.1:6443\"}}]\n");
  write("hosts", "");
  const EnvironmentVariable path("PATH", here("") + ":" + std::getenv("PATH"));
  const EnvironmentVariable kubectl("TBX_KUBECTL", here("kubectl"));
  const EnvironmentVariable hosts("TBX_HOSTS_FILE", here("hosts"));
  const EnvironmentVariable log("TBX_LOG", "calls.log");
  {
    const EnvironmentVariable display("DISPLAY", ":7");
    const CommandResult result = expect(0, "open grafana", "", Stage::terminal);
    EXPECT_TRUE(contains(result.err, "User: jo\nPassword: s3cret\n"));
    EXPECT_TRUE(contains(result.err, "its name is not in the hosts file"));
  }
  EXPECT_TRUE(contains(read("asked"), "get secret login --namespace=monitoring"));
  EXPECT_FALSE(contains(read("calls.log"), "s3cret"));
  for (int waits = 0; waits < 500 && !exists("opened"); ++waits) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  EXPECT_EQ(read("opened"), "http://grafana.lab.local/");

  const EnvironmentVariable no_display("DISPLAY", ""), no_wayland("WAYLAND_DISPLAY", "");
  EXPECT_TRUE(contains(expect(0, "open grafana").err, "Can't open a browser: there is no display."));
}

}  // namespace
}  // namespace tbx::test

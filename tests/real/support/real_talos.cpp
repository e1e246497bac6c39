#include "tests/real/support/real_talos.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iostream>
#include <sstream>
#include <thread>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "providers/support/tools/local_tools.h"
#include "tests/support/texts/text_of.h"

namespace tbx::test {

namespace fs = std::filesystem;

namespace {

constexpr auto patience = std::chrono::minutes(10);
constexpr const char* registry_of_nodes = "http://203.0.113.5";  // tests/lab/programs/guests

/// Returns the path of a file that `scripts/lab_tools.sh real` makes.
fs::path node_file(const std::string& name) { return lab_programs().parent_path() / "node" / name; }

/// Returns the MAC of the machine's network card that uses DHCP, such as "02155D000001".
std::string mac_of(const std::string& machine) {
  const auto state = nlohmann::json::parse(text_of("host/host.json"));
  for (const auto& each : state.at("machines")) {
    if (each.at("name") == machine) return each.at("nics").at(0).at("mac");
  }
  return "";
}

/// Returns the address that DHCP gave the control plane. A lease is a line: END MAC ADDRESS NAME CLIENT.
std::string leased_address() {
  const std::string wanted = mac_of("real-cp-01");
  std::istringstream leases(text_of("guests/leases"));
  for (std::string line; std::getline(leases, line);) {
    std::istringstream words(line);
    std::string end;
    std::string mac;
    std::string address;
    words >> end >> mac >> address;
    std::erase(mac, ':');
    if (std::ranges::equal(mac, wanted, {}, ::toupper, ::toupper)) return address;
  }
  return "";
}

/// Returns the tool's output, or an empty text if it failed.
std::string run(const std::string& tool, const std::vector<std::string>& arguments) {
  constexpr double longest_answer_seconds = 20;
  const auto output = LocalTools().run({.tool = tool,
                                        .arguments = arguments,
                                        .environment = without_proxies(),
                                        .deadline_seconds = longest_answer_seconds});
  return output && output->exit_code == 0 ? output->out : "";
}

std::string ask_talos(std::vector<std::string> arguments, const std::string& node) {
  if (node.empty()) return "";
  arguments.insert(arguments.end(), {"--talosconfig", "_out/real/talosconfig", "-e", node, "-n", node});
  return run("talosctl", arguments);
}

/// Checks `condition` each second until it holds. Returns at once if the test has already failed.
void wait_until(const std::string& what, const std::function<bool()>& condition) {
  if (testing::Test::HasFailure()) return;
  const auto deadline = std::chrono::steady_clock::now() + patience;
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) {
      ADD_FAILURE() << "waited in vain: " << what;
      return;
    }
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

}  // namespace

void RealTalos::SetUp() {
  if (lab_programs().empty() || !fs::exists(node_file("metal-amd64.raw.zst"))) {
    GTEST_SKIP() << "there is no disk image of Talos: make real";
  }
  WholeStack::SetUp();
}

void RealTalos::begin_on_a_host() {
  outside_.emplace(node_file("metal-amd64.raw.zst").string(), registry_of_nodes);
  begin_with_vms({});
  // An emulated VM may take more than the two minutes after which tbx gives up on a disk image that never started here.
  fs::create_directories(host().drive() / "iso");
  write((host().drive() / "iso" / "disk_images.json").string(), R"({"start":true})");
}

void RealTalos::begin_with_vms(const std::vector<std::string>& options) {
  begin_on_a_bare_host("host");
  host().control({"switch-address", "172.28.16.1"});
  host().control({"switch", "leaseFile=" + fs::absolute("guests/leases").string()});
  std::vector<std::string> arguments{"--host",          host().state_file().string(),
                                     "--drives",        host().drive().parent_path().string(),
                                     "--state",         fs::absolute("guests"),
                                     "--kubelet-tools", node_file("kubelet_tools.tar"),
                                     "--tools",         lab_programs(),
                                     "--kernel",        node_file("kernel")};
  arguments.insert(arguments.end(), options.begin(), options.end());
  guests_.emplace("guests", arguments, "guests.log");
}

void RealTalos::write_cluster(const std::string& patch, const std::string& keys) {
  // There is no image of CoreDNS, kube-proxy or Flannel: a pod of the node's own gives it a network for its pods.
  use_published(fmt::format(R"(apiVersion: tbx/v1
kind: Cluster
metadata: {{name: real}}
spec:
  talos: {{version: v1.13.0}}
  kubernetes: {{version: v1.34.3}}
  deadlines: {{await-address: 30m, await-talos: 30m, await-etcd-member: 30m, await-api: 30m, await-node: 30m}}
  patches:
    - machine: {{registries: {{mirrors: {{"*": {{endpoints: ["http://203.0.113.5"], skipFallback: true}}}}}}}}
    - cluster: {{network: {{cni: {{name: none}}}}, proxy: {{disabled: true}}, coreDNS: {{disabled: true}}}}
    - machine:
        pods:
          - apiVersion: v1
            kind: Pod
            metadata: {{name: network, namespace: kube-system}}
            spec:
              hostNetwork: true
              containers:
                - {{name: network, image: "network:1", volumeMounts: [{{name: cni, mountPath: /etc/cni/net.d}}]}}
              volumes: [{{name: cni, hostPath: {{path: /etc/cni/net.d}}}}]
{}{})",
                            patch.empty() ? "" : fmt::format("    - {{{}}}\n", patch),
                            keys.empty() ? "" : fmt::format("  {}\n", keys)));
}

void RealTalos::converge_in_time() {
  constexpr int tries = 3;
  constexpr double longest_apply_seconds = 1200;
  for (int left = HasFailure() ? 0 : tries; left > 0; --left) {
    const auto applied = LocalTools().run({.tool = "under-test",
                                           .arguments = {"apply", "cluster.yaml", "--yes"},
                                           .deadline_seconds = longest_apply_seconds});
    std::cout << (applied ? applied->err : applied.error().message) << std::endl;
    if (applied && applied->exit_code == 0) break;
  }
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

void RealTalos::show(const std::string& text) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) std::cout << "shown: " << line << std::endl;
}

void RealTalos::set_internet(bool is_there) {
  if (is_there) {
    fs::remove("guests/offline");
  } else {
    std::ofstream("guests/offline").flush();
  }
}

std::string RealTalos::talosctl(const std::vector<std::string>& arguments) {
  return ask_talos(arguments, leased_address());
}

std::string RealTalos::answer_of(const std::vector<std::string>& arguments) {
  std::string answer;
  wait_until("talosctl answers " + arguments.front(), [&] { return !(answer = talosctl(arguments)).empty(); });
  return answer;
}

std::string RealTalos::answer_of(const std::vector<std::string>& arguments, const std::string& own_address) {
  const std::string of_host = own_address.substr(0, own_address.rfind('.')) + ".254/24";
  std::string answer;
  wait_until(own_address + " answers", [&] {
    // Each move of the switch takes all addresses off it.
    run("ip", {"address", "replace", of_host, "dev", "switch"});
    return !(answer = ask_talos(arguments, own_address)).empty();
  });
  return answer;
}

std::string RealTalos::answer_of_kubernetes(const std::vector<std::string>& arguments) {
  std::vector<std::string> all = {"--kubeconfig", "_out/real/kubeconfig", "--request-timeout=10s"};
  all.insert(all.end(), arguments.begin(), arguments.end());
  std::string answer;
  wait_until("kubectl answers " + arguments.front(), [&] { return !(answer = run("kubectl", all)).empty(); });
  return answer;
}

std::string RealTalos::answer_by_talosconfig(const std::vector<std::string>& arguments, const std::string& before) {
  std::vector<std::string> all = {"--talosconfig", "_out/real/talosconfig"};
  all.insert(all.end(), arguments.begin(), arguments.end());
  std::string answer;
  wait_until("talosctl answers by its talosconfig", [&] {
    answer = run("talosctl", all);
    return !answer.empty() && answer != before;
  });
  return answer;
}

void RealTalos::await_dashboard(const std::string& host) {
  wait_until(host + " answers", [&] { return opened(host, "/dashboard/") == "HTTP 200"; });
}

double RealTalos::longest_silence_while(const std::function<void()>& work) {
  using Clock = std::chrono::steady_clock;
  std::chrono::duration<double> longest{};
  const auto ask = [&](const std::stop_token& stop) {
    auto last_answer = Clock::now();
    while (!stop.stop_requested()) {
      std::this_thread::sleep_for(std::chrono::seconds(1));
      const std::string ready =
          run("kubectl", {"--kubeconfig", "_out/real/kubeconfig", "--request-timeout=2s", "get", "--raw", "/readyz"});
      longest = std::max<std::chrono::duration<double>>(longest, Clock::now() - last_answer);
      if (!ready.empty()) last_answer = Clock::now();
    }
  };
  {
    const std::jthread client(ask);
    work();
  }
  return longest.count();
}

double RealTalos::uptime_when_etcd_is_healthy() {
  wait_until("etcd is healthy", [] { return talosctl({"service", "etcd"}).find("HEALTH   OK") != std::string::npos; });
  double seconds = 0;
  std::istringstream(talosctl({"read", "/proc/uptime"})) >> seconds;
  return seconds;
}

}  // namespace tbx::test

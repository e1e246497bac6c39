// A cluster of real Talos: tbx's own scripts on a stand-in host, whose machines are VMs under QEMU
// (tests/lab/programs/guests).
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tests/real/support/outside.h"
#include "tests/real/support/whole_stack.h"
#include "tests/support/lab/background_program.h"

namespace tbx::test {

class RealTalos : public WholeStack {
 protected:
  /// Skips the test where `make real` has not made a disk image of Talos.
  void SetUp() override;
  void begin_on_a_host() override;
  /// Starts a host whose machines are VMs. `options` are further arguments for tests/lab/programs/guests.
  void begin_with_vms(const std::vector<std::string>& options);

  /// Writes a cluster file with one control plane, real-cp-01. `patch` goes into its config, such as
  /// "machine: {sysctls: {…}}". `keys` go into the spec, such as "workers: {count: 1}".
  static void write_cluster(const std::string& patch = "", const std::string& keys = "");
  /// Applies up to three times, as a user with a slow node would, and then expects an empty plan.
  static void converge_in_time();
  /// Prints a text that `make real` shows even if the scenario passes.
  static void show(const std::string& text);
  /// Sets whether nodes reach registries and time servers.
  static void set_internet(bool is_there);
  /// Returns what talosctl prints about real-cp-01, asked at its DHCP address, or an empty text on failure.
  static std::string talosctl(const std::vector<std::string>& arguments);
  /// Repeats `talosctl` until there is an answer. Fails the test after ten minutes.
  static std::string answer_of(const std::vector<std::string>& arguments);
  /// The same at the node's fixed address. The host first gets an address in that subnet.
  static std::string answer_of(const std::vector<std::string>& arguments, const std::string& own_address);
  /// Repeats kubectl, with the kubeconfig that tbx wrote, until there is an answer.
  static std::string answer_of_kubernetes(const std::vector<std::string>& arguments);
  /// Returns one line for each Node, such as "node/real-cp-01".
  static std::string kubernetes_nodes() { return answer_of_kubernetes({"get", "nodes", "-o", "name"}); }
  /// Repeats talosctl, with only the talosconfig that tbx wrote, until the answer differs from `before`.
  static std::string answer_by_talosconfig(const std::vector<std::string>& arguments, const std::string& before = "");
  /// Opens Traefik's dashboard as a browser does, by the hosts file, until it answers.
  static void await_dashboard(const std::string& host);
  /// Asks the Kubernetes API each second, with the current kubeconfig, while `work` runs. Returns the longest time
  /// between two answers, in seconds.
  static double longest_silence_while(const std::function<void()>& work);
  /// How long the machine had been up when Talos called etcd healthy.
  static double uptime_when_etcd_is_healthy();

 private:
  std::optional<Outside> outside_;
  EnvironmentVariable not_by_proxy_{"NO_PROXY", "172.16.0.0/12"};
  std::optional<BackgroundProgram> guests_;
};

}  // namespace tbx::test

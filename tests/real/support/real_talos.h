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
  /// A host whose machines are VMs. `options`: further ones of tests/lab/programs/guests.
  void begin_with_vms(const std::vector<std::string>& options);

  /// One control plane, named real-cp-01. `patch` goes into its config, such as "machine: {sysctls: {…}}"; `keys` into
  /// the spec, such as "workers: {count: 1}".
  static void write_cluster(const std::string& patch = "", const std::string& keys = "");
  /// As users do whose node is slow: apply again while something can't be seen yet, at most three times. Then nothing
  /// is left.
  static void converge_in_time();
  /// What `make real` prints of a story that passes.
  static void show(const std::string& text);
  /// Whether nodes reach registries and time servers.
  static void set_internet(bool is_there);
  /// What talosctl prints of real-cp-01, asked at the address that DHCP gave it. Empty where it fails.
  static std::string talosctl(const std::vector<std::string>& arguments);
  /// The same, asked until there is an answer. Fails the test after ten minutes, as does the next one.
  static std::string answer_of(const std::vector<std::string>& arguments);
  /// Asks at the node's own address, in whose subnet the host has none: it gets one for this.
  static std::string answer_of(const std::vector<std::string>& arguments, const std::string& own_address);
  /// What kubectl prints, by the kubeconfig that tbx wrote. Asked until there is an answer, as above.
  static std::string answer_of_kubernetes(const std::vector<std::string>& arguments);
  /// "node/real-cp-01", …, a line each.
  static std::string kubernetes_nodes() { return answer_of_kubernetes({"get", "nodes", "-o", "name"}); }
  /// What talosctl prints, by nothing but the talosconfig that tbx wrote. Asked until it is other than `before`.
  static std::string answer_by_talosconfig(const std::vector<std::string>& arguments, const std::string& before = "");
  /// Opens Traefik's dashboard as a browser does, by the hosts file, until it answers.
  static void await_dashboard(const std::string& host);
  /// Asks the Kubernetes API each second, by the kubeconfig as it is then, while `work` runs. Seconds between two
  /// answers.
  static double longest_silence_while(const std::function<void()>& work);
  /// How long the machine had been up when Talos called etcd healthy.
  static double uptime_when_etcd_is_healthy();

 private:
  std::optional<Outside> outside_;
  EnvironmentVariable not_by_proxy_{"NO_PROXY", "172.16.0.0/12"};
  std::optional<BackgroundProgram> guests_;
};

}  // namespace tbx::test

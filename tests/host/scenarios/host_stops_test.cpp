// How nodes stop on a host whose guests take requests as real ones do: each begins the shutdown anew, and a VM that
// shuts down is Running until it is Off.
#include <fstream>
#include <list>
#include <sstream>

#include <fmt/format.h>

#include "providers/talos/node_reach.h"
#include "tests/host/support/hosted_cluster.h"
#include "tests/support/environment_variable.h"
#include "tests/support/fakes/open_port.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

class HostStops : public HostedCluster {
 protected:
  /// Starts with a running cluster, and edits the worker's CPUs, for which the worker has to be off.
  void begin(const std::string& deadline) {
    converge_or_copy("default");
    write("cluster.yaml", replaced(read("cluster.yaml"), "workers: {count: 1}", "workers: {count: 1, cpus: 4}") +
                              "  deadlines: {stop-machine: " + deadline + "}\n");
    host().forget_requests();
  }

  /// How tbx asked to stop VMs: "ask" or "turn-off". Requests that only read the state are left out.
  std::vector<std::string> requests_to_stop() const {
    std::vector<std::string> requests;
    for (const StandInHost::Request& request : host().requests()) {
      const std::string how = request.arguments.value("how", "look");
      if (how != "look") requests.push_back(how);
    }
    return requests;
  }
};

using Requests = std::vector<std::string>;

TEST_F(HostStops, TheGuestIsAskedOnceAndLeftToShutDown) {
  begin("20s");
  host().control({"seconds", "stop", "3"});
  const CommandResult applied = tbx(0, "apply cluster.yaml --yes");
  EXPECT_EQ(requests_to_stop(), Requests{"ask"});
  EXPECT_TRUE(contains(applied.out + applied.err, "stop machine lab-worker-01: Hyper-V has asked the VM to shut down"));
  EXPECT_EQ(applied.err.find("warning"), std::string::npos) << applied.err;
}

TEST_F(HostStops, AHardPowerOffIsReportedAtOnceAndInTheSummary) {
  begin("12s");
  host().control({"set", "lab-worker-01", "ignoresShutdown=true"});
  const CommandResult applied = tbx(0, "apply cluster.yaml --yes");
  EXPECT_EQ(requests_to_stop(), (Requests{"ask", "turn-off"}));
  EXPECT_TRUE(
      contains(applied.out + applied.err, "lab-worker-01: the VM does not shut down, so it is being powered off hard"));
  EXPECT_TRUE(contains(applied.err, "warning: lab-worker-01 did not shut down within 8 s, and was powered off hard\n"));
}

TEST_F(HostStops, AfterAStopThatFailedHalfWayTheNodeStartsAgainAsItWas) {
  begin("12s");
  host().control({"set", "lab-worker-01", "ignoresShutdown=true", "ignoresTurnOff=true"});
  EXPECT_TRUE(contains(tbx(1, "apply cluster.yaml --yes").err, "the VM lab-worker-01 can't be powered off"));
  host().control({"set", "lab-worker-01", "state=Off", "ignoresShutdown=false", "ignoresTurnOff=false"});
  write("cluster.yaml", replaced(read("cluster.yaml"), ", cpus: 4", ""));
  converge();
  EXPECT_TRUE(contains(host().control({"show"}), "Running, 2 CPUs"));
}

TEST_F(HostStops, AStartedNodeIsNotTakenForOneThatIsOff) {
  begin("20s");
  write("cluster.yaml", replaced(read("cluster.yaml"), ", cpus: 4", ""));
  host().control({"set", "lab-worker-01", "state=Off"});
  const CommandResult applied = tbx(0, "apply cluster.yaml --yes");
  EXPECT_EQ(applied.out.find("FAILED"), std::string::npos) << applied.out;
  EXPECT_EQ(applied.err.find("FAILED"), std::string::npos) << applied.err;
}

/// A talosctl that only shuts down the host's guests, and the open ports by which tbx finds Talos.
class ShuttingDownTalos {
 public:
  /// `addresses`: lines of a name, a MAC and an address.
  explicit ShuttingDownTalos(const std::string& addresses) : program_("TBX_TALOSCTL", write_program(addresses)) {}

 private:
  std::string write_program(const std::string& addresses) {
    std::string script = "#!/bin/sh\necho \"$*\" >>talosctl.log\ncase \"$*\" in\n";
    std::istringstream lines(addresses);
    for (std::string line; std::getline(lines, line);) {
      if (!line.starts_with("lab-")) continue;  // skips PowerShell's banner
      std::istringstream words(line);
      std::string name, mac, address;
      words >> name >> mac >> address;
      ports_.emplace_back(address, talos_port);
      script += fmt::format("*'-e {} '*' shutdown '*) node={};;\n", address, name);
    }
    script += fmt::format(
        "*) exit 1;;\nesac\n"
        "exec \"$TBX_HOST_CONTROL\" -NoProfile -File '{}/tests/hyperv_host/control.ps1' set $node state=Off\n",
        source_root());
    const std::filesystem::path program = std::filesystem::absolute("talosctl");
    std::ofstream(program) << script;
    std::filesystem::permissions(program, std::filesystem::perms::owner_all);
    return program.string();
  }

  std::list<OpenPort> ports_;
  EnvironmentVariable program_;
};

TEST_F(HostStops, HyperVIsNotAskedToStopANodeThatTalosShutsDown) {
  host().control({"quiet-switch", "LAN", StandInHost::own_loopback_address()});
  write("cluster.yaml", replaced(read("cluster.yaml"), "hyperv: {", "hyperv: {switch: LAN, "));
  converge();
  for (const char* node : {"lab-cp-01", "lab-worker-01"}) host().control({"set", node, "ignoresShutdown=true"});
  const ShuttingDownTalos talos(host().control({"addresses"}));
  host().forget_requests();
  expect(0, "destroy cluster.yaml --yes --sim w.json --sim-systems kubernetes,helm,access");
  EXPECT_EQ(requests_to_stop(), Requests{});
  EXPECT_TRUE(contains(read("talosctl.log"), " shutdown --force --wait=false\n"));
}

}  // namespace
}  // namespace tbx::test

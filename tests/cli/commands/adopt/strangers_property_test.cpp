// No command ever changes a cluster that tbx did not take over, even if tbx's own cluster uses the same names.
#include <fmt/format.h>

#include "providers/sim/systems/script_made.h"
#include "providers/sim/world/world_file.h"
#include "tests/support/command_line.h"
#include "tests/support/property.h"
#include "tests/support/worlds/any_world.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// All that the scripts made, and what they left behind.
struct Theirs {
  std::map<std::string, sim::SimMachine> machines;
  std::map<std::string, sim::SimDisk> disks;
  std::map<std::string, sim::SimCluster> remains;
  std::vector<sim::HostsLine> lines;
  bool operator==(const Theirs&) const = default;
};

Theirs theirs_in(const std::string& file) {
  sim::World world = sim::WorldFile::open(file)->world();
  std::erase_if(world.machines, [](const auto& each) { return !each.second.mark.cluster.empty(); });
  std::erase_if(world.disks, [](const auto& each) { return !sim::is_of_scripts(each.second); });
  std::erase_if(world.clusters, [](const auto& each) { return !each.first.starts_with("scripts"); });
  std::erase_if(world.hosts_file, [](const auto& line) { return !line.cluster.starts_with("scripts"); });
  return {world.machines, world.disks, world.clusters, world.hosts_file};
}

/// The scripts made VMs up to number 3, so that tbx can make a cluster of the same name beside theirs.
std::string any_node(const char* role) { return fmt::format("lab-{}-0{}", role, one_in(3) ? pick(1, 3) : 4); }

std::string any_file() {
  const char* platform = "  routes: {grafana.talos.local: grafana}\n  addons: [cilium, traefik, monitoring]\n";
  return fmt::format(
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {{name: lab}}\nspec:\n"
      "  controlPlane: {{nodes: [{}]}}\n  workers: {{nodes: [{}]}}\n{}",
      any_node("cp").back(), any_node("worker").back(), one_in(2) ? platform : "");
}

std::string any_command() {
  const std::vector<std::string> commands{
      "apply cluster.yaml --yes",
      "apply cluster.yaml --yes",
      "apply cluster.yaml --yes --replace " + any_node("worker"),
      "apply cluster.yaml --yes --replace " + any_node("cp"),
      "stop cluster.yaml --yes",
      "start cluster.yaml --yes",
      "remove cluster.yaml " + any_node("worker"),
      "destroy cluster.yaml --yes",
      "adopt",
      "adopt --undo cluster.yaml --yes",
  };
  return commands[static_cast<std::size_t>(pick(0, static_cast<int>(commands.size()) - 1))];
}

class Strangers : public CommandTest {};

TEST_F(Strangers, NoCommandChangesAClusterThatWasNotAdopted) {
  const auto property = [] {
    for (const auto& entry : fs::directory_iterator(".")) fs::remove_all(entry);
    const auto run = [](const std::string& line) { return run_tbx(words_of(line)); };
    run(fmt::format("world w.json script-made lab control-planes={} workers={}", one_in(2) ? 3 : 1, pick(0, 3)));
    for (const char* mishap : {"power-off lab-worker-01", "delete-machine lab-worker-02", "delete-machine lab-cp-03",
                               "rename-machine lab-cp-02 old", "checkpoint lab-cp-01", "readdress"}) {
      if (one_in(4)) run(std::string("world w.json ") + mishap);
    }
    run("world w.json wait 5m");
    write("cluster.yaml", any_file());
    const Theirs before = theirs_in("w.json");
    std::string scenario = read("cluster.yaml");
    for (int left = pick(1, 5); left > 0; --left) {
      const std::string command = any_command() + " --sim w.json";
      const CommandResult result = run(command);
      scenario += fmt::format("{} -> {}\n", command, result.code);
      if (theirs_in("w.json") != before) RC_FAIL(scenario);
    }
  };
  constexpr int cases = 60;
  check_property(rc::detail::toProperty(property), cases);
}

}  // namespace
}  // namespace tbx::test

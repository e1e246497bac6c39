#include "providers/talos/adopt/foreign_clusters.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "engine/adopt/own_settings.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_work_folder.h"
#include "providers/support/process/parallel.h"
#include "providers/talos/node_answer.h"
#include "providers/talos/node_details.h"
#include "providers/talos/parse/parse_machine_config.h"
#include "providers/talos/parse/parse_node.h"
#include "providers/talos/talos_node.h"
#include "providers/talos/tool/machine_configs.h"
#include "specs/base/json_place.h"
#include "specs/load/load.h"
#include "specs/names.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

using nlohmann::json;

/// Returns the running VMs whose Talos port is open. Each is identified by the VM's ID, since names are not unique.
std::vector<NodeReach> open_machines(const HostState& host, const std::stop_token& stop) {
  std::vector<std::string> addresses;
  for (const Machine& machine : host.machines) {
    const bool is_asked = may_be_of_scripts(machine) && machine.power == Power::running;
    if (is_asked) std::ranges::copy(machine.addresses, std::back_inserter(addresses));
  }
  const auto ports = probe_ports(addresses, talos_port, port_seconds, stop);
  std::vector<NodeReach> open;
  for (const Machine& machine : host.machines) {
    if (!may_be_of_scripts(machine) || machine.power != Power::running) continue;
    const auto address = std::ranges::find_if(
        machine.addresses, [&](const std::string& each) { return ports.at(each) == PortAnswer::open; });
    if (address != machine.addresses.end()) {
      open.push_back({.node = machine.id,
                      .host_address = *address,
                      .node_address = "",
                      .was_booted = true,
                      .port = PortAnswer::open});
    }
  }
  return open;
}

/// Returns the size, in GiB, of the disk that Talos is installed on.
std::int64_t disk_size(const std::vector<TalosResource>& resources, const std::string& install_disk) {
  for (const TalosResource& resource : resources) {
    const bool is_it =
        resource.type == "Disks.block.talos.dev" && lenient_text(resource.spec, "dev_path") == install_disk;
    if (is_it) return number_at(resource.spec, {"size"}) / gibibyte;
  }
  return 0;
}

/// Holds the state of one search for clusters.
class Search {
 public:
  Search(Talosctl& talosctl, const std::filesystem::path& work, const HostState& host, const std::stop_token& stop)
      : talosctl_(talosctl), configs_(talosctl, work), host_(host), stop_(stop) {}

  FoundClusters run(std::vector<NodeReach> machines) {
    const std::vector<NodeAnswer> answers = ask_nodes(talosctl_, std::move(machines), stop_);
    const ClusterDetails details = ask_details(talosctl_, answers, {.extensions = true}, stop_);
    for (const NodeAnswer& answer : answers) take(answer, details);
    FoundClusters found{clusters_of(std::move(nodes_)), std::move(closed_)};
    std::erase_if(found.clusters, is_taken_over);
    for (FoundCluster& cluster : found.clusters) cluster.etcd = etcd_of(cluster, answers);
    std::ranges::sort(found.closed, {}, &ClosedMachine::name);
    return found;
  }

 private:
  const Machine& machine_of(const NodeAnswer& answer) const {
    return *std::ranges::find(host_.machines, answer.reach.node, &Machine::id);
  }

  void take(const NodeAnswer& answer, const ClusterDetails& details) {
    const Machine& machine = machine_of(answer);
    const auto told = details.nodes.find(answer.reach.node);
    if (answer.state.kind == NodeStateKind::maintenance) {
      closed_.push_back({machine.name, "its Talos waits for a machine config, so it belongs to no cluster"});
    } else if (answer.state.kind != NodeStateKind::configured || told == details.nodes.end()) {
      closed_.push_back({machine.name, answer.state.reason.empty() ? "Talos did not answer" : answer.state.reason});
    } else if (auto node = read(answer, machine, told->second.resources)) {
      nodes_.push_back(*std::move(node));
    } else {
      closed_.push_back({machine.name, node.error().message});
    }
  }

  /// Asks for the host name and the disks, which only adoption needs.
  std::vector<TalosResource> ask_for_more(const NodeAnswer& answer) {
    std::vector<TalosResource> resources;
    for (const char* type : {"HostnameStatuses.net.talos.dev", "Disks.block.talos.dev"}) {
      const auto output = talosctl_.ask(talosctl_.authenticated(answer.target, {"get", type, "-o", "json"}), stop_);
      if (auto parsed = output ? parse_resources(*output) : std::vector<TalosResource>{}) {
        std::ranges::move(*parsed, std::back_inserter(resources));
      }
    }
    return resources;
  }

  Result<NodeOfCluster> read(const NodeAnswer& answer, const Machine& machine, std::vector<TalosResource> resources) {
    std::ranges::copy(answer.resources, std::back_inserter(resources));
    std::ranges::move(ask_for_more(answer), std::back_inserter(resources));
    const TalosResource* config = find_resource(resources, "MachineConfigs.config.talos.dev", "v1alpha1");
    if (config == nullptr) {
      return failure(
          ErrorKind::malformed_answer,
          "this talosconfig is not allowed to read the node's machine config: use one with the role os:admin");
    }
    const auto documents = active_machine_config(*config);
    if (!documents) return tl::unexpected(documents.error());
    FoundNode node;
    node.machine = machine;
    node.address = answer.reach.host_address;
    node.talos = make_talos_node(resources);
    if (node.talos.uuid != lower_case(machine.bios_guid)) {
      return failure(ErrorKind::rejected,
                     fmt::format("a different machine answers at this VM's address {}", node.address));
    }
    const ConfigBase base = base_of(*documents);
    node.role = base.role;
    node.kubernetes_version = "v" + base.kubernetes_version;
    node.disk_gib = disk_size(resources, base.install_disk);
    node.talos.schematic = schematic_in(resources);
    const std::vector<json> running = masked_documents(*documents, nullptr);
    node.running = flatten_config(running);
    const std::string cluster = config_text(node.running, "cluster.clusterName");
    const auto generated = configs_.base(cluster, base, stop_).map([](const std::vector<json>& with_secrets) {
      return masked_documents(with_secrets, nullptr);
    });
    if (!generated) return tl::unexpected(generated.error());
    node.generated = flatten_config(*generated);
    node.own_settings = own_settings(*generated, running);
    return NodeOfCluster{cluster, cluster_id_from(config_text(node.running, "cluster.id")), std::move(node)};
  }

  /// Asks about etcd in a second pass, because only the first pass reveals the control planes and their names in etcd.
  EtcdState etcd_of(const FoundCluster& cluster, const std::vector<NodeAnswer>& answers) {
    std::vector<NodeAnswer> members;
    for (const FoundNode& node : cluster.nodes) {
      if (node.role != Role::control_plane) continue;
      NodeAnswer member =
          *std::ranges::find_if(answers, [&](const NodeAnswer& each) { return each.reach.node == node.machine.id; });
      member.reach.node = node.talos.hostname;
      member.reach.is_control_plane = true;
      members.push_back(std::move(member));
    }
    ClusterDetails details = ask_details(talosctl_, members, {.etcd = true}, stop_);
    details.etcd.data = details.etcd_data;
    return make_etcd_state(details.etcd);
  }

  Talosctl& talosctl_;
  MachineConfigs configs_;
  const HostState& host_;
  const std::stop_token& stop_;
  std::vector<NodeOfCluster> nodes_;
  std::vector<ClosedMachine> closed_;
};

}  // namespace

Result<FoundClusters> find_foreign_clusters(Tools& tools, const std::filesystem::path& talosconfig,
                                            const std::filesystem::path& work, const HostState& host,
                                            const std::stop_token& stop) {
  std::vector<NodeReach> machines = open_machines(host, stop);
  if (machines.empty()) return FoundClusters();
  const auto folder = PrivateWorkFolder::make(work);
  if (!folder) return tl::unexpected(folder.error());
  Talosctl talosctl(tools, talosconfig);
  // The config generator needs secrets. Throwaway ones will do, because secrets are masked before the comparison.
  const std::string secrets = text_from_path(credential_paths(folder->path()).secrets);
  const auto made = talosctl.ask(Talosctl::offline({"gen", "secrets", "-o", secrets}), stop);
  if (!made) return tl::unexpected(made.error().error);
  return Search(talosctl, folder->path(), host, stop).run(std::move(machines));
}

}  // namespace tbx

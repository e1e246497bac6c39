// Talos and etcd: maintenance mode takes a first config and installs, a second bootstrap makes a second cluster.
#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

#include "engine/configs/config_changes.h"
#include "engine/configs/machine_config.h"
#include "engine/facts/own_switch.h"
#include "engine/facts/ownership.h"
#include "providers/sim/systems/perform.h"
#include "providers/sim/world/rules.h"
#include "providers/sim/world/state.h"
#include "specs/versions/versions.h"

namespace tbx::sim {

namespace {

bool answers(const SimMachine& machine) {
  return machine.power == Power::running && !machine.guest.address.empty() &&
         (machine.guest.stage == GuestStage::maintenance || machine.guest.stage == GuestStage::booting ||
          machine.guest.stage == GuestStage::up);
}

}  // namespace

Result<std::string> reached(const World& world, const std::string& node, const Setting& setting) {
  std::string key = our_machine_key(world, node, setting);
  if (key.empty()) {
    return failure(ErrorKind::rejected, fmt::format("there is no VM {}", node));
  }
  const SimMachine& machine = world.machines.at(key);
  if (!answers(machine) || is_talos_hidden(world, node)) {
    return failure(ErrorKind::unreachable, fmt::format("Talos on {} does not answer", node),
                   fmt::format("rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while "
                               "dialing: dial tcp {}:50000: connect: connection refused\"",
                               machine.guest.address.empty() ? "(no address)" : machine.guest.address));
  }
  return key;
}

namespace {

Role role_of(const World& world, const std::string& node, const Setting& setting) {
  const auto machine = world.machines.find(our_machine_key(world, node, setting));
  return place_of(setting.spec, node, machine == world.machines.end() ? Mark{} : machine->second.mark).role;
}

void remember_role(LiveWorld& live, const std::string& node, const Setting& setting) {
  ClusterFacts& facts = facts_of(live, setting.spec.name);
  facts.id = known_cluster_id(setting);
  bool is_listed = std::ranges::binary_search(facts.control_planes, node);
  if (role_of(live.world, node, setting) == Role::control_plane && !is_listed) {
    facts.control_planes.push_back(node);
    std::ranges::sort(facts.control_planes);
  }
}

Status install(LiveWorld& live, const ApplyConfig& op, const std::string& key, const Setting& setting) {
  std::string disk = live.world.machines.at(key).disk;
  if (!live.world.disks.contains(disk)) {
    return failure(ErrorKind::rejected, fmt::format("{} has no disk to install Talos on", op.target));
  }
  SimDisk& changed = change_disk(live, disk);
  changed.was_booted = true;
  changed.installed = {};
  const std::string& image = changed.mark.image;  // a copy of one is installed already
  changed.installed.version = !image.empty()             ? image.substr(0, image.find('-'))
                              : op.talos_version.empty() ? setting.spec.talos_version
                                                         : op.talos_version;
  changed.installed.schematic = setting.spec.schematic;
  changed.installed.kubernetes_version =
      op.kubernetes_version.empty() ? default_kubernetes_version(changed.installed.version) : op.kubernetes_version;
  changed.installed.cluster = setting.spec.name;
  changed.installed.cluster_id = known_cluster_id(setting);
  changed.installed.control_plane = role_of(live.world, op.target, setting) == Role::control_plane;
  changed.installed.config = op.config;
  remember_role(live, op.target, setting);
  const bool is_installed = !image.empty();  // its boot goes on
  Guest& guest = change_machine(live, key).guest;
  guest.stage = is_installed ? GuestStage::booting : GuestStage::installing;
  guest.until = live.now() + jittered(live, is_installed ? services_after : install_takes);
  wake_at(live, guest.until, key);
  return {};
}

/// Name and address of each control plane in the spec that the host can reach, sorted by name.
std::vector<std::pair<std::string, std::string>> reachable_control_planes(const World& world, const Setting& setting) {
  std::vector<std::pair<std::string, std::string>> reachable;
  for (const NodeSpec& node : setting.spec.nodes) {
    std::string key = node.role == Role::control_plane ? our_machine_key(world, node.name, setting) : "";
    if (!key.empty() && world.machines.at(key).power == Power::running &&
        !world.machines.at(key).guest.address.empty()) {
      reachable.emplace_back(node.name, address_for_host(world, world.machines.at(key)));
    }
  }
  return reachable;
}

bool one_step_apart(const std::string& from, const std::string& to) {
  auto running = parse_version(from);
  auto wanted = parse_version(to);
  return running && wanted && running->major == wanted->major && std::abs(running->minor - wanted->minor) <= 1;
}

/// Whether the machine already has this config and is about to boot with it.
bool is_on_its_way(const World& world, const ApplyConfig& op, const Setting& setting) {
  std::string key = our_machine_key(world, op.target, setting);
  const SimMachine* machine = key.empty() ? nullptr : &world.machines.at(key);
  const SimDisk* disk = machine == nullptr ? nullptr : disk_in(world, *machine);
  return disk != nullptr && machine->power == Power::running && disk->installed.config == op.config &&
         (machine->guest.stage == GuestStage::installing || machine->guest.stage == GuestStage::rebooting);
}

}  // namespace

Status effect(LiveWorld&, const GenerateSecrets&, const Setting& setting) {
  return setting.credentials.generate_secrets();
}

Status effect(LiveWorld& live, const WriteTalosconfig& op, const Setting& setting) {
  std::vector<std::string> endpoints;
  for (const auto& [node, address] : reachable_control_planes(live.world, setting)) {
    endpoints.push_back(address);
  }
  if (endpoints.empty()) {
    return failure(ErrorKind::unreachable, fmt::format("no control plane of {} has an address yet", op.target));
  }
  std::ranges::sort(endpoints);
  if (setting.credentials.observe().talosconfig == Presence::present &&
      setting.credentials.observe().talosconfig_endpoints == endpoints) {
    return {};
  }
  return setting.credentials.write_talosconfig(setting.spec.name, endpoints);
}

Status effect(LiveWorld& live, const ApplyConfig& op, const Setting& setting) {
  if (is_on_its_way(live.world, op, setting)) {
    return {};
  }
  auto key = reached(live.world, op.target, setting);
  if (!key) {
    return tl::unexpected(key.error());
  }
  if (known_cluster_id(setting).empty()) {
    return failure(
        ErrorKind::rejected,
        fmt::format("the machine config of {} can't be generated, because the cluster has no secrets", op.target));
  }
  const SimMachine& machine = live.world.machines.at(*key);
  if (machine.guest.stage == GuestStage::maintenance) {
    return install(live, op, *key, setting);
  }
  const SimDisk* disk = disk_in(live.world, machine);
  if (disk == nullptr || disk->installed.cluster_id != known_cluster_id(setting)) {
    return failure(
        ErrorKind::rejected,
        fmt::format("{} rejects this cluster's credentials: restore the cluster's original secrets.yaml", op.target),
        "tls: failed to verify certificate: x509: certificate signed by unknown authority");
  }
  const std::vector<Change> changes =
      config_changes(role_of(live.world, op.target, setting), disk->installed.config, op.config);
  if (changes.empty()) {
    return {};
  }
  if (const Change* newer = change_for_newer_talos(changes, disk->installed.version)) {
    return failure(
        ErrorKind::rejected,
        fmt::format("Talos {} does not know the field {}: remove it from the patches, or upgrade Talos first",
                    disk->installed.version, newer->field));
  }
  if (op.mode == ConfigMode::staged) {
    change_disk(live, machine.disk).installed.staged_config = op.config;
    return {};
  }
  // The changed paths decide whether the node restarts, as in Talos' mode "auto".
  bool restarts = op.mode == ConfigMode::reboot ||
                  std::ranges::any_of(changes, [](const Change& change) { return needs_reboot(change.field); });
  change_disk(live, machine.disk).installed.config = op.config;
  remember_role(live, op.target, setting);
  if (restarts) {
    reboot(live, *key);
  } else {
    settle_machine(live, *key);
  }
  return {};
}

/// The old release stays on the disk beside the new one, and the machine restarts into the new one.
Status effect(LiveWorld& live, const UpgradeTalos& op, const Setting& setting) {
  auto key = reached(live.world, op.target, setting);
  if (!key) {
    return tl::unexpected(key.error());
  }
  const SimMachine& machine = live.world.machines.at(*key);
  const SimDisk* disk = disk_in(live.world, machine);
  if (disk == nullptr || machine.guest.stage != GuestStage::up) {
    return failure(ErrorKind::busy, fmt::format("{} is not ready to be upgraded", op.target));
  }
  const Installed& installed = disk->installed;
  if (installed.version == op.version && installed.schematic == setting.spec.schematic) {
    return {};
  }
  if (!one_step_apart(installed.version, op.version)) {
    return failure(
        ErrorKind::rejected,
        fmt::format("Talos on {} can't be upgraded directly to this version: upgrade one minor release at a time",
                    op.target),
        fmt::format("host version {} is too old to upgrade to Talos {}", installed.version, op.version));
  }
  if (!takes_kubernetes(op.version, installed.kubernetes_version)) {
    return failure(ErrorKind::rejected,
                   fmt::format("Talos {} does not support Kubernetes {}", op.version, installed.kubernetes_version));
  }
  if (hangs_at_stop(live.world, machine)) {
    const std::string message = fmt::format("{} went back to Talos {}", op.target, installed.version);
    reboot(live, *key);
    return tl::unexpected(rolled_back(message, "teardownLifecycle failed: context deadline exceeded"));
  }
  Installed& changed = change_disk(live, machine.disk).installed;
  changed.version = op.version;
  changed.schematic = setting.spec.schematic;
  reboot(live, *key);
  return {};
}

Status effect(LiveWorld& live, const BootstrapEtcd& op, const Setting& setting) {
  auto key = reached(live.world, op.target, setting);
  if (!key) {
    return tl::unexpected(key.error());
  }
  const SimMachine& machine = live.world.machines.at(*key);
  const SimDisk* disk = disk_in(live.world, machine);
  if (disk == nullptr || machine.guest.stage == GuestStage::maintenance || !disk->installed.control_plane) {
    bool is_blank = disk == nullptr || machine.guest.stage == GuestStage::maintenance;
    return failure(is_blank ? ErrorKind::unreachable : ErrorKind::rejected,
                   fmt::format("etcd can't be bootstrapped on {}", op.target),
                   is_blank ? "tls: failed to verify certificate: x509: certificate signed by unknown authority"
                            : "rpc error: code = FailedPrecondition desc = bootstrap can only be performed on a "
                              "control plane node");
  }
  if (disk->installed.etcd_incarnation > 0) {
    return {};  // AlreadyExists: etcd data directory is not empty
  }
  if (machine.guest.stage != GuestStage::up) {
    return failure(ErrorKind::busy, fmt::format("{} is not ready to be bootstrapped", op.target),
                   "rpc error: code = FailedPrecondition desc = bootstrap is not available yet");
  }
  begin_etcd(live, *key);
  return {};
}

Status effect(LiveWorld& live, const WriteKubeconfig& op, const Setting& setting) {
  if (Status api = api_must_answer(live.world, setting.spec.name); !api) {
    return api;
  }
  auto reachable = reachable_control_planes(live.world, setting);
  std::ranges::stable_partition(reachable, [&](const auto& each) { return each.first == op.node; });
  for (const auto& [node, address] : reachable) {
    if (is_up(live.world, setting.spec.name, node)) {
      const Mark& mark = live.world.machines.at(our_machine_key(live.world, node, setting)).mark;
      const bool is_on_own_switch = !mark.own_mac.empty() && address == mark.node_address;
      return setting.credentials.write_kubeconfig(setting.spec.name,
                                                  is_on_own_switch ? virtual_address(mark.node_subnet) : address);
    }
  }
  return failure(ErrorKind::unreachable, fmt::format("no control plane of {} has an address yet", op.target));
}

/// In the simulated world no image is ever missing.
Status effect(LiveWorld&, const PullImages&, const Setting&) { return {}; }

Status effect(LiveWorld& live, const StopImageCache& op, const Setting& setting) {
  auto key = reached(live.world, op.target, setting);
  if (!key) {
    return tl::unexpected(key.error());
  }
  const std::string disk = live.world.machines.at(*key).disk;
  if (live.world.disks.contains(disk)) {
    change_disk(live, disk).installed.config.erase(image_cache_switch);
  }
  settle_machine(live, *key);
  return {};
}

Status effect(LiveWorld& live, const RestartKubelet& op, const Setting& setting) {
  auto key = reached(live.world, op.target, setting);
  if (!key) {
    return tl::unexpected(key.error());
  }
  Guest& guest = change_machine(live, *key).guest;
  guest.registered = false;
  guest.register_at = 0;
  settle_machine(live, *key);
  return {};
}

}  // namespace tbx::sim

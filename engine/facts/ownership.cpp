#include "engine/facts/ownership.h"

#include <algorithm>
#include <charconv>
#include <tuple>

#include "specs/base/find_sorted.h"

namespace tbx {

namespace {

auto named(const std::vector<Machine>& machines, std::string_view name) {
  auto less = [](const auto& left, const auto& right) {
    auto key = [](const auto& value) -> std::string_view {
      if constexpr (std::is_convertible_v<decltype(value), std::string_view>) {
        return value;
      } else {
        return value.name;
      }
    };
    return key(left) < key(right);
  };
  return std::equal_range(machines.begin(), machines.end(), name, less);
}

/// Of a node that tbx named: `<cluster>-cp-NN`, `<cluster>-<pool>-NN`. A pool of workers may be called cp-x.
NodePlace place_in_name(std::string_view cluster, std::string_view node) {
  const std::size_t begin = cluster.size() + 1;
  const std::size_t end = node.rfind('-');
  const bool is_named_by_tbx = end != std::string_view::npos && end > begin && end + 1 < node.size() &&
                               node.starts_with(cluster) && node[cluster.size()] == '-' &&
                               node.find_first_not_of("0123456789", end + 1) == std::string_view::npos;
  if (!is_named_by_tbx) return {};
  const std::string_view pool = node.substr(begin, end - begin);
  return pool == "cp" ? NodePlace{Role::control_plane, "control-plane"} : NodePlace{Role::worker, std::string(pool)};
}

/// Of the node's VM, whatever that is called now; where it has none, of its disk. Empty where neither is ours.
const Mark& mark_of(const Ownership& ours, std::string_view node) {
  static const Mark none;
  const Machine* machine = ours.machine(node);
  if (machine == nullptr) machine = ours.renamed(node);
  if (machine != nullptr) return machine->mark;
  const Disk* disk = ours.disk(node);
  return disk != nullptr && ours.is_ours(*disk) ? disk->mark : none;
}

/// "<cluster>-<pool>-" of a node's name.
std::string_view pool_prefix(std::string_view node) { return node.substr(0, node.rfind('-') + 1); }

}  // namespace

bool is_ours(const Mark& mark, const ClusterSpec& wanted, const CredentialState& credentials) {
  if (mark.cluster.empty() || mark.cluster != wanted.name) {
    return false;
  }
  return credentials.cluster_id.empty() || credentials.cluster_id == mark.cluster_id;
}

Ownership::Ownership(const ClusterSpec& wanted, const Observed& found, Lookups how) : wanted_(wanted), found_(found) {
  if (how == Lookups::once) {
    return;
  }
  for (const Machine& machine : found.host.machines) {
    our_machines_.push_back(tbx::is_ours(machine.mark, wanted, found.credentials));
    index_.emplace(machine.mac, &machine);
    index_.emplace(machine.bios_guid, &machine);
    index_.emplace(machine.mark.node, &machine);
  }
  for (const Disk& disk : found.host.disks) {
    our_disks_.push_back(tbx::is_ours(disk.mark, wanted, found.credentials));
  }
}

bool Ownership::is_ours(const Machine& machine) const {
  return our_machines_.empty() ? tbx::is_ours(machine.mark, wanted_, found_.credentials)
                               : our_machines_[static_cast<std::size_t>(&machine - found_.host.machines.data())];
}

bool Ownership::is_ours(const Disk& disk) const {
  return our_disks_.empty() ? tbx::is_ours(disk.mark, wanted_, found_.credentials)
                            : our_disks_[static_cast<std::size_t>(&disk - found_.host.disks.data())];
}

const Machine* Ownership::machine(std::string_view node) const {
  auto [first, last] = named(found_.host.machines, node);
  auto place = std::find_if(first, last, [&](const Machine& machine) { return is_ours(machine); });
  return place == last ? nullptr : &*place;
}

const Machine* Ownership::copy_of(std::string_view node) const {
  const Machine* ours = machine(node);
  auto [first, last] = named(found_.host.machines, node);
  auto place = std::find_if(first, last, [&](const Machine& machine) { return &machine != ours && is_ours(machine); });
  return place == last ? nullptr : &*place;
}

const Machine* Ownership::foreign(std::string_view node) const {
  auto [first, last] = named(found_.host.machines, node);
  auto place = std::find_if(first, last, [&](const Machine& machine) { return !is_ours(machine); });
  return place == last ? nullptr : &*place;
}

const Machine* Ownership::renamed(std::string_view node) const {
  auto is_it = [&](const Machine& machine) {
    return machine.mark.node == node && machine.name != node && is_ours(machine);
  };
  if (index_.empty()) {
    auto place = std::ranges::find_if(found_.host.machines, is_it);
    return place == found_.host.machines.end() ? nullptr : &*place;
  }
  auto [first, last] = index_.equal_range(node);
  auto place = std::find_if(first, last, [&](const auto& entry) { return is_it(*entry.second); });
  return place == last ? nullptr : place->second;
}

const Disk* Ownership::disk(std::string_view node) const {
  auto disks = std::ranges::equal_range(found_.host.disks, node, {},
                                        [](const Disk& disk) { return std::string_view(disk.node); });
  auto ours = std::ranges::find_if(disks, [&](const Disk& disk) { return is_ours(disk); });
  if (ours != disks.end()) {
    return &*ours;
  }
  return disks.empty() ? nullptr : &disks.front();
}

std::vector<const Machine*> Ownership::known_by(std::string_view mac_or_guid) const {
  std::vector<const Machine*> machines;
  if (!index_.empty()) {
    for (auto [place, end] = index_.equal_range(mac_or_guid); place != end; ++place) {
      machines.push_back(place->second);
    }
    return machines;
  }
  for (const Machine& machine : found_.host.machines) {
    if (machine.mac == mac_or_guid || machine.bios_guid == mac_or_guid) {
      machines.push_back(&machine);
    }
  }
  return machines;
}

const Machine* our_machine(const Observed& found, const ClusterSpec& wanted, std::string_view node) {
  return Ownership(wanted, found).machine(node);
}

const Machine* machine_by_id(const HostState& host, std::string_view machine_id, std::string_view likely_name) {
  auto [first, last] = named(host.machines, likely_name);
  auto near = std::find_if(first, last, [&](const Machine& machine) { return machine.id == machine_id; });
  if (near != last || machine_id.empty()) {
    return near == last ? nullptr : &*near;
  }
  auto place = std::ranges::find(host.machines, machine_id, &Machine::id);
  return place == host.machines.end() ? nullptr : &*place;
}

const Disk* disk_at(const HostState& host, std::string_view path, std::string_view node) {
  auto near =
      std::ranges::equal_range(host.disks, node, {}, [](const Disk& disk) { return std::string_view(disk.node); });
  if (auto place = std::ranges::find(near, path, &Disk::path); place != near.end()) {
    return &*place;
  }
  auto place = std::ranges::find(host.disks, path, &Disk::path);
  return place == host.disks.end() ? nullptr : &*place;
}

const Disk* disk_of(const Observed& found, const ClusterSpec& wanted, std::string_view node) {
  return Ownership(wanted, found).disk(node);
}

const KubernetesNode* kubernetes_node(const KubernetesState& kubernetes, std::string_view name) {
  return find_sorted(kubernetes.nodes, &KubernetesNode::name, name);
}

const Release* release_named(const HelmState& helm, std::string_view name) {
  return find_sorted(helm.releases, &Release::name, name);
}

const NodeSpec* wanted_node(const ClusterSpec& wanted, std::string_view name) {
  const std::string_view prefix = pool_prefix(name);
  const std::string_view digits = name.substr(prefix.size());
  int number = 0;
  if (std::from_chars(digits.data(), digits.data() + digits.size(), number).ec != std::errc{}) {
    return nullptr;
  }
  // Nodes stand by role, pool and number, and of these the loader makes their names.
  const auto wish = std::tuple(place_in_name(wanted.name, name).role, prefix, number);
  auto place = std::ranges::partition_point(wanted.nodes, [&](const NodeSpec& node) {
    return std::tuple(node.role, pool_prefix(node.name), node.number) < wish;
  });
  return place != wanted.nodes.end() && place->name == name ? &*place : nullptr;
}

const AddonSpec* wanted_addon(const ClusterSpec& wanted, std::string_view name) {
  return find_sorted(wanted.addons, &AddonSpec::name, name);
}

const TalosNode* talos_node(const Observed& found, std::string_view name) {
  auto place = found.talos.find(std::string(name));
  return place == found.talos.end() ? nullptr : &place->second;
}

NodePlace place_of(const ClusterSpec& wanted, std::string_view node, const Mark& mark) {
  if (mark.node == node && mark.role != RoleMark::none) {
    return {mark.role == RoleMark::control_plane ? Role::control_plane : Role::worker, mark.pool};
  }
  const NodeSpec* spec = wanted_node(wanted, node);
  return spec != nullptr ? NodePlace{spec->role, spec->pool} : place_in_name(wanted.name, node);
}

NodePlace place_of(const Ownership& ours, std::string_view node) {
  return place_of(ours.wanted(), node, mark_of(ours, node));
}

bool is_control_plane(const ClusterSpec& wanted, const Machine& machine) {
  return place_of(wanted, machine.name, machine.mark).role == Role::control_plane;
}

bool is_control_plane(const ClusterSpec& wanted, const Disk& disk) {
  return place_of(wanted, disk.node, disk.mark).role == Role::control_plane;
}

bool is_control_plane(const Ownership& ours, std::string_view node) {
  return place_of(ours, node).role == Role::control_plane;
}

void add_place(Mark& mark, const ClusterSpec& wanted) {
  const NodePlace place = place_of(wanted, mark.node, mark);
  if (place.pool.empty()) return;
  mark.role = place.role == Role::control_plane ? RoleMark::control_plane : RoleMark::worker;
  mark.pool = place.pool;
}

bool is_protected(const ClusterSpec& wanted, std::string_view node, const Mark& mark) {
  if (wanted.is_protected || std::ranges::binary_search(wanted.protected_nodes, node)) {
    return true;
  }
  // A pool's protection holds for its nodes that the file no longer counts, too.
  const NodePlace place = place_of(wanted, node, mark);
  const auto first = std::ranges::partition_point(wanted.nodes, [&](const NodeSpec& each) {
    return std::tie(each.role, each.pool) < std::tie(place.role, place.pool);
  });
  if (first != wanted.nodes.end() && first->role == place.role && first->pool == place.pool) {
    return first->is_protected;
  }
  return std::ranges::binary_search(wanted.protected_empty_pools, place.pool);
}

bool is_protected(const Ownership& ours, std::string_view node) {
  const Mark& mark = mark_of(ours, node);
  return mark.is_protected || is_protected(ours.wanted(), node, mark);
}

bool is_on_host(const Ownership& ours) {
  const HostState& host = ours.found().host;
  const auto is_ours = [&](const auto& each) { return ours.is_ours(each); };
  return std::ranges::any_of(host.machines, is_ours) || std::ranges::any_of(host.disks, is_ours);
}

bool is_asleep(const Ownership& ours) {
  return std::ranges::any_of(ours.found().host.machines,
                             [&](const Machine& machine) { return machine.mark.is_asleep && ours.is_ours(machine); });
}

}  // namespace tbx

// Secrets, image, disks and machines: everything until the VM runs.
#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/open_versions.h"
#include "engine/facts/ownership.h"
#include "engine/stages/plan_images.h"
#include "engine/stages/planning.h"
#include "specs/disk_encryption.h"

namespace tbx {

namespace {

/// The mark gets the VM's GUID as the last step of its creation.
bool is_half_made(const Machine& machine) { return machine.mark.bios_guid.empty(); }

Mark new_mark(const Planning& planning, const NodePlan& node, std::string image) {
  const NodeAddress& own = planning.network.nodes.at(node.spec->name);
  return {planning.wanted.name,
          planning.found.credentials.cluster_id,
          node.spec->name,
          own.mac,
          "",
          own.address,
          planning.network.subnet,
          planning.was_bootstrapped ? BootstrapMark::bootstrapped : BootstrapMark::none,
          std::move(image),
          is_protected(planning.wanted, node.spec->name),
          "",
          false,
          RoleMark::none,
          "",
          own.own_mac,
          own.host_name};
}

/// Whether a disk is deleted and made again. A disk with data is kept: etcd's, or volumes of pods on a worker.
bool is_stale(const Planning& planning, const NodePlan& node) {
  // A VM that was only partly created is completed with the disk that it already has.
  if (node.machine != nullptr && is_half_made(*node.machine) && !node.disk->attached_to.empty() &&
      !is_ruin(*node.disk)) {
    return false;
  }
  if (node.is_replaced || node.gives_up_data || (is_fresh_copy(*node.disk) && !copies_disk_images(planning))) {
    return true;
  }
  if (!node.disk->was_booted) {
    return node.disk->size_gib != node.spec->disk_gib;
  }
  // The encryption key was made from the UUID of the deleted VM, so nobody can read the volumes any more.
  return node.spec->role == Role::worker && encrypts_by_node_id(*node.spec);
}

bool keeps_disk(const Planning& planning, const NodePlan& node) {
  return node.disk != nullptr && planning.ours.is_ours(*node.disk) && !is_stale(planning, node);
}

/// The image that the node's disk is a copy of, or will be; empty: none.
std::string disk_image_of(const Planning& planning, const Foundation& base, const NodePlan& node) {
  if (node.disk != nullptr && keeps_disk(planning, node)) {
    return node.disk->mark.image;
  }
  return copies_disk_images(planning) ? disk_image_name(planning, base) : "";
}

Step disk_step(const Planning& planning, Foundation& base, const Membership& membership, const NodePlan& node,
               Step after) {
  const std::string& name = node.spec->name;
  Step removed = after;
  if (node.disk != nullptr && planning.ours.is_ours(*node.disk)) {
    if (!is_stale(planning, node)) {
      return after;
    }
    std::string reason = node.is_replaced ? fmt::format("{} will be replaced", name)
                         : is_ruin(*node.disk)
                             ? fmt::format("the disk of {} was only partly created", name)
                             : fmt::format("the VM of this disk is gone, and {} gets a new disk", name);
    removed = planning.builder.add(
        {DeleteDisk{name, node.disk->path, node.is_replaced || is_ruin(*node.disk)},
         std::move(reason),
         Impact::data_loss,
         {{"disk", node.is_replaced ? Value(Existence::present) : Value("orphaned"), Existence::absent}},
         &membership.now},
        {after, base.secrets});
  }
  const std::string image = disk_image_of(planning, base, node);
  const bool is_needed = !image.empty() && !planning.builder.waits_for_refused(removed);
  const Step fetched = is_needed ? image_step(planning, base, image) : Step{};
  return planning.builder.add({CreateDisk{name, node.spec->disk_gib, new_mark(planning, node, image)},
                               fmt::format("the disk of {} does not exist", name),
                               Impact::none,
                               {{"disk", Existence::absent, fmt::format("{}Gi", node.spec->disk_gib)}}},
                              {removed, base.secrets, fetched, planning.own_switch});
}

/// The refusal that keeps the node's machine from being created, asked before anything is deleted. None: nothing does.
Step obstacle_to(const Planning& planning, const Foundation& base, const NodePlan& node) {
  if (base.no_new_nodes.exists()) {
    return base.no_new_nodes;
  }
  CreateMachine machine = creation_of(planning, base, node);
  auto refusal = planning.builder.why_refused(machine);
  if (!refusal) {
    return {};
  }
  return planning.builder.refuse(std::move(machine), std::move(*refusal));
}

/// Plans a node's VM from nothing, or around an existing disk, until it runs.
void create(const Planning& planning, Foundation& base, const Membership& membership, NodePlan& node, Step after) {
  const std::string& name = node.spec->name;
  Step obstacle = obstacle_to(planning, base, node);
  after = obstacle.exists() ? obstacle : after;
  node.boot = keeps_disk(planning, node) && node.disk->was_booted ? Boot::restarts : Boot::blank;
  if (node.boot == Boot::blank && node.spec->role == Role::control_plane && membership.quorum_lost.exists()) {
    after = membership.quorum_lost;
  }
  if (node.kubernetes != nullptr && node.machine == nullptr && node.boot == Boot::blank) {
    after = planning.builder.add({DeleteNode{name, node.kubernetes->system_uuid},
                                  fmt::format("the VM of Node {} is gone", name),
                                  Impact::none,
                                  {{"node", "stale", Existence::absent}}},
                                 {after});
  }
  // If the old VM has no disk, the new disk comes first: the VM's mark may be the last record of etcd's bootstrap.
  const bool is_disk_first = node.machine != nullptr && node.disk == nullptr;
  Step disk = disk_step(planning, base, membership, node, is_disk_first ? Step{} : after);
  if (is_disk_first) planning.builder.order(disk, after);
  node.unmakeable = obstacle.exists() ? obstacle : planning.builder.is_refused(disk) ? disk : Step{};
  node.machine_made = obstacle;
  if (!obstacle.exists() || base.no_new_nodes.exists()) {
    std::string reason = node.machine == nullptr       ? fmt::format("VM {} does not exist", name)
                         : is_half_made(*node.machine) ? fmt::format("VM {} was only partly created", name)
                                                       : fmt::format("VM {} is replaced", name);
    CreateMachine creation = creation_of(planning, base, node);
    const Step fetched = creation.image.empty() ? Step{} : image_step(planning, base, creation.image);
    node.is_fresh_copy = creation.image.empty() && node.boot == Boot::blank;
    node.has_image_cache = !creation.image_cache.empty();
    node.machine_made = planning.builder.add(
        {std::move(creation), std::move(reason), Impact::none, {{"machine", Existence::absent, Existence::present}}},
        {disk, is_disk_first ? after : Step{}, fetched, base.secrets, planning.own_switch});
  }
  node.running = planning.builder.add({StartMachine{name, ""}, fmt::format("VM {} is new", name)}, {node.machine_made});
}

/// Whether the VM's own disk is gone. A disk in the folder may be the replacement that an interrupted apply has made.
bool lacks_disk(const NodePlan& node) { return node.disk == nullptr || is_for_next_machine(*node.disk, *node.machine); }

/// Deletes a node's machine and disk, and creates them again. Nothing is deleted if a rule refuses the new machine.
void make_anew(const Planning& planning, Foundation& base, Membership& membership, NodePlan& node,
               const std::string& reason) {
  bool has_nothing = lacks_disk(node);
  auto removed = obstacle_to(planning, base, node).exists()
                     ? std::nullopt
                     : plan_machine_removal(planning, membership, *node.machine, {reason, node.is_replaced});
  if (removed) {
    create(planning, base, membership, node, removed->deleted);
    node.disturbed = removed->begin;
    node.left = removed->is_sick ? removed->left : Step{};
  } else if (has_nothing) {
    node.boot = Boot::never;
  }
}

/// A first apply starts only if no part of the new cluster is refused. Else it would leave half a cluster behind.
void begin_whole_or_not(const Planning& planning, const Foundation& base, const Nodes& nodes,
                        const std::vector<Step>& refusals) {
  const auto hold_up = [&](Step refusal) {
    planning.builder.order(refusal, base.secrets);
    for (const auto& [name, fetched] : base.images) planning.builder.order(refusal, fetched);
  };
  if (base.secrets.exists()) {
    std::ranges::for_each(refusals, hold_up);
    std::ranges::for_each(nodes, hold_up, &NodePlan::unmakeable);
  }
}

/// Whether the releases that a new node must install are not known yet.
bool must_wait_for_releases(const Planning& planning, const NodePlan& node) {
  const bool has_data = node.disk != nullptr && node.disk->was_booted;
  const std::string why = has_data ? "" : why_releases_are_unknown(planning.ours);
  if (!why.empty()) {
    planning.builder.unknown(System::talos, why);
  }
  return !why.empty();
}

}  // namespace

CreateMachine creation_of(const Planning& planning, const Foundation& base, const NodePlan& node) {
  const std::string disk_image = disk_image_of(planning, base, node);
  const bool has_config = keeps_disk(planning, node) && node.disk->was_booted;
  // A user's own image cache shows in the patches.
  const bool has_own_cache = std::ranges::any_of(
      node.spec->patches, [](const std::string& patch) { return patch.find("imageCache") != std::string::npos; });
  Mark mark = new_mark(planning, node, disk_image);
  if (keeps_disk(planning, node)) mark.adopted_disk = node.disk->mark.adopted_disk;
  return {node.spec->name,
          node.spec->cpu_count,
          node.spec->memory_mib,
          planning.wanted.hyperv.switch_name,
          disk_image.empty() ? iso_name(planning, base) : "",
          std::move(mark),
          disk_image.empty() || has_config || has_own_cache ? "" : base.image_cache,
          !planning.network.has_own_switch};
}

bool may_be_stopped(const Planning& planning, const Nodes& nodes, const NodePlan& node) {
  auto is_control_plane = [](const NodePlan& other) { return other.spec->role == Role::control_plane; };
  bool is_only_one = is_control_plane(node) && std::ranges::count_if(nodes, is_control_plane) == 1;
  bool may_be_asked = planning.kubernetes_known() || is_only_one;
  return node.machine->power == Power::off || (may_be_asked && planning.talos_known());
}

Step plan_secrets(const Planning& planning) {
  if (planning.found.credentials.secrets == Presence::present) {
    return {};
  }
  const std::string& cluster = planning.wanted.name;
  return planning.builder.add({GenerateSecrets{cluster},
                               fmt::format("cluster {} has no Talos secrets (secrets.yaml) yet", cluster),
                               Impact::none,
                               {{"secrets", Existence::absent, Existence::present}}});
}

void plan_machines(const Planning& planning, Foundation& base, Membership& membership, Nodes& nodes) {
  std::vector<Step> refusals;
  for (const Refusal& refusal : planning.network.refusals) {
    refusals.push_back(planning.builder.refuse(AwaitAddress{planning.wanted.name}, refusal));
  }
  if (planning.builder.is_refused(planning.own_switch)) refusals.push_back(planning.own_switch);
  for (NodePlan& node : nodes) {
    bool is_ruined = node.disk != nullptr && is_ruin(*node.disk) && planning.ours.is_ours(*node.disk);
    bool is_gone_on_with = node.machine != nullptr && is_half_made(*node.machine) && node.disk != nullptr;
    if (node.machine == nullptr && must_wait_for_releases(planning, node)) {
      node.boot = Boot::never;
    } else if (node.machine == nullptr || (is_gone_on_with && (!is_ruined || node.disk->attached_to.empty()))) {
      create(planning, base, membership, node, member_removal_of(membership, node.spec->name));
    } else if ((lacks_disk(node) || node.is_replaced) && !may_be_stopped(planning, nodes, node)) {
      continue;
    } else if (lacks_disk(node)) {
      make_anew(planning, base, membership, node, fmt::format("the disk of {} is gone", node.spec->name));
    } else if (is_ruined && node.machine->power == Power::off) {
      make_anew(planning, base, membership, node,
                fmt::format("the disk of {} was only partly created", node.spec->name));
    } else if (node.is_replaced) {
      make_anew(planning, base, membership, node, fmt::format("{} will be replaced", node.spec->name));
    } else if (is_to_change_to_iso(planning, node)) {
      change_to_iso(planning, base, node);
    } else {
      node.is_fresh_copy = is_fresh_copy(*node.disk);
      bring_into_shape(planning, membership, nodes, node);
    }
  }
  begin_whole_or_not(planning, base, nodes, refusals);
}

}  // namespace tbx

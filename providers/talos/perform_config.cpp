// Applies machine configs.
#include <algorithm>

#include <fmt/format.h>

#include "engine/configs/config_changes.h"
#include "engine/facts/ownership.h"
#include "providers/talos/parse/parse_machine_config.h"
#include "providers/talos/perform.h"
#include "specs/load/load.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

std::string without_v(const std::string& version) { return version.starts_with('v') ? version.substr(1) : version; }

/// Talos 1.14 and its talosctl have no mode that restarts the node. tbx stages such a config for the next boot, and
/// then asks for the restart. Source: siderolabs/talos v1.14.0, CHANGELOG.md, "Apply Configuration Modes".
const char* mode_name(ConfigMode mode) { return mode == ConfigMode::at_once ? "no-reboot" : "staged"; }

/// What a node's config was generated from.
Result<ConfigBase> running_base(const TalosWork& work, const NodeReach& reach) {
  auto output = ask(work, reach, {"get", "machineconfig", "v1alpha1", "-o", "json"});
  if (!output) {
    return tl::unexpected(output.error().error);
  }
  return machine_config_text(*output, reach.node)
      .and_then([](const std::string& text) { return parse_machine_config(text); })
      .map(base_of);
}

/// The virtual IP address. Without node addresses, a control plane gets the endpoint of those that run, though nobody
/// may have that address any more: it names who issues the tokens of service accounts, and API servers with another one
/// refuse them. All else gets the present address of the first control plane.
/// Source: siderolabs/talos v1.12.4, internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go.
Result<std::string> endpoint_of(const TalosWork& work, const NodeNetwork& network, Role role) {
  if (!network.vip.empty()) {
    return fmt::format("https://{}:6443", network.vip);
  }
  const std::vector<NodeReach> serving = role == Role::control_plane ? serving_members(work) : std::vector<NodeReach>();
  if (!serving.empty()) {
    return running_base(work, serving.front()).map([](const ConfigBase& base) { return base.endpoint; });
  }
  for (const NodeSpec& node : work.context.spec.nodes) {
    const Machine* machine = our_machine(work.context.found, work.context.spec, node.name);
    if (node.role == Role::control_plane && machine != nullptr && !machine->dhcp_address.empty()) {
      return fmt::format("https://{}:6443", machine->dhcp_address);
    }
  }
  return failure(ErrorKind::unreachable,
                 "no control plane has an IP address yet, and the other nodes need that address to join the cluster");
}

Result<ConfigBase> base_of_new(const TalosWork& work, const ApplyConfig& op, const NodeSpec& node,
                               const NodeNetwork& network) {
  return endpoint_of(work, network, node.role).map([&](std::string endpoint) {
    const ClusterSpec& spec = work.context.spec;
    const std::string& talos = op.talos_version.empty() ? spec.talos_version : op.talos_version;
    const std::string& kubernetes =
        op.kubernetes_version.empty() ? default_kubernetes_version(talos) : op.kubernetes_version;
    ConfigBase base;
    base.role = node.role;
    base.endpoint = std::move(endpoint);
    base.kubernetes_version = without_v(kubernetes);
    base.install_image = installer_image(spec, talos);
    base.contract = contract_for(talos);
    return base;
  });
}

/// The generator gets the same input as before, so that only what the spec asks for changes.
Result<ConfigBase> base_of_running(const TalosWork& work, const ApplyConfig& op, const NodeReach& reach) {
  return running_base(work, reach).map([&](ConfigBase base) {
    const auto image = op.config.find("machine.install.image");
    if (const auto text = image == op.config.end() ? nlohmann::json() : nlohmann::json::parse(image->second);
        text.is_string()) {
      base.install_image = text.get<std::string>();
    }
    return base;
  });
}

Result<std::string> make_config(const TalosWork& work, const ApplyConfig& op, const NodeReach& reach, bool is_new) {
  const ClusterSpec& spec = work.context.spec;
  const NodeSpec* node = wanted_node(spec, op.target);
  if (node == nullptr) {
    return failure(ErrorKind::rejected, fmt::format("{} is not in the file any more", op.target));
  }
  const NodeNetwork network = lay_out_node_network(spec, work.context.found);
  auto base = is_new ? base_of_new(work, op, *node, network) : base_of_running(work, op, reach);
  if (!base) {
    return tl::unexpected(base.error());
  }
  const ConfigFacts facts = config_facts(spec, work.context.found, network);
  std::vector<ConfigPatch> patches = patched_config(spec, *node, facts, base->contract).patches;
  // The plan knows, other than the file, that the node has a medium with images in its drive.
  if (const auto place = op.config.find(image_cache_switch); place != op.config.end() && place->second == "true") {
    patches.push_back({{{"machine", {{"features", {{"imageCache", {{"localEnabled", true}}}}}}}}});
  }
  return work.configs.make(spec.name, *base, patches, work.stop);
}

ToolCall apply_call(const TalosWork& work, const ApplyConfig& op, const NodeReach& reach, bool is_new,
                    const std::filesystem::path& file) {
  std::vector<std::string> arguments{"apply-config", "-f", text_from_path(file)};
  ToolCall call;
  if (is_new) {
    call = Talosctl::insecure(reach.host_address, arguments);
  } else {
    arguments.insert(arguments.end(), {"--mode", mode_name(op.mode)});
    call = work.talosctl.authenticated(target_of(reach), arguments);
  }
  call.effect = ToolEffect::changes;
  call.deadline_seconds = 90;
  return call;
}

/// Pods and leadership have already moved. If the answer is lost, the boot ID shows whether the node restarted. kexec
/// is avoided, although the running config may still allow it: see patched_config().
Status restart(const TalosWork& work, const NodeReach& reach, const std::string& before) {
  auto begun = change(work, reach, {"reboot", "--mode", "powercycle", "--wait=false"});
  if (!begun && begun.error().trouble != TalosTrouble::lost) {
    return tl::unexpected(begun.error().error);
  }
  return wait_for_restart(work, reach.node, before);
}

/// Talos' name for the volume of the medium. Source: siderolabs/talos,
/// internal/app/machined/pkg/controllers/cri/image_cache_config.go.
constexpr const char* medium_volume = "IMAGECACHE-ISO";

Waiting medium_unmounted(const TalosWork& work, const NodeReach& reach) {
  const auto output = ask(work, reach, {"get", "MountStatuses.block.talos.dev", "-o", "json"});
  const auto mounts = output ? parse_resources(*output) : tl::unexpected(output.error().error);
  const bool is_out = mounts && std::ranges::find(*mounts, medium_volume, &TalosResource::id) == mounts->end();
  return is_out ? it_is_so() : not_yet("Talos is still unmounting the image cache");
}

}  // namespace

Status perform(const TalosWork& work, const ApplyConfig& op) {
  auto reach = machine_reach(work, op.target);
  if (!reach) {
    return tl::unexpected(reach.error());
  }
  const TalosNode* talos = talos_node(work.context.found, op.target);
  if (talos == nullptr || talos->presence != Presence::present || talos->stage == TalosStage::unreachable) {
    return failure(ErrorKind::unreachable, fmt::format("Talos on {} does not answer", op.target),
                   talos == nullptr ? "" : talos->reason);
  }
  const bool is_new = talos->stage == TalosStage::maintenance;
  // In this mode Talos restarts even if nothing changes.
  const NodeSpec* node = wanted_node(work.context.spec, op.target);
  if (!is_new && op.mode == ConfigMode::reboot && node != nullptr &&
      config_changes(node->role, talos->config, op.config).empty()) {
    return {};
  }
  auto config = make_config(work, op, *reach, is_new);
  if (!config) {
    return tl::unexpected(config.error());
  }
  auto folder = PrivateWorkFolder::make(work.folder);
  auto file = folder ? folder->write("config.yaml", *config) : tl::unexpected(folder.error());
  if (!file) {
    return tl::unexpected(file.error());
  }
  const bool restarts = !is_new && op.mode == ConfigMode::reboot;
  auto before = restarts ? boot_id(work, *reach) : std::string();
  if (!before) {
    return tl::unexpected(before.error());
  }
  auto applied = work.talosctl.ask(apply_call(work, op, *reach, is_new, *file), work.stop);
  if (!applied) {
    return tl::unexpected(applied.error().error);
  }
  return restarts ? restart(work, *reach, *before) : Status{};
}

/// Changes nothing else in the running config, even if the file differs: a rule may have refused those changes. The
/// medium is ejected next, and Talos unmounts it shortly after the patch.
Status perform(const TalosWork& work, const StopImageCache& op) {
  const auto reach = machine_reach(work, op.target);
  if (!reach) {
    return tl::unexpected(reach.error());
  }
  const auto patched = change(work, *reach,
                              {"patch", "machineconfig", "--mode", mode_name(ConfigMode::at_once), "--patch",
                               "{machine: {features: {imageCache: {$patch: delete}}}}"});
  if (!patched) {
    return tl::unexpected(patched.error().error);
  }
  return wait_for_node(work, op.target, [&](const NodeReach& now) { return medium_unmounted(work, now); });
}

}  // namespace tbx

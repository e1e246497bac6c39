// Waits until Talos is up, upgrades it, and restarts kubelets.
#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "providers/talos/node_answer.h"
#include "providers/talos/parse/parse_node.h"
#include "providers/talos/perform.h"
#include "providers/talos/tool/client_version.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

/// Whether the API can be used while Talos still boots: time and network are ready, and only etcd is missing on a
/// control plane. etcd does not need "connectivity", Talos' word for a way to the internet, which a private switch may
/// lack. Source: Talos 1.11 to 1.14, internal/app/machined/pkg/system/services/etcd.go, Condition.
bool serves_while_it_boots(const MachineStatus& status) {
  return std::ranges::none_of(status.unmet_conditions, [](const std::string& condition) {
    return condition.starts_with("time") ||
           (condition.starts_with("network") && condition != "network: waiting on: connectivity");
  });
}

Waiting stage_of(const NodeAnswer& answer) {
  auto status = answer.resources.empty() ? nullptr : &answer.resources.front();
  auto parsed =
      status == nullptr ? Result<MachineStatus>(failure(ErrorKind::unreachable, "")) : parse_machine_status(*status);
  if (answer.state.kind == NodeStateKind::maintenance) {
    return not_yet("Talos is in maintenance mode, and waits for its machine config");
  }
  if (answer.state.kind == NodeStateKind::foreign) {
    return never(
        {ErrorKind::rejected,
         answer.reach.node + " rejects this cluster's credentials: restore the cluster's original secrets.yaml",
         answer.state.reason});
  }
  if (!parsed) {
    bool answers = answer.reach.port == PortAnswer::open;
    return not_yet(answers ? "the port is open, but Talos is not ready yet" : "Talos does not answer yet");
  }
  if (parsed->stage == TalosStage::running ||
      (parsed->stage == TalosStage::booting && answer.reach.is_control_plane && serves_while_it_boots(*parsed))) {
    return it_is_so();
  }
  switch (parsed->stage) {
    case TalosStage::installing:
      return not_yet("Talos is installing to disk");
    case TalosStage::booting:
      return not_yet("Talos is booting, services are starting");
    case TalosStage::upgrading:
      return not_yet("Talos is upgrading");
    default:
      return not_yet("Talos is shutting down or restarting");
  }
}

/// A machine leaves maintenance mode once, with its config. If it returns there, it could not install Talos, has lost
/// the config, and waits for it again.
class Installation {
 public:
  bool has_failed(const NodeAnswer& now) {
    const bool waits = now.state.kind == NodeStateKind::maintenance;
    has_begun_ = has_begun_ || now.state.kind == NodeStateKind::configured || now.reach.port == PortAnswer::closed;
    return waits && has_begun_;
  }

 private:
  bool has_begun_ = false;
};

Result<std::string> version_of(const TalosWork& work, const NodeReach& reach) {
  auto output = ask(work, reach, {"get", "version", "-o", "json"});
  if (!output) {
    return tl::unexpected(output.error().error);
  }
  auto resources = parse_resources(*output);
  if (!resources) {
    return tl::unexpected(resources.error());
  }
  return resources->empty() ? failure(ErrorKind::malformed_answer, reach.node + " did not report its version")
                            : parse_version_resource(resources->front());
}

Waiting running_release(const TalosWork& work, const NodeReach& reach, const std::string& wanted) {
  auto version = version_of(work, reach);
  if (!version) {
    return not_yet(version.error().message);
  }
  return *version == wanted ? it_is_so() : not_yet(fmt::format("the node still runs Talos {}", *version));
}

std::vector<std::string> upgrade_arguments(const UpgradeTalos& op, const ClientVersion& client) {
  std::vector<std::string> arguments{"upgrade", "--image", op.image, "--reboot-mode", "powercycle", "--wait=false"};
  // tbx has already drained the node. talosctl before 1.13 does not know the flag, and the server drains.
  if (client.minor >= 13) {
    arguments.emplace_back("--drain=false");
  }
  return arguments;
}

/// From 1.13 on talosctl itself pulls the image, installs it, and then asks for the restart: without talosctl the
/// upgrade stops. Source: Talos 1.13 and 1.14, cmd/talosctl/cmd/talos/upgrade.go.
bool needs_talosctl_to_the_end(const ClientVersion& client, const std::string& running) {
  return client.minor >= 13 && !is_older(running, "v1.13.0");
}

bool is_running(const TalosWork& work, const NodeReach& reach) {
  const auto output = ask(work, reach, {"get", "machinestatus", "-o", "json"});
  const auto resources = output ? parse_resources(*output) : tl::unexpected(output.error().error);
  const auto status =
      resources && !resources->empty() ? parse_machine_status(resources->front()) : failure(ErrorKind::unreachable, "");
  return status && status->stage == TalosStage::running;
}

/// The state at the beginning of an upgrade.
struct Begun {
  std::string boot;  ///< the boot ID before the upgrade
  /// The error of talosctl, if talosctl ended during an upgrade that can't finish without it.
  std::optional<Error> broke_off = {};
};

/// If the node restarts with the old release, Talos went back to it, because the new one did not start.
Waiting upgraded(const TalosWork& work, const UpgradeTalos& op, const NodeReach& reach, const Begun& begun) {
  if (reach.port != PortAnswer::open) {
    return not_yet("Talos is upgrading, or restarting with its new release");
  }
  auto boot = boot_id(work, reach);
  if (boot && *boot == begun.boot && begun.broke_off && is_running(work, reach)) {
    return never(
        {ErrorKind::outcome_unknown,
         fmt::format(
             "the upgrade of {} was interrupted before the node restarted, so tbx has to start the upgrade again",
             op.target),
         begun.broke_off->message});
  }
  if (!boot || *boot == begun.boot) {
    return not_yet("Talos is upgrading");
  }
  auto version = version_of(work, reach);
  if (!version) {
    return not_yet(version.error().message);
  }
  if (*version != op.version) {
    return never(rolled_back(
        fmt::format("{} restarted with Talos {} instead of {}: the new release did not start, so Talos went "
                    "back to the old one. Apply again, or choose another release",
                    op.target, *version, op.version),
        "To find the cause, see `talosctl dmesg` and the VM's console."));
  }
  return it_is_so();
}

bool runs_as_wanted(const TalosWork& work, const UpgradeTalos& op, const std::string& version) {
  const TalosNode* seen = talos_node(work.context.found, op.target);
  return version == op.version &&
         (work.context.spec.schematic.empty() || (seen != nullptr && seen->schematic == work.context.spec.schematic));
}

}  // namespace

Status perform(const TalosWork& work, const AwaitTalos& op) {
  Installation installation;
  return wait_for_node(work, op.target, [&](const NodeReach& reach) {
    std::vector<NodeAnswer> answers = ask_nodes(work.talosctl, {reach}, work.stop);
    if (installation.has_failed(answers.front())) {
      return never({ErrorKind::rejected,
                    fmt::format("{} could not install Talos, and is waiting for its machine config again", op.target),
                    "To find the cause, see the VM's console."});
    }
    Waiting stage = stage_of(answers.front());
    return stage.is_over && !stage.error && !op.version.empty() ? running_release(work, reach, op.version) : stage;
  });
}

Status perform(const TalosWork& work, const UpgradeTalos& op) {
  auto reach = machine_reach(work, op.target);
  if (!reach) {
    return tl::unexpected(reach.error());
  }
  auto version = version_of(work, *reach);
  if (!version) {
    return tl::unexpected(version.error());
  }
  if (runs_as_wanted(work, op, *version)) {
    return {};
  }
  auto client = client_version(work.talosctl);
  if (Status fits = client ? must_reach(*client, op.version) : tl::unexpected(client.error()); !fits) {
    return fits;
  }
  auto before = boot_id(work, *reach);
  if (!before) {
    return tl::unexpected(before.error());
  }
  // The image is pulled before the call returns.
  auto begun = change(work, *reach, upgrade_arguments(op, *client), 900);
  if (!begun && begun.error().trouble != TalosTrouble::lost) {
    return tl::unexpected(begun.error().error);
  }
  Begun upgrade{*before};
  if (!begun && needs_talosctl_to_the_end(*client, *version)) {
    upgrade.broke_off = begun.error().error;
  }
  return wait_for_node(work, op.target, [&](const NodeReach& now) { return upgraded(work, op, now, upgrade); });
}

Status perform(const TalosWork& work, const RestartKubelet& op) {
  auto reach = machine_reach(work, op.target);
  if (!reach) {
    return tl::unexpected(reach.error());
  }
  auto restarted = change(work, *reach, {"service", "kubelet", "restart"});
  return restarted ? Status{} : tl::unexpected(restarted.error().error);
}

}  // namespace tbx

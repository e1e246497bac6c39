#include "engine/views/status/status.h"

#include <algorithm>
#include <cctype>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/facts/ownership.h"
#include "engine/rules/bootstrap_rules.h"
#include "engine/views/status/overview.h"
#include "engine/views/status/status_machines.h"
#include "specs/base/described.h"
#include "specs/ip.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

std::string because(std::string_view reason) {
  return reason.empty() ? std::string("unknown") : fmt::format("unknown: {}", printable(reason));
}

std::string sentence(const std::string& reason) {
  std::string text = as_sentence(printable(reason));
  if (!text.empty()) text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text;
}

/// Windows gives the nodes new addresses whenever its Default Switch moves: nothing else explains that kubectl is
/// silent.
bool has_network_moved(const Observed& found) {
  const auto address = parse_ipv4_address(address_in(found.credentials.kubeconfig_server));
  const auto subnet = parse_ipv4_network(found.host.switch_subnet);
  const bool has_own_switch =
      std::ranges::any_of(found.host.machines, [](const Machine& machine) { return !machine.mark.own_mac.empty(); });
  return address && subnet && !has_own_switch && !contains(*subnet, *address);
}

class StatusText {
 public:
  StatusText(const ClusterSpec& wanted, const Observed& found, const Plan& plan, const StatusOptions& options)
      : wanted_(wanted), found_(found), plan_(plan), options_(options), style_(options.style) {}

  std::string render() {
    // This comes first: the cluster that is shown may belong to another folder.
    for (const Refused& each : plan_.refused) {
      if (std::holds_alternative<GenerateSecrets>(each.op)) append_wrapped(out_, "", sentence(each.reason), style_);
    }
    if (!out_.empty()) out_ += '\n';
    if (overview_.life == Life::absent) return render_beginning();
    if (plan_.is_of_sleeper()) return render_sleep();
    if (const std::string moved = moved_network_text(found_, options_); !moved.empty()) out_ += moved + '\n';
    append_cluster();
    append_machines(out_, overview_, found_, style_);
    out_ += '\n';
    append_wrapped(out_, heading("etcd") + "  ", found_etcd(), style_);
    append_addons();
    append_routes();
    append_credentials();
    append_advice();
    return std::move(out_);
  }

 private:
  std::string heading(std::string_view title) const { return painted(Ink::bold, title, style_); }

  std::string render_beginning() {
    append_wrapped(out_, heading(printable(wanted_.name)) + "  ", "does not exist yet", style_);
    const bool is_refused = !plan_.refused.empty();
    out_ += fmt::format("\n{}:\n  {}\n",
                        is_refused ? "A safety rule refuses to create this cluster. To see why" : "To create it",
                        command(is_refused ? "plan" : "apply"));
    return std::move(out_);
  }

  /// The other systems can't answer then.
  std::string render_sleep() {
    out_ += asleep_text(ours_, options_.arguments) + '\n';
    append_machines(out_, overview_, found_, style_);
    return std::move(out_);
  }

  std::string command(const char* name) const { return printable(fmt::format("tbx {} {}", name, options_.arguments)); }

  /// One cause often makes several systems unknown: its reason is shown only once.
  std::string unknown(const std::string& reason) {
    const bool was_told = !told_.empty() && reason.find(told_) != std::string::npos;
    if (told_.empty()) told_ = reason;
    return was_told ? "unknown" : because(reason);
  }

  /// The running release, with the one from the file if it differs.
  std::string talos_version() const {
    const std::string& version = overview_.talos_version;
    return printable(version == wanted_.talos_version
                         ? version
                         : fmt::format("{} ({} in the file)", version, wanted_.talos_version));
  }

  std::string found_version() {
    if (!overview_.kubernetes_version.empty()) return "Kubernetes " + printable(overview_.kubernetes_version);
    switch (found_.kubernetes.presence) {
      case Presence::unknown:
        return "Kubernetes " + unknown(found_.kubernetes.reason);
      case Presence::absent:
        return phase_ == EtcdPhase::lost ? "no Kubernetes any more" : "no Kubernetes yet";
      case Presence::present:
        break;
    }
    return "Kubernetes";
  }

  std::string found_etcd() {
    const bool is_unknown = found_.etcd.presence == Presence::unknown && phase_ != EtcdPhase::lost;
    return is_unknown ? unknown(found_.etcd.reason) : overview_.etcd.text;
  }

  void append_cluster() {
    const auto count_nodes = [this](auto&& is_counted) {
      return static_cast<std::size_t>(std::ranges::count_if(overview_.things, [&](const ThingOverview& thing) {
        return thing.kind == ThingKind::node && thing.is_wanted && is_counted(thing);
      }));
    };
    const std::size_t running = count_nodes([](const ThingOverview& node) { return node.is_running; });
    const std::size_t ready = count_nodes([](const ThingOverview& node) { return node.state == Readiness::ready; });
    const bool hidden = found_.host.presence == Presence::unknown;
    const std::string machines = hidden ? "VMs " + unknown(found_.host.reason)
                                        : fmt::format("{} of {} running", running, counted(wanted_.nodes.size(), "VM"));
    append_wrapped(
        out_, heading(printable(wanted_.name)) + "  ",
        fmt::format("Talos {}, {}, {}, {} Ready", talos_version(), found_version(), machines, counted(ready, "node")),
        style_);
  }

  /// The addons or the routes that the file names.
  std::vector<const ThingOverview*> wanted_things(ThingKind kind) const {
    std::vector<const ThingOverview*> things;
    for (const ThingOverview& thing : overview_.things) {
      if (thing.kind == kind && thing.is_wanted) things.push_back(&thing);
    }
    return things;
  }

  void append_state(const std::string& first, const ThingOverview& thing) {
    append_wrapped(out_, first, thing.label, style_, thing.is_well() ? Ink::green : Ink::red);
  }

  void append_addons() {
    if (wanted_.addons.empty()) return;
    out_ += '\n' + heading("Addons");
    out_ += found_.helm.presence == Presence::unknown ? "  " + unknown(found_.helm.reason) + "\n" : "\n";
    std::size_t name_width = 0;
    std::size_t version_width = 0;
    for (const AddonSpec& addon : wanted_.addons) {
      name_width = std::max(name_width, display_width(addon.name));
      version_width = std::max(version_width, display_width(addon.version));
    }
    for (const ThingOverview* addon : wanted_things(ThingKind::addon)) {
      const std::string version = padded(printable(addon->version), version_width);
      append_state(fmt::format("  {}  {}  ", padded(addon->name, name_width), version), *addon);
    }
  }

  void append_routes() {
    const std::vector<const ThingOverview*> routes = wanted_things(ThingKind::route);
    if (routes.empty()) return;
    out_ += '\n' + heading("Routes") + '\n';
    std::size_t width = 0;
    for (const ThingOverview* route : routes) width = std::max(width, printable(route->address).size());
    for (const ThingOverview* route : routes) {
      append_state(fmt::format("  {}  ", padded(printable(route->address), width)), *route);
    }
  }

  void append_credentials() {
    const CredentialState& state = found_.credentials;
    out_ += fmt::format("\n{}  secrets {}, talosconfig {}, kubeconfig {}\n", heading("Credentials"),
                        enum_name(state.secrets), enum_name(state.talosconfig), enum_name(state.kubeconfig));
  }

  void append_advice() {
    out_ += '\n';
    if (plan_.converged()) {
      out_ += "The cluster matches its file: nothing to do.\n";
      return;
    }
    std::string text =
        counted(plan_.actions.size(), "action is needed to match the file", "actions are needed to match the file");
    if (plan_.actions.empty()) text = "There are changes to apply, but all of them are blocked (tbx plan shows why)";
    if (!plan_.refused.empty()) text += fmt::format("; {} refused", plan_.refused.size());
    if (!plan_.complete()) text += "; not everything could be checked";
    append_wrapped(out_, "", text + ". To see the plan:", style_);
    out_ += fmt::format("  {}\n", command("plan"));
  }

  const ClusterSpec& wanted_;
  const Observed& found_;
  const Plan& plan_;
  const StatusOptions& options_;
  const TextStyle& style_;
  const Overview overview_ = overview_of(wanted_, found_, plan_);
  const Ownership ours_ = Ownership(wanted_, found_);
  const EtcdPhase phase_ = etcd_phase(ours_);
  std::string told_;  ///< the first reason why something is unknown
  std::string out_;
};

}  // namespace

std::string asleep_text(const Ownership& ours, const std::string& arguments) {
  std::vector<std::string> running;
  std::size_t off = 0;
  std::int64_t memory_mib = 0;
  for (const Machine& machine : ours.found().host.machines) {
    if (!ours.is_ours(machine)) continue;
    if (machine.power == Power::off || machine.power == Power::saved) {
      ++off;
      memory_mib += machine.memory_mib;
    } else {
      running.push_back(machine.name);
    }
  }
  const std::string cluster = printable(ours.wanted().name);
  const std::string shown = printable(arguments);
  if (!running.empty()) {
    return fmt::format(
        "{} was stopped with tbx stop, but {} still {}.\n"
        "To stop {}: tbx stop {}\nTo start the whole cluster: tbx start {}",
        cluster, printable(fmt::format("{}", fmt::join(running, ", "))), running.size() == 1 ? "runs" : "run",
        running.size() == 1 ? "it" : "them", shown, shown);
  }
  return fmt::format("{} is stopped: {} {} off, {} of memory is free again.\nTo start it again: tbx start {}", cluster,
                     counted(off, "VM"), off == 1 ? "is" : "are", memory_text(memory_mib), shown);
}

std::string moved_network_text(const Observed& found, const StatusOptions& options) {
  if (!has_network_moved(found)) return {};
  std::string text;
  append_wrapped(text, "",
                 "The host's network has changed, so the nodes have new addresses. kubectl and the dashboards can't "
                 "reach the cluster until tbx has updated the kubeconfig and the hosts file:",
                 options.style);
  return text + printable(fmt::format("  tbx apply {}", options.arguments)) + '\n';
}

std::string status_text(const ClusterSpec& wanted, const Observed& found, const Plan& plan,
                        const StatusOptions& options) {
  return StatusText(wanted, found, plan, options).render();
}

}  // namespace tbx

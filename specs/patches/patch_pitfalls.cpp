// Reports settings that Talos accepts, although nodes then fail at each start or never get them.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "specs/names.h"
#include "specs/patches/patch_rules.h"
#include "specs/secrets/unknown_secret.h"

namespace tbx {
namespace {

using nlohmann::json;

/// The value at `pointer`. Null if the patch has no such value, or deletes it.
json value_at(const json& patch, const std::string& pointer) {
  const json::json_pointer at(pointer);
  if (!patch.contains(at)) return nullptr;
  const json& value = patch.at(at);
  return is_patch_deletion(value) ? json() : value;
}

bool is_below(std::string_view path, std::string_view folder) {
  path.remove_prefix(std::min(path.find_first_not_of('/'), path.size()));
  return path.starts_with(folder);
}

/// Source: Talos 1.11 to 1.14, WriteUserFiles in
/// internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go.
bool can_be_created(std::string_view path) {
  return is_below(path, "var/") || is_below(path, "etc/kubernetes/manifests/") ||
         path == "/etc/cri/conf.d/20-customization.part";
}

/// Whether somebody wrote 644 but meant 0o644. Read as decimal numbers, these values give useless permissions.
bool looks_octal(const json& permissions) {
  constexpr std::array<int, 14> modes{400, 440, 444, 600, 640, 644, 660, 664, 666, 700, 750, 755, 775, 777};
  return std::ranges::any_of(modes, [&](int mode) { return permissions == mode; });
}

void check_file(Loading& loading, const Patch& patch, const json& file, const std::string& path) {
  const json op = file.value("op", json());
  const json name = file.value("path", json());
  if (op.is_null() || op == json("")) {
    complain_about(loading, patch, path,
                   "this entry of machine.files has no op, so Talos would fail at each start: write op: create for a "
                   "new file, and append or overwrite for an existing one");
  } else if (op == "create" && !(name.is_string() && can_be_created(name.get<std::string>()))) {
    complain_about(
        loading, patch, path + (name.is_null() ? "" : "/path"),
        "Talos can create files only below /var, and fails at each start with any other path: choose a path there");
  }
  const json permissions = file.value("permissions", json());
  if (looks_octal(permissions)) {
    complain_about(
        loading, patch, path + "/permissions",
        fmt::format("{0} is read as a decimal number. If you mean an octal one, write 0o{0}", permissions.dump()),
        Problem::warning);
  }
}

/// Source: Talos 1.11 to 1.14, MountUserDisks, which all services wait for.
void check_disks(Loading& loading, const Patch& patch) {
  const std::string place = "/machine/disks";
  const json disks = value_at(patch.value, place);
  if (!disks.is_array() || disks.empty()) return;
  complain_about(loading, patch, place,
                 "this patch needs a second disk, but tbx gives each node only one. Remove the patch, or attach a "
                 "second disk in Hyper-V yourself: without it, no service starts on the node",
                 Problem::warning);
}

/// Source: Talos 1.11 to 1.14, ProtectedConfigurationFields in pkg/machinery/kubelet.
void check_kubelet(Loading& loading, const Patch& patch) {
  constexpr std::array<const char*, 13> set_by_talos{
      "apiVersion",     "authentication", "authorization",         "cgroupRoot", "kind",
      "kubeletCgroups", "port",           "protectKernelDefaults", "resolvConf", "rotateCertificates",
      "seccompDefault", "staticPodPath",  "systemCgroups"};
  for (const char* key : set_by_talos) {
    const std::string place = std::string("/machine/kubelet/extraConfig/") + key;
    if (value_at(patch.value, place).is_null()) continue;
    complain_about(loading, patch, place, fmt::format("Talos itself sets the kubelet's {}: leave it out", key));
  }
}

/// Source: Kubernetes 1.35, plugin/pkg/admission/noderestriction, and IsKubeletLabel of k8s.io/kubelet.
bool may_worker_set(std::string_view label) {
  constexpr std::array<std::string_view, 10> allowed{
      "beta.kubernetes.io/arch",     "beta.kubernetes.io/instance-type",
      "beta.kubernetes.io/os",       "failure-domain.beta.kubernetes.io/region",
      "kubernetes.io/arch",          "failure-domain.beta.kubernetes.io/zone",
      "kubernetes.io/hostname",      "kubernetes.io/os",
      "topology.kubernetes.io/zone", "topology.kubernetes.io/region"};
  const std::string owner = "." + std::string(label.substr(0, std::min(label.find('/'), label.size())));
  const bool is_of_kubernetes =
      label.find('/') != std::string_view::npos && (owner.ends_with(".kubernetes.io") || owner.ends_with(".k8s.io"));
  return !is_of_kubernetes || std::ranges::count(allowed, label) > 0 || owner.ends_with(".node.kubernetes.io") ||
         owner.ends_with(".kubelet.kubernetes.io");
}

/// Talos sets a worker's labels, annotations and taints in one request, with the rights of the worker. If one of them
/// is forbidden, none is set. Source: Talos 1.11 to 1.14, internal/app/machined/pkg/controllers/k8s/node_apply.go.
void check_own_node(Loading& loading, const Patch& patch) {
  const bool is_document = patch.value.contains("kind");
  const std::string taints = is_document ? "/taints" : "/machine/nodeTaints";
  const std::string labels = is_document ? "/labels" : "/machine/nodeLabels";
  if (is_document && patch.value["kind"] != "KubeNodeConfig") return;
  if (const json own = value_at(patch.value, taints); own.is_object() && !own.empty()) {
    complain_about(loading, patch, taints,
                   "a kubelet may not change its own taints, so Kubernetes would reject the taints and labels of this "
                   "worker: move the taints from the patch to the pool's \"taints\" key",
                   Problem::warning);
  }
  const json own = value_at(patch.value, labels);
  if (!own.is_object()) return;
  for (const auto& [label, value] : own.items()) {
    if (may_worker_set(label) || value.is_object()) continue;
    complain_about(loading, patch, child_path(labels, label),
                   fmt::format("a kubelet may not set the label {}, so Kubernetes would reject all labels of this "
                               "worker: move it from the patch to the pool's key labels",
                               label),
                   Problem::warning);
  }
}

/// The items of a list, each with its place. Items that the patch deletes are left out.
std::vector<std::pair<std::string, json>> items_at(const json& patch, const std::string& place) {
  std::vector<std::pair<std::string, json>> items;
  const json list = value_at(patch, place);
  for (std::size_t i = 0; list.is_array() && i < list.size(); ++i) {
    if (list[i].is_object() && !is_patch_deletion(list[i])) {
      items.emplace_back(child_path(place, std::to_string(i)), list[i]);
    }
  }
  return items;
}

/// Source: Talos 1.11 to 1.14, CheckDeviceInterface in pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go, and
/// v1alpha1_logging.go beside it.
void check_required(Loading& loading, const Patch& patch) {
  for (const auto& [place, card] : items_at(patch.value, "/machine/network/interfaces")) {
    const json name = card.value("interface", json());
    const bool has_name = !name.is_null() && name != json("");
    const bool has_selector = !card.value("deviceSelector", json()).is_null();
    if (has_name != has_selector || card.value("ignore", json()) == true) continue;
    complain_about(loading, patch, place,
                   has_name ? "a network card can't have both interface and deviceSelector: remove one of them"
                            : "Talos can't tell which network card this is: add interface or deviceSelector");
  }
  for (const auto& [place, destination] : items_at(patch.value, "/machine/logging/destinations")) {
    if (!destination.value("format", json()).is_null()) continue;
    complain_about(loading, patch, place, "Talos can send logs only as json_lines: add format: json_lines");
  }
}

/// Source: Talos 1.11 to 1.14, pkg/machinery/labels.
void check_labels(Loading& loading, const Patch& patch) {
  for (const std::string place : {"/machine/nodeLabels", "/machine/nodeAnnotations", "/machine/nodeTaints"}) {
    const json own = value_at(patch.value, place);
    if (!own.is_object()) continue;
    for (const auto& [key, value] : own.items()) {
      const std::string text = value.is_string() && value != unknown_secret ? value.get<std::string>() : "";
      if (!is_label_key(key)) {
        complain_about(loading, patch, child_path(place, key),
                       in_quotes(key) +
                           " can't be a key here: use letters, digits, \"-\", \"_\" and \".\", as in \"tier\" or "
                           "\"example.org/tier\"");
      } else if (place.ends_with("Labels") && !is_label_value(text)) {
        complain_about(
            loading, patch, child_path(place, key),
            "a label's value can have at most 63 characters: letters and digits, with -, _ or . between them");
      } else if (place.ends_with("Taints") && value.is_string() && value != unknown_secret &&
                 !parse_taint_effect(text.substr(text.find(':') + 1))) {
        complain_about(loading, patch, child_path(place, key),
                       "a taint has to end in NoSchedule, PreferNoSchedule or NoExecute, like database:NoSchedule");
      }
    }
  }
}

/// Settings that Talos refuses together with the config that tbx generates. These are warnings, because clusters from
/// before Talos 1.12 have another config, and another patch may delete the conflicting part. Source: Validate in
/// pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go, Talos 1.12 to 1.14.
void check_beside_defaults(Loading& loading, const Patch& patch) {
  const auto warn_of = [&](const char* place, const char* message) {
    complain_about(loading, patch, place, message, Problem::warning);
  };
  const json install = value_at(patch.value, "/machine/install");
  if (install.is_object() && !install.value("extraKernelArgs", json()).empty() &&
      install.value("grubUseUKICmdline", json()) != false) {
    warn_of("/machine/install/extraKernelArgs",
            "Talos refuses extraKernelArgs on a new node, whose image has its own kernel arguments: choose a "
            "talos.schematic that includes yours");
  }
  const json host_dns = value_at(patch.value, "/machine/features/hostDNS");
  if (host_dns.is_object() && host_dns.value("enabled", json()) == false &&
      host_dns.value("forwardKubeDNSToHost", json()) != false) {
    warn_of("/machine/features/hostDNS/enabled",
            "from Talos 1.13 on, this setting also needs machine.features.hostDNS.forwardKubeDNSToHost: false");
  }
  if (value_at(patch.value, "/machine/features/stableHostname") == true) {
    warn_of("/machine/features/stableHostname", no_host_name);
  }
  if (value_at(patch.value, "/persist") == false) {
    complain_about(loading, patch, "/persist", "Talos does not accept persist: false, so leave this key out");
  }
}

}  // namespace

void check_pitfalls(Loading& loading, const Patch& patch, bool is_for_workers) {
  if (is_for_workers) check_own_node(loading, patch);
  if (patch.value.contains("kind")) return;
  check_required(loading, patch);
  for (const auto& [place, file] : items_at(patch.value, "/machine/files")) check_file(loading, patch, file, place);
  check_disks(loading, patch);
  check_kubelet(loading, patch);
  check_labels(loading, patch);
  check_beside_defaults(loading, patch);
}

}  // namespace tbx

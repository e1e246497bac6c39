#include "specs/addons/pod_security.h"

#include <algorithm>
#include <array>

#include "specs/addons/merge_values.h"

namespace tbx {
namespace {

using nlohmann::json;

constexpr std::array<std::string_view, 7> kinds_with_pods{"CronJob", "DaemonSet",  "Deployment", "Job",
                                                          "Pod",     "ReplicaSet", "StatefulSet"};

constexpr std::array<std::string_view, 13> ordinary_capabilities{
    "AUDIT_WRITE",      "CHOWN",   "DAC_OVERRIDE", "FOWNER",  "FSETID", "KILL",      "MKNOD",
    "NET_BIND_SERVICE", "SETFCAP", "SETGID",       "SETPCAP", "SETUID", "SYS_CHROOT"};

std::string of_container(const json& container) {
  if (value_at(container, "securityContext.privileged") == true) return "privileged containers";
  for (const json& added : value_at(container, "securityContext.capabilities.add")) {
    const std::string name = added.is_string() ? added.get<std::string>() : "";
    if (!name.empty() && std::ranges::count(ordinary_capabilities, name) == 0) return "the capability " + name;
  }
  for (const json& port : value_at(container, "ports")) {
    const json& on_host = value_at(port, "hostPort");
    if (on_host.is_number() && on_host != 0) return "hostPort";
  }
  return "";
}

std::string of_pod(const json& pod) {
  for (const char* key : {"hostNetwork", "hostPID", "hostIPC"}) {
    if (value_at(pod, key) == true) return key;
  }
  for (const json& volume : value_at(pod, "volumes")) {
    if (volume.is_object() && volume.contains("hostPath")) return "hostPath";
  }
  for (const char* key : {"initContainers", "containers"}) {
    for (const json& container : value_at(pod, key)) {
      if (std::string used = of_container(container); !used.empty()) return used;
    }
  }
  return "";
}

/// Finds the pod inside a workload: in its template or, for a CronJob, in the template of its Job.
std::string of_workload(const json& value) {
  if (!value.is_object()) return "";
  if (value.contains("containers")) return of_pod(value);
  for (const char* key : {"spec", "template", "jobTemplate"}) {
    if (std::string used = of_workload(value_at(value, key)); !used.empty()) return used;
  }
  return "";
}

}  // namespace

std::string needs_privileged_namespace(std::span<const json> objects) {
  const auto labels_itself = [](const json& object) {
    const json& labels = value_at(object, "metadata.labels");
    return value_at(object, "kind") == "Namespace" && labels.is_object() &&
           labels.value("pod-security.kubernetes.io/enforce", json()) == "privileged";
  };
  if (std::ranges::any_of(objects, labels_itself)) return "";
  for (const json& object : objects) {
    const json& kind = value_at(object, "kind");
    const bool has_pods = kind.is_string() && std::ranges::count(kinds_with_pods, kind.get<std::string>()) > 0;
    if (std::string used = has_pods ? of_workload(object) : ""; !used.empty()) return used;
  }
  return "";
}

}  // namespace tbx

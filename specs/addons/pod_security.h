// Finds what the Pod Security level "baseline" forbids. Talos enforces that level everywhere but in kube-system.
#pragma once

#include <nlohmann/json.hpp>
#include <span>
#include <string>

namespace tbx {

/// Names a feature of these rendered objects' pods that only a privileged namespace allows: "hostPath", "hostNetwork",
/// "privileged containers", "the capability NET_ADMIN". Empty if there is none, or if the objects label their namespace
/// themselves. Source: kubernetes.io, "Pod Security Standards".
std::string needs_privileged_namespace(std::span<const nlohmann::json> objects);

}  // namespace tbx

// Titles and steps of the Talos actions, as people read them.
#include "engine/ops/op_talos.h"

#include <fmt/format.h>

#include "specs/base/text_layout.h"

namespace tbx {

std::string GenerateSecrets::describe() const { return fmt::format("generate secrets of {}", target); }
std::vector<std::string> GenerateSecrets::steps() const {
  return {"make the cluster's certificates and keys (talosctl gen secrets)",
          fmt::format("write these secrets to _out/{}/secrets.yaml, readable only by you", target)};
}

std::string WriteTalosconfig::describe() const { return fmt::format("write talosconfig of {}", target); }
std::vector<std::string> WriteTalosconfig::steps() const {
  return {"look up the current addresses of the control planes",
          fmt::format("write _out/{}/talosconfig with these addresses", target)};
}

std::string ApplyConfig::describe() const {
  const char* how = mode == ConfigMode::reboot   ? ", with a reboot"
                    : mode == ConfigMode::staged ? ", for the next start"
                                                 : "";
  return fmt::format("apply machine config to {} ({}{})", target, counted(config.size(), "field"), how);
}
std::vector<std::string> ApplyConfig::steps() const {
  return {"build the machine config from the secrets, the file, and the node's own address",
          fmt::format("check the config, then send it to Talos on {}", target),
          mode == ConfigMode::reboot ? "Talos restarts the node to use the new config"
          : mode == ConfigMode::staged
              ? "Talos uses the new config from the next restart on"
              : "Talos uses the new config without a restart; a node that started from the ISO installs Talos first"};
}

std::string AwaitTalos::describe() const {
  return fmt::format("wait for Talos{}{} on {} to run", version.empty() ? "" : " ", version, target);
}
std::vector<std::string> AwaitTalos::steps() const {
  return {
      fmt::format("wait until {} runs Talos{}{} with all its services", target, version.empty() ? "" : " ", version)};
}

std::string UpgradeTalos::describe() const {
  return fmt::format("upgrade Talos of {} ({} to {})", target, from, version);
}
std::vector<std::string> UpgradeTalos::steps() const {
  return {fmt::format("pull the image {} on {}", image, target),
          "install the new release beside the running one, and restart the node into it",
          "if the new release does not start, the node goes back to the old one by itself"};
}

std::string BootstrapEtcd::describe() const { return fmt::format("bootstrap etcd on {}", target); }
std::vector<std::string> BootstrapEtcd::steps() const {
  return {fmt::format("tell Talos on {} to start a new etcd, with this node as the only member", target),
          "if Talos answers \"already exists\", etcd was bootstrapped before, and nothing is left to do"};
}

std::string AwaitEtcdMember::describe() const { return fmt::format("wait for {} to be a healthy etcd member", target); }
std::vector<std::string> AwaitEtcdMember::steps() const {
  return {fmt::format("wait until {} has joined etcd: first as a learner, then as a healthy voting member", target)};
}

std::string WriteKubeconfig::describe() const { return fmt::format("write kubeconfig of {}", target); }
std::vector<std::string> WriteKubeconfig::steps() const {
  return {"look up the current address of a control plane",
          fmt::format("use this address for the API server in _out/{}/kubeconfig", target)};
}

std::string PullImages::describe() const { return fmt::format("pull images on {}", target); }
std::vector<std::string> PullImages::steps() const {
  if (of_all_pods) {
    return {"list the container images of all charts, and those that Kubernetes runs on workers",
            fmt::format("copy these images to {} from the ISO in its DVD drive", target)};
  }
  return {
      "list the container images of the charts that will be installed",
      fmt::format("pull the images that {} will need, the largest first; if that fails, the kubelet pulls them later",
                  target)};
}

std::string StopImageCache::describe() const { return fmt::format("stop the image cache of {}", target); }
std::vector<std::string> StopImageCache::steps() const {
  return {fmt::format("switch off the image cache in the machine config of {}; the node keeps running", target)};
}

std::string RestartKubelet::describe() const { return fmt::format("restart kubelet on {}", target); }
std::vector<std::string> RestartKubelet::steps() const {
  return {fmt::format("restart the kubelet on {}, which registers its Node only when it starts", target),
          "pods keep running"};
}

}  // namespace tbx

// Titles and steps of the Kubernetes actions, as people read them.
#include "engine/ops/op_kubernetes.h"

#include <fmt/format.h>

#include "specs/base/text_layout.h"

namespace tbx {

std::string AwaitApi::describe() const { return fmt::format("wait for the Kubernetes API of {} to answer", target); }
std::vector<std::string> AwaitApi::steps() const {
  return {"ask the Kubernetes API of the control planes until it answers"};
}

std::string UpgradeKubernetes::describe() const {
  return fmt::format("upgrade Kubernetes of {} ({} to {})", target, from, version);
}
std::vector<std::string> UpgradeKubernetes::steps() const {
  return {fmt::format("pull the images of Kubernetes {} on all nodes", version),
          "upgrade the control plane's pods, one node after the other",
          "upgrade every kubelet, one node after the other",
          "if an earlier upgrade was interrupted, skip what is already upgraded"};
}

std::string ApplyNamespace::describe() const {
  return fmt::format("apply namespace {}{}", target, privileged ? " (privileged)" : "");
}
std::vector<std::string> ApplyNamespace::steps() const {
  return {fmt::format("create the namespace {}, unless it exists already", target),
          privileged ? "label the namespace so that privileged pods may run there"
                     : "leave the labels of the namespace as they are"};
}

std::string AwaitNode::describe() const { return fmt::format("wait for node {} to be Ready", target); }
std::vector<std::string> AwaitNode::steps() const {
  return {fmt::format("wait until the Node {} is registered and Ready", target)};
}

std::string AwaitNodeLost::describe() const { return fmt::format("wait for node {} to be NotReady", target); }
std::vector<std::string> AwaitNodeLost::steps() const {
  return {
      fmt::format("wait until the Node {} is no longer Ready: Kubernetes notices within a minute that its VM is gone",
                  target),
      "if the Node stays Ready, its VM still runs somewhere else, and the Node is left alone"};
}

std::string LabelNode::describe() const {
  return fmt::format("label node {} ({}, {})", target, counted(labels.size(), "label"),
                     counted(taints.size(), "taint"));
}
std::vector<std::string> LabelNode::steps() const {
  return {fmt::format("set the file's {} and {} on the Node", counted(labels.size(), "label"),
                      counted(taints.size(), "taint")),
          "remove labels and taints that tbx set earlier and the file no longer has; all others stay"};
}

std::string DrainNode::describe() const { return fmt::format("cordon and drain node {}", target); }
std::vector<std::string> DrainNode::steps() const {
  return {fmt::format("cordon {}, so that it gets no new pods", target),
          "evict the node's pods one by one, as far as their disruption budgets allow", "wait until the pods are gone"};
}

std::string UncordonNode::describe() const { return fmt::format("uncordon node {}", target); }
std::vector<std::string> UncordonNode::steps() const {
  return {fmt::format("let Kubernetes schedule pods on {} again", target)};
}

std::string DeleteNode::describe() const { return fmt::format("delete node {}", target); }
std::vector<std::string> DeleteNode::steps() const {
  return {fmt::format("check that the Node is the one with the system UUID {}", system_uuid),
          "delete the Node object, nothing else"};
}

std::string ApplyAddressPool::describe() const {
  return fmt::format("apply address pool of {} ({})", target,
                     range.empty() ? "unused addresses of the switch's subnet" : range);
}
std::vector<std::string> ApplyAddressPool::steps() const {
  return {range.empty() ? std::string("choose free addresses from the switch's subnet")
                        : fmt::format("use the addresses {}", range),
          fmt::format("set these addresses as the address pool of {}", target)};
}

std::string ApplyRoute::describe() const {
  return fmt::format("apply route {} to {}/{}:{}", target, service_namespace, service, port);
}
std::vector<std::string> ApplyRoute::steps() const {
  return {fmt::format("apply the route from http://{} to {}/{}, port {}", target, service_namespace, service, port)};
}

std::string DeleteRoute::describe() const { return fmt::format("delete route {}", target); }
std::vector<std::string> DeleteRoute::steps() const { return {fmt::format("delete the route of {}", target)}; }

std::string ApplyCustomResourceDefinitions::describe() const {
  return fmt::format("apply custom resource definitions of {}", target);
}
std::vector<std::string> ApplyCustomResourceDefinitions::steps() const {
  return {
      fmt::format("read the custom resource definitions from the chart of {}, since Helm never upgrades them", target),
      "apply these definitions with server-side apply"};
}

}  // namespace tbx

#include "providers/talos/shut_down.h"

#include <fmt/format.h>

namespace tbx {

/// Without --force Talos would first cordon and drain the node, for up to six minutes; tbx has already drained it if
/// its pods can run elsewhere. Remaining pods are stopped either way, within their grace period. Without --wait=false
/// talosctl would follow the shutdown for up to half an hour; tbx sees on the host when the VM is off. This holds for
/// 1.11 to 1.14: cmd/talosctl/cmd/talos/shutdown.go, v1alpha1_sequencer.go.
Status ask_to_shut_down(const TalosWork& work, const std::string& node) {
  if (!std::filesystem::exists(work.talosctl.talosconfig())) {
    return failure(ErrorKind::rejected,
                   "the cluster's talosconfig is missing, so tbx can't connect to Talos: tbx apply writes it again");
  }
  auto reach = machine_reach(work, node);
  if (!reach) return tl::unexpected(reach.error());
  std::vector<NodeReach> probed{*std::move(reach)};
  probe(probed);
  if (probed.front().port != PortAnswer::open) {
    return failure(ErrorKind::unreachable, fmt::format("Talos on {} does not answer", node));
  }
  auto answer = change(work, probed.front(), {"shutdown", "--force", "--wait=false"}, talos_look_seconds);
  return answer ? Status() : tl::unexpected(answer.error().error);
}

}  // namespace tbx

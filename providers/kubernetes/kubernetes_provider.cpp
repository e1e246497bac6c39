#include "providers/kubernetes/kubernetes_provider.h"

#include <utility>

#include <fmt/format.h>

#include "engine/ops/visit_ops.h"
#include "providers/kubernetes/perform.h"
#include "providers/store/api_server.h"
#include "providers/store/credentials.h"

namespace tbx {

namespace {

void know_nothing(KubernetesState& state, Presence presence, std::string reason) {
  state = {};
  state.presence = presence;
  state.reason = std::move(reason);
}

}  // namespace

KubernetesProvider::KubernetesProvider(Tools& tools, std::filesystem::path credentials, double poll_seconds)
    : tools_(tools),
      credentials_(std::move(credentials)),
      kubectl_(tools, credentials_),
      look_(kubectl_),
      talosconfig_(tools, credentials_),
      poll_seconds_(poll_seconds) {}

void KubernetesProvider::observe(const ClusterSpec& wanted, const Scope& scope, Observed& found,
                                 const std::stop_token& stop) {
  KubernetesState& state = found.kubernetes;
  ApiServer server = look_for_api(wanted, found, credentials_, stop);
  if (server.presence != Presence::present) {
    return know_nothing(state, server.presence, std::move(server.reason));
  }
  CredentialReader reader(credentials_);
  Status looked = look_.look(server.endpoint.address, wanted, scope, reader.observe().cluster_id, found, stop);
  if (!looked) {
    return know_nothing(state, Presence::unknown, looked.error().message);
  }
  state.presence = Presence::present;
  state.reason.clear();
}

Status KubernetesProvider::apply(const Op& op, const ApplyContext& context, std::stop_token stop) {
  if (stop.stop_requested()) {
    return stopped_before_it_began(op);
  }
  auto talosconfig = [&] { return talosconfig_.choose(context.spec.name, CredentialReader(credentials_).observe()); };
  KubernetesAction action{kubectl_, tools_,          credentials_,  talosconfig,
                          context,  std::move(stop), poll_seconds_, kept_chart_};
  return visit_ops_of<System::kubernetes, Status>(op, [&](const auto& each) { return perform(action, each); });
}

}  // namespace tbx

// Words the end of an apply.
#include "cli/commands/apply/apply_report.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/session/change.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/session.h"
#include "engine/facts/ownership.h"
#include "providers/store/credentials.h"
#include "specs/addons/ingress_way.h"
#include "specs/base/text_layout.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

/// The address of a control plane as talosctl's -n expects it: the one that the nodes use among themselves.
std::string first_control_plane(const ClusterSpec& spec, const Observed& found) {
  const auto node = std::find_if(spec.nodes.begin(), spec.nodes.end(),
                                 [](const NodeSpec& each) { return each.role == Role::control_plane; });
  const Machine* machine = node == spec.nodes.end() ? nullptr : our_machine(found, spec, node->name);
  if (machine == nullptr) return "NODE";
  return machine->mark.node_address.empty() ? machine->dhcp_address : machine->mark.node_address;
}

std::string credentials_text(const Session& session, const Observed& found) {
  const CredentialPaths paths = credential_paths(session.folder);
  const std::string talosconfig = shown_path(paths.talosconfig);
  const std::string kubeconfig = shown_path(paths.kubeconfig);
  if (session.outside->is_simulated()) {
    return fmt::format("\nCredentials of the simulated cluster, which kubectl can't reach:\n  {}\n  {}\n", talosconfig,
                       kubeconfig);
  }
  return fmt::format(
      "\nCredentials:\n  {}\n  {}\n  {}  keep a copy in a safe place: nobody can manage the cluster without it\n"
      "\n  talosctl --talosconfig {} -n {} dashboard\n"
      "  kubectl --kubeconfig {} get nodes\n",
      talosconfig, kubeconfig, shown_path(paths.secrets), talosconfig, first_control_plane(session.spec, found),
      kubeconfig);
}

std::string routes_text(const Session& session) {
  const ClusterSpec& spec = session.spec;
  if (spec.routes.empty()) return {};
  std::size_t column = 0;
  const auto address = [way = ingress_way(spec)](const RouteSpec& route) { return web_address(way, route); };
  for (const RouteSpec& route : spec.routes) column = std::max(column, address(route).size());
  std::string text = "\nDashboards:\n";
  for (const RouteSpec& route : spec.routes) {
    std::string user = route.user.empty() ? "no login" : fmt::format("user {}", route.user);
    if (route.dashboard.empty() && route.user.empty()) {
      user = fmt::format("service {}/{}", route.service_namespace, route.service);
    }
    text += fmt::format("  {:<{}}  {}\n", address(route), column, user);
  }
  return text + fmt::format("  To open one, and see its user and password: tbx open {}{}\n", session.spec_file,
                            sim_words(session.sim));
}

std::string effort_lines(const ConvergeResult& result, const Session& session, int width) {
  std::string text;
  append_wrapped(text, "", fmt::format("It took {}.", effort_text(result, session)), {.width = width});
  if (result.last_route_seconds > 0) {
    append_wrapped(text, "",
                   fmt::format("All dashboards answer. The last one did so {} after the start.",
                               duration_text(result.last_route_seconds)),
                   {.width = width});
  }
  return text;
}

}  // namespace

std::string apply_report(const ConvergeResult& result, const Session& session, int width) {
  const std::string effort = result.rounds == 0 ? "" : effort_lines(result, session, width);
  return fmt::format("\nCluster {} matches {}. tbx checked again: nothing is left to do.\n{}{}{}", session.spec.name,
                     session.spec_file, effort, credentials_text(session, result.found), routes_text(session));
}

}  // namespace tbx

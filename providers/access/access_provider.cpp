#include "providers/access/access_provider.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "engine/ops/visit_ops.h"
#include "providers/store/credentials.h"
#include "providers/support/process/poll.h"
#include "specs/addons/ingress_way.h"
#include "specs/base/find_sorted.h"

namespace tbx {

namespace {

constexpr const char* no_address = "the ingress has no address";

void sort_by_host(std::vector<HostsEntry>& entries) { std::ranges::stable_sort(entries, {}, &HostsEntry::host); }

/// Those of other people's lines that name one of our hosts.
std::vector<HostsEntry> in_the_way(std::vector<HostsEntry> others, const ClusterSpec& wanted) {
  std::erase_if(others, [&](const HostsEntry& entry) {
    return find_sorted(wanted.routes, &RouteSpec::host, entry.host) == nullptr;
  });
  sort_by_host(others);
  return others;
}

}  // namespace

AccessProvider::AccessProvider(std::filesystem::path credentials, AccessOptions options)
    : credentials_(std::move(credentials)), options_(std::move(options)) {}

BlockOwner AccessProvider::owner(const std::string& cluster) const {
  CredentialReader reader(credentials_);
  return {cluster, reader.observe().cluster_id};
}

HttpQuestion AccessProvider::question(const ClusterSpec& wanted, const KubernetesState& kubernetes,
                                      const std::string& host, const std::string& path) const {
  const IngressWay way = ingress_way(wanted);
  const int port = way.is_at_a_node ? way.port : options_.ingress_port;
  return {kubernetes.ingress_address, port, host, path.empty() ? "/" : path};
}

std::vector<ProbeState> AccessProvider::probe(const ClusterSpec& wanted, const KubernetesState& kubernetes,
                                              const std::stop_token& stop) const {
  std::vector<ProbeState> probes;
  if (kubernetes.presence == Presence::unknown) {
    return probes;
  }
  for (const RouteSpec& route : wanted.routes) {
    probes.push_back({route.host, false, no_address});
  }
  if (!kubernetes.ingress_address.empty()) {
    std::vector<HttpQuestion> questions;
    for (const RouteSpec& route : wanted.routes) {
      questions.push_back(question(wanted, kubernetes, route.host, route.path));
    }
    std::vector<HttpAnswer> answers = probe_http(questions, options_.probe_seconds, stop);
    for (std::size_t i = 0; i < probes.size(); ++i) {
      probes[i].answers = answers[i].answers;
      probes[i].detail = answers[i].detail;
    }
  }
  std::ranges::sort(probes, {}, &ProbeState::host);
  return probes;
}

void AccessProvider::observe(const ClusterSpec& wanted, const Scope& scope, Observed& found,
                             const std::stop_token& stop) {
  CredentialReader reader(credentials_);
  found.credentials = reader.observe();
  AccessState& access = found.access;
  auto lines = read_hosts_file(options_.hosts_file, {wanted.name, found.credentials.cluster_id});
  if (!lines) {
    access = {};
    access.reason = lines.error().message;
    return;
  }
  access.presence = Presence::present;
  access.reason.clear();
  access.hosts = std::move(lines->ours);
  access.hosts_cluster_id = std::move(lines->cluster_id);
  sort_by_host(access.hosts);
  access.foreign_hosts = in_the_way(std::move(lines->others), wanted);
  // No rule depends on them, so what an action's second look asks for is not delayed by a silent address.
  if (scope.whole) {
    access.probes = probe(wanted, found.kubernetes, stop);
  }
}

Status AccessProvider::perform(const WriteHosts& op, const ApplyContext& context, const std::stop_token&) const {
  const std::string& address = context.found.kubernetes.ingress_address;
  if (!op.hosts.empty() && address.empty()) {
    return failure(ErrorKind::unreachable, fmt::format("{} yet, so the hosts file can't be written", no_address));
  }
  std::vector<HostsEntry> wanted;
  for (const std::string& host : op.hosts) {
    wanted.push_back({host, address});
  }
  return write_hosts_file(options_.hosts_file, owner(op.target), wanted);
}

Status AccessProvider::perform(const AwaitRoute& op, const ApplyContext& context, const std::stop_token& stop) const {
  if (context.found.kubernetes.ingress_address.empty()) {
    return failure(ErrorKind::unreachable, fmt::format("{} does not answer: {} yet", op.target, no_address));
  }
  std::string why_not;
  while (true) {
    HttpAnswer answer =
        probe_http({question(context.spec, context.found.kubernetes, op.target, op.path)}, options_.probe_seconds, stop)
            .front();
    if (answer.answers) {
      return {};
    }
    if (!stop.stop_requested()) {
      why_not = answer.detail;
      if (context.waiting_for) context.waiting_for(why_not);
    }
    if (!pause(stop, options_.poll_seconds)) {
      return failure(ErrorKind::cancelled, fmt::format("interrupted while waiting for {} to answer{}{}", op.target,
                                                       why_not.empty() ? "" : ": ", why_not));
    }
  }
}

Status AccessProvider::perform(const RemoveCredentials&, const ApplyContext&, const std::stop_token&) const {
  return remove_credentials(credentials_);
}

Status AccessProvider::apply(const Op& op, const ApplyContext& context, std::stop_token stop) {
  if (stop.stop_requested()) {
    return stopped_before_it_began(op);
  }
  return visit_ops_of<System::access, Status>(op, [&](const auto& each) { return perform(each, context, stop); });
}

}  // namespace tbx

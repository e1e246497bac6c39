#include "providers/helm/release_work.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "providers/helm/live_comparison.h"
#include "providers/helm/live_objects.h"
#include "providers/helm/release_look.h"
#include "providers/helm/tool/rendered_objects.h"
#include "providers/store/api_server.h"
#include "providers/store/credentials.h"
#include "specs/addons/pod_security.h"

namespace tbx {

namespace {

std::string secret_of(const ReleaseRecord& record) {
  return fmt::format("sh.helm.release.v1.{}.v{}", record.name, record.revision);
}

}  // namespace

Result<ReleaseWork> begin_work(const ReleaseTools& tools, const std::string& name, const Observed& found) {
  auto endpoint = api_for_action(tools.context.spec, found, tools.credentials);
  if (!endpoint) return tl::unexpected(endpoint.error());
  auto secrets = read_secrets(tools.credentials);
  if (!secrets) return tl::unexpected(secrets.error());
  return ReleaseWork{tools, name, endpoint->address, cluster_id_from(secrets->id)};
}

Result<std::optional<ReleaseRecord>> read_record(const ReleaseWork& work, const std::string& namespace_name) {
  auto records = read_records(work.tools.kubectl, work.address, {work.name}, work.tools.stop);
  if (!records) return tl::unexpected(records.error());
  if (records->empty()) return std::optional<ReleaseRecord>();
  auto own = std::ranges::find(*records, namespace_name, &ReleaseRecord::namespace_name);
  return std::optional(std::move(own == records->end() ? records->front() : *own));
}

Status write_down(const ReleaseWork& work, const ReleaseRecord& record, const std::string& status) {
  const Kubectl& kubectl = work.tools.kubectl;
  const auto present = kubectl.ask(
      kubectl.look(work.address,
                   {"get", "secrets", secret_of(record), "--namespace=" + record.namespace_name, "--output=json"}),
      work.tools.stop);
  if (!present) return tl::unexpected(present.error().error);
  const auto secret = with_status(nlohmann::json::parse(*present, nullptr, false), status);
  if (!secret) return tl::unexpected(secret.error());
  const auto written =
      kubectl.ask(kubectl.change(work.address, {"replace", "--filename=-"}, secret->dump()), work.tools.stop);
  return written ? Status() : tl::unexpected(written.error().error);
}

Status forget(const ReleaseWork& work, const ReleaseRecord& record) {
  const auto deleted = work.tools.kubectl.ask(
      work.tools.kubectl.change(work.address, {"delete", "secret", "--namespace=" + record.namespace_name,
                                               secret_of(record), "--ignore-not-found"}),
      work.tools.stop);
  return deleted ? Status() : tl::unexpected(deleted.error().error);
}

bool has_made_nothing(const ReleaseWork& work, const ReleaseRecord& record) {
  if (record.status != "failed" || record.revision != 1) return false;
  const Kubectl& kubectl = work.tools.kubectl;
  const auto volumes = kubectl.ask(
      kubectl.look(work.address,
                   {"get", "persistentvolumeclaims", "--namespace=" + record.namespace_name, "--output=name"}),
      work.tools.stop);
  const auto rendered = rendered_objects(record);
  if (!volumes || !volumes->empty() || !rendered) return false;
  const LiveLook look = look_at_live_objects(kubectl, work.address, {&record}, nullptr, work.tools.stop);
  const std::vector<LiveDrift>& drift = look.drift.at(key_of(record));
  return look.not_compared.empty() && std::ranges::all_of(*rendered, [&](const nlohmann::json& object) {
           return std::ranges::count(drift, absent_object(object_name(object))) > 0;
         });
}

Result<int> ask_last_good_revision(const ReleaseWork& work, const ReleaseRecord& record) {
  const auto answer = work.tools.kubectl.ask(
      work.tools.kubectl.look(work.address, {"get", "secrets", "--namespace=" + record.namespace_name, "--output=json",
                                             fmt::format("--selector=owner=helm,name in ({})", record.name)}),
      work.tools.stop);
  if (!answer) return tl::unexpected(answer.error().error);
  return last_good_revision(*answer, record.revision);
}

Result<AddonSpec> addon_of(const ReleaseTools& tools, const std::string& name, const std::string& version) {
  const AddonSpec* wanted = wanted_addon(tools.context.spec, name);
  if (wanted == nullptr) return failure(ErrorKind::rejected, fmt::format("the file has no addon {}", name));
  AddonSpec addon = *wanted;
  if (!version.empty()) addon.version = version;
  return addon;
}

std::string why_pods_may_be_refused(const AddonSpec& addon, const ReleaseRecord& record, const Observed& found) {
  const auto& namespaces = found.kubernetes.namespaces;
  const auto place = std::ranges::find(namespaces, record.namespace_name, &NamespaceState::name);
  const bool is_privileged = place != namespaces.end() && place->privileged;
  if (is_privileged || addon.namespace_privileged || record.namespace_name == "kube-system") return "";
  const std::string used =
      needs_privileged_namespace(parse_manifest(record.manifest).value_or(std::vector<nlohmann::json>()));
  return used.empty() ? ""
                      : fmt::format(
                            "the release's pods use {}, which the namespace {} may refuse: add podSecurity: privileged "
                            "to the addon {}",
                            used, record.namespace_name, addon.name);
}

tl::unexpected<Error> stopped(const std::string& what) { return failure(ErrorKind::cancelled, what + " was stopped"); }

}  // namespace tbx

#include "providers/helm/perform_release.h"

#include <algorithm>
#include <chrono>
#include <optional>

#include <fmt/format.h>

#include "engine/facts/ownership.h"
#include "engine/plan/accepted_fields.h"
#include "engine/run/execute.h"
#include "providers/helm/carry_over.h"
#include "providers/helm/helm_note.h"
#include "providers/helm/live_objects.h"
#include "providers/helm/release_work.h"
#include "providers/helm/tool/chart_at_hand.h"
#include "providers/helm/tool/chart_digest.h"
#include "providers/support/files/private_work_folder.h"
#include "providers/support/process/poll.h"
#include "specs/addons/chart_reference.h"
#include "specs/base/json_as_yaml.h"
#include "specs/versions/versions.h"

namespace tbx {

namespace {

/// A lock counts as abandoned only when it is older than any install may take.
int patience_seconds(const std::string& release, const ApplyContext& context) {
  return static_cast<int>(deadline_of(InstallRelease{release}, context));
}

/// The timeout for helm: short enough that helm ends before the action's deadline and reports why.
int timeout_seconds(const Op& op, const ApplyContext& context, int spent_seconds = 0) {
  constexpr int shortest = 30;
  const int waits = std::holds_alternative<UnlockRelease>(op) ? patience_seconds(target_of(op), context) : 0;
  const int whole = static_cast<int>(deadline_of(op, context));
  return std::max(whole - waits - spent_seconds - 2 * seconds_to_tell, shortest);
}

/// A name does not identify a release: the label tells to which cluster it belongs.
Status must_be_ours(const ReleaseWork& work, const ReleaseRecord& record) {
  const auto label = record.labels.find(cluster_label);
  if (label != record.labels.end() && label->second == work.cluster_id) return {};
  return failure(ErrorKind::refused,
                 fmt::format("the release {} in {} does not have this cluster's label: tbx did not make it, and leaves "
                             "it alone. Uninstall it, or give the addon another name",
                             record.name, record.namespace_name),
                 "not-ours");
}

/// Leaves a note while helm works, so that the next helm knows who holds the lock. The note stays when tbx ends before
/// helm does, and when helm failed, since the release may still be locked. It does not stay when helm was cut off:
/// `helm` may be a wrapper whose real helm goes on.
tl::expected<void, HelmFailure> change(const ReleaseWork& work, std::vector<std::string> arguments, int timeout,
                                       const std::string& what, const std::string& values,
                                       const ToolEnvironment& environment = {}) {
  const HelmNote note(work.tools.credentials, work.name);
  ToolCall call = work.tools.helm.change(work.address, std::move(arguments), timeout);
  for (const auto& [name, value] : environment) call.environment[name] = value;
  call.on_start = [&](std::int64_t process) { note.begin(process); };
  auto done = work.tools.helm.run(call, what, SecretTexts(values), work.tools.stop);
  const bool may_have_left_a_lock = !done && done.error().has_ended && done.error().trouble != HelmTrouble::locked;
  may_have_left_a_lock ? note.fail() : note.end();
  return done;
}

/// Why the lock may still be held; empty when nobody can hold it any more.
std::string why_not_abandoned(const ReleaseWork& work, const ReleaseRecord& record) {
  const int patience = patience_seconds(work.name, work.tools.context);
  const std::int64_t age = seconds_since_epoch() - record.changed_at;
  if (age >= patience || HelmNote(work.tools.credentials, work.name).tells_of_a_dead_lock(record)) return "";
  return fmt::format(
      "the release {} is {}: another helm command may still be working on it, so tbx waits until this status is {} s "
      "old",
      record.name, record.status, patience);
}

Status must_be_abandoned(const ReleaseWork& work, const ReleaseRecord& record) {
  std::string why = why_not_abandoned(work, record);
  return why.empty() ? Status() : failure(ErrorKind::busy, std::move(why));
}

Status must_be_free(const ReleaseRecord& record) {
  if (!is_locked(record.status)) return {};
  return failure(
      ErrorKind::busy,
      fmt::format("the release {} is {}: another helm command is working on it, or was killed before it was done",
                  record.name, record.status));
}

bool is_as_wanted(const ReleaseRecord& record, const AddonSpec& addon) {
  const bool has_version = addon.version.empty() || is_same_chart_version(record.version, addon.version);
  const std::string chart = chart_name(addon);
  const bool has_chart = chart.empty() || record.chart == chart;
  return record.status == "deployed" && has_version && has_chart &&
         record.values == nlohmann::json::parse(addon.values, nullptr, false);
}

/// A local chart may have changed since the release was made from it, although its version is the same.
Result<bool> is_of_this_chart(const ReleaseWork& work, const ReleaseRecord& record, const AddonSpec& addon) {
  const auto label = record.labels.find(chart_label);
  if (label == record.labels.end()) return true;
  const auto digest = digest_of(addon, work.tools.credentials, label->second);
  if (!digest) return tl::unexpected(digest.error());
  return digest->empty() || label->second == *digest;
}

bool lives_as_rendered(const ReleaseWork& work, const ReleaseRecord& record) {
  const LiveLook look = look_at_live_objects(work.tools.kubectl, work.address, {&record}, nullptr, work.tools.stop);
  const auto drift = look.drift.find(key_of(record));
  return look.not_compared.empty() &&
         (drift == look.drift.end() || std::ranges::all_of(drift->second, [&](const LiveDrift& each) {
            return is_accepted(work.tools.context.spec, record.name, each);
          }));
}

/// Work that remains after helm succeeded. helm also reports success when it could not record it, and leaves the
/// release locked (source: Helm, pkg/action/install.go, "a tricky case"). It does not report pods that were refused.
Status finish_change(const ReleaseWork& work, const AddonSpec& addon, const std::string& namespace_name) {
  const auto record = read_record(work, namespace_name);
  const std::string refusal =
      record && *record ? why_pods_may_be_refused(addon, **record, work.tools.context.found) : "";
  if (!refusal.empty()) work.tools.context.waiting_for(refusal);
  const bool is_locked = record && *record && (**record).status == "pending-install";
  return is_locked ? write_down(work, **record, "deployed") : Status();
}

Status upgrade(const ReleaseWork& work, const AddonSpec& addon, const std::optional<ReleaseRecord>& existing,
               const std::string& namespace_name, const Op& op, const std::string& what) {
  const auto began = std::chrono::steady_clock::now();
  const ReleaseTools& tools = work.tools;
  auto version = tools.helm.version(tools.stop);
  if (!version) return tl::unexpected(version.error());
  auto folder = PrivateWorkFolder::make(std::filesystem::absolute(tools.credentials));
  auto values = folder ? folder->write("values.yaml", json_as_yaml(addon.values)) : tl::unexpected(folder.error());
  if (!values) return tl::unexpected(values.error());
  if (!is_local_chart(addon)) tools.context.waiting_for("the chart is being downloaded");
  auto chart = chart_at_hand(addon, existing, tools.helm, tools.credentials, folder->path(), tools.stop);
  if (!chart) return tl::unexpected(chart.error());
  const auto renderer = existing ? post_renderer(work, *existing, *version, *folder) : Result<PostRenderer>();
  if (!renderer) return tl::unexpected(renderer.error());
  // An upgrade would skip the hooks that only an install runs.
  if (existing && has_made_nothing(work, *existing)) {
    if (Status forgotten = forget(work, *existing); !forgotten) return forgotten;
  }
  const auto spent = std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - began);
  const int timeout = timeout_seconds(op, tools.context, static_cast<int>(spent.count()));
  const UpgradeOptions options{.namespace_name = namespace_name,
                               .chart = chart->path,
                               .values_file = *values,
                               .cluster_id = work.cluster_id,
                               .chart_label = chart->label,
                               .timeout_seconds = timeout};
  std::vector<std::string> arguments = upgrade_arguments(*version, addon.name, options);
  arguments.insert(arguments.end(), renderer->arguments.begin(), renderer->arguments.end());
  auto done = change(work, std::move(arguments), timeout, what, addon.values, renderer->environment);
  return done ? finish_change(work, addon, namespace_name) : tl::unexpected(done.error().error);
}

/// Prints a line for each custom resource definition that is being deleted, with the release that it belongs to.
constexpr const char* terminating_definitions =
    "--output=jsonpath={range .items[?(@.metadata.deletionTimestamp)]}{.metadata.name}{\" "
    "\"}{.metadata.annotations.meta\\.helm\\.sh/release-name}{\"\\n\"}{end}";

/// Waits until all definitions of the release are deleted: a new install would patch definitions that then disappear.
Status await_definitions_gone(const ReleaseWork& work) {
  const ToolCall call =
      work.tools.kubectl.look(work.address, {"get", "customresourcedefinitions.apiextensions.k8s.io",
                                             "--selector=app.kubernetes.io/managed-by=Helm", terminating_definitions});
  while (true) {
    auto answer = work.tools.kubectl.ask(call, work.tools.stop);
    if (!answer) return tl::unexpected(answer.error().error);
    const std::string ending = " " + work.name + "\n";
    const std::size_t at = answer->find(ending);
    if (at == std::string::npos) return {};
    const std::size_t start = at == 0 ? 0 : answer->rfind('\n', at) + 1;
    work.tools.context.waiting_for(
        fmt::format("the custom resource definition {} is still terminating", answer->substr(start, at - start)));
    if (!pause(work.tools.stop, poll_seconds)) {
      return stopped("waiting for the custom resource definitions of " + work.name);
    }
  }
}

Status uninstall(const ReleaseWork& work, const ReleaseRecord& record, const Op& op) {
  if (auto version = work.tools.helm.version(work.tools.stop); !version) return tl::unexpected(version.error());
  const int timeout = timeout_seconds(op, work.tools.context);
  auto done = change(work, uninstall_arguments(record.name, record.namespace_name, timeout), timeout,
                     fmt::format("uninstalling the release {}", record.name), record.values.dump());
  if (!done && done.error().trouble != HelmTrouble::not_found) return tl::unexpected(done.error().error);
  return {};
}

Status roll_back(const ReleaseWork& work, const ReleaseRecord& record, const Op& op) {
  auto version = work.tools.helm.version(work.tools.stop);
  if (!version) return tl::unexpected(version.error());
  // A rollback would set back what the file accepts. The next upgrade follows a failed one as well, and carries it
  // over.
  const auto accepted = numbers_to_carry(work, record);
  if (!accepted) return tl::unexpected(accepted.error());
  if (!accepted->empty()) return write_down(work, record, "failed");
  const auto revision = ask_last_good_revision(work, record);
  if (!revision) return tl::unexpected(revision.error());
  if (*revision == 0) return forget(work, record);
  const int timeout = timeout_seconds(op, work.tools.context);
  auto done = change(work, rollback_arguments(*version, record.name, record.namespace_name, *revision, timeout),
                     timeout, fmt::format("unlocking the release {}", record.name), record.values.dump());
  return done ? Status() : tl::unexpected(done.error().error);
}

}  // namespace

Status perform(const InstallRelease& op, const ReleaseTools& tools) {
  auto addon = addon_of(tools, op.target, op.version);
  if (!addon) return tl::unexpected(addon.error());
  auto work = begin_work(tools, op.target, tools.context.found);
  if (!work) return tl::unexpected(work.error());
  auto record = read_record(*work, addon->namespace_name);
  if (!record) return tl::unexpected(record.error());
  std::string namespace_name = addon->namespace_name;
  const std::optional<ReleaseRecord>& existing = *record;
  if (existing) {
    if (Status ours = must_be_ours(*work, *existing); !ours) return ours;
    if (Status is_free = must_be_free(*existing); !is_free) return is_free;
    if (is_as_wanted(*existing, *addon)) return {};
    // A first install that failed is repeated in its place.
    if (existing->status != "failed") {
      return failure(ErrorKind::rejected, fmt::format("release {} exists already", op.target));
    }
    namespace_name = existing->namespace_name;
  }
  return upgrade(*work, *addon, existing, namespace_name, op, fmt::format("installing the release {}", op.target));
}

Status perform(const UpgradeRelease& op, const ReleaseTools& tools) {
  auto addon = addon_of(tools, op.target, op.version);
  if (!addon) return tl::unexpected(addon.error());
  auto work = begin_work(tools, op.target, tools.context.found);
  if (!work) return tl::unexpected(work.error());
  auto record = read_record(*work, addon->namespace_name);
  if (!record) return tl::unexpected(record.error());
  const std::optional<ReleaseRecord>& existing = *record;
  if (!existing) return failure(ErrorKind::rejected, fmt::format("release {} does not exist", op.target));
  if (Status ours = must_be_ours(*work, *existing); !ours) return ours;
  if (Status is_free = must_be_free(*existing); !is_free) return is_free;
  auto is_of_chart = is_of_this_chart(*work, *existing, *addon);
  if (!is_of_chart) return tl::unexpected(is_of_chart.error());
  if (is_as_wanted(*existing, *addon) && *is_of_chart && lives_as_rendered(*work, *existing)) return {};
  return upgrade(*work, *addon, existing, existing->namespace_name, op,
                 fmt::format("upgrading the release {}", op.target));
}

Status perform(const UnlockRelease& op, const ReleaseTools& tools) {
  auto work = begin_work(tools, op.target, tools.context.found);
  if (!work) return tl::unexpected(work.error());
  const AddonSpec* addon = wanted_addon(tools.context.spec, op.target);
  const std::string namespace_name = addon == nullptr ? "" : addon->namespace_name;
  Result<std::optional<ReleaseRecord>> record;
  Status waited = wait_until(tools.stop, tools.context.waiting_for, [&]() -> Waiting {
    record = read_record(*work, namespace_name);
    if (!record) return never(record.error());
    if (!*record || !is_locked((*record)->status)) return it_is_so();
    if (Status ours = must_be_ours(*work, **record); !ours) return never(ours.error());
    std::string why = why_not_abandoned(*work, **record);
    return why.empty() ? it_is_so() : not_yet(std::move(why));
  });
  if (!waited) return waited;
  const std::optional<ReleaseRecord>& existing = *record;
  if (!existing || !is_locked(existing->status)) return {};
  // The next install takes over the objects that exist, and removes those that the chart no longer has. Uninstalling
  // the release would delete the data of its volumes.
  if (existing->status == "pending-install") return write_down(*work, *existing, "failed");
  const bool was_going = existing->status == "uninstalling";
  Status done = was_going ? uninstall(*work, *existing, op) : roll_back(*work, *existing, op);
  if (!done) {
    // The helm that held the lock may have finished in the meantime.
    auto later = read_record(*work, namespace_name);
    return later && (!*later || !is_locked((**later).status)) ? Status() : done;
  }
  return was_going ? await_definitions_gone(*work) : done;
}

Status perform(const UninstallRelease& op, const ReleaseTools& tools) {
  auto work = begin_work(tools, op.target, tools.context.found);
  if (!work) return tl::unexpected(work.error());
  auto record = read_record(*work, op.namespace_name);
  if (!record) return tl::unexpected(record.error());
  const std::optional<ReleaseRecord>& existing = *record;
  if (existing && existing->namespace_name == op.namespace_name) {
    if (Status ours = must_be_ours(*work, *existing); !ours) return ours;
    if (is_locked(existing->status)) {
      if (Status abandoned = must_be_abandoned(*work, *existing); !abandoned) return abandoned;
    }
    if (Status done = uninstall(*work, *existing, op); !done) return done;
  }
  return await_definitions_gone(*work);
}

}  // namespace tbx

#include "providers/helm/tool/chart_at_hand.h"

#include <fmt/format.h>

#include "providers/helm/tool/chart_digest.h"
#include "providers/store/credentials.h"
#include "providers/support/files/draft.h"
#include "providers/support/files/private_work_folder.h"
#include "specs/addons/chart_reference.h"
#include "specs/base/sha256.h"
#include "specs/load/chart_source.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// Long enough for a slow connection.
constexpr int pull_seconds = 120;
/// Marks charts from a repository, so that moving a chart from a folder to a repository does not look like an exchanged
/// archive.
constexpr const char* pulled = "pulled-";

Result<fs::path> only_archive_in(const fs::path& folder, const std::string& addon) {
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->path().extension() == ".tgz") return at->path();
  }
  return failure(ErrorKind::malformed_answer,
                 fmt::format("helm reported that it pulled the chart of {}, but the file is missing", addon));
}

/// Refuses an archive that differs from the installed one although repository, name and version are the same.
Status must_be_the_one_of(const ReleaseRecord& existing, const fs::path& archive, const std::string& label,
                          const AddonSpec& addon, const fs::path& credentials) {
  const auto before = existing.labels.find(chart_label);
  const bool is_pinned = before != existing.labels.end() && before->second.starts_with(pulled);
  const std::string name = text_from_path(archive.filename());
  if (!is_pinned || before->second == label || name != fmt::format("{}-{}.tgz", existing.chart, existing.version)) {
    return {};
  }
  return failure(
      ErrorKind::rejected,
      fmt::format(
          "{} now serves a different {} under the same version than when release {} was installed (the digest is now "
          "{}, and was {}). tbx has changed nothing. If the chart's publisher confirms the new file, accept it with "
          "this command: kubectl --kubeconfig {} -n {} label secret sh.helm.release.v1.{}.v{} {}-",
          addon.repo.empty() ? addon.chart : addon.repo, name, existing.name,
          label.substr(std::string_view(pulled).size()), before->second.substr(std::string_view(pulled).size()),
          text_from_path(credential_paths(credentials).kubeconfig), existing.namespace_name, existing.name,
          existing.revision, chart_label));
}

/// Each chart has a folder of its own, since charts of different repositories may have the same name. Empty: none is
/// kept.
fs::path place_of(const AddonSpec& addon, const Helm& helm) {
  constexpr std::size_t digits = 16;
  if (helm.charts().empty() || is_local_chart(addon)) return {};
  return helm.charts() / sha256_hex(fmt::format("{} {} {}", addon.repo, addon.chart, addon.version)).substr(0, digits);
}

Status pull(const AddonSpec& addon, const std::string& source, const Helm& helm, const fs::path& folder,
            std::stop_token stop) {
  const ToolCall call = helm.pull(pull_arguments(addon, source, folder), pull_seconds);
  auto done = helm.run(call, fmt::format("pulling the chart of {}", addon.name), SecretTexts(), std::move(stop));
  return done ? Status() : tl::unexpected(done.error().error);
}

}  // namespace

Result<ChartAtHand> chart_at_hand(const AddonSpec& addon, const std::optional<ReleaseRecord>& existing,
                                  const Helm& helm, const fs::path& credentials, const fs::path& folder,
                                  std::stop_token stop) {
  auto source = chart_source(addon, credentials);
  if (!source) return tl::unexpected(source.error());
  if (is_local_chart(addon)) {
    auto digest = chart_digest(path_from_text(*source));
    if (!digest) return tl::unexpected(digest.error());
    return ChartAtHand{*source, *digest};
  }
  auto archive = only_archive_in(place_of(addon, helm), addon.name);
  if (!archive) {
    if (Status pulled_it = pull(addon, *source, helm, folder, std::move(stop)); !pulled_it)
      return tl::unexpected(pulled_it.error());
    archive = only_archive_in(folder, addon.name);
  }
  if (!archive) return tl::unexpected(archive.error());
  auto digest = chart_digest(*archive);
  if (!digest) return tl::unexpected(digest.error());
  ChartAtHand chart{text_from_path(*archive), pulled + *digest};
  Status same = existing ? must_be_the_one_of(*existing, *archive, chart.label, addon, credentials) : Status();
  return same ? Result<ChartAtHand>(std::move(chart)) : tl::unexpected(same.error());
}

Status keep_chart(const AddonSpec& addon, const Helm& helm, const fs::path& credentials, std::stop_token stop) {
  const fs::path place = place_of(addon, helm);
  if (place.empty() || !kept_chart(addon, helm).empty()) return {};
  const auto source = chart_source(addon, credentials);
  if (!source) return tl::unexpected(source.error());
  std::error_code error;
  fs::create_directories(place, error);
  const auto folder = PrivateWorkFolder::make(fs::absolute(credentials));
  if (!folder) return tl::unexpected(folder.error());
  if (Status pulled_it = pull(addon, *source, helm, folder->path(), std::move(stop)); !pulled_it) return pulled_it;
  const auto archive = only_archive_in(folder->path(), addon.name);
  if (!archive) return tl::unexpected(archive.error());
  // The folder may be on another drive. The file is copied under another name first, so that it is never incomplete.
  const fs::path kept = place / archive->filename();
  fs::copy_file(*archive, draft_beside(kept), fs::copy_options::overwrite_existing, error);
  return error ? cannot_write(place, error) : keep_draft(kept);
}

fs::path kept_chart(const AddonSpec& addon, const Helm& helm) {
  return only_archive_in(place_of(addon, helm), addon.name).value_or(fs::path());
}

}  // namespace tbx

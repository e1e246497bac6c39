// The chart of an addon as a file of this machine, so that what is installed is what its digest was taken of.
#pragma once

#include <filesystem>
#include <optional>
#include <stop_token>
#include <string>

#include "providers/helm/tool/helm_command.h"
#include "providers/helm/tool/release_record.h"
#include "specs/base/error.h"

namespace tbx {

struct ChartAtHand {
  std::string path;   ///< of a folder or archive
  std::string label;  ///< what the release's label `tbx/chart` has to say
};

/// A chart on this machine as it lies there; one from a repository or registry is pulled into `folder`. `credentials`:
/// the folder `_out/<cluster>`. rejected as chart_source, for what can't be read, and where `existing` was made from
/// another archive of the same name: what a version is must not change.
Result<ChartAtHand> chart_at_hand(const AddonSpec& addon, const std::optional<ReleaseRecord>& existing,
                                  const Helm& helm, const std::filesystem::path& credentials,
                                  const std::filesystem::path& folder, std::stop_token stop);

/// Pulls it into helm.charts(), from where chart_at_hand() takes it from then on. Nothing for a chart on this machine,
/// and for one that lies there.
Status keep_chart(const AddonSpec& addon, const Helm& helm, const std::filesystem::path& credentials,
                  std::stop_token stop);

/// Its archive in helm.charts(); empty: none is kept.
std::filesystem::path kept_chart(const AddonSpec& addon, const Helm& helm);

}  // namespace tbx

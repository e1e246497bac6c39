// A plan in the form that was asked for.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "cli/terminal/terminal.h"
#include "engine/facts/digest.h"
#include "engine/plan/plan.h"
#include "engine/plan/schedule.h"

namespace tbx {

/// A plan with what it was made from.
struct PlanView {
  const Plan& plan;
  const ClusterSpec& wanted;  ///< masked
  const Observed& found;
  const Streams& streams;
  HostTimes times = {};
  std::string taken_at = {};                ///< of the snapshot that it was made from; empty: of none, or not known
  std::string arguments = {};               ///< by which every command finds the same cluster
  bool is_of_now = true;                    ///< false: the facts are those of a snapshot
  std::optional<ClusterSpec> applied = {};  ///< the file as it was applied last, for the page; empty: not known
  std::filesystem::path folder = {};        ///< of the cluster's files, for the page's history; empty: it has none
  const PlanDigests* digests = nullptr;     ///< that a saved plan has; null: those of `wanted` and `found`
};

/// `format`: one of the choices of `tbx plan --format`.
std::string plan_document(const PlanView& view, std::string_view format);

/// Whether the format is meant for publishing, so that paths of the host are taken out: Markdown and graphs go into
/// pull requests.
bool is_published(std::string_view format);

/// For people, with the time it will take.
std::string plan_text(const Plan& plan, const ClusterSpec& wanted, const Streams& streams, const HostTimes& times = {});

}  // namespace tbx

// Plans as files: written by `tbx plan -o`, read by `tbx apply`.
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "engine/saved/saved_plan.h"

namespace tbx {

/// Both as the user gave them, seen from the working folder.
struct PlanFileNames {
  std::string plan;
  std::string spec;
};

/// Whether a file is meant to be a plan rather than a spec: it starts like a JSON document, which no cluster file does.
bool is_saved_plan(const std::string& file);

/// The files that the spec and its values were read from, as the plan stores them. The error says that the plan file
/// can't lie there: no relative path leads from it to the spec.
tl::expected<SpecSources, std::string> spec_sources(const PlanFileNames& names, const ClusterSpec& spec,
                                                    const std::vector<ValueOrigin>& origins);

/// In one step. Or why it can't be written.
std::optional<std::string> write_plan_file(const PlanFileNames& names, const SavedPlan& saved);

Result<SavedPlan> read_plan_file(const std::string& file);

/// Where the spec lies that the plan was made from, seen from the working folder.
std::string spec_of_plan(const SavedPlan& saved, const std::string& plan_file);

}  // namespace tbx

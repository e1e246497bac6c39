// Drift by what it is about, with nodes that differ in the same way together.
#pragma once

#include <string>
#include <vector>

#include "engine/views/drift/drift.h"

namespace tbx {

/// One thing, and other nodes that differ in the same way.
struct DriftGroup {
  std::string target;
  std::vector<const DriftedField*> fields;
  std::vector<std::string> as_well;  ///< in natural order
};

/// What somebody changed in the cluster, and what somebody wrote into the file since the last apply.
struct DriftParts {
  std::vector<DriftedField> drifted;
  std::vector<DriftedField> waiting;
};
DriftParts parts_of(const Drift& drift);

/// "2 fields differ from the file", or that the cluster is as it was applied last. Pre: one part has fields.
std::string title_of(const DriftParts& parts);
/// "The file has changed since the last apply, which leaves 2 fields for the next one". Pre: something waits.
std::string waiting_title(const DriftParts& parts);

/// Pre: `fields` outlive the groups.
std::vector<DriftGroup> drift_groups(const std::vector<DriftedField>& fields);

/// "is 4, should be 2", each value cut to `longest_value` columns; the reason where a thing differs as a whole.
std::string difference_text(const DriftedField& field, const TextStyle& style, std::size_t longest_value = 60);

/// "it was 2 after the last apply", where both the cluster and the file have changed since then; else empty.
std::string applied_text(const DriftedField& field, const TextStyle& style, std::size_t longest_value = 60);

/// "since 2026-12-23 14:02 UTC"; empty if that is not known.
std::string since_text(const DriftedField& field);

}  // namespace tbx

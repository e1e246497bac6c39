// How the cluster differs from the file, field by field, with the ID of the action that fixes each difference.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/plan/plan.h"
#include "specs/base/markdown_page.h"
#include "specs/base/text_layout.h"

namespace tbx {

struct DriftedField {
  std::string target;
  std::string field;               ///< empty: the thing as a whole, then `reason` says what is wrong with it
  Value from;                      ///< as it is
  Value to;                        ///< as it should be
  std::string action;              ///< ID of the action that fixes it
  std::string reason;              ///< the fact, for people
  System system = System::hyperv;  ///< that the action changes
  Impact impact = Impact::none;    ///< of the action
  bool is_waiting = false;         ///< the file asks for it since the last apply: nobody changed the cluster
  std::int64_t since_seconds = 0;  ///< when tbx watch first saw that the target differs, since 1970; 0: not known
  /// Somebody changed the cluster, and somebody the file: what it was after the last apply.
  std::optional<Value> applied = {};
  ChangeKind kind = ChangeKind::other;
  bool operator==(const DriftedField&) const = default;

  /// The file asks for something else than at the last apply.
  bool is_edited() const { return is_waiting || applied.has_value(); }
};

struct Drift {
  std::string cluster;
  std::vector<DriftedField> fields;  ///< by target, targets in the plan's order
  std::vector<Refused> refused;
  std::vector<Unknown> unknown;
  bool is_asleep = false;                         ///< then nothing is compared
  std::vector<AcceptedDifference> accepted = {};  ///< no drift, because the file accepts it
  std::vector<Refused> refused_edits = {};        ///< of `refused`, what the file asks for since the last apply
  bool operator==(const Drift&) const = default;

  /// Differences that a rule refuses to fix count, too.
  bool drifted() const { return !fields.empty() || !refused.empty(); }
  bool complete() const { return unknown.empty(); }
  /// Something is otherwise than it was applied last, whatever the file has asked for since.
  bool has_changed_cluster() const;
};

/// A plan, and what of it is drift.
struct ComparedPlan {
  Plan plan;
  Drift drift;
};

/// Waits, and steps without a field of their own (a drain), are no drift where another action of their target has
/// fields: they only follow from it.
Drift drift_of(const Plan& plan);

/// The same, told apart: what somebody changed in the cluster since the last apply is drift, also where the file asks
/// for yet another value by now; what only the file asks for waits. `applied`: the plan for the file as it was applied
/// last, from the same facts. All that shows or counts drift goes by this.
Drift drift_of(const Plan& plan, const Plan& applied);

/// Plans for the file and for the last applied file, and compares the two plans. `applied`: empty if it is not known;
/// then every difference is drift. `plan_for` must make both plans from the same facts.
ComparedPlan compared_plan(const ClusterSpec& wanted, const std::optional<ClusterSpec>& applied,
                           const std::function<Plan(const ClusterSpec&)>& plan_for);

/// Nodes that differ in the same way share their lines.
std::string drift_to_text(const Drift& drift, const TextStyle& style);

/// `{"format_version": 1, "cluster", "drifted", "complete", "fields": [{target, field, from, to, action, reason,
/// system, impact}], "refused", "unknown", "accepted"}`; the last three as in a plan. Its schema:
/// schemas/drift.schema.json.
std::string drift_to_json(const Drift& drift);

/// For a comment or an issue that a scheduled job opens: a table of fields for each target.
std::string drift_to_markdown(const Drift& drift, std::size_t most_bytes = longest_markdown);

/// For a CI server: one test suite, the cluster. A test case for each field that differs (a failure), each thing that
/// a rule refuses to fix (a failure of that rule's name) and each system that is not known (an error); and one for
/// each node, addon and route of `wanted` that is as it should be, skipped while something is not known.
std::string drift_to_junit(const Drift& drift, const ClusterSpec& wanted);

}  // namespace tbx

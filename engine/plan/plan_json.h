// A plan as the JSON document of the contract (schemas/plan.schema.json).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/facts/digest.h"
#include "engine/plan/plan.h"
#include "engine/plan/timeline.h"

namespace tbx {

/// One document, one action a line. An action that depends on a refused one also says `"blocked": true`.
/// `shown`: timeline_of(plan), for programs that draw the plan; it adds start times and titles. A saved plan has none.
std::string plan_to_json(const Plan& plan, const PlanDigests& digests, const Timeline* shown = nullptr);

// Parts that other documents share.

/// `"name": ` before a value; the first of an object without the comma. Pre: `out` ends within an object.
void append_key(std::string& out, std::string_view name);
/// `"name": "text"`
void append_field(std::string& out, std::string_view name, std::string_view text);
/// `"field": …, "from": …, "to": …`
void append_change(std::string& out, std::string_view field, const Value& from, const Value& to);
/// `[{"op": …, "target": …, "rule": …, "reason": …}]`
void append_refused(std::string& out, const std::vector<Refused>& all);
/// `, "accepted": [{"target": …, "field": …, "from": …, "to": …, "why": …, "until": …}]`; nothing if there are none.
void append_accepted(std::string& out, const std::vector<AcceptedDifference>& all);
/// `[{"system": …, "reason": …}]`
void append_unknown(std::string& out, const std::vector<Unknown>& all);

}  // namespace tbx

// What each key of a cluster file causes: the ops that carry it out, and what happens if the key changes.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tbx {

enum class ChangeCost { nothing, in_place, restart, replaces, only_at_creation, refused, depends };

/// The rule and the op with which a plan refuses a value of the key.
struct RefusedAs {
  std::string_view rule;
  std::string_view op;  ///< empty: any
};

struct KeyMeaning {
  std::string key;  ///< "controlPlane.memory"; `*` stands for any one name: "workers.*.memory", "routes.*"
  ChangeCost cost;
  std::string_view sentence;               ///< what happens if the key changes
  std::vector<std::string_view> ops = {};  ///< by name; empty: the key alone causes no action
  /// Set if an op serves several keys: prefixes of the changed fields that belong to this key. Empty: any field.
  std::vector<std::string_view> fields = {};
  std::vector<RefusedAs> refusals = {};
};

std::span<const KeyMeaning> key_meanings();

/// The most specific entry whose key is `names` or a parent of it. `names` begin below `spec`, or with `metadata`.
/// Null if there is none.
const KeyMeaning* meaning_of(std::span<const std::string> names);

/// "in place", "restart", …
std::string_view cost_text(ChangeCost cost);

}  // namespace tbx

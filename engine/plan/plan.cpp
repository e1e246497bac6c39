#include "engine/plan/plan.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace tbx {

std::string id_of(const Action& action) {
  std::string id = id_of(action.op);
  return action.turn == 1 ? id : id + "#" + std::to_string(action.turn);
}

Verb verb_of(const Action& action) {
  const Verb verb = traits_of(action.op).verb;
  const bool is_new = !action.changes.empty() && std::all_of(action.changes.begin(), action.changes.end(),
                                                             [](const Change& each) { return is_absent(each.from); });
  return verb == Verb::change && is_new ? Verb::create : verb;
}

std::string title_without_target(const Op& op) {
  std::string text = describe(op);
  const std::string& target = target_of(op);
  const std::size_t at = target.empty() ? std::string::npos : text.find(" " + target);
  if (at == std::string::npos) return text;
  const std::size_t end = at + 1 + target.size();
  if (end < text.size() && text[end] != ' ') return text;
  text.erase(at, end - at);
  for (const std::string_view word : std::array<std::string_view, 5>{" of", " to", " for", " on", " from"}) {
    if (std::string_view(text).substr(0, at).ends_with(word)) return text.erase(at - word.size(), word.size());
  }
  return text;
}

}  // namespace tbx

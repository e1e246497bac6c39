#include "engine/views/explain/explain.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/rules/etcd_quorum.h"
#include "engine/rules/policy.h"
#include "engine/rules/rule_names.h"
#include "engine/run/look.h"
#include "engine/views/explain/explain_parts.h"
#include "engine/views/plan/render_text.h"
#include "engine/views/plan/shown_change.h"
#include "specs/embedded_pages.h"

namespace tbx {
namespace {

std::vector<ExplainedLine> why(const Plan& plan, ActionId id) {
  const Action& action = plan.actions[id];
  std::vector<ExplainedLine> lines{{"", action.reason}};
  for (const Change& change : action.changes) {
    const TextStyle ascii{.ascii = true};
    const auto [from, to] = shown_change(change.from, change.to, longest_explained_value, ascii);
    lines.push_back({change.field, fmt::format("{} -> {}", from, to)});
  }
  lines.push_back({"impact", impact_text(action.impact), action.impact == Impact::data_loss ? Tone::bad : Tone::plain});
  if (std::ranges::binary_search(plan.blocked, id)) {
    const std::string refused = plan.refused.size() == 1
                                    ? id_of(plan.refused.front().op) + ", which a safety rule refused"
                                    : "an action that a safety rule refused";
    lines.push_back({"blocked", "this action does not start: it waits for " + refused, Tone::bad});
  }
  return lines;
}

std::string members_text(const EtcdState& etcd) {
  std::string names;
  for (const EtcdMember& member : etcd.members) {
    names += (names.empty() ? "" : ", ") + (member.node.empty() ? member.id : member.node);
  }
  return fmt::format("the safety rules assume these etcd members once the earlier steps are done: {}",
                     names.empty() ? "none" : names);
}

/// What the rules say about an op, given the etcd members that the plan expects at that point.
class Rules {
 public:
  explicit Rules(const ExplainInput& input) : input_(input) {}

  void ask(const Op& op, const Foreseen& foreseen) {
    if (foreseen.etcd != nullptr && foreseen.etcd->members != input_.found.etcd.members)
      lines.push_back({"", members_text(*foreseen.etcd)});
    const Judgement judgement = judge(op, input_.wanted, input_.found, input_.plan.purpose, foreseen);
    for (const PassedRule& passed : judgement.passed) lines.push_back({passed.rule, passed.facts, Tone::good});
  }

  void refuse(const Refused& refused) { lines.push_back({refused.rule, refused.reason, Tone::bad}); }

  std::vector<ExplainedLine> lines;

 private:
  const ExplainInput& input_;
};

template <class Key>
Foreseen foreseen_by(const std::map<Key, ForeseenFacts>& traced, Key key) {
  const auto place = traced.find(key);
  return place == traced.end() ? Foreseen{} : place->second.view();
}

std::vector<ExplainedLine> rules_of_action(const ExplainInput& input, ActionId id) {
  Rules rules(input);
  rules.ask(input.plan.actions[id].op, foreseen_by(input.trace.actions, id));
  if (rules.lines.empty()) rules.lines.push_back({"", "no safety rule applies: this action destroys nothing"});
  rules.lines.push_back(
      {"", "tbx checks the safety rules again, against the state at that time, just before the action starts."});
  return std::move(rules.lines);
}

std::vector<ExplainedLine> rules_of_refused(const ExplainInput& input, std::size_t index) {
  Rules rules(input);
  rules.ask(input.plan.refused[index].op, foreseen_by(input.trace.refused, index));
  rules.refuse(input.plan.refused[index]);
  return std::move(rules.lines);
}

std::vector<ExplainedLine> numbered(const std::vector<std::string>& steps) {
  std::vector<ExplainedLine> lines;
  for (const std::string& step : steps) lines.push_back({fmt::format("{}.", lines.size() + 1), step});
  return lines;
}

std::vector<ExplainedLine> joined(std::vector<ExplainedLine> first, std::vector<ExplainedLine> second) {
  first.insert(first.end(), std::make_move_iterator(second.begin()), std::make_move_iterator(second.end()));
  return first;
}

void explain_action(const ExplainInput& input, ActionId id, Explanation& explanation) {
  const Op& op = input.plan.actions[id].op;
  explanation.sections = {
      {"Why it is planned", why(input.plan, id)},
      {"What this action depends on, as seen in " + input.seen_in, facts_of(op, input.wanted, input.found)},
      {"Rules that allow it", rules_of_action(input, id)},
      {"Order", waits_of(input.plan, id)},
      {"What it does", numbered(steps_of(op))},
      {"If it fails", joined(attempts_at(op, input.wanted, input.found), failure_of(input.plan, id, input.wanted))}};
}

void explain_refused(const ExplainInput& input, std::size_t index, Explanation& explanation) {
  const Op& op = input.plan.refused[index].op;
  if (explanation.sections.empty()) {
    explanation.sections = {
        {"What this action depends on, as seen in " + input.seen_in, facts_of(op, input.wanted, input.found)},
        {"What it would do", numbered(steps_of(op))}};
  }
  explanation.sections.insert(explanation.sections.begin(), {"Why it is refused", rules_of_refused(input, index)});
}

bool knows_all(const std::vector<ExplainedSection>& sections) {
  return std::ranges::none_of(sections, [](const ExplainedSection& section) {
    return std::ranges::any_of(section.lines, [](const ExplainedLine& line) { return line.tone == Tone::unknown; });
  });
}

std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

/// Without the signs of Markdown for code and emphasis.
std::string plain(std::string_view line) {
  std::string text(line);
  std::erase_if(text, [](char letter) { return letter == '`' || letter == '*'; });
  return text;
}

/// A paragraph each: what the rule says, an example, the way out.
std::vector<ExplainedLine> section_about(std::string_view rule) {
  std::string_view page = embedded_pages().front().text;
  const std::string name = fmt::format("`{}`", rule);
  while (!page.empty()) {
    const std::string_view heading = take_line(page);
    if (heading.starts_with("### ") && heading.find(name) != std::string_view::npos) break;
  }
  std::vector<ExplainedLine> paragraphs;
  while (!page.empty() && page.front() != '#') {
    const std::string_view line = take_line(page);
    if (line.empty()) continue;
    if (paragraphs.empty() || line.front() == '*') paragraphs.emplace_back();
    std::string& text = paragraphs.back().text;
    text += (text.empty() ? "" : " ") + plain(line);
  }
  return paragraphs;
}

}  // namespace

std::string impact_text(Impact impact) {
  switch (impact) {
    case Impact::none:
      return "none: nobody notices";
    case Impact::in_place:
      return "in place: nothing restarts";
    case Impact::restart:
      return "restart: the affected workloads are unavailable for a while";
    case Impact::disruptive:
      return "disruptive: the action moves pods to other nodes, or deletes the objects of a removed addon or route";
    case Impact::data_loss:
      return "DATA LOSS: the stored data is gone for good";
  }
  return "";
}

Explanation explain_item(const ExplainInput& input, const PlanItem& item) {
  Explanation explanation;
  if (item.action) explain_action(input, *item.action, explanation);
  for (auto index = item.refused.rbegin(); index != item.refused.rend(); ++index) {
    explain_refused(input, *index, explanation);
  }
  const Op& op = item.action ? input.plan.actions[*item.action].op : input.plan.refused[item.refused.front()].op;
  const std::string id = item.action ? id_of(input.plan.actions[*item.action]) : id_of(op);
  explanation.title = fmt::format("{}: {}", id, describe(op));
  explanation.complete = knows_all(explanation.sections);
  return explanation;
}

std::optional<Explanation> explain_rule(const Plan& plan, std::string_view name) {
  if (name.starts_with('[') && name.ends_with(']')) name = name.substr(1, name.size() - 2);
  if (!is_rule_name(name)) return {};
  std::vector<ExplainedLine> refused;
  for (const Refused& each : plan.refused) {
    if (each.rule == name) refused.push_back({id_of(each.op), each.reason, Tone::bad});
  }
  Explanation explanation{fmt::format("{}: a safety rule", name), {{"What it is for", section_about(name)}}};
  if (!refused.empty()) explanation.sections.push_back({"What it refuses now", std::move(refused)});
  return explanation;
}

}  // namespace tbx

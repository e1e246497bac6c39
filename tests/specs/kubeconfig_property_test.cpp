// In any kubeconfig, only the entries of the cluster change.
#include <algorithm>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "specs/base/json_place.h"
#include "specs/edit/kubeconfig_entries.h"
#include "specs/edit/kubeconfig_text.h"
#include "specs/text/encoding.h"
#include "tests/support/property.h"
#include "tests/support/texts/edited_text.h"

namespace tbx::test {
namespace {

using nlohmann::json;

const KubeconfigEntries lab{"lab", "https://10.0.0.2:6443", "QUI=", "QkM=", "Q0Q="};

bool perhaps() { return *rc::gen::arbitrary<bool>(); }

template <class T>
T any_of(std::initializer_list<T> values) {
  return *rc::gen::elementOf(std::vector<T>(values));
}

/// Generates a comment, a blank line, or nothing.
std::string any_remark(const std::string& indent) {
  return perhaps() ? "" : any_of<std::string>({"\n", indent + "# name: lab\n", "# - name: lab\n", "  # server: a\n"});
}

std::string any_scalar(const std::string& text) {
  const std::string remark = perhaps() ? "" : " # was: lab";
  return any_of<std::string>({text, '"' + text + '"', "'" + text + "'"}) + remark;
}

/// The content of an entry, on its own lines or in braces.
std::string any_content(std::string_view section, const std::string& name, const std::string& indent) {
  if (section == "context") {
    return perhaps() ? fmt::format(" {{cluster: {0}, user: \"{0}\"}}\n", name)
                     : fmt::format("\n{0}cluster: {1}\n{0}user: {1}\n", indent, any_scalar(name));
  }
  if (section == "cluster") return fmt::format("\n{}server: {}\n", indent, any_scalar("https://" + name));
  return any_of<std::string>({fmt::format("\n{0}exec:\n{0}  args: [a, b]\n{0}  command: c\n", indent),
                              fmt::format("\n{0}token: |-\n{0}  a\n\n{0}    - name: lab\n", indent), " {token: t}\n",
                              fmt::format("\n{0}exec:\n{0}  env:\n{0}  - name: lab\n{0}    value: x\n", indent)});
}

std::string any_list(const std::string& list, const std::set<std::string>& names) {
  if (names.empty()) return any_of<std::string>({"", list + ":\n", list + ": []\n", list + ": null # none\n"});
  const std::string section = list.substr(0, list.size() - 1);
  if (list == "clusters" && perhaps()) {
    std::vector<std::string> items;
    for (const std::string& name : names) items.push_back(fmt::format("{{name: {0}, cluster: {{server: {0}}}}}", name));
    return fmt::format("{}: [{}]\n", list, fmt::join(items, perhaps() ? ", " : ",\n  "));
  }
  const std::string indent = any_of<std::string>({"", "  "});
  std::string text = list + ":" + (perhaps() ? "" : " # all") + "\n";
  for (const std::string& name : names) {
    const std::string content = section + ":" + any_content(section, name, indent + "    ");
    text += any_remark(indent);
    text += perhaps() ? fmt::format("{0}- name: {1}\n{0}  {2}", indent, any_scalar(name), content)
                      : fmt::format("{0}- {2}{0}  name: {1}\n", indent, any_scalar(name), content);
  }
  return text;
}

std::string any_kubeconfig() {
  const auto any_names = [] {
    std::set<std::string> names;
    for (const char* name : {"prod", "kind-a", "admin@lab", "labor", "a.b.example"}) {
      if (perhaps()) names.insert(name);
    }
    return names;
  };
  std::vector<std::string> parts{"apiVersion: v1\n", "kind: Config\n", perhaps() ? "" : "preferences: {}\n"};
  parts.push_back(any_of<std::string>({"", "current-context: prod\n", "current-context: \"\" # none\n"}));
  for (const char* list : {"clusters", "users", "contexts"}) parts.push_back(any_list(list, any_names()));
  std::string text;
  while (!parts.empty()) {
    const auto next = parts.begin() + *rc::gen::inRange<std::ptrdiff_t>(0, std::ssize(parts));
    text += any_remark("") + *next;
    parts.erase(next);
  }
  const std::vector<std::string> written = written_by_all_editors(text);
  return written[*rc::gen::inRange<std::size_t>(0, written.size())];
}

json value_of(const std::string& bytes) { return KubeconfigText::open(decode_text(bytes).value())->value(); }

/// For kubectl, a list that is missing, null or empty is the same.
json as_used(const std::string& bytes) {
  json value = value_of(bytes);
  for (const char* list : {"clusters", "users", "contexts"}) {
    if (at(value, {list}).is_null()) value[list] = json::array();
  }
  if (at(value, {"current-context"}).is_null()) value["current-context"] = "";
  return value;
}

std::vector<std::string> lines_of(const std::string& bytes) {
  std::istringstream stream(decode_text(bytes).value());
  std::vector<std::string> lines;
  for (std::string line; std::getline(stream, line);) {
    if (line.ends_with('\r')) line.pop_back();
    lines.push_back(line);
  }
  return lines;
}

/// Whether all lines of `before` are still there in order, except lines that an edit may change.
bool keeps_lines(const std::string& before, const std::string& after) {
  const std::vector<std::string> now = lines_of(after);
  auto place = now.begin();
  for (const std::string& line : lines_of(before)) {
    const auto begins = [&](const char* key) { return line.starts_with(key); };
    const bool may_change = begins("current-context:") || line.find(": []") != std::string::npos ||
                            line.find(": null") != std::string::npos || line.ends_with("}]");
    const auto same = std::find(place, now.end(), line);
    if (same == now.end() && !may_change) return false;
    if (same != now.end()) place = same + 1;
  }
  return true;
}

TBX_PROPERTY(KubeconfigEntries, OnlyTheClustersEntriesChangeInAnyKubeconfig, 2000, ()) {
  const std::string before = any_kubeconfig();
  RC_LOG() << decode_text(before).value();
  const auto merged = edit_kubeconfig(before, lab, KubeconfigEdit::merge);
  if (!merged) RC_FAIL(merged.error());
  json wanted = as_used(before);
  wanted["clusters"].push_back(
      {{"name", "lab"}, {"cluster", {{"certificate-authority-data", "QUI="}, {"server", "https://10.0.0.2:6443"}}}});
  wanted["users"].push_back(
      {{"name", "lab"}, {"user", {{"client-certificate-data", "QkM="}, {"client-key-data", "Q0Q="}}}});
  wanted["contexts"].push_back({{"name", "lab"}, {"context", {{"cluster", "lab"}, {"user", "lab"}}}});
  wanted["current-context"] = "lab";
  RC_ASSERT(as_used(*merged) == wanted);
  RC_ASSERT(keeps_lines(before, *merged));
  RC_ASSERT(edit_kubeconfig(*merged, lab, KubeconfigEdit::merge).value() == *merged);
  RC_ASSERT(edit_kubeconfig(*merged, lab, KubeconfigEdit::refresh).value() == *merged);

  const auto removed = edit_kubeconfig(*merged, lab, KubeconfigEdit::remove);
  if (!removed) RC_FAIL(removed.error());
  json rest = as_used(before);
  rest["current-context"] = "";
  RC_ASSERT(as_used(*removed) == rest);
  RC_ASSERT(keeps_lines(before, *removed));
}

}  // namespace
}  // namespace tbx::test

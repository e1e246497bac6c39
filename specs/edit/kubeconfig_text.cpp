#include "specs/edit/kubeconfig_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "specs/base/json_place.h"
#include "specs/text/document.h"

namespace tbx {
namespace {

using nlohmann::json;

std::string section_of(std::string_view list) { return std::string(list.substr(0, list.size() - 1)); }

/// Writes a scalar, with quotes if the text would mean something else without them.
std::string scalar_text(const std::string& value, bool is_quoted) {
  constexpr std::string_view harmless = "+/=._:-@";
  const auto is_letter = [](char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0; };
  const auto is_harmless = [&](char letter) {
    return is_letter(letter) || harmless.find(letter) != std::string_view::npos;
  };
  const bool is_plain = !is_quoted && !value.empty() && is_letter(value.front()) && value.back() != ':' &&
                        std::ranges::all_of(value, is_harmless) && read_scalar(YamlReader::helm, value).value == value;
  return is_plain ? value : json(value).dump();
}

/// Writes each member on its own line, as kubectl does. The first member continues the current line.
std::string block_lines(const json& members, const std::string& indent, std::string_view line_break) {
  std::string text;
  for (const auto& [key, value] : members.items()) {
    if (!text.empty()) text += std::string(line_break) + indent;
    text += key + ":";
    if (value.is_object()) {
      text += fmt::format("{}{}  {}", line_break, indent, block_lines(value, indent + "  ", line_break));
    } else {
      text += " " + scalar_text(value.get<std::string>(), false);
    }
  }
  return text;
}

std::string item_lines(const json& item, const std::string& indent, std::string_view line_break) {
  return indent + "- " + block_lines(item, indent + "  ", line_break);
}

bool is_kubeconfig(const json& value) {
  const auto is_list = [&](std::string_view list) {
    return at(value, {list}).is_array() || at(value, {list}).is_null();
  };
  return value.is_object() && is_list(kubeconfig_clusters) && is_list(kubeconfig_users) && is_list(kubeconfig_contexts);
}

}  // namespace

tl::expected<KubeconfigText, std::string> KubeconfigText::open(std::string text) {
  auto read = read_text(text);
  if (read && read->value.is_null()) {
    if (!text.empty() && !text.ends_with('\n')) text += '\n';
    text += "apiVersion: v1\nkind: Config\n";
    read = read_text(text);
  }
  if (!read) return tl::unexpected(read.error());
  if (!is_kubeconfig(read->value)) return tl::unexpected<std::string>("it is not a kubeconfig");
  return KubeconfigText(std::move(text), *std::move(read));
}

std::optional<std::size_t> KubeconfigText::find(std::string_view list, const std::string& name) const {
  const json& items = at(value(), {list});
  const auto found = std::ranges::find_if(items, [&](const json& item) { return at(item, {"name"}) == name; });
  return found == items.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - items.begin()));
}

const json& KubeconfigText::entry(std::string_view list, const std::string& name) const {
  const auto place = find(list, name);
  static const json none;
  return place ? at(at(value(), {list})[*place], {section_of(list)}) : none;
}

bool KubeconfigText::set(const MemberPath& path, const std::string& wanted) {
  json changed = value();
  json* place = &changed;
  for (const std::string& step : path) place = &(place->is_array() ? (*place)[std::stoul(step)] : (*place)[step]);
  if (*place == wanted) return true;
  *place = wanted;
  const bool is_json = is_flow(*read_.source, *read_.root);
  return take(ways_to_write(*read_.source, *read_.root, path, scalar_text(wanted, is_json)), changed);
}

bool KubeconfigText::append(std::string_view list, const std::string& name, const json& content) {
  const json item{{"name", name}, {section_of(list), content}};
  json changed = value();
  changed[std::string(list)].push_back(item);
  return take(ways_to_append(std::string(list), item), changed);
}

bool KubeconfigText::remove(std::string_view list, std::size_t index) {
  json changed = value();
  json& items = changed[std::string(list)];
  items.erase(index);
  const auto member = find_member(*read_.root, list);
  if (!member) return false;  // the list came from a merge key (<<)
  const YamlNode& node = *read_.root->children[*member + 1];
  const bool is_in_lines = !is_flow(*read_.source, node);
  if (is_in_lines && items.empty()) items = nullptr;
  return take({is_in_lines ? without_lines(node, index) : without_item(node, index)}, changed);
}

tl::expected<KubeconfigText::Read, std::string> KubeconfigText::read_text(const std::string& text) {
  const auto source = make_source("", text);
  ReadDocuments read = read_yaml(source, DocumentCount::one, always_helm);
  for (const Problem& problem : read.problems) {
    if (problem.severity != Problem::error) continue;
    return tl::unexpected(problem.line == 0 ? problem.message
                                            : fmt::format("line {}: {}", problem.line, problem.message));
  }
  const YamlTrees trees = parse_yaml(*source);
  if (read.documents.empty() || trees.documents.empty()) return Read{source, nullptr, nullptr};
  return Read{source, trees.documents.front().root, std::move(read.documents.front().value)};
}

bool KubeconfigText::take(const std::vector<Edit>& ways, const json& wanted) {
  for (const Edit& way : ways) {
    if (way.empty()) continue;
    std::string text = spliced(text_, way);
    auto read = read_text(text);
    if (!read || read->value != wanted) continue;
    text_ = std::move(text);
    read_ = std::move(*read);
    return true;
  }
  return false;
}

std::vector<Edit> KubeconfigText::ways_to_append(const std::string& list, const json& item) const {
  const Source& source = *read_.source;
  const YamlNode& root = *read_.root;
  const auto member = find_member(root, list);
  const YamlNode* node = member ? root.children[*member + 1].get() : nullptr;
  if (node != nullptr && !node->children.empty()) {
    return {is_flow(source, *node) ? behind_last_item(*node, item) : behind_last_lines(*node, item)};
  }
  std::vector<Edit> ways;
  const std::size_t last = member.value_or(root.children.size() - 2) + 1;
  const auto extent = root.children.empty() || is_flow(source, root) ? std::nullopt : extent_of(source, root, last);
  if (extent) {
    const std::size_t end = member ? extent->end : behind_own_comments(source, extent->end, 0);
    const std::string_view line_break = line_break_at(source, end);
    const std::string lines = item_lines(item, "", line_break);
    ways.push_back(lines_behind(source, end, member ? lines : fmt::format("{}:{}{}", list, line_break, lines)));
    // `clusters: []` becomes `clusters:`; a comment after it stays.
    if (member && extent->begin != extent->end) ways.back().push_back({extent->begin - 1, extent->end, ""});
  }
  for (Edit& way : ways_to_write(source, root, {list}, json::array({item}).dump())) ways.push_back(std::move(way));
  return ways;
}

Edit KubeconfigText::behind_last_item(const YamlNode& list, const json& item) const {
  const auto last = extent_of(*read_.source, list, list.children.size() - 1);
  if (!last) return {};
  return {{last->end, last->end, ", " + item.dump()}};
}

Edit KubeconfigText::behind_last_lines(const YamlNode& list, const json& item) const {
  const Source& source = *read_.source;
  const auto last = extent_of(source, list, list.children.size() - 1);
  const auto dash = dash_of(list, 0);
  if (!last || !dash) return {};
  const std::string indent(indent_at(source, *dash));
  const std::size_t end = behind_own_comments(source, last->end, indent.size());
  return lines_behind(source, end, item_lines(item, indent, line_break_at(source, end)));
}

std::optional<std::size_t> KubeconfigText::dash_of(const YamlNode& list, std::size_t index) const {
  const std::size_t dash = text_.rfind('-', offset_of(*read_.source, list.child_places[index]) - 1);
  return dash != std::string::npos && is_first_in_line(*read_.source, dash) ? std::optional(dash) : std::nullopt;
}

Edit KubeconfigText::without_lines(const YamlNode& list, std::size_t index) const {
  const auto extent = extent_of(*read_.source, list, index);
  const auto dash = dash_of(list, index);
  if (!extent || !dash) return {};
  const std::size_t begin = line_at(*read_.source, *dash).begin;
  return {{begin, std::min(line_at(*read_.source, extent->end).end + 1, text_.size()), ""}};
}

/// Also removes the comma after the item, or else the comma before it.
Edit KubeconfigText::without_item(const YamlNode& list, std::size_t index) const {
  const auto own = extent_of(*read_.source, list, index);
  const bool is_last = index + 1 == list.children.size();
  const auto before = index > 0 ? extent_of(*read_.source, list, index - 1) : std::nullopt;
  if (!own) return {};
  if (!is_last) return {{own->begin, offset_of(*read_.source, list.child_places[index + 1]), ""}};
  return {{before ? before->end : own->begin, own->end, ""}};
}

}  // namespace tbx

#include "specs/text/document.h"

#include <fmt/format.h>

#include <set>

#include "specs/text/yaml_tree.h"

namespace tbx {
namespace {

using nlohmann::json;

/// The document has too many values, so reading stops. Thrown and caught only in this file.
struct TooMuch {
  Position at;
};

class Conversion {
 public:
  Conversion(const std::shared_ptr<const Source>& source, ReaderAt reader_at, std::vector<Problem>& problems)
      : document_{source, nullptr, {}, {}, {}}, reader_at_(reader_at), problems_(problems) {}

  Document convert(const YamlDocument& tree) {
    document_.spots[""] = {clamped(tree.root ? tree.root->at : tree.at), clamped(tree.at), ""};
    document_.value = tree.root ? value_of(*tree.root, "") : json(nullptr);
    return std::move(document_);
  }

 private:
  json value_of(const YamlNode& node, const std::string& path) {
    if (++values_ > most_values) throw TooMuch{clamped(node.at)};
    switch (node.kind) {
      case YamlNode::null:
        return nullptr;
      case YamlNode::plain_scalar:
        return plain_value(node, path);
      case YamlNode::quoted_scalar:
        return node.tag.empty() ? json(node.text) : outside_value(node, path);
      case YamlNode::list:
        return list_of(node, path);
      case YamlNode::mapping:
        return reader_at_(path) == YamlReader::helm ? mapping_for_helm(node, path) : mapping_of(node, path);
    }
    return nullptr;
  }

  json plain_value(const YamlNode& node, const std::string& path) {
    document_.spots[path].written = node.text;
    ReadScalar read = read_scalar(reader_at_(path), node.text);
    tell(node.at, path, read);
    return std::move(read.value);
  }

  json outside_value(const YamlNode& node, const std::string& path) {
    if (reader_at_(path) == YamlReader::tbx) {
      complain(
          node.at, path,
          fmt::format(
              "the tag {} can't be used here: only Helm values and patches can read environment variables and files",
              in_quotes(node.tag)));
      return node.text;
    }
    document_.from_outside[path] = {node.tag, node.text};
    return node.tag + " " + node.text;
  }

  json list_of(const YamlNode& node, const std::string& path) {
    json items = json::array();
    for (const auto& child : node.children) {
      const std::string at = child_path(path, std::to_string(items.size()));
      document_.spots[at] = {clamped(child->at), clamped(child->at), ""};
      items.push_back(value_of(*child, at));
    }
    return items;
  }

  json mapping_of(const YamlNode& node, const std::string& path) {
    json members = json::object();
    std::vector<const YamlNode*> merged;
    std::map<std::string, Position> first_keys;
    for (std::size_t i = 0; i + 1 < node.children.size(); i += 2) {
      const YamlNode& key = *node.children[i];
      const YamlNode& value = *node.children[i + 1];
      if (!usable_key(key, path)) continue;
      if (is_merge(key)) {
        merged.push_back(&value);
        continue;
      }
      const auto [first, is_new] = first_keys.emplace(key.text, clamped(key.at));
      if (!is_new) {
        complain(key.at, path,
                 fmt::format("the key {} is given twice: first in line {}, column {}", in_quotes(key.text),
                             first->second.line, character_column(*document_.source, first->second)));
        continue;
      }
      add_member(members, path, key.text, key, value);
    }
    for (const YamlNode* value : merged) merge(members, path, *value);
    return members;
  }

  /// Fills a mapping as go.yaml.in/yaml/v2 does (decode.go): in the order of the file. A later key replaces an earlier
  /// one, no matter whether it is written or merged.
  json mapping_for_helm(const YamlNode& node, const std::string& path) {
    json members = json::object();
    fill_for_helm(members, path, node);
    return members;
  }

  void fill_for_helm(json& members, const std::string& path, const YamlNode& node) {
    if (++values_ > most_values) throw TooMuch{clamped(node.at)};
    std::set<std::string> written;
    for (std::size_t i = 0; i + 1 < node.children.size(); i += 2) {
      const YamlNode& key = *node.children[i];
      if (!usable_key(key, path)) continue;
      if (is_merge(key)) {
        merge_for_helm(members, path, *node.children[i + 1]);
        continue;
      }
      std::string name = key.text;
      if (key.kind == YamlNode::plain_scalar) {
        const ReadScalar read = read_key(YamlReader::helm, key.text);
        name = read.value.get<std::string>();
        tell(key.at, child_path(path, name), read);
      }
      if (!written.insert(name).second) {
        warn(key.at, child_path(path, name),
             fmt::format("the key {} is given twice, and Helm uses the last value", in_quotes(name)));
      }
      add_member(members, path, name, key, *node.children[i + 1]);
    }
  }

  /// If several merged mappings have the same key, the first one counts.
  void merge_for_helm(json& members, const std::string& path, const YamlNode& value) {
    if (value.kind == YamlNode::mapping) return fill_for_helm(members, path, value);
    const bool is_list = value.kind == YamlNode::list;
    for (auto item = value.children.rbegin(); is_list && item != value.children.rend(); ++item) {
      if ((*item)->kind != YamlNode::mapping) return complain((*item)->at, path, std::string(merges_mappings));
      fill_for_helm(members, path, **item);
    }
    if (!is_list) complain(value.at, path, std::string(merges_mappings));
  }

  void add_member(json& members, const std::string& path, const std::string& name, const YamlNode& key,
                  const YamlNode& value) {
    const std::string at = child_path(path, name);
    const Position key_at = clamped(key.at);
    // For an empty value, the parser gives the place of the next token, which may be lines away.
    const Position value_at = value.kind == YamlNode::null ? key_at : clamped(value.at);
    document_.spots[at] = {value_at, key_at, ""};
    members[name] = value_of(value, at);
  }

  /// For `<<: *defaults`. The mapping's own keys take precedence, then those of the first merged mapping.
  void merge(json& members, const std::string& path, const YamlNode& value) {
    if (value.kind == YamlNode::list) {
      for (const auto& item : value.children) merge(members, path, *item);
      return;
    }
    if (value.kind != YamlNode::mapping) {
      complain(value.at, path, std::string(merges_mappings));
      return;
    }
    if (++values_ > most_values) throw TooMuch{clamped(value.at)};
    for (std::size_t i = 0; i + 1 < value.children.size(); i += 2) {
      const YamlNode& key = *value.children[i];
      if (is_merge(key)) {
        merge(members, path, *value.children[i + 1]);
      } else if (usable_key(key, path) && !members.contains(key.text)) {
        add_member(members, path, key.text, key, *value.children[i + 1]);
      }
    }
  }

  bool usable_key(const YamlNode& key, const std::string& path) {
    if (key.kind == YamlNode::plain_scalar || key.kind == YamlNode::quoted_scalar) return true;
    complain(key.at, path,
             key.kind == YamlNode::null ? "a key is missing before this colon"
                                        : "a key has to be a string, not a list or a mapping");
    return false;
  }

  static bool is_merge(const YamlNode& key) { return key.kind == YamlNode::plain_scalar && key.text == "<<"; }

  void tell(Position at, const std::string& path, const ReadScalar& read) {
    if (!read.problem.empty()) complain(at, path, read.problem);
    if (!read.warning.empty()) warn(at, path, read.warning);
  }

  void warn(Position at, const std::string& path, std::string message) {
    problems_.push_back(make_problem(*document_.source, clamped(at), path, std::move(message), Problem::warning));
  }

  void complain(Position at, const std::string& path, std::string message) {
    problems_.push_back(make_problem(*document_.source, clamped(at), path, std::move(message)));
  }

  /// If something is missing at the end of the file, the parser gives a place after the last line.
  Position clamped(Position at) const {
    const int lines = static_cast<int>(document_.source->line_starts.size());
    return at.line <= lines ? at : Position{lines, 1};
  }

  static constexpr std::string_view merges_mappings = "\"<<\" can merge only mappings, and this is not a mapping";

  Document document_;
  ReaderAt reader_at_;
  std::vector<Problem>& problems_;
  int values_ = 0;
};

void read_trees(const YamlTrees& trees, const std::shared_ptr<const Source>& source, ReaderAt reader_at,
                ReadDocuments& read) {
  for (const YamlDocument& tree : trees.documents) {
    if (tree.root == nullptr && trees.documents.size() > 1) continue;  // `---` at the very end
    read.documents.push_back(Conversion(source, reader_at, read.problems).convert(tree));
  }
}

}  // namespace

ReadDocuments read_yaml(const std::shared_ptr<const Source>& source, DocumentCount count, ReaderAt reader_at) {
  ReadDocuments read;
  const auto refuse = [&](Position at, std::string message) {
    read.problems.push_back(make_problem(*source, at, "", std::move(message)));
  };
  if (source->text.size() > largest_text) {
    refuse({}, fmt::format("the file has {} bytes, but tbx reads at most {}", source->text.size(), largest_text));
    return read;
  }
  const YamlTrees trees = parse_yaml(*source);
  if (trees.error) {
    refuse(trees.error->at, trees.error->message);
    return read;
  }
  if (count == DocumentCount::one && trees.documents.size() > 1) {
    refuse(trees.documents[1].at, "a second YAML document begins here, but this file can have only one");
    return read;
  }
  try {
    read_trees(trees, source, reader_at, read);
  } catch (const TooMuch& too_much) {
    read.documents.clear();
    refuse(too_much.at,
           fmt::format("with its aliases expanded, the file has more than {} values, the most that tbx reads",
                       most_values));
  }
  return read;
}

std::string child_path(std::string_view path, std::string_view key) {
  std::string child(path);
  child += '/';
  for (char c : key) {
    if (c == '~') child += "~0";
    if (c == '/') child += "~1";
    if (c != '~' && c != '/') child += c;
  }
  return child;
}

namespace {

const Spot& spot_of(const Document& document, std::string_view path) {
  static const Spot nowhere;
  std::string at(path);
  while (true) {
    const auto spot = document.spots.find(at);
    if (spot != document.spots.end()) return spot->second;
    if (at.empty()) return nowhere;
    at.erase(at.rfind('/'));
  }
}

}  // namespace

Position value_position(const Document& document, std::string_view path) { return spot_of(document, path).value; }

Position key_position(const Document& document, std::string_view path) { return spot_of(document, path).key; }

}  // namespace tbx

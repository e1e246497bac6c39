// Edits a kubeconfig in place, step by step.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "specs/edit/write_member.h"

namespace tbx {

/// The names of a kubeconfig's lists. Each entry has a name and a member that is named after the list in the singular:
/// an entry of `clusters` has a `cluster`.
inline constexpr std::string_view kubeconfig_clusters = "clusters";
inline constexpr std::string_view kubeconfig_users = "users";
inline constexpr std::string_view kubeconfig_contexts = "contexts";

/// After each step, the text is read again. If anything but the wanted value has changed, the step returns false, and
/// the text stays as it was.
class KubeconfigText {
 public:
  /// Adds the first lines to an empty text. The error says what is wrong with the text.
  static tl::expected<KubeconfigText, std::string> open(std::string text);

  const std::string& text() const { return text_; }
  const nlohmann::json& value() const { return read_.value; }

  /// The index of the entry with this name.
  std::optional<std::size_t> find(std::string_view list, const std::string& name) const;
  /// The content of the entry. Null if there is none.
  const nlohmann::json& entry(std::string_view list, const std::string& name) const;

  /// Pre: the path exists, except perhaps its last step.
  bool set(const MemberPath& path, const std::string& wanted);
  bool append(std::string_view list, const std::string& name, const nlohmann::json& content);
  /// Pre: the list has an entry at `index`.
  bool remove(std::string_view list, std::size_t index);

 private:
  struct Read {
    std::shared_ptr<const Source> source;
    std::shared_ptr<const YamlNode> root;
    nlohmann::json value;
  };
  KubeconfigText(std::string text, Read read) : text_(std::move(text)), read_(std::move(read)) {}

  static tl::expected<Read, std::string> read_text(const std::string& text);
  /// Applies the first edit in `ways` that gives the text exactly the value `wanted`.
  bool take(const std::vector<Edit>& ways, const nlohmann::json& wanted);

  std::vector<Edit> ways_to_append(const std::string& list, const nlohmann::json& item) const;
  Edit behind_last_item(const YamlNode& list, const nlohmann::json& item) const;
  Edit behind_last_lines(const YamlNode& list, const nlohmann::json& item) const;
  Edit without_lines(const YamlNode& list, std::size_t index) const;
  Edit without_item(const YamlNode& list, std::size_t index) const;
  /// The place of the item's dash, if its line begins with it.
  std::optional<std::size_t> dash_of(const YamlNode& list, std::size_t index) const;

  std::string text_;
  Read read_;
};

}  // namespace tbx

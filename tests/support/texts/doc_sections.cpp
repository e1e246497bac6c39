#include "tests/support/texts/doc_sections.h"

#include <algorithm>
#include <map>
#include <regex>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/arguments/help.h"
#include "engine/views/explain/key_meanings.h"
#include "providers/sim/verbs/world_verbs.h"
#include "specs/embedded.h"

namespace tbx::test {

namespace {

/// Keeps the order in which the schema was written.
using Schema = nlohmann::ordered_json;

const Schema& cluster_schema() {
  static const Schema schema = Schema::parse(embedded_schema("cluster"));
  return schema;
}

const Schema& resolved(const Schema& schema) {
  if (!schema.contains("$ref")) return schema;
  const auto path = schema.at("$ref").get<std::string>();
  return cluster_schema().at(Schema::json_pointer(path.substr(path.find('#') + 1)));
}

/// The keys of a mapping, or of the mappings in a list; none: a plain value.
Schema keys_below(const Schema& given) {
  const Schema& schema = resolved(given);
  if (schema.contains("properties")) return schema.at("properties");
  if (schema.contains("then")) return keys_below(schema.at("then"));
  for (const char* nested : {"items", "additionalProperties"}) {
    if (schema.contains(nested) && schema.at(nested).is_object()) return keys_below(schema.at(nested));
  }
  return Schema::object();
}

/// Whether the keys lie below names that the user chooses, or in a list.
bool has_names_between(const Schema& given) {
  const Schema& schema = resolved(given);
  return !schema.contains("properties") && !keys_below(schema).empty();
}

/// Neither the end of a cell nor the beginning of a tag.
std::string in_cell(std::string text) {
  constexpr const char* special = "|<";
  for (std::size_t place = text.find_first_of(special); place != std::string::npos;
       place = text.find_first_of(special, place + 2)) {
    text.insert(place, "\\");
  }
  return text;
}

/// "restart: Each node in turn …"
std::string change_of(const std::vector<std::string>& names) {
  const KeyMeaning* meaning = meaning_of(names);
  if (meaning == nullptr) return "";
  return fmt::format("*{}.* {}", cost_text(meaning->cost), meaning->sentence);
}

std::string row(const std::string& key, const Schema& given, const std::vector<std::string>& names) {
  const Schema& schema = resolved(given);
  const std::string value = schema.contains("default") ? fmt::format("`{}`", schema.at("default").dump()) : "";
  return fmt::format("| `{}` | {} | {} | {} |\n", key, value, in_cell(schema.value("description", "")),
                     in_cell(change_of(names)));
}

std::string section_of(const std::string& name, const Schema& given) {
  std::string text = fmt::format("### `{}`\n\n{}\n\n", name, resolved(given).value("description", ""));
  const Schema keys = keys_below(given);
  if (keys.empty()) return text + change_of({name}) + "\n\n";
  text += "| key | default | | a change of it |\n|---|---|---|---|\n";
  const std::string any = has_names_between(given) ? "*" : "";
  for (const auto& [key, schema] : keys.items()) {
    text += row(key, schema, any.empty() ? std::vector{name, key} : std::vector{name, any, key});
  }
  return text + "\n";
}

/// The options that at least four commands have, with the same meaning.
const std::vector<OptionInfo>& shared_options() {
  static const std::vector<OptionInfo> options = [] {
    constexpr int enough = 4;
    std::vector<OptionInfo> shared;
    std::map<std::string_view, int> counts;
    for (const CommandInfo& command : all_commands()) {
      for (const OptionInfo& option : command.options) {
        if (++counts[option.help] == enough) shared.push_back(option);
      }
    }
    return shared;
  }();
  return options;
}

std::string shared_options_section() {
  std::vector<TextRow> rows;
  for (const OptionInfo& option : shared_options()) {
    const std::string short_name = option.short_name.empty() ? "" : fmt::format("{}, ", option.short_name);
    rows.push_back({fmt::format("{}{} {}", short_name, option.name, option.value), std::string(option.help)});
  }
  return fmt::format(
      "### Shared options\n\nMany commands have some of these options. Below, `[shared options]` says which.\n\n"
      "```\n{}```\n\n`SPEC` is the cluster's YAML file. Without it, tbx takes the one in this folder.\n\n",
      two_columns(rows, usual_page_width));
}

/// With one line for all shared options, which the page explains once.
CommandInfo shortened(CommandInfo command, std::string& names) {
  const auto is_shared = [&](const OptionInfo& option) {
    if (std::ranges::find(shared_options(), option.help, &OptionInfo::help) == shared_options().end()) return false;
    names += fmt::format("{}{}", names.empty() ? "" : ", ", option.name);
    return true;
  };
  std::erase_if(command.options, is_shared);
  if (!names.empty()) {
    command.options.push_back({.name = "[shared options]", .short_name = {}, .value = {}, .help = names});
  }
  return command;
}

/// A command's help page without the lines that are the same for all.
std::string section_of(const CommandInfo& command) {
  const auto verbs = command.name == "world" ? sim::world_verb_rows() : std::vector<TextRow>();
  std::string names;
  std::string page = help_page(shortened(command, names), verbs);
  for (const char* repeated : {"\n  -h, --help +show this page", "Options:\n\n",
                               "Arguments:\n  SPEC  the cluster's YAML file \\[the one in this folder\\]\n\n"}) {
    page = std::regex_replace(page, std::regex(repeated), "");
  }
  return fmt::format("### tbx {}\n\n```\n{}```\n\n", command.name, page);
}

}  // namespace

std::string commands_section() {
  std::string text = shared_options_section();
  for (const CommandInfo& command : all_commands()) text += section_of(command);
  return text;
}

std::string keys_section() {
  const Schema& properties = cluster_schema().at("properties");
  std::string text = section_of("metadata", properties.at("metadata"));
  for (const auto& [name, schema] : properties.at("spec").at("properties").items()) text += section_of(name, schema);
  return text;
}

}  // namespace tbx::test

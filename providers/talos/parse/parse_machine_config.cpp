#include "providers/talos/parse/parse_machine_config.h"

#include <fmt/format.h>

#include <algorithm>

#include "specs/text/document.h"

namespace tbx {

namespace {

using nlohmann::json;

/// A config needs the main document, which has no `kind`. Talos' own validation accepts configs without it.
bool has_machine(const std::vector<json>& documents) {
  return std::ranges::any_of(documents, [](const json& document) {
    return !document.contains("kind") && document.contains("machine") && document["machine"].is_object();
  });
}

/// Talos 1.12 sends the config as a YAML block scalar, and talosctl 1.11 prints it with its header and indentation.
std::string text_in_block_scalar(const std::string& text) {
  ReadDocuments read = read_yaml(make_source("machine config", text), DocumentCount::one);
  const bool is_text = !has_errors(read.problems) && read.documents.front().value.is_string();
  return is_text ? read.documents.front().value.get<std::string>() : text;
}

Result<std::string> text_of(const TalosResource& resource) {
  if (resource.type != "MachineConfigs.config.talos.dev" || resource.id != "v1alpha1" || !resource.spec.is_string()) {
    return failure(ErrorKind::malformed_answer, "the node reports no active machine config");
  }
  const auto& text = resource.spec.get_ref<const std::string&>();
  return text.starts_with('|') ? text_in_block_scalar(text) : text;
}

}  // namespace

Result<std::vector<json>> parse_machine_config(std::string_view yaml) {
  ReadDocuments read = read_yaml(make_source("machine config", std::string(yaml)), DocumentCount::many);
  if (has_errors(read.problems)) {
    return failure(
        ErrorKind::malformed_answer,
        fmt::format("the machine config can't be read: line {} is not valid YAML", read.problems.front().line));
  }
  std::vector<json> documents;
  for (Document& document : read.documents) {
    if (!document.value.is_object()) {
      return failure(ErrorKind::malformed_answer,
                     "a document of the machine config does not consist of keys and values");
    }
    documents.push_back(std::move(document.value));
  }
  if (!has_machine(documents)) {
    return failure(ErrorKind::malformed_answer,
                   "the machine config lacks its main document, which has the keys machine and cluster");
  }
  return documents;
}

Result<std::string> machine_config_text(std::string_view printed, std::string_view node) {
  return parse_resources(printed).and_then([&](const std::vector<TalosResource>& resources) -> Result<std::string> {
    if (resources.size() == 1) return text_of(resources.front());
    return failure(ErrorKind::malformed_answer, fmt::format("{} did not return its machine config", node));
  });
}

Result<std::vector<json>> active_machine_config(const TalosResource& resource) {
  return text_of(resource).and_then([](const std::string& text) { return parse_machine_config(text); });
}

std::vector<json> masked_documents(const std::vector<json>& documents, const FingerprintKey* key) {
  std::vector<json> masked;
  for (const json& document : documents) masked.push_back(json::parse(mask_secrets(document.dump(), key)));
  return masked;
}

FlatConfig machine_config_overlay(const std::vector<json>& base, const std::vector<json>& running,
                                  const FingerprintKey* key, const std::set<std::string>& kept) {
  return config_overlay(flatten_config(masked_documents(base, key)), flatten_config(masked_documents(running, key)),
                        kept);
}

}  // namespace tbx

#include "providers/helm/tool/carried_numbers.h"

#include <utility>

#include <fmt/format.h>

#include "providers/helm/tool/rendered_objects.h"
#include "specs/base/json_as_yaml.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

using nlohmann::json;

/// This annotation holds a JSON object with the chart's original numbers, by path.
constexpr const char* note_key = "tbx/chart-says";

/// Finds the list item with this name. Items are named as in the comparison with live objects.
json* item_named(json& list, std::string_view name) {
  for (const char* key : {"name", "containerPort", "port", "mountPath", "devicePath", "ip", "key", "type", "uid"}) {
    for (json& item : list) {
      const auto value = item.is_object() ? item.find(key) : item.end();
      if (!item.is_object() || value == item.end()) continue;
      if ((value->is_string() ? value->get<std::string>() : value->dump()) == name) return &item;
    }
  }
  return nullptr;
}

/// Finds the value at a path such as "spec.template.spec.containers[web].ports[80].hostPort". Keys may contain dots.
json* place_in(json& value, std::string_view path) {
  if (path.empty()) return &value;
  if (value.is_array() && path.starts_with('[')) {
    const std::size_t end = path.find(']');
    json* item = end == std::string_view::npos ? nullptr : item_named(value, path.substr(1, end - 1));
    if (item == nullptr) return nullptr;
    path.remove_prefix(end + 1);
    return place_in(*item, path.starts_with('.') ? path.substr(1) : path);
  }
  if (!value.is_object()) return nullptr;
  for (auto& [key, member] : value.items()) {
    if (!path.starts_with(key)) continue;
    const std::string_view rest = path.substr(key.size());
    if (!rest.empty() && rest.front() != '.' && rest.front() != '[') continue;
    json* place = place_in(member, rest.starts_with('.') ? rest.substr(1) : rest);
    if (place != nullptr) return place;
  }
  return nullptr;
}

/// Returns the part of `field` after this object's name, or an empty text if the field belongs to another object.
std::string_view path_in(const json& object, std::string_view field, const std::string& namespace_name) {
  ObjectName name = object_name(object);
  for (const std::string& home : {name.namespace_name, namespace_name}) {  // a chart may leave the namespace to Helm
    name.namespace_name = home;
    const std::string beginning = display_name(name) + " ";
    if (field.starts_with(beginning)) return field.substr(beginning.size());
  }
  return {};
}

/// Puts the live numbers into the object. Returns whether the object changed.
bool carry(json& object, const json& carried) {
  json note = json::object();
  for (const auto& [field, live] : carried["numbers"].items()) {
    const std::string_view path = path_in(object, field, carried["namespace"].get<std::string>());
    json* place = path.empty() ? nullptr : place_in(object, path);
    const auto said = place == nullptr ? std::nullopt : thousandths_in_json(place->dump());
    if (!said || said == thousandths_in_json(live.dump())) continue;
    note[std::string(path)] = std::exchange(*place, live);
  }
  if (note.empty()) return false;
  json& annotations = object["metadata"]["annotations"];
  if (!annotations.is_object()) annotations = json::object();
  annotations[note_key] = note.dump();
  return true;
}

}  // namespace

std::string carried_to_json(const std::vector<CarriedNumber>& numbers, const std::string& namespace_name) {
  json carried{{"namespace", namespace_name}, {"numbers", json::object()}};
  for (const CarriedNumber& number : numbers) carried["numbers"][number.field] = number.live;
  return carried.dump();
}

Result<std::string> with_carried_numbers(std::string_view manifest, std::string_view carried) {
  const json wanted = json::parse(carried, nullptr, false);
  if (!wanted.is_object() || !wanted.contains("numbers") || !wanted.contains("namespace")) {
    return failure(ErrorKind::malformed_answer,
                   "the upgrade has to keep the fields that the file lists under \"accept:\", but tbx can't read them "
                   "from the cluster");
  }
  std::vector<std::string> kinds;
  for (const auto& [field, live] : wanted["numbers"].items()) kinds.push_back(field.substr(0, field.find(' ')));
  const std::vector<std::string_view> named(kinds.begin(), kinds.end());
  std::string text;
  for (const std::string_view document : documents_of(manifest)) {
    auto objects = parse_manifest(document, named);
    if (!objects) return tl::unexpected(objects.error());
    const bool is_changed = objects->size() == 1 && carry(objects->front(), wanted);
    text += is_changed ? fmt::format("---\n{}\n", json_as_yaml(objects->front().dump())) : std::string(document);
  }
  return text;
}

void take_carried_back(json& object) {
  const json none = json::object();
  const json& metadata = object.contains("metadata") ? object["metadata"] : none;
  const auto annotations = metadata.find("annotations");
  if (annotations == metadata.end() || !annotations->is_object() || !annotations->contains(note_key)) return;
  const json& text = (*annotations)[note_key];
  const json note = text.is_string() ? json::parse(text.get<std::string>(), nullptr, false) : json();
  if (!note.is_object()) return;
  for (const auto& [path, said] : note.items()) {
    if (json* place = place_in(object, path); place != nullptr) *place = said;
  }
}

std::optional<json> number_at(const json& object, std::string_view field) {
  const std::string_view path = path_in(object, field, "");
  json copy = object;
  const json* place = path.empty() ? nullptr : place_in(copy, path);
  return place == nullptr || !thousandths_in_json(place->dump()) ? std::nullopt : std::optional(*place);
}

}  // namespace tbx

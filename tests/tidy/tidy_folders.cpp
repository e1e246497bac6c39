#include "tests/tidy/tidy_rooms.h"

#include <algorithm>
#include <array>
#include <vector>

namespace tbx::tidy {
namespace {

constexpr std::array<std::string_view, 5> layers{"specs", "engine", "providers", "cli", "tests"};

struct House {
  std::string_view layer;
  std::vector<std::string_view> rooms;  ///< each may include those before it; "": files right in the layer's folder
};

const std::vector<House>& houses() {
  static const std::vector<House> all{
      {"specs", {"text", "", "versions", "secrets", "addons", "schema", "talos", "load", "patches", "edit"}},
      {"engine",
       {"base", "facts", "health", "ops", "rules", "configs", "plan", "stages", "run", "overview", "report", "drift",
        "watch", "page", "saved", "explain", "adopt"}},
      {"providers", {"process", "local", "", "credentials", "kubectl", "powershell"}},
      {"providers/helm", {"tool", ""}},
      {"providers/sim", {"world", "systems", "verbs", "", "check"}},
      {"providers/talos", {"parse", "tool", "", "adopt"}},
      {"cli",
       {"arguments", "terminal", "tools", "session", "reports", "plans", "watch", "commands", "cluster_file", ""}},
  };
  return all;
}

auto place_of(std::string_view layer) {
  return std::ranges::find(layers, layer.substr(0, std::min(layer.find('/'), layer.size())));
}

std::string_view room_of(std::string_view path, std::string_view layer) {
  path.remove_prefix(std::min(layer.size() + 1, path.size()));
  const auto end = path.find('/');
  return end == std::string_view::npos ? "" : path.substr(0, end);
}

bool may_include_room(std::string_view layer, std::string_view from, std::string_view to) {
  const auto house = std::ranges::find(houses(), layer, &House::layer);
  if (house == houses().end()) return true;
  return std::ranges::find(house->rooms, from) >= std::ranges::find(house->rooms, to);
}

}  // namespace

std::string_view layer_of(std::string_view path) {
  const auto first = path.substr(0, std::min(path.find('/'), path.size()));
  if (first != "providers") return first;
  const auto second = path.find('/', first.size() + 1);
  const auto layer = second == std::string_view::npos ? first : path.substr(0, second);
  const auto house = std::ranges::find(houses(), first, &House::layer);
  const bool is_room = std::ranges::count(house->rooms, layer.substr(std::min(first.size() + 1, layer.size()))) > 0;
  return is_room ? first : layer;
}

bool is_known_layer(std::string_view layer) { return place_of(layer) != layers.end(); }

bool may_include(std::string_view from, std::string_view to) {
  const auto from_layer = layer_of(from);
  const auto to_layer = layer_of(to);
  if (from_layer == to_layer) return may_include_room(from_layer, room_of(from, from_layer), room_of(to, to_layer));
  if (place_of(from_layer) != place_of(to_layer)) return place_of(from_layer) > place_of(to_layer);
  return to_layer == "providers";
}

}  // namespace tbx::tidy

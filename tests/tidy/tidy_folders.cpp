#include "tests/tidy/tidy_folders.h"

#include <algorithm>
#include <array>
#include <cstddef>

namespace tbx::tidy {
namespace {

constexpr std::array<std::string_view, 5> layers{"specs", "engine", "providers", "cli", "tests"};

/// A folder may include those before it. A folder that is not listed belongs to the nearest listed folder above it.
/// "*" stands for all other folders at that place, which may not include one another.
constexpr auto order = std::to_array<std::string_view>({
    "specs/base",
    "specs/text",
    "specs",
    "specs/versions",
    "specs/secrets",
    "specs/addons",
    "specs/schema",
    "specs/talos",
    "specs/load",
    "specs/patches",
    "specs/edit",
    "engine/facts",
    "engine/ops",
    "engine/rules",
    "engine/configs",
    "engine/plan",
    "engine/stages",
    "engine/run",
    "engine/saved",
    "engine/adopt",
    "engine/views/doctor",
    "engine/views/plan",
    "engine/views/status",
    "engine/views/drift",
    "engine/views/explain",
    "engine/watch",
    "engine/views/page",
    "engine",
    "providers/support/process",
    "providers/support/files",
    "providers/support/network",
    "providers/support/tools",
    "providers/support/http",
    "providers/support/downloads",
    "providers/support/disks",
    "providers/support/images",
    "providers/support/powershell",
    "providers/store",
    "providers/support/kubectl",
    "providers/helm/tool",
    "providers/sim/world",
    "providers/sim/systems",
    "providers/sim/verbs",
    "providers/talos/parse",
    "providers/talos/tool",
    "providers/*",
    "providers/sim/check",
    "providers/talos/adopt",
    "cli/arguments",
    "cli/terminal",
    "cli/wiring",
    "cli/session",
    "cli/commands",
    "cli/commands/doctor",
    "cli/commands/observe",
    "cli/commands/status",
    "cli/commands/plan",
    "cli/commands/scale",
    "cli/commands/*",
    "cli",
    "tests",
});

std::string_view parent_of(std::string_view path) {
  const auto slash = path.rfind('/');
  return slash == std::string_view::npos ? "" : path.substr(0, slash);
}

struct Place {
  std::ptrdiff_t rank = 0;  ///< in `order`
  std::string_view folder;
};

Place place_of(std::string_view file) {
  for (std::string_view folder = parent_of(file); !folder.empty(); folder = parent_of(folder)) {
    auto found = std::ranges::find(order, folder);
    if (found == order.end()) {
      found = std::ranges::find_if(
          order, [&](std::string_view each) { return each.ends_with("/*") && parent_of(each) == parent_of(folder); });
    }
    if (found != order.end()) return {found - order.begin(), folder};
  }
  return {std::ssize(order), ""};
}

bool is_provider(std::string_view layer) {
  return layer.starts_with("providers/") && layer != "providers/support" && layer != "providers/store";
}

std::string_view first_folder_of(std::string_view path) { return path.substr(0, path.find('/')); }

}  // namespace

std::string_view layer_of(std::string_view path) {
  const std::string_view first = first_folder_of(path);
  const auto second = path.find('/', first.size() + 1);
  return first == "providers" && second != std::string_view::npos ? path.substr(0, second) : first;
}

bool is_known_layer(std::string_view layer) { return std::ranges::count(layers, first_folder_of(layer)) > 0; }

bool may_include(std::string_view from, std::string_view to) {
  if (from.starts_with("providers/") && is_provider(layer_of(to)) && layer_of(from) != layer_of(to)) return false;
  const Place including = place_of(from);
  const Place included = place_of(to);
  return including.folder == included.folder || including.rank > included.rank;
}

}  // namespace tbx::tidy

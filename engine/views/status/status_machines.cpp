#include "engine/views/status/status_machines.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "specs/base/described.h"

namespace tbx {
namespace {

struct MachineRow {
  std::string name;
  std::string power;
  std::string address;
  std::string talos;
  std::string node;
  bool is_running = false;
  bool is_well = false;
  Ink node_ink = Ink::plain;
};

struct Pool {
  std::string title;
  std::vector<MachineRow> rows;
};

std::string or_dash(std::string text) { return text.empty() ? "-" : printable(text); }

/// A node without a VM has no Talos to ask.
std::string talos_cell(const Observed& found, const ThingOverview& node) {
  if (!node.power && found.host.presence == Presence::present) return "-";
  const TalosNode* talos = talos_node(found, node.name);
  if (talos == nullptr || talos->presence == Presence::unknown) {
    return found.talos_presence == Presence::absent ? "-" : "unknown";
  }
  if (talos->presence == Presence::absent) return "-";
  return printable(talos->version.empty() ? enum_name(talos->stage)
                                          : fmt::format("{} {}", talos->version, enum_name(talos->stage)));
}

MachineRow row_of(const Observed& found, const ThingOverview& node) {
  MachineRow row{.name = printable(node.name),
                 .power = node.power ? enum_name(*node.power) : "absent",
                 .address = or_dash(node.address),
                 .talos = talos_cell(found, node),
                 .node = or_dash(node.label),
                 .is_running = node.is_running,
                 .is_well = node.is_well()};
  if (!node.vm_name.empty()) row.name += fmt::format(" (VM {})", printable(node.vm_name));
  if (!node.power && found.host.presence == Presence::unknown) row.power = row.address = "unknown";
  if (!node.label.empty()) row.node_ink = row.is_well ? Ink::green : Ink::red;
  return row;
}

std::vector<Pool> pools_of(const Overview& overview, const Observed& found) {
  std::vector<Pool> pools;
  for (const ThingOverview& thing : overview.things) {
    if (thing.kind != ThingKind::node) continue;
    std::string title = group_title(thing);
    if (pools.empty() || pools.back().title != title) pools.push_back({std::move(title), {}});
    pools.back().rows.push_back(row_of(found, thing));
  }
  return pools;
}

using Widths = std::array<std::size_t, 4>;

constexpr std::size_t indent = 2;  ///< of a row below its title

void append_row(std::string& out, const MachineRow& row, const Widths& widths, const TextStyle& style) {
  const Ink power = row.is_running ? Ink::green : Ink::red;
  out +=
      fmt::format("  {}  {}{}  {}  {}  {}\n", padded(shortened(row.name, widths[0], style), widths[0]),
                  painted(power, row.power, style), std::string(widths[1] - display_width(row.power), ' '),
                  padded(row.address, widths[2]), padded(row.talos, widths[3]), painted(row.node_ink, row.node, style));
}

Widths widths_of(const std::vector<Pool>& pools) {
  Widths widths{4, 7, 7, 5};
  for (const Pool& pool : pools) {
    for (const MachineRow& row : pool.rows) {
      const std::array<const std::string*, 4> cells{&row.name, &row.power, &row.address, &row.talos};
      for (std::size_t i = 0; i < cells.size(); ++i) widths[i] = std::max(widths[i], display_width(*cells[i]));
    }
  }
  constexpr std::size_t longest_name = 40;
  widths[0] = std::min(widths[0], longest_name);
  for (const Pool& pool : pools) widths[0] = std::max(widths[0] + indent, display_width(pool.title)) - indent;
  return widths;
}

void append_pool(std::string& out, const Pool& pool, const Widths& widths, const TextStyle& style) {
  constexpr std::size_t all_shown = 20;
  constexpr std::size_t most_shown = 40;
  std::size_t shown = 0;
  std::size_t well = 0;
  for (const MachineRow& row : pool.rows) {
    const bool is_counted = pool.rows.size() > all_shown && (row.is_well || shown >= most_shown);
    if (is_counted)
      well += row.is_well ? 1 : 0;
    else
      append_row(out, row, widths, style);
    shown += is_counted ? 0 : 1;
  }
  const std::size_t ill = pool.rows.size() - shown - well;
  if (well > 0) out += fmt::format("  {} {} running and Ready\n", well, shown + ill > 0 ? "others are" : "nodes are");
  if (ill > 0) out += fmt::format("  {} more are not running or not Ready\n", ill);
}

}  // namespace

void append_machines(std::string& out, const Overview& overview, const Observed& found, const TextStyle& style) {
  const std::vector<Pool> pools = pools_of(overview, found);
  const Widths widths = widths_of(pools);
  for (const Pool& pool : pools) {
    out += '\n';
    const std::string title = padded(pool.title, widths[0] + indent);
    out += painted(Ink::bold, title, style);
    const std::string heads = fmt::format("  {}  {}  {}  {}", padded("power", widths[1]), padded("address", widths[2]),
                                          padded("Talos", widths[3]), "node");
    out += painted(Ink::dim, heads, style) + '\n';
    append_pool(out, pool, widths, style);
  }
}

}  // namespace tbx

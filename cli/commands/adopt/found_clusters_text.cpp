#include "cli/commands/adopt/found_clusters_text.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "cli/commands/adopt/left_behind_text.h"
#include "engine/adopt/take_over.h"
#include "engine/views/plan/render_text.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

using NodeCells = std::vector<std::string>;

/// `name` is tbx's name for the node. If it is empty, that column is left out, because it would repeat the VM's name.
NodeCells node_cells(const FoundNode& node, const std::string& name) {
  const Machine& machine = node.machine;
  NodeCells cells{printable(machine.name), node.role == Role::control_plane ? "control plane" : "worker",
                  printable(node.talos.hostname), node.address,
                  fmt::format("{}, {}, {}Gi", counted(static_cast<std::size_t>(machine.cpu_count), "CPU"),
                              memory_text(machine.memory_mib), node.disk_gib)};
  if (!name.empty()) cells.insert(cells.begin() + 1, name);
  return cells;
}

std::string nodes_text(const FoundCluster& cluster, const TextStyle& style) {
  const std::vector<std::string> names = names_by_tbx(cluster);
  const bool is_as_vms =
      std::ranges::equal(names, cluster.nodes, {}, {}, [](const FoundNode& node) { return node.machine.name; });
  std::vector<NodeCells> rows{{"VM", "role", "Kubernetes name", "address", "size"}};
  if (!is_as_vms) rows.front().insert(rows.front().begin() + 1, "tbx name");
  for (std::size_t i = 0; i < names.size(); ++i) {
    rows.push_back(node_cells(cluster.nodes[i], is_as_vms ? "" : names[i]));
  }
  std::vector<std::size_t> widths(rows.front().size() - 1);
  for (const NodeCells& row : rows) {
    for (std::size_t i = 0; i < widths.size(); ++i) widths[i] = std::max(widths[i], display_width(row[i]) + 2);
  }
  std::string text;
  for (const NodeCells& row : rows) {
    std::string line = "  ";
    for (std::size_t i = 0; i < widths.size(); ++i) line += padded(row[i], widths[i]);
    text += painted(&row == &rows.front() ? Ink::bold : Ink::plain, line + row.back(), style) + '\n';
  }
  return text;
}

std::string cluster_text(const FoundCluster& cluster, const Adoption& adoption, const ScriptTraces& traces,
                         const HostState& host, const TextStyle& style) {
  const FoundNode& first = cluster.nodes.front();
  std::string text;
  append_wrapped(text, "",
                 fmt::format("{} runs Talos {} and Kubernetes {}. tbx did not make this cluster.",
                             printable(cluster.name), first.talos.version, first.kubernetes_version),
                 style, Ink::bold);
  text += '\n' + nodes_text(cluster, style);
  text += "\nA cluster file that describes this cluster:\n\n" + adoption.file;
  if (adoption.first_plan) {
    text += is_part_of_adoption(*adoption.first_plan)
                ? "\nWhat tbx changes when it takes the cluster over:\n\n"
                : "\nWhat the first apply of this file would do, once tbx manages the cluster:\n\n";
    text += plan_to_text(*adoption.first_plan, {.style = style});
  }
  text += left_behind_text(left_behind_by_scripts(cluster, traces, host), style);
  if (!adoption.obstacles.empty()) text += "\nWhat keeps tbx from managing it:\n\n";
  for (const Refusal& obstacle : adoption.obstacles) {
    append_wrapped(text, "  - ", obstacle.reason, style);
  }
  return text;
}

}  // namespace

std::string found_clusters_text(const FoundClusters& found, const std::vector<Adoption>& adoptions,
                                const HostState& host, const TextStyle& style) {
  std::string text = found.clusters.empty() ? "tbx found no Talos cluster that it could take over.\n" : "";
  ScriptTraces traces = found.traces;
  for (std::size_t i = 0; i < found.clusters.size(); ++i) {
    text += (text.empty() ? "" : "\n") + cluster_text(found.clusters[i], adoptions.at(i), traces, host, style);
    traces.hosts.clear();  // These lines name no cluster, so only the first cluster shows them.
  }
  std::vector<ClosedMachine> closed = found.closed;
  std::ranges::copy(machines_out_of_reach(host), std::back_inserter(closed));
  if (closed.empty()) return text;
  text += "\nVMs that tbx could not check, and that may belong to a cluster:\n\n";
  for (const ClosedMachine& machine : closed) {
    append_wrapped(text, "  - ", fmt::format("{}: {}", printable(machine.name), machine.reason), style);
  }
  return text;
}

}  // namespace tbx

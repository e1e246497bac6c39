// The only file that includes Boost.Graph, which holds the graph and runs the searches.
#include "specs/base/dag.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <queue>
#include <ranges>
#include <utility>

#include <boost/graph/breadth_first_search.hpp>
#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/depth_first_search.hpp>
#include <boost/graph/topological_sort.hpp>
#include <boost/pending/queue.hpp>

#include "specs/base/assertion.h"

namespace tbx {
namespace {

using Graph = boost::compressed_sparse_row_graph<boost::directedS, boost::no_property, boost::no_property,
                                                 boost::no_property, Vertex, std::uint32_t>;
using Colors = std::vector<boost::default_color_type>;

auto color_map(Colors& colors) {
  return boost::make_iterator_property_map(colors.begin(), boost::identity_property_map());
}

/// A graph with an arc from one end of each edge to the other. Neighbours keep the order of `edges`.
Graph graph_of(std::size_t size, const std::vector<Dependency>& edges, Vertex Dependency::*from,
               Vertex Dependency::*to) {
  std::vector<std::pair<Vertex, Vertex>> arcs;
  arcs.reserve(edges.size());
  for (const Dependency& edge : edges) arcs.emplace_back(edge.*from, edge.*to);
  return {boost::edges_are_unsorted_multi_pass, arcs.begin(), arcs.end(), static_cast<Vertex>(size)};
}

std::span<const Vertex> neighbours(const Graph& graph, Vertex vertex) {
  TBX_ASSERT(vertex < num_vertices(graph), "a vertex was asked for that the graph does not have");
  const auto [first, last] = adjacent_vertices(vertex, graph);
  return {first, last};
}

/// Follows the path of a depth-first search, and keeps the first cycle that the path runs into.
class CycleFinder : public boost::default_dfs_visitor {
 public:
  explicit CycleFinder(Cycle& found) : found_(&found) {}

  void discover_vertex(Vertex vertex, const Graph& /*graph*/) { path_.push_back(vertex); }
  void finish_vertex(Vertex /*vertex*/, const Graph& /*graph*/) { path_.pop_back(); }
  void back_edge(Graph::edge_descriptor arc, const Graph& graph) {
    if (!found_->path.empty()) return;
    found_->path.assign(std::ranges::find(path_, target(arc, graph)), path_.end());
    found_->path.push_back(target(arc, graph));
  }

 private:
  Cycle* found_;
  std::vector<Vertex> path_;
};

Cycle cycle_in(const Graph& graph) {
  Cycle cycle;
  Colors colors(num_vertices(graph));
  boost::depth_first_search(graph, CycleFinder(cycle), color_map(colors));
  return cycle;
}

std::vector<Vertex> reachable(const Graph& graph, const std::vector<Vertex>& starts) {
  if (starts.empty()) return {};
  TBX_ASSERT(std::ranges::max(starts) < num_vertices(graph), "a search starts outside of the graph");
  Colors colors(num_vertices(graph), boost::white_color);
  boost::queue<Vertex> queue;
  boost::breadth_first_visit(graph, starts.begin(), starts.end(), queue, boost::default_bfs_visitor(),
                             color_map(colors));
  std::vector<Vertex> reached;
  for (Vertex vertex = 0; vertex < colors.size(); ++vertex) {
    if (colors[vertex] != boost::white_color) reached.push_back(vertex);
  }
  return reached;
}

/// For each vertex, the weight of the longest path along the arcs that starts with that vertex.
/// Pre: in `order`, each vertex comes after its neighbours.
template <class Order>
std::vector<double> path_lengths(const Graph& graph, const Order& order, std::span<const double> weights) {
  TBX_ASSERT(weights.size() == num_vertices(graph), "the graph and its durations differ in size");
  std::vector<double> lengths(weights.begin(), weights.end());
  for (const Vertex vertex : order) {
    double longest = 0;
    for (const Vertex next : neighbours(graph, vertex)) longest = std::max(longest, lengths[next]);
    lengths[vertex] += longest;
  }
  return lengths;
}

/// The longest path along the arcs that starts with `start`.
std::vector<Vertex> longest_path_from(Vertex start, const Graph& graph, const std::vector<double>& lengths) {
  std::vector<Vertex> path{start};
  for (auto next = neighbours(graph, start); !next.empty(); next = neighbours(graph, path.back())) {
    path.push_back(*std::ranges::max_element(next, {}, [&](Vertex vertex) { return lengths[vertex]; }));
  }
  return path;
}

}  // namespace

/// Each direction has a graph of its own, because Boost.Graph offers only outgoing neighbours as a contiguous range.
struct Dag::Graphs {
  Graph forward;              ///< arcs lead to the vertices that wait
  Graph backward;             ///< arcs lead to the vertices that are waited for
  std::vector<Vertex> order;  ///< any topological order
};

Dag::Dag() : graphs_(std::make_shared<const Graphs>()) {}

Dag::Dag(std::shared_ptr<const Graphs> graphs) : graphs_(std::move(graphs)) {}

tl::expected<Dag, Cycle> Dag::from(std::size_t size, std::vector<Dependency> edges) {
  for (const Dependency& edge : edges) {
    TBX_ASSERT(edge.before < size && edge.after < size, "an edge names a vertex that the graph does not have");
  }
  constexpr int bits = std::numeric_limits<Vertex>::digits;
  std::ranges::sort(edges, {}, [](const Dependency& edge) { return std::uint64_t{edge.after} << bits | edge.before; });
  edges.erase(std::unique(edges.begin(), edges.end()), edges.end());

  auto graphs = std::make_shared<Graphs>();
  graphs->forward = graph_of(size, edges, &Dependency::before, &Dependency::after);
  graphs->backward = graph_of(size, edges, &Dependency::after, &Dependency::before);
  try {
    // topological_sort writes each vertex after those that its arcs lead to.
    Colors colors(size);
    boost::topological_sort(graphs->backward, std::back_inserter(graphs->order), boost::color_map(color_map(colors)));
  } catch (const boost::not_a_dag&) {
    return tl::unexpected(cycle_in(graphs->backward));
  }
  return Dag(std::move(graphs));
}

std::size_t Dag::size() const { return graphs_->order.size(); }

std::vector<Dependency> Dag::edges() const {
  std::vector<Dependency> all;
  all.reserve(num_edges(graphs_->backward));
  for (Vertex vertex = 0; vertex < size(); ++vertex) {
    for (const Vertex earlier : before(vertex)) all.push_back({earlier, vertex});
  }
  return all;
}

bool Dag::operator==(const Dag& other) const { return size() == other.size() && edges() == other.edges(); }

std::span<const Vertex> Dag::before(Vertex vertex) const { return neighbours(graphs_->backward, vertex); }

std::span<const Vertex> Dag::after(Vertex vertex) const { return neighbours(graphs_->forward, vertex); }

std::vector<Vertex> Dag::ancestors(const std::vector<Vertex>& starts) const {
  return reachable(graphs_->backward, starts);
}

std::vector<Vertex> Dag::descendants(const std::vector<Vertex>& starts) const {
  return reachable(graphs_->forward, starts);
}

// Boost's topological_sort can't be told to prefer low vertices, so this is Kahn's algorithm with a heap.
std::vector<Vertex> Dag::order() const {
  std::vector<std::size_t> waiting_on(size());
  std::priority_queue<Vertex, std::vector<Vertex>, std::greater<>> ready;
  for (Vertex vertex = 0; vertex < size(); ++vertex) {
    waiting_on[vertex] = before(vertex).size();
    if (waiting_on[vertex] == 0) ready.push(vertex);
  }
  std::vector<Vertex> order;
  order.reserve(size());
  while (!ready.empty()) {
    order.push_back(ready.top());
    ready.pop();
    for (const Vertex later : after(order.back())) {
      if (--waiting_on[later] == 0) ready.push(later);
    }
  }
  return order;
}

Dag Dag::renumbered(std::span<const Vertex> order) const {
  TBX_ASSERT(order.size() == size(), "the new order leaves vertices out");
  std::vector<Vertex> number(size());
  for (Vertex place = 0; place < size(); ++place) number[order[place]] = place;
  std::vector<Dependency> all = edges();
  for (Dependency& edge : all) edge = {number[edge.before], number[edge.after]};
  return from(size(), std::move(all)).value();
}

std::vector<double> Dag::longest_paths(std::span<const double> weights) const {
  return path_lengths(graphs_->forward, std::views::reverse(graphs_->order), weights);
}

std::vector<Vertex> Dag::longest_chain(std::span<const double> weights) const {
  if (size() == 0) return {};
  const std::vector<double> lengths = longest_paths(weights);
  const auto start = static_cast<Vertex>(std::ranges::max_element(lengths) - lengths.begin());
  return longest_path_from(start, graphs_->forward, lengths);
}

std::vector<Vertex> Dag::longest_chain_through(Vertex vertex, std::span<const double> weights) const {
  const Graph& backward = graphs_->backward;
  const std::vector<Vertex> back = longest_path_from(vertex, backward, path_lengths(backward, graphs_->order, weights));
  std::vector<Vertex> chain = longest_path_from(vertex, graphs_->forward, longest_paths(weights));
  chain.insert(chain.begin(), back.rbegin(), std::prev(back.rend()));
  return chain;
}

// Boost's transitive_reduction needs a square bit matrix, which takes more than a gigabyte for a plan of 10,000 nodes.
// This walks back from the nearest predecessor of each vertex first: what a walk meets needs no edge of its own.
std::vector<Dependency> Dag::without_implied() const {
  std::vector<Dependency> needed;
  std::vector<Vertex> met_by(size(), std::numeric_limits<Vertex>::max());  // the vertex whose walk came here last
  std::vector<Vertex> open;
  for (Vertex vertex = 0; vertex < size(); ++vertex) {
    const std::span<const Vertex> direct = before(vertex);
    TBX_ASSERT(direct.empty() || direct.back() < vertex, "a vertex waits for a higher one");
    const auto needed_before = std::ssize(needed);
    for (auto earlier = direct.rbegin(); earlier != direct.rend(); ++earlier) {
      if (met_by[*earlier] == vertex) continue;
      needed.push_back({*earlier, vertex});
      for (open = {*earlier}; !open.empty();) {
        const Vertex at = open.back();
        open.pop_back();
        for (const Vertex next : before(at)) {
          // Below the lowest predecessor, the walk can't meet another one.
          if (next >= direct.front() && std::exchange(met_by[next], vertex) != vertex) open.push_back(next);
        }
      }
    }
    std::reverse(needed.begin() + needed_before, needed.end());
  }
  return needed;
}

}  // namespace tbx

// A directed acyclic graph: what waits for what, among the actions of a plan or the addons of a cluster.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include <tl/expected.hpp>

namespace tbx {

/// The vertices of a graph are the numbers from 0 to its size - 1.
using Vertex = std::uint32_t;

/// An edge: `after` waits for `before`.
struct Dependency {
  Vertex before;
  Vertex after;
  auto operator<=>(const Dependency&) const = default;
};

/// Vertices that wait for one another: each waits for the next, and the path ends where it began.
struct Cycle {
  std::vector<Vertex> path;
  bool operator==(const Cycle&) const = default;
};

/// A Dag never changes, so its copies share one graph, and any thread may read it. Lists of vertices are ascending,
/// unless they are an order or a chain. `weights` has one duration for each vertex.
class Dag {
 public:
  /// The graph without vertices.
  Dag();

  /// `edges` may come in any order, and more than once. Pre: both ends of each edge are below `size`.
  static tl::expected<Dag, Cycle> from(std::size_t size, std::vector<Dependency> edges);

  std::size_t size() const;
  /// All edges, sorted by `after`, then by `before`.
  std::vector<Dependency> edges() const;
  bool operator==(const Dag& other) const;

  /// The vertices that `vertex` directly waits for.
  std::span<const Vertex> before(Vertex vertex) const;
  /// The vertices that directly wait for `vertex`.
  std::span<const Vertex> after(Vertex vertex) const;

  /// `starts`, and every vertex that one of them waits for, directly or not.
  std::vector<Vertex> ancestors(const std::vector<Vertex>& starts) const;
  /// `starts`, and every vertex that waits for one of them, directly or not.
  std::vector<Vertex> descendants(const std::vector<Vertex>& starts) const;

  /// All vertices, each after those that it waits for. If several vertices could come next, the lowest comes first.
  /// Saved plans depend on this rule.
  std::vector<Vertex> order() const;
  /// The same graph, in which the vertex order[i] has the number i. Pre: `order` has each vertex once.
  Dag renumbered(std::span<const Vertex> order) const;

  /// For each vertex: its own weight plus the weight of the longest chain that waits for it.
  std::vector<double> longest_paths(std::span<const double> weights) const;
  /// The longest chain of the graph, first to last. If chains are equally long, the one with the lowest vertices wins.
  std::vector<Vertex> longest_chain(std::span<const double> weights) const;
  /// The longest of the chains that contain `vertex`.
  std::vector<Vertex> longest_chain_through(Vertex vertex, std::span<const double> weights) const;

  /// The edges that no chain of other edges implies, sorted as in edges().
  /// Pre: each vertex waits only for lower ones, as after renumbered(order()).
  std::vector<Dependency> without_implied() const;

 private:
  struct Graphs;
  explicit Dag(std::shared_ptr<const Graphs> graphs);

  std::shared_ptr<const Graphs> graphs_;
};

}  // namespace tbx

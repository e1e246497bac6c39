// Order, cycles, reachability and longest paths.
#include "specs/base/dag.h"

#include <gtest/gtest.h>

#include <random>

namespace tbx {
namespace {

using Ids = std::vector<Vertex>;
using Edges = std::vector<Dependency>;

Dag dag_of(std::size_t size, Edges edges) { return Dag::from(size, std::move(edges)).value(); }

Ids ids_of(std::span<const Vertex> vertices) { return {vertices.begin(), vertices.end()}; }

/// 0 comes before 1 and 2, and these come before 3. 4 stands alone.
Dag diamond() { return dag_of(5, {{2, 3}, {0, 2}, {1, 3}, {0, 1}, {0, 2}}); }

TEST(Dag, AGraphListsEachEdgeAndNeighbourOnceInAscendingOrder) {
  const Dag dag = diamond();
  EXPECT_EQ(dag.edges(), (Edges{{0, 1}, {0, 2}, {1, 3}, {2, 3}}));
  EXPECT_EQ(ids_of(dag.after(0)), (Ids{1, 2}));
  EXPECT_EQ(ids_of(dag.before(3)), (Ids{1, 2}));
  EXPECT_EQ(ids_of(dag.before(4)), Ids{});
}

TEST(Dag, GraphsWithTheSameVerticesAndEdgesAreEqual) {
  EXPECT_EQ(diamond(), dag_of(5, diamond().edges()));
  EXPECT_NE(diamond(), dag_of(4, diamond().edges()));
  EXPECT_NE(diamond(), dag_of(5, {}));
  EXPECT_EQ(Dag(), dag_of(0, {}));
}

TEST(Dag, AncestorsAndDescendantsIncludeTheStartingVertices) {
  EXPECT_EQ(diamond().ancestors({3}), (Ids{0, 1, 2, 3}));
  EXPECT_EQ(diamond().ancestors({4, 1}), (Ids{0, 1, 4}));
  EXPECT_EQ(diamond().descendants({0}), (Ids{0, 1, 2, 3}));
  EXPECT_EQ(diamond().descendants({2, 1}), (Ids{1, 2, 3}));
  EXPECT_EQ(diamond().descendants({}), Ids{});
}

TEST(Dag, TopologicalOrderTakesTheLowestReadyVertexFirst) {
  EXPECT_EQ(Dag().order(), Ids{});
  EXPECT_EQ(dag_of(3, {}).order(), (Ids{0, 1, 2}));
  EXPECT_EQ(dag_of(3, {{2, 0}}).order(), (Ids{1, 2, 0}));
  EXPECT_EQ(dag_of(4, {{3, 1}, {1, 0}, {3, 2}}).order(), (Ids{3, 1, 0, 2}));
  EXPECT_EQ(dag_of(2, {{1, 0}, {1, 0}}).order(), (Ids{1, 0}));
  EXPECT_EQ(diamond().order(), (Ids{0, 1, 2, 3, 4}));
}

TEST(Dag, RenumberingInTopologicalOrderMakesEveryEdgePointToAHigherVertex) {
  const Dag dag = dag_of(4, {{3, 1}, {1, 0}, {3, 2}});
  EXPECT_EQ(dag.renumbered(dag.order()).edges(), (Edges{{0, 1}, {1, 2}, {0, 3}}));
}

TEST(Dag, AGraphCycleIsReportedAsAPathOfDependentVertices) {
  EXPECT_EQ(Dag::from(1, {{0, 0}}).error().path, (Ids{0, 0}));
  EXPECT_EQ(Dag::from(3, {{0, 2}, {2, 0}, {0, 1}}).error().path, (Ids{0, 2, 0}));
  EXPECT_EQ(Dag::from(4, {{0, 1}, {3, 2}, {2, 1}, {1, 3}}).error().path, (Ids{1, 2, 3, 1}));
  EXPECT_EQ(Dag::from(4, {{0, 1}, {1, 2}, {0, 3}, {3, 3}}).error().path, (Ids{3, 3}));
  EXPECT_EQ(Dag::from(3, {{1, 0}, {1, 2}, {2, 1}}).error().path, (Ids{1, 2, 1})) << "0 only waits for the cycle";
}

TEST(Dag, LongestPathsIncludeTheWeightOfTheVertexItself) {
  const std::vector<double> weights{1, 10, 5, 2, 7};
  EXPECT_EQ(diamond().longest_paths(weights), (std::vector<double>{13, 12, 7, 2, 7}));
  EXPECT_EQ(diamond().longest_chain(weights), (Ids{0, 1, 3}));
}

TEST(Dag, AGraphFindsTheLongestPathThroughAGivenVertex) {
  const std::vector<double> weights{1, 5, 10, 2, 7};
  EXPECT_EQ(diamond().longest_chain_through(0, weights), (Ids{0, 2, 3}));
  EXPECT_EQ(diamond().longest_chain_through(1, weights), (Ids{0, 1, 3}));
  EXPECT_EQ(diamond().longest_chain_through(3, weights), (Ids{0, 2, 3}));
  EXPECT_EQ(diamond().longest_chain_through(4, weights), (Ids{4}));
}

TEST(Dag, TheLongestPathPrefersLowerVerticesOnATie) {
  const std::vector<double> ones{1, 1, 1, 1};
  EXPECT_EQ(dag_of(4, {{0, 3}, {0, 2}, {1, 2}}).longest_chain(ones), (Ids{0, 2}));
  EXPECT_EQ(Dag().longest_chain({}), Ids{});
}

TEST(Dag, TransitiveReductionDropsEdgesThatOtherEdgesImply) {
  EXPECT_EQ(dag_of(3, {}).without_implied(), Edges{});
  EXPECT_EQ(dag_of(3, {{0, 1}, {0, 2}, {1, 2}}).without_implied(), (Edges{{0, 1}, {1, 2}}));
  EXPECT_EQ(diamond().without_implied(), diamond().edges());
  EXPECT_EQ(dag_of(5, {{0, 1}, {1, 2}, {2, 3}, {0, 4}, {1, 4}, {3, 4}}).without_implied(),
            (Edges{{0, 1}, {1, 2}, {2, 3}, {3, 4}}));
}

/// Random edges that lead from lower to higher vertices.
Edges edges_upwards(std::size_t size, std::size_t count, std::mt19937& random) {
  Edges edges;
  while (edges.size() < count) {
    const auto after = static_cast<Vertex>(1 + random() % (size - 1));
    edges.push_back({static_cast<Vertex>(random() % after), after});
  }
  return edges;
}

std::vector<Ids> all_ancestors(const Dag& dag) {
  std::vector<Ids> all;
  for (Vertex vertex = 0; vertex < dag.size(); ++vertex) all.push_back(dag.ancestors({vertex}));
  return all;
}

TEST(Dag, TransitiveReductionKeepsAllAncestorsAndNoRedundantEdge) {
  std::mt19937 random(7);
  for (int round = 0; round < 200; ++round) {
    const std::size_t size = 2 + random() % 12;
    const Dag dag = dag_of(size, edges_upwards(size, random() % 40, random));
    const Edges needed = dag.without_implied();
    EXPECT_EQ(all_ancestors(dag_of(size, needed)), all_ancestors(dag));
    for (const Dependency& spared : needed) {
      Edges fewer = needed;
      std::erase(fewer, spared);
      EXPECT_NE(all_ancestors(dag_of(size, fewer)), all_ancestors(dag));
    }
  }
}

TEST(Dag, TopologicalSortHandlesAHundredThousandVertices) {
  constexpr std::size_t size = 100'000;
  std::mt19937 random(1);
  const Dag dag = dag_of(size, edges_upwards(size, 300'000, random));
  EXPECT_EQ(dag.order().size(), size);
  EXPECT_FALSE(dag.longest_chain(std::vector<double>(size, 1)).empty());
}

TEST(Dag, CycleDetectionHandlesAHundredThousandVertices) {
  constexpr Vertex size = 100'000;
  Edges edges{{size - 1, 0}};
  for (Vertex vertex = 0; vertex + 1 < size; ++vertex) edges.push_back({vertex, vertex + 1});
  const auto dag = Dag::from(size, edges);
  ASSERT_FALSE(dag.has_value());
  EXPECT_EQ(dag.error().path.size(), size + 1);
}

}  // namespace
}  // namespace tbx

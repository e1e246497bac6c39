// Edits a file with protected nodes at random, and applies each edit. No apply may delete a node, or its disk, that was
// protected when the apply began.
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <rapidcheck.h>
#include <nlohmann/json.hpp>

#include "tests/support/command_line.h"
#include "tests/support/slow_property.h"
#include "tests/support/worlds/any_world.h"

namespace tbx::test {
namespace {

using nlohmann::json;

template <class T>
T one_of(std::initializer_list<T> values) {
  return *(values.begin() + pick(0, static_cast<int>(values.size()) - 1));
}

std::string any_pool(const std::string& name) {
  const std::string numbers = one_of<std::string>({"count: 0", "count: 1", "count: 2", "nodes: [2]", "nodes: [1, 3]"});
  return fmt::format("  - {{name: {}, {}{}{}{}}}\n", name, numbers, one_in(2) ? ", protect: true" : "",
                     one_in(4) ? ", disk: 40Gi" : "", one_in(5) ? ", memory: 6Gi" : "");
}

/// Returns a random cluster file. Pools come, go and change their names, and sometimes the cluster's name changes too.
std::string any_file() {
  const std::string name = one_in(8) ? "other" : "lab";
  std::string workers;
  for (const char* pool : {"data", "web"}) {
    if (!one_in(5)) workers += any_pool(one_in(5) ? std::string(pool) + "-new" : pool);
  }
  std::string names;
  for (const char* node : {"cp-01", "cp-03", "data-01", "data-02", "web-01"}) {
    if (one_in(4)) names += fmt::format("{}{}-{}", names.empty() ? "" : ", ", name, node);
  }
  return fmt::format(
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {{name: {}}}\nspec:\n  controlPlane: {{count: {}}}\n{}{}"
      "  protectNodes: [{}]\n{}  addons: [cilium]\n",
      name, one_of({1, 3}), workers.empty() ? "" : "  workers:\n", workers, names,
      one_in(8) ? "  protect: true\n" : "");
}

/// Returns the IDs of VMs and the paths of disks. `protected_only` keeps only those whose mark says protected.
std::set<std::string> things_of_host(bool protected_only) {
  const json host = json::parse(run_tbx({"observe", "cluster.yaml", "--sim", "w.json"}).out).at("observed").at("host");
  std::set<std::string> things;
  const auto add = [&](const char* list, const char* key) {
    for (const json& each : host.at(list)) {
      if (!protected_only || each.at("mark").value("is_protected", false)) things.insert(each.at(key));
    }
  };
  add("machines", "id");
  add("disks", "path");
  return things;
}

class ProtectedNodes : public CommandTest {
 protected:
  static constexpr const char* first_file =
      "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  controlPlane: {count: 3}\n  workers:\n"
      "  - {name: data, count: 2, protect: true}\n  - {name: web, count: 2}\n  protectNodes: [lab-cp-03]\n"
      "  addons: [cilium]\n";

  ProtectedNodes() {
    write("cluster.yaml", first_file);
    expect(0, "apply cluster.yaml --sim w.json --yes");
    for (const std::string kept : {"w.json", "w.json.out"}) std::filesystem::rename(kept, "kept-" + kept);
  }

  static void begin_anew() {
    for (const std::string kept : {"w.json", "w.json.out"}) {
      std::filesystem::remove_all(kept);
      std::filesystem::copy("kept-" + kept, kept, std::filesystem::copy_options::recursive);
    }
  }

  /// Makes one edit and applies it, sometimes with --replace for a node.
  static void edit_and_apply() {
    const std::set<std::string> before = things_of_host(true);
    write("cluster.yaml", any_file());
    std::vector<std::string> words{"apply", "cluster.yaml", "--sim", "w.json", "--yes"};
    if (one_in(3)) {
      words.insert(words.end(), {"--replace", one_of<std::string>({"lab-data-01", "lab-web-01", "lab-cp-03"})});
    }
    const CommandResult result = run_tbx(words);
    const std::string story = fmt::format("{}\n{}\n{}", fmt::join(words, " "), read("cluster.yaml"), result.err);
    write("cluster.yaml", first_file);
    const std::set<std::string> after = things_of_host(false);
    for (const std::string& thing : before) {
      if (!after.contains(thing)) RC_FAIL(fmt::format("{} is gone after\n{}", thing, story));
    }
  }
};

TEST_F(ProtectedNodes, ProtectedNodesSurviveRandomClusterFileEdits) {
  const auto property = [] {
    begin_anew();
    for (int edits = pick(1, 3); edits > 0; --edits) edit_and_apply();
  };
  check_slow_property(rc::detail::toProperty(property));
}

}  // namespace
}  // namespace tbx::test

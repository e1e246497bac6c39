// Which cluster file a command uses if the user names none.
#include <filesystem>
#include <map>

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class FileOfFolder : public CommandTest {
 protected:
  static std::string cluster(const std::string& name, const std::string& spec = "{}") {
    return "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: " + name + "}\nspec: " + spec + "\n";
  }
};

TEST_F(FileOfFolder, TheDefaultFileIsClusterYamlOrTheOnlyClusterFile) {
  const std::string pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: tbx/v1}\n";
  struct Row {
    std::map<std::string, std::string> files;
    int code;
    std::string answer;
  };
  for (const Row& row : std::vector<Row>{
           {{}, 1, "this folder has no cluster file: name one, or create cluster.yaml with tbx init"},
           {{{"pod.yaml", pod}, {"notes.txt", cluster("a")}}, 1, "this folder has no cluster file"},
           {{{"cluster.yaml", cluster("a")}}, 0, "cluster.yaml is valid: cluster a"},
           {{{"cluster.yaml", cluster("a")}, {"b.yaml", cluster("b")}}, 0, "cluster.yaml is valid: cluster a"},
           {{{"home.yml", cluster("b")}, {"pod.yaml", pod}, {"broken.yaml", "a: ["}},
            0,
            "home.yml is valid: cluster b"},
           {{{"home.yaml", cluster("b", "{workrs: {}}")}}, 1, "home.yaml:4:8: error: unknown key \"workrs\""},
           {{{"home.yaml", cluster("b", "[")}}, 1, "home.yaml:"},
           {{{"b.yaml", cluster("b")}, {"a.yaml", cluster("a")}},
            1,
            "this folder has 2 cluster files: a.yaml, b.yaml. Name the one that you mean"}}) {
    for (const auto& [name, text] : row.files) write(name, text);
    const CommandResult result = expect(row.code, "validate");
    EXPECT_TRUE(contains(result.out + result.err, row.answer));
    for (const auto& [name, text] : row.files) std::filesystem::remove(name);
  }
}

TEST_F(FileOfFolder, CommandsThatMakeChangesNameTheDefaultClusterFileTheyUse) {
  write("home.yaml", cluster("home", "{workers: {count: 1}}"));
  expect(1, "apply --sim w.json");  // without a terminal, tbx can't ask for confirmation
  EXPECT_TRUE(expect(0, "apply --sim w.json --yes").err.starts_with("Using home.yaml.\n"));
  EXPECT_EQ(expect(0, "plan --sim w.json").err, "") << "one that only looks does not";
  EXPECT_EQ(expect(0, "status --sim w.json").out, expect(0, "status home.yaml --sim w.json").out);
  EXPECT_EQ(expect(0, "doctor --sim w.json").err,
            "Checking this computer only. To check the cluster as well: tbx doctor home.yaml --sim w.json\n");
  expect(0, "drift --sim w.json");
  EXPECT_TRUE(contains(expect(0, "explain --sim w.json workers.count").out, "home.yaml"));
  EXPECT_TRUE(contains(expect(0, "scale --sim w.json worker=2").err, "Using home.yaml."));
  EXPECT_TRUE(contains(read("home.yaml"), "count: 2"));
  EXPECT_TRUE(contains(expect(0, "remove --sim w.json home-worker-01 --yes").err, "Using home.yaml."));
  EXPECT_TRUE(contains(read("home.yaml"), "nodes: [2]"));
}

// A script with an empty variable may have meant another file.
TEST_F(FileOfFolder, DeletingDataNeedsAPromptOrAnExplicitClusterFile) {
  write("cluster.yaml", cluster("lab", "{workers: {count: 1}}"));
  expect(0, "apply --sim w.json --yes");
  EXPECT_TRUE(contains(expect(1, "destroy --sim w.json --yes").err, "tbx destroy cluster.yaml --yes"));
  write("cluster.yaml", cluster("lab", "{workers: {count: 0}}"));
  EXPECT_TRUE(contains(expect(1, "apply --sim w.json --yes").err, "this plan deletes data"));
  EXPECT_TRUE(contains(expect(0, "world w.json show").out, "lab-worker-01"));
  expect(0, "apply --sim w.json", "y\n", Stage::terminal);
  expect(0, "destroy --sim w.json", "lab\n", Stage::terminal);
}

}  // namespace
}  // namespace tbx::test

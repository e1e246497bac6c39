// tbx answers the commands and options of other tools with its own equivalent.
#include "cli/arguments/other_words.h"

#include <set>

#include "tests/support/command_line.h"
#include "tests/support/texts/matches.h"

namespace tbx::test {
namespace {

struct Row {
  std::string typed;
  std::string answer;  ///< a part of the expected error
};

class OtherWordsTest : public CommandTest {
 protected:
  static void expect_answers(const std::vector<Row>& rows) {
    for (const Row& row : rows) EXPECT_TRUE(contains(expect(1, row.typed).err, row.answer)) << row.typed;
  }
};

TEST_F(OtherWordsTest, CommandsOfOtherToolsGetAHintToTheTbxEquivalent) {
  expect_answers({
      {"delete c.yaml", "unknown command \"delete\": tbx destroy cluster.yaml deletes the whole cluster, tbx remove"},
      {"up", "tbx apply cluster.yaml"},
      {"halt", "tbx stop cluster.yaml"},
      {"down", "tbx stop cluster.yaml"},
      {"resume", "tbx start cluster.yaml"},
      {"ls", "tbx list"},
      {"get nodes", "tbx status cluster.yaml"},
      {"diff c.yaml", "tbx plan cluster.yaml"},
      {"check c.yaml", "tbx validate cluster.yaml"},
      {"use-context lab", "tbx kubeconfig cluster.yaml"},
      {"dashboard", "tbx open cluster.yaml"},
      {"shell", "Talos has no shell"},
      {"upgrade", "talos.version"},
      {"import", "tbx adopt"},
      {"image load x", "registries"},
      {"help delete", "tbx destroy"},
  });
}

TEST_F(OtherWordsTest, OptionsOfOtherToolsGetAHintToTheTbxEquivalent) {
  expect_answers({
      {"apply c.yaml --auto-approve", "unknown option \"--auto-approve\": write --yes"},
      {"apply c.yaml -auto-approve", "write --yes"},
      {"plan c.yaml --json", "write --format json"},
      {"status c.yaml --json", "write --format json"},
      {"apply -f c.yaml", "write the file's name without an option: tbx apply cluster.yaml"},
      {"apply c.yaml --dry-run", "tbx plan cluster.yaml"},
      {"drift c.yaml --watch", "tbx status cluster.yaml --watch"},
      {"plan c.yaml -v", "--log FILE"},
      {"init lab --workers=3", "workers: {count: 2"},
      {"plan c.yaml --out p.json", "write --output FILE"},
  });
}

TEST_F(OtherWordsTest, ALongOptionWithOneDashIsNotReadAsAFileName) {
  write("c.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
  expect_answers({
      {"plan c.yaml -out=p.json", "-out has to be --output, with two dashes"},
      {"plan c.yaml -out p.json", "-out has to be --output"},
      {"plan c.yaml -output=p.json", "-output has to be --output"},
  });
  for (const char* file : {"ut=p.json", "ut"}) EXPECT_FALSE(exists(file)) << file;
  expect(0, "plan c.yaml --sim w.json -oplan.json");
  EXPECT_TRUE(exists("plan.json"));
}

/// Scripts may rely on such a file, so tbx writes it. People who know kubectl don't expect it, so tbx warns.
TEST_F(OtherWordsTest, AnOutputFileNamedJsonIsWrittenWithAWarning) {
  write("c.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n");
  const std::string warning = "warning: --output is the name of a file, so tbx writes a file called json. ";
  EXPECT_TRUE(
      contains(expect(0, "plan c.yaml --sim w.json -o json").err, warning + "To choose a format, write --format"));
  EXPECT_TRUE(exists("json"));
  EXPECT_TRUE(
      contains(expect(0, "observe c.yaml --sim w.json -o json").err, warning + "Without --output, tbx prints JSON"));
}

TEST_F(OtherWordsTest, TbxWithoutArgumentsShowsHelpAndVersionHasSeveralSpellings) {
  EXPECT_EQ(expect(1, "").out, expect(0, "--help").out);
  for (const char* version : {"version", "-v", "-version"}) EXPECT_EQ(expect(0, version).out, expect(0, "-V").out);
}

TEST(OtherWords, CommandHintsShadowNoRealCommandAndSuggestOnlyExistingOnes) {
  std::set<std::string> words;
  for (const OtherWords& row : other_commands()) {
    for (const std::string& word : words_of(std::string(row.words))) {
      EXPECT_EQ(find_command(word), nullptr) << word;
      EXPECT_TRUE(words.insert(word).second) << word << " stands there twice";
    }
    for (const std::string& command : matches_in(std::string(row.advice), "tbx ([a-z]+) cluster.yaml")) {
      EXPECT_NE(find_command(command), nullptr) << row.advice;
    }
  }
  EXPECT_GE(words.size(), 50U);
  for (const OtherWords& row : other_options()) {
    for (const std::string& option : matches_in(std::string(row.advice), "write (--[a-z]+)"))
      EXPECT_EQ(option, row.needs);
  }
}

}  // namespace
}  // namespace tbx::test

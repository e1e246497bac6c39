// Files that tbx wrote, saved again by Notepad or Windows PowerShell 5.1; and given where another one belongs.
#include "specs/text/encoding.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

constexpr const char* cluster =
    "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {workers: {count: 1}}\n";

class SavedAgain : public CommandTest {
 protected:
  SavedAgain() {
    write("cluster.yaml", cluster);
    expect(0, "observe cluster.yaml --sim w.json -o snap.json");
    expect(0, "plan cluster.yaml --sim w.json -o plan.json");
  }

  /// With the mark that `like` begins with, and with Windows' line ends.
  static std::string saved(const std::string& text, const std::string& like) {
    std::string lines;
    for (const char c : text) lines += c == '\n' ? "\r\n" : std::string(1, c);
    return encode_text(lines, like);
  }
};

const std::vector<std::string> marks{"", "\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"};

TEST_F(SavedAgain, ASnapshotIsReadInEveryEncoding) {
  const std::string plan = expect(0, "plan cluster.yaml --from snap.json").out;
  for (const std::string& mark : marks) {
    write("again.json", saved(read("snap.json"), mark));
    EXPECT_EQ(expect(0, "plan cluster.yaml --from again.json").out, plan);
  }
}

TEST_F(SavedAgain, APlanIsAppliedInEveryEncoding) {
  for (const std::string& mark : marks) {
    write("again.json", saved(read("plan.json"), mark));
    std::filesystem::remove("w.json");
    std::filesystem::remove_all("w.json.out");
    expect(0, "apply again.json --yes --sim w.json");
  }
}

TEST_F(SavedAgain, APlanWaitsForAHostThatDoesNotAnswer) {
  expect(0, "world w.json hide hyperv");
  const CommandResult result = expect(4, "apply plan.json --yes --sim w.json");
  EXPECT_TRUE(contains(result.err, "error: Hyper-V could not be checked: hyperv was made unreachable"));
  EXPECT_TRUE(contains(result.err, "run:\n  tbx apply plan.json --sim w.json\n"));
}

TEST_F(SavedAgain, AWorldIsReadWithAMarkAndGoesOn) {
  expect(0, "apply cluster.yaml --yes --sim w.json");
  write("marked.json", "\xEF\xBB\xBF" + read("w.json"));
  expect(0, "world marked.json power-off lab-worker-01");
  expect(2, "drift cluster.yaml --sim marked.json");
  expect(0, "apply cluster.yaml --yes --sim marked.json");
  write("wide.json", saved(read("w.json"), "\xFF\xFE"));
  EXPECT_TRUE(contains(expect(1, "plan cluster.yaml --sim wide.json").err, "was saved as UTF-16: save it as UTF-8"));
}

TEST_F(SavedAgain, WhatCannotBeReadIsRefusedWithTheReason) {
  const std::string wide = encode_text(read("snap.json"), "\xFF\xFE").substr(2);
  write("unmarked.json", wide);
  EXPECT_TRUE(contains(expect(1, "plan cluster.yaml --from unmarked.json").err, "UTF-16 without a byte order mark"));
  write("broken.json", "{\"format_version\": 1,");
  EXPECT_TRUE(contains(expect(1, "plan cluster.yaml --from broken.json").err, "broken.json:1:"));
}

TEST_F(SavedAgain, GivenForTheClustersFileTheyAreNamed) {
  expect(0, "apply cluster.yaml --yes --sim w.json");
  write("wide.json", saved(read("plan.json"), "\xFF\xFE"));
  write("drift.json", expect(0, "drift cluster.yaml --sim w.json --format json").out);
  const std::string plan =
      "this file is a saved plan, which only tbx plan and tbx apply can use: give this command the cluster file";
  const std::string look =
      "this is the output of tbx observe, not a cluster file: pass the cluster file, and this file with --from";
  for (const auto& [line, reason] : std::vector<std::pair<std::string, std::string>>{
           {"validate plan.json", plan},
           {"validate wide.json", plan},
           {"scale plan.json worker=2", plan},
           {"drift plan.json --sim w.json", plan},
           {"validate snap.json", look},
           {"plan snap.json --sim w.json", look},
           {"validate drift.json", "this file is a report of tbx drift: give this command the cluster file"},
           {"plan w.json",
            "this is a simulated world, not a cluster file: pass the cluster file, and this file with --sim"},
           {"plan cluster.yaml --from plan.json",
            "this is a saved plan, not a snapshot. To make a snapshot: `tbx observe -o FILE`"}}) {
    EXPECT_TRUE(contains(expect(1, line).err, reason)) << line;
  }
}

}  // namespace
}  // namespace tbx::test

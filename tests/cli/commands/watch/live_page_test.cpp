// What the address of `tbx watch` shows while somebody applies, and afterwards.
#include "cli/commands/watch/live_page.h"

#include "providers/support/process/process_number.h"
#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

constexpr const char* journal = "w.json.out/lab/last-run.jsonl";

struct LivePageTest : CommandTest {
  LivePageTest() {
    write("cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {controlPlane: {count: 1}}\n");
  }

  /// The journal as it is after so many lines of it, written by this process or another one.
  static void go_back_to(int lines, std::int64_t process) {
    const std::string all = read(journal);
    std::size_t end = 0;
    for (int i = 0; i < lines; ++i) end = all.find('\n', end) + 1;
    const std::string number = "\"process\":";
    write(journal,
          replaced(all.substr(0, end), number + std::to_string(process_number()), number + std::to_string(process)));
  }

  const WatchArguments arguments{.spec = "cluster.yaml", .sim = {.file = "w.json"}};
  LivePage page{arguments};
};

TEST_F(LivePageTest, TheWatchPageShowsAnApplyUntilTheNextClusterCheck) {
  EXPECT_TRUE(contains(page.page(), "tbx is checking the cluster for the first time."));
  page.show("the first look");
  EXPECT_EQ(page.page(), "the first look");

  expect(0, "apply cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(page.page(), "<h1>tbx apply: everything was done.</h1>"));
  page.show("the next look");
  EXPECT_EQ(page.page(), "the next look");

  go_back_to(7, process_number());
  EXPECT_TRUE(contains(page.page(), "<h1>tbx apply is running: "));
  EXPECT_TRUE(contains(page.page(), "<h2>Just now</h2>"));
}

TEST_F(LivePageTest, TheStatusPageHistoryListsAnInterruptedApply) {
  const auto history = [] { return expect(0, "status cluster.yaml --sim w.json --format html").out; };
  expect(0, "apply cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(history(), "<b>tbx apply</b> Everything was done."));
  constexpr std::int64_t nobody = 99'999'999;
  go_back_to(6, nobody);
  EXPECT_TRUE(contains(history(), "<b>tbx apply</b> It was cut off."));
  expect(0, "stop cluster.yaml --sim w.json --yes");
  EXPECT_TRUE(contains(history(), "It was cut off.")) << "also after the next run";
  expect(0, "destroy cluster.yaml --sim w.json --yes");
  EXPECT_FALSE(exists(journal));
}

}  // namespace
}  // namespace tbx::test

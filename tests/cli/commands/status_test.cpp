// tbx status: three lines if all is well, everything otherwise, and --watch.
#include <sstream>
#include <streambuf>

#include "cli/run.h"
#include "cli/terminal/renewed_text.h"
#include "tests/support/command_line.h"
#include "tests/support/texts/with_slashes.h"

namespace tbx::test {
namespace {

class StatusCommand : public CommandTest {
 protected:
  StatusCommand() {
    write("cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  controlPlane: {memory: 4Gi}\n"
          "  workers: {count: 2, memory: 8Gi, disk: 40Gi}\n  addons: [cilium, metallb, traefik, monitoring]\n"
          "  routes: {grafana.lab.local: grafana}\n");
    expect(0, "apply --sim w.json --yes");
  }

  static std::string status(const std::string& options = "") { return expect(0, "status --sim w.json" + options).out; }
};

TEST_F(StatusCommand, StatusSummarizesAHealthyClusterInThreeLines) {
  EXPECT_EQ(with_slashes(status()),
            "lab runs and matches its file: 3 nodes, 4 addons, 1 route (--details lists them)\n"
            "1 control plane: 4Gi memory, 20Gi disk; 2 workers: 8Gi memory, 40Gi disk each\n"
            "kubeconfig: w.json.out/lab/kubeconfig. Next: tbx open cluster.yaml --sim w.json\n");
  const std::string details = status(" --details");
  for (const char* part :
       {"  lab-worker-02  running", "etcd  1 member", "  traefik ", "  http://grafana.lab.local/  "}) {
    EXPECT_TRUE(contains(details, part));
  }
}

TEST_F(StatusCommand, StatusReportsThatTheHostNetworkHasChanged) {
  EXPECT_FALSE(contains(status(" --details"), "network has changed"));
  expect(0, "world w.json readdress");
  EXPECT_TRUE(status().starts_with("The host's network has changed, so the nodes have new addresses."));
  EXPECT_TRUE(contains(status(), "\n  tbx apply cluster.yaml --sim w.json\n"));
}

TEST_F(StatusCommand, StatusListsAPoweredOffNodeWithoutTheDetailsOption) {
  expect(0, "world w.json power-off lab-worker-01");
  EXPECT_TRUE(contains(status(), "  lab-worker-01  off "));
}

/// Takes one text, then fails like a terminal that was closed.
class ClosedSoon : public std::stringbuf {
 protected:
  int sync() override { return -1; }
};

/// Runs the command line until it has drawn one text.
std::string first_text_of(const std::string& line) {
  std::istringstream in;
  ClosedSoon terminal;
  std::ostream out(&terminal);
  std::ostringstream err;
  Streams streams{.in = in,
                  .out = out,
                  .err = err,
                  .out_terminal = {.is_terminal = true, .live = true, .unicode = true},
                  .fixed_width = 80};
  EXPECT_EQ(run(words_of(line), streams), ExitCode::failed);
  EXPECT_EQ(err.str(), "");
  return terminal.str();
}

TEST_F(StatusCommand, StatusWatchNeedsATerminalAndListsOnlyUnhealthyNodes) {
  EXPECT_TRUE(
      contains(expect(1, "status --sim w.json --watch").err, "--watch refreshes the screen, so it needs a terminal"));
  EXPECT_TRUE(contains(expect(1, "status --watch --format json").err, "--watch and --format json can't be combined"));

  const std::string well = first_text_of("status --sim w.json --watch");
  EXPECT_TRUE(contains(well, "lab runs and matches its file: "));
  EXPECT_TRUE(contains(well, " UTC, next check in 5 s. Press Ctrl-C to stop."));

  expect(0, "world w.json power-off lab-worker-01");
  const std::string ill = first_text_of("status --sim w.json --watch");
  EXPECT_TRUE(contains(ill, "lab runs. worker-01 is not Ready."));
  EXPECT_TRUE(contains(ill, "\n  lab-worker-01  off"));
  EXPECT_FALSE(contains(ill, "lab-worker-02"));
  EXPECT_TRUE(contains(ill, "\n  tbx plan cluster.yaml --sim w.json"));
}

TEST(RenewedText, ATerminalRefreshOverwritesThePreviousTextAndFitsTheWindow) {
  const std::string begin = "\x1b[?7l", line = "\x1b[K\n", end = "\x1b[J\x1b[?7h";
  RenewedText text;
  EXPECT_EQ(text.next("a\nb\n", 24), begin + "a" + line + "b" + line + end);
  EXPECT_EQ(text.next("c\n", 24), "\x1b[2A\r" + begin + "c" + line + end);
  EXPECT_EQ(text.next("1\n2\n3\n4\n5\n", 5), "\x1b[1A\r" + begin + "1" + line + "2" + line + "3" + line +
                                                 "(2 more lines: make the window higher)" + line + end);
}

}  // namespace
}  // namespace tbx::test

// The page of a run that goes on, and of one that is over. How it renews itself is tried by scripts/look_at_pages.sh.
#include "engine/views/page/run_page.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

RunStep step(const std::string& id, StepState state, double start, double end, const std::string& note = "") {
  return {.id = id, .title = "do " + id, .state = state, .start = start, .end = end, .note = note};
}

RunRecord run() {
  return {.cluster = "lab",
          .command = "tbx apply lab.yaml",
          .steps = {step("create-machine/lab-cp-01", StepState::done, 0, 20),
                    step("start-machine/lab-cp-01", StepState::running, 20, -1, "its <b>address</b>"),
                    step("install-release/traefik", StepState::waiting, 60, 90)},
          .round = 1,
          .is_looking = false,
          .last_seconds = 20};
}

std::string headline(RunView view) {
  const std::string page = run_page(std::move(view));
  const std::size_t at = page.find("<h1>") + 4;
  return page.substr(at, page.find("</h1>") - at);
}

TEST(RunPage, TheProgressPageHeadlineStatesHowFarTheApplyIs) {
  const auto ended = [](ExitCode code) {
    RunRecord over = run();
    over.end = RunEnd{code, "start-machine/lab-cp-01: no answer"};
    return over;
  };
  EXPECT_EQ(headline({run(), true, 45}), "tbx apply is running: 1 of 3 steps are done.");
  EXPECT_EQ(headline({run(), false, 20}), "tbx apply was interrupted: 1 of 3 steps are done.");
  EXPECT_EQ(headline({ended(ExitCode::done), false, 90}), "tbx apply: everything was done.");
  EXPECT_EQ(headline({ended(ExitCode::failed), false, 90}), "tbx apply did not get everything done.");
  EXPECT_EQ(headline({ended(ExitCode::interrupted), false, 90}), "tbx apply was stopped: 1 of 3 steps are done.");
}

TEST(RunPage, TheProgressPageShowsRunningStepsAndEscapesUntrustedText) {
  const std::string page = run_page({run(), true, 45});
  EXPECT_NE(page.find("<h2>Just now</h2>"), std::string::npos);
  EXPECT_NE(page.find("for 25 s: its &#60;b&#62;address&#60;/b&#62;"), std::string::npos);
  EXPECT_NE(page.find("cp-01<small> 1/2</small>"), std::string::npos) << "its lane";
}

TEST(RunPage, TheProgressPageMayConnectOnlyToItsOwnServer) {
  const std::string page = run_page({run(), true, 45});
  EXPECT_NE(page.find("default-src 'none'"), std::string::npos);
  EXPECT_NE(page.find("connect-src 'self'"), std::string::npos);
  EXPECT_NE(page.find("<noscript><meta http-equiv=\"refresh\""), std::string::npos);
}

}  // namespace
}  // namespace tbx

// Who is asked to stop a VM, and how often.
#include <gtest/gtest.h>

#include "providers/hyperv/hyperv_provider.h"
#include "tests/support/fakes/answering_host.h"
#include "tests/support/fakes/noted_waits.h"

namespace tbx {
namespace {

using Words = std::vector<std::string>;

/// A host with one VM, which shuts down when it has been looked at a few times since it was asked.
struct Stopping {
  explicit Stopping(int looks) : looks_until_off(looks) {
    spec.name = "lab";
    spec.deadline_seconds["stop-machine"] = 20;
    host.meanwhile = [this] {
      const std::string how = host.asked.back().arguments.at("how");
      if (how != "look") asked.push_back(how);
      if (how == "ask") is_shutting_down = true;
      const bool is_off = how == "turn-off" || (is_shutting_down && looks_until_off-- <= 0);
      host.answers["machine-stop"] = {{"state", is_off ? "Off" : "Running"}, {"wasAsked", how == "ask"}};
    };
  }

  Status stop(const Status& talos_says) {
    ShutdownHelp help{.ask_guest =
                          [&](const std::string& node, const ApplyContext&, std::stop_token) {
                            asked.push_back("Talos on " + node);
                            is_shutting_down = talos_says.has_value();
                            return talos_says;
                          },
                      .warn = [&](const std::string& warning) { warnings.push_back(warning); }};
    HypervProvider provider(host, host, host.files, "_out/lab", where_talos_answers, std::move(help));
    const ApplyContext context{spec, found, test::note_waits_in(told)};
    return provider.apply(StopMachine{"n", "vm-1"}, context, {});
  }

  test::AnsweringHost host;
  ClusterSpec spec;
  Observed found;
  int looks_until_off;
  bool is_shutting_down = false;
  Words asked;
  Words told;
  Words warnings;
};

TEST(StopMachine, LeavesItToATalosThatSaysThatItWill) {
  Stopping machine(2);
  EXPECT_TRUE(machine.stop({}));
  EXPECT_EQ(machine.asked, Words{"Talos on n"});
  EXPECT_EQ(machine.told, Words{"Talos shuts down"});
  EXPECT_EQ(machine.warnings, Words{});
}

TEST(StopMachine, HasHyperVAskOnceWhereTalosDoesNotAnswer) {
  Stopping machine(2);
  EXPECT_TRUE(machine.stop(failure(ErrorKind::unreachable, "Talos on n does not answer")));
  EXPECT_EQ(machine.asked, (Words{"Talos on n", "ask"}));
  EXPECT_EQ(machine.told, Words{"Hyper-V has asked the VM to shut down"});
}

TEST(StopMachine, PullsThePlugWhenTheTimeIsOverAndWarns) {
  Stopping machine(1000);
  machine.spec.deadline_seconds["stop-machine"] = 3;
  EXPECT_TRUE(machine.stop({}));
  EXPECT_EQ(machine.asked, (Words{"Talos on n", "turn-off"}));
  EXPECT_EQ(machine.told, (Words{"Talos shuts down", "the VM does not shut down, so it is being powered off hard"}));
  EXPECT_EQ(machine.warnings, Words{"n did not shut down within 2 s, and was powered off hard"});
}

}  // namespace
}  // namespace tbx

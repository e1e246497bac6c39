// Shutting a machine down by Talos itself, for the host.
#include <gtest/gtest.h>

#include "tests/support/fakes/talos/fake_talos_stage.h"
#include "tests/support/worlds/converged_world.h"

namespace tbx {
namespace {

using test::StagedTalos;
using Lines = std::vector<std::string>;

const std::string node = "demo-worker-01";

Status shut_down(StagedTalos& stage) {
  stage.talos.calls.clear();
  return stage.provider.shut_down(node, {stage.spec, stage.found, [](const std::string&) {}}, {});
}

TEST(ShutDown, IsAskedOfTheMachineItselfWithoutADrainAndNotFollowed) {
  StagedTalos stage;
  ASSERT_TRUE(shut_down(stage));
  EXPECT_EQ(stage.changes(), Lines{stage.command(node, "shutdown --force --wait=false")});
  EXPECT_FALSE(stage.node(node).port) << "it is off";
  EXPECT_TRUE(stage.node("demo-cp-01").port);
}

TEST(ShutDown, AsksNobodyWhereNobodyAnswers) {
  StagedTalos stage;
  stage.node(node).port.reset();
  EXPECT_EQ(shut_down(stage).error(), (Error{ErrorKind::unreachable, "Talos on demo-worker-01 does not answer", ""}));
  test::machine_named(stage.found, node).power = Power::off;
  EXPECT_EQ(shut_down(stage).error(), (Error{ErrorKind::rejected, "VM demo-worker-01 is off", ""}));
  EXPECT_EQ(stage.changes(), Lines{});
}

TEST(ShutDown, AsksNobodyWithoutCredentials) {
  StagedTalos stage;
  std::filesystem::remove(stage.out / "secrets.yaml");
  std::filesystem::remove(stage.out / "talosconfig");
  EXPECT_EQ(
      shut_down(stage).error(),
      (Error{ErrorKind::rejected,
             "the cluster's talosconfig is missing, so tbx can't connect to Talos: tbx apply writes it again", ""}));
  EXPECT_TRUE(stage.talos.calls.empty());
  EXPECT_FALSE(std::filesystem::exists(stage.out / "talosconfig")) << "talosctl would make an empty one";
}

TEST(ShutDown, IsRefusedByAMachineThatHasNoConfigYet) {
  StagedTalos stage;
  stage.blank(node);
  EXPECT_FALSE(shut_down(stage));
  EXPECT_TRUE(stage.node(node).port);
}

}  // namespace
}  // namespace tbx

// Images that a node fetches before its kubelet asks for them.
#include <gtest/gtest.h>

#include "tests/support/fakes/talos/fake_talos_stage.h"

namespace tbx {
namespace {

using test::StagedTalos;

TEST(PullImages, AFailedImagePullDoesNotStopTheRemainingPullsOnANode) {
  StagedTalos stage;
  stage.look();
  stage.talos.calls.clear();
  TalosProvider provider(stage.talos, stage.out, {},
                         [](const PullImages& op, const ApplyContext&, const std::stop_token&) {
                           return std::vector{"quay.io/for/" + op.target + ":v1", std::string("quay.io/small:v2")};
                         });
  const ApplyContext context{stage.spec, stage.found, [](const std::string&) {}};
  EXPECT_TRUE(provider.apply(PullImages{"demo-worker-01"}, context, {})) << "this talosctl knows no such command";
  std::vector<std::string> pulled;
  for (const ToolCall& call : stage.talos.calls) {
    if (call.arguments.at(call.arguments.size() - 2) == "pull") pulled.push_back(call.arguments.back());
  }
  EXPECT_EQ(pulled, (std::vector<std::string>{"quay.io/for/demo-worker-01:v1", "quay.io/small:v2"}));
}

}  // namespace
}  // namespace tbx

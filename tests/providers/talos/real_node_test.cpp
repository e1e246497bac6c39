// What a real Talos 1.13.0 answers, where it differs from the emulators that made the other recordings.
#include <gtest/gtest.h>

#include "providers/talos/parse/parse_node.h"
#include "providers/talos/tool/failure.h"
#include "tests/support/worlds/recorded.h"

namespace tbx {
namespace {

std::string told(const std::string& file) { return recorded("talos-1.13.0/" + file); }

TEST(ARealTalos, ResourcesRecordedFromARealTalosNodeAreParsed) {
  const TalosResource status = parse_resources(told("worker-itself-machinestatus.out")).value().at(0);
  EXPECT_EQ(status.node, "10.77.165.51");
  EXPECT_EQ(parse_machine_status(status), (MachineStatus{TalosStage::running, true, {}}));
  const TalosResource system = parse_resources(told("systeminformation.out")).value().at(0);
  EXPECT_EQ(parse_system_uuid(system), "1bedc4f1-670b-423e-ac17-d10d233b8b45");
}

TEST(ARealTalos, ARealTalosctlErrorNamesTheFailedNodeOnlyIfAControlPlaneAnswered) {
  const TalosFailure of_control_plane = classify_failure(told("bootstrap-again.err"), "talosctl");
  EXPECT_EQ(of_control_plane.node, "10.77.165.11");
  EXPECT_EQ(of_control_plane.trouble, TalosTrouble::already_exists);
  const TalosFailure of_worker = classify_failure(told("worker-etcd-members.err"), "talosctl");
  EXPECT_EQ(of_worker.node, "");
  EXPECT_EQ(of_worker.trouble, TalosTrouble::not_implemented);
  EXPECT_EQ(of_worker.error.message, "talosctl: member list is only available on control plane nodes");
  EXPECT_EQ(classify_failure(told("worker-forwards.err"), "talosctl").trouble, TalosTrouble::not_authorized);
}

}  // namespace
}  // namespace tbx

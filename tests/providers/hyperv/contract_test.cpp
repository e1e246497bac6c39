// What every provider promises, op by op, of Hyper-V: stopped is cancelled, a script that throws is told, a lost answer
// is unknown. That twice is once, and that a look shows it, is asked of the scripts themselves in
// host_scripts_test.cpp.
#include <gtest/gtest.h>

#include <fstream>

#include "providers/hyperv/hyperv_provider.h"
#include "providers/hyperv/mark_text.h"
#include "tests/support/fakes/answering_host.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

using nlohmann::json;
using test::AnsweringHost;

struct Promise {
  Op op;
  std::string script;  ///< that does it
};

Mark mark_of_node() {
  Mark mark;
  mark.cluster = "lab";
  mark.cluster_id = "c1";
  mark.node = "n";
  mark.mac = "02:00:00:00:0a:01";
  mark.bios_guid = "b1";
  return mark;
}

std::vector<Promise> promises() {
  const Mark mark = mark_of_node();
  return {{DownloadImage{"v1.12.4-amd64"}, "image-fetch"},
          {FetchImages{"lab", "images-lab-0a1b2c3d", "amd64", "v1.34.1"}, "image-place"},
          {CreateDisk{"n", 20, mark}, "disk-create"},
          {GrowDisk{"n", "C:\\n.vhdx", 30}, "disk-grow"},
          {DeleteDisk{"n", "C:\\n.vhdx"}, "disk-delete"},
          {CreateMachine{"n", 2, 4096, "Default Switch", "v1.12.4-amd64", mark}, "machine-create"},
          {ResizeMachine{"n", "vm-1", 4, 8192}, "machine-resize"},
          {ConfigureMachine{"n", "vm-1", {MachineSetting::secure_boot}, ""}, "machine-configure"},
          {StartMachine{"n", "vm-1"}, "machine-start"},
          {StopMachine{"n", "vm-1"}, "machine-stop"},
          {DeleteMachine{"n", "vm-1"}, "machine-delete"},
          {MarkBootstrapping{"n"}, "machine-mark"},
          {MarkBootstrapped{"n"}, "machine-mark"},
          {MarkBooted{"n"}, "machine-booted"},
          {SetProtection{"n", "vm-1", true}, "machine-mark"},
          {MarkAsleep{"lab"}, "machine-mark"},
          {MarkAwake{"lab"}, "machine-mark"},
          {ChangeToIso{"n", "vm-1", "v1.12.4-amd64", 20}, "machine-iso"},
          {EjectImages{"n", "vm-1"}, "machine-eject"},
          {AdoptMachine{"n", "vm-1", mark}, "machine-adopt"},
          {ReleaseMachine{"n", "vm-1"}, "machine-release"},
          {AwaitAddress{"n"}, "observe"},
          {CreateSwitch{"lab", "tbx-lab"}, "switch-create"},
          {SetHostAddress{"lab", "tbx-lab", "10.77.5.1", 24}, "switch-address"},
          {DeleteSwitch{"lab", "tbx-lab"}, "switch-delete"},
          {AddNetworkCard{"n", "vm-1", "02:00:00:00:0b:01", "Default Switch"}, "machine-card"},
          {ConnectNodes{"lab", "tbx-lab"}, "switch-connect"}};
}

/// Does one op on a host that has the node's VM, with an address.
struct OnHost {
  OnHost() {
    spec.name = "lab";
    spec.deadline_seconds["stop-machine"] = 0;
    host.answers["observe"] = {{"vmms", "Running"},
                               {"machines",
                                {{{"name", "n"},
                                  {"id", "vm-1"},
                                  {"state", 2},
                                  {"mac", "02000000000A01"},
                                  {"mark", mark_text(mark_of_node())},
                                  {"addresses", {"172.28.16.9"}}}}}};
    host.answers["image-place"] = {{"path", (folder / "images-lab-0a1b2c3d.iso").string()}};
    provider.observe(spec, {}, found, {});
    host.asked.clear();
  }
  Status apply(const Op& op, std::stop_token stop = {}) {
    found.host.machines.front().mark.is_asleep = std::holds_alternative<MarkAwake>(op);
    const ApplyContext context{spec, found, [](const std::string&) {}};
    return provider.apply(op, context, std::move(stop));
  }

  static Status write_images(const FetchImages&, const ApplyContext&, const std::filesystem::path& iso,
                             const std::stop_token&) {
    std::ofstream(iso) << "images";
    return {};
  }

  static std::set<std::string> everywhere(const std::vector<std::string>& addresses, const std::stop_token&) {
    return {addresses.begin(), addresses.end()};
  }

  AnsweringHost host;
  test::TemporaryFolder folder;
  HypervProvider provider{host, host, host.files, "_out/lab", everywhere, {}, {.fetch_images = write_images}};
  ClusterSpec spec;
  Observed found;
};

PowerShellError thrown(const std::string& message) {
  return {{ErrorKind::rejected, message, ""}, PowerShellFailure{"Strange,Thing", "NotSpecified", message, "", 3}};
}

TEST(HypervContract, CoversEveryOpOfHyperV) {
  const auto all = all_ops.rows;
  EXPECT_EQ(static_cast<std::ptrdiff_t>(promises().size()), std::ranges::count(all, System::hyperv, &OpTraits::system));
}

TEST(HypervContract, DoesItWithTheScriptAndTellsItWhichClusterAndNode) {
  for (const Promise& promise : promises()) {
    OnHost on;
    const Status status = on.apply(promise.op);
    ASSERT_TRUE(status) << id_of(promise.op) << ": " << status.error().message;
    ASSERT_EQ(on.host.asked.size(), 1U) << id_of(promise.op);
    const AnsweringHost::Asked& asked = on.host.asked.front();
    EXPECT_EQ(asked.script, promise.script);
    EXPECT_EQ(asked.arguments.at("cluster"), "lab");
    EXPECT_GT(asked.deadline_seconds, 0);
    const bool changes_a_node = asked.effect == ToolEffect::changes;
    EXPECT_EQ(asked.arguments.contains("node"), changes_a_node) << id_of(promise.op);
  }
}

TEST(HypervContract, WithoutSecretsItGoesByTheMarksWhereTheyAreOfOneCluster) {
  OnHost on;
  ASSERT_TRUE(on.apply(DeleteMachine{"n", "vm-1"}));
  EXPECT_EQ(on.host.asked.back().arguments.at("clusterId"), "c1");
  on.found.host.machines.push_back(on.found.host.machines.front());
  on.found.host.machines.back().mark.cluster_id = "c2";
  ASSERT_TRUE(on.apply(DeleteMachine{"n", "vm-1"}));
  EXPECT_EQ(on.host.asked.back().arguments.at("clusterId"), "") << "nobody knows which of the two is meant";
}

TEST(HypervContract, AMarkOfAnEarlierTbxGetsRoleAndPoolWhenItIsWrittenAnyway) {
  OnHost on;
  Machine& machine = on.found.host.machines.front();
  machine.name = machine.mark.node = "lab-gpu-01";
  for (const Op& op : {Op{SetProtection{"lab-gpu-01", "vm-1", true}}, Op{CreateDisk{"lab-gpu-01", 20, machine.mark}},
                       Op{CreateMachine{"lab-gpu-01", 2, 4096, "Default Switch", "", machine.mark}},
                       Op{ChangeToIso{"lab-gpu-01", "vm-1", "v1.12.4-amd64", 20}}}) {
    ASSERT_TRUE(on.apply(op));
    const Mark written = read_mark(on.host.asked.back().arguments.at("mark").get<std::string>()).mark;
    EXPECT_EQ(written.role, RoleMark::worker) << id_of(op);
    EXPECT_EQ(written.pool, "gpu") << id_of(op);
  }
}

TEST(HypervContract, WhatIsStoppedBeforeItBeginsIsCancelledAndAsksNobody) {
  for (const Promise& promise : promises()) {
    OnHost on;
    std::stop_source stopped;
    stopped.request_stop();
    const Status status = on.apply(promise.op, stopped.get_token());
    ASSERT_FALSE(status) << id_of(promise.op);
    EXPECT_EQ(status.error().kind, ErrorKind::cancelled) << id_of(promise.op);
    EXPECT_TRUE(on.host.asked.empty()) << id_of(promise.op);
  }
}

/// What each op comes to when its script, or the way to it, fails so.
void expect_each_to_end(const PowerShellError& fails, const Error& expected) {
  for (const Promise& promise : promises()) {
    OnHost on;
    on.host.fails = fails;
    const Status status = on.apply(promise.op);
    ASSERT_FALSE(status) << id_of(promise.op);
    EXPECT_EQ(status.error().kind, expected.kind) << id_of(promise.op);
    EXPECT_EQ(status.error().message, expected.message) << id_of(promise.op);
  }
}

TEST(HypervContract, AScriptThatThrowsIsRejectedWithItsMessage) {
  expect_each_to_end(thrown("the moon is in the way"),
                     {ErrorKind::rejected, "Hyper-V refused: the moon is in the way", ""});
}

TEST(HypervContract, AScriptThatFindsSomebodyElsesIsARefusal) {
  expect_each_to_end(
      thrown("TBX_NOT_OURS the notes of the VM n do not say that it belongs to this cluster"),
      {ErrorKind::refused, "the notes of the VM n do not say that it belongs to this cluster", "not-ours"});
}

TEST(HypervContract, AnAnswerThatIsLostLeavesItUnknown) {
  const Error lost{ErrorKind::outcome_unknown, "Windows PowerShell ended without an answer", ""};
  expect_each_to_end({lost, {}}, lost);
}

}  // namespace
}  // namespace tbx

// A VM that scripts made, taken over and given back by tbx's own scripts, on a host that keeps state.
#include <nlohmann/json.hpp>

#include "providers/hyperv/host_look.h"
#include "providers/hyperv/mark_text.h"
#include "specs/quantity.h"
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class AdoptScripts : public TracedScripts {
 protected:
  /// Makes a VM whose disk lies beside foreign disks, as in Hyper-V's own folder.
  void make_machine_by_script(const std::string& notes) {
    host().reset();
    put("C/disks/other.vhdx", "somebody else's");
    run("$vm = Hyper-V\\New-VM -Name n1 -Generation 2 -MemoryStartupBytes 4GB -NewVHDPath C:\\disks\\n1.vhdx "
        "-NewVHDSizeBytes 20GB; Hyper-V\\Set-VM -VM $vm -Notes '" +
        notes + "'; @{}");
    know_machine(look().at("machines").at(0).at("id"));
  }

  std::string adopt(const json& changed = json::object()) {
    json mark = json::parse(mark_of("c1"));
    mark["host_name"] = "talos-4xk-9fz";
    mark["adopted_disk"] = "C:\\disks\\n1.vhdx";
    json request{{"mark", mark.dump()}};
    request.update(changed);
    return say("machine-adopt", request);
  }

  void touch_nothing_of_anybody_else();

  std::string notes() { return run("@{notes = [string](Hyper-V\\Get-VM -Name n1).Notes}").at("notes"); }
  static json disk(json arguments = json::object()) {
    arguments["path"] = "C:\\disks\\n1.vhdx";
    return arguments;
  }
};

void AdoptScripts::touch_nothing_of_anybody_else() {
  make_machine_by_script(mark_of("c2"));
  EXPECT_TRUE(contains(adopt(), "say that it belongs to another cluster"));
  EXPECT_EQ(say("machine-release"), "kept");
  EXPECT_EQ(notes(), mark_of("c2"));
  make_machine_by_script("");
  EXPECT_TRUE(contains(adopt({{"machineId", "gone"}}), "TBX_ABSENT"));
  put("C/vm/tbx/lab/n1/tbx-mark.json", mark_of("c2"));
  EXPECT_TRUE(contains(adopt(), "belongs to another cluster: move this folder away"));
  EXPECT_EQ(notes(), "");
  host().reset();
  run("Hyper-V\\New-VM -Name n1 -Generation 1 -MemoryStartupBytes 4GB -NoVHD; @{}");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_TRUE(contains(adopt(), "TBX_ABSENT the VM n1 is of generation 1"));
  host().reset();
  EXPECT_EQ(say("disk-create"), "created");
  EXPECT_EQ(say("machine-create"), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_TRUE(contains(say("machine-release"), "TBX_NOT_OURS tbx made the VM n1"));
}

TEST_F(AdoptScripts, AdoptChangesOnlyTheVmNotesAndUndoRestoresThem) {
  make_machine_by_script("made by Ann");
  EXPECT_EQ(adopt(), "adopted");
  EXPECT_EQ(adopt(), "kept") << "twice is once";
  EXPECT_EQ(read_mark(notes()).mark.host_name, "talos-4xk-9fz");
  const json seen = look().at("disks").at(0);
  EXPECT_EQ(seen.at("path"), "C:\\disks\\n1.vhdx");
  EXPECT_EQ(seen.at("isOutOfPlace"), false) << "it may be grown and deleted where it is";
  EXPECT_TRUE(read_mark(seen.at("mark").get<std::string>()).was_booted);

  json other = json::parse(notes());
  other["is_protected"] = true;
  EXPECT_EQ(say("machine-mark", {{"mark", other.dump()}}), "marked");
  EXPECT_TRUE(read_mark(look().at("disks").at(0).at("mark").get<std::string>()).mark.is_protected) << "both say so";

  EXPECT_EQ(say("machine-release"), "released");
  EXPECT_EQ(say("machine-release"), "kept") << "twice is once";
  EXPECT_EQ(notes(), "made by Ann");
  EXPECT_FALSE(is_there("C/vm/tbx/lab/n1"));
  EXPECT_TRUE(is_there("C/disks/n1.vhdx"));
  touch_nothing_of_anybody_else();
  expect_executed(95, {"machine-adopt", "machine-release"});
}

TEST_F(AdoptScripts, AnAdoptedVmKeepsItsHyperVNameAndIsFoundByItsNodeName) {
  make_machine_by_script("");
  const json node{{"node", "lab-worker-01"}};
  json mark = json::parse(mark_of("c1", "lab-worker-01"));
  mark["adopted_disk"] = "C:\\disks\\n1.vhdx";
  mark["bios_guid"] = read_host(look())->machines.at(0).bios_guid;
  EXPECT_EQ(say("machine-adopt", {{"node", "lab-worker-01"}, {"mark", mark.dump()}}), "adopted");
  const HostState seen = *read_host(look());
  EXPECT_EQ(seen.machines.at(0).name, "lab-worker-01");
  EXPECT_EQ(seen.machines.at(0).vm_name, "n1");
  EXPECT_EQ(seen.disks.at(0).node, "lab-worker-01");
  EXPECT_EQ(seen.disks.at(0).attached_to, seen.machines.at(0).id);
  EXPECT_EQ(say("machine-start", node), "Running");
  EXPECT_EQ(say("machine-release", node), "released");
  EXPECT_EQ(read_host(look())->machines.at(0).name, "n1");
}

TEST_F(AdoptScripts, AnAdoptedDiskCanBeGrownAndDeletedButOtherDisksInItsFolderCannot) {
  make_machine_by_script("");
  expect_thrown("TBX_ELSEWHERE", "disk-delete", disk());
  EXPECT_EQ(adopt(), "adopted");
  EXPECT_EQ(say("disk-grow", disk({{"sizeBytes", 30 * gibibyte}})), "grown");
  put("C/disks/other_0.avhdx", "");
  put("C/disks/n1_0.avhdx", "");
  EXPECT_TRUE(contains(say("disk-grow", disk({{"sizeBytes", 40 * gibibyte}})), "has a checkpoint"));
  std::filesystem::remove(host().drive() / "disks/n1_0.avhdx");
  expect_thrown("is in use by the VM n1", "disk-delete", disk());
  expect_thrown("TBX_ELSEWHERE", "disk-delete", {{"path", "C:\\disks\\other.vhdx"}});
  EXPECT_EQ(say("machine-delete"), "deleted");
  EXPECT_EQ(look().at("disks").at(0).at("path"), "C:\\disks\\n1.vhdx") << "still known as the node's";
  EXPECT_EQ(say("disk-delete", disk()), "deleted");
  EXPECT_FALSE(is_there("C/disks/n1.vhdx"));
  EXPECT_TRUE(is_there("C/disks/other.vhdx"));
  EXPECT_FALSE(is_there("C/vm/tbx"));
}

}  // namespace
}  // namespace tbx::test

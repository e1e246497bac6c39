// Each script of tbx on its straight way and on that of each of its errors, in a real PowerShell engine against a host
// that keeps state; and how many of their lines were executed by that.
#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "providers/hyperv/mark_text.h"
#include "providers/support/disks/vhdx_places.h"
#include "specs/quantity.h"
#include "tests/host/support/traced_scripts.h"
#include "tests/support/fakes/downloads/boot_images.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

/// Scripts that have a test of their own.
const std::set<std::string> others{"watch-install",   "watch-remove", "image-fetch",    "doctor",
                                   "toast",           "lock",         "switch-create",  "switch-address",
                                   "switch-delete",   "machine-card", "switch-connect", "machine-adopt",
                                   "machine-release", "adopt-look"};

/// One test in several parts: all run in one process, since what was executed is counted there.
class HostScripts : public TracedScripts {
 protected:
  void make_machine() {
    host().reset();
    EXPECT_EQ(say("disk-create"), "created");
    EXPECT_EQ(say("machine-create"), "created");
    know_machine(look().at("machines").at(0).at("id"));
  }

  void disks();
  void disks_of_others();
  void copies_of_a_disk_image();
  void changing_to_the_iso();
  void container_images_in_the_drive();
  void making();
  void going_on_with_half_made();
  void settings();
  void configuring();
  void starting_and_stopping();
  void starting_without_the_image();
  void deleting();
  void looking();
  void looking_at_what_is_odd();
  void looking_at_a_switch_on_which_nobody_speaks();
  void looking_where_a_vm_is_sick();
  void reconnecting();
};

void HostScripts::disks() {
  host().reset();
  EXPECT_EQ(say("disk-create"), "created");
  EXPECT_TRUE(is_there("C/vm/tbx/lab/n1/n1.vhdx"));
  EXPECT_EQ(say("disk-create"), "kept");
  EXPECT_EQ(say("disk-grow"), "kept");
  EXPECT_EQ(say("disk-grow", {{"sizeBytes", 20 * gibibyte}}), "grown");
  expect_thrown("TBX_ELSEWHERE C:\\vm\\other.vhdx is outside of", "disk-grow", {{"path", "C:\\vm\\other.vhdx"}});
  expect_thrown("is not the disk of n1", "disk-grow", {{"path", "C:\\vm\\tbx\\lab\\n1\\data.vhdx"}});
  expect_thrown("TBX_NOT_OURS", "disk-grow", {{"clusterId", "c2"}});
  expect_thrown("TBX_NOT_OURS", "disk-delete", {{"clusterId", "c2"}});
  put("C/vm/tbx/lab/n1/n1_0.avhdx", "");
  expect_thrown("has a checkpoint", "disk-delete");
  expect_thrown("has a checkpoint", "disk-grow", {{"sizeBytes", 30 * gibibyte}});
  fs::remove(host().drive() / "vm/tbx/lab/n1/n1_0.avhdx");
  EXPECT_EQ(say("disk-delete"), "deleted");
  EXPECT_FALSE(is_there("C/vm/tbx"));
  EXPECT_EQ(say("disk-delete"), "absent");
}

void HostScripts::copies_of_a_disk_image() {
  host().reset();
  put_boot_images(host().drive() / "iso", "v1-amd64");
  EXPECT_EQ(look().at("images"), json({"v1-amd64", "v2-amd64", "v1-amd64.vhdx"}));

  json mark = json::parse(mark_of("c1"));
  mark["image"] = "v1-amd64.vhdx";
  const json copy{
      {"image", "v1-amd64.vhdx"}, {"mark", mark.dump()}, {"sizePlace", vhdx_size_place}, {"idPlace", vhdx_id_place}};
  EXPECT_EQ(say("disk-create", copy), "created");
  EXPECT_EQ(look().at("disks").at(0).at("size"), 10 * gibibyte) << "as large as the node is to have it";
  EXPECT_EQ(say("machine-create", {{"image", ""}, {"mark", mark.dump()}}), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_EQ(say("machine-start"), "Running");
  const auto has_data = [&] { return read_mark(look().at("disks").at(0).at("mark").get<std::string>()).was_booted; };
  EXPECT_FALSE(has_data()) << "nothing but the image is on it";
  EXPECT_FALSE(look().contains("diskImagesStart"));
  EXPECT_EQ(say("machine-booted"), "marked");
  EXPECT_TRUE(has_data());
  EXPECT_EQ(look().at("diskImagesStart"), true);
  expect_thrown("has data, so tbx does not replace it", "machine-iso");
  fs::remove(host().drive() / "iso/v1-amd64.vhdx");
  fs::remove(host().drive() / "iso/disk_images.json");
  host().reset();
  expect_thrown("TBX_ABSENT there is no disk image", "disk-create", copy);
}

void HostScripts::changing_to_the_iso() {
  host().reset();
  put_boot_images(host().drive() / "iso", "v1-amd64");
  json mark = json::parse(mark_of("c1"));
  mark["image"] = "v1-amd64.vhdx";
  EXPECT_EQ(say("disk-create", {{"image", "v1-amd64.vhdx"},
                                {"mark", mark.dump()},
                                {"sizePlace", vhdx_size_place},
                                {"idPlace", vhdx_id_place}}),
            "created");
  EXPECT_EQ(say("machine-create", {{"image", ""}, {"mark", mark.dump()}}), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_EQ(say("machine-start"), "Running");
  expect_thrown("TBX_ABSENT there is no boot image", "machine-iso", {{"image", "v9-amd64"}});
  EXPECT_EQ(say("machine-iso"), "changed");
  EXPECT_EQ(say("machine-iso"), "changed") << "twice is once";
  const json seen = look();
  EXPECT_EQ(seen.at("diskImagesStart"), false);
  EXPECT_EQ(seen.at("machines").at(0).at("state"), 3) << "it is off";
  EXPECT_EQ(read_mark(seen.at("disks").at(0).at("mark").get<std::string>()).mark.image, "");
  EXPECT_EQ(run("@{path = [string](Hyper-V\\Get-VMDvdDrive -VMName n1).Path}").at("path"), "C:\\iso\\v1-amd64.iso");
  EXPECT_EQ(say("machine-start"), "Running");
  EXPECT_TRUE(read_mark(look().at("disks").at(0).at("mark").get<std::string>()).was_booted);
  fs::remove(host().drive() / "iso/v1-amd64.vhdx");
  fs::remove(host().drive() / "iso/disk_images.json");
}

void HostScripts::container_images_in_the_drive() {
  const json medium{{"image", "images-lab-0a1b2c3d"}};
  EXPECT_EQ(ask("image-place", medium).at("path"), "C:\\iso\\images-lab-0a1b2c3d.iso");
  put("C/iso/images-lab-0a1b2c3d.iso", "images");
  const auto in_the_drive = [&] { return look().at("machines").at(0).at("imageCache"); };
  host().reset();
  EXPECT_EQ(say("disk-create"), "created");
  EXPECT_EQ(say("machine-create", medium), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_EQ(in_the_drive(), "images-lab-0a1b2c3d");
  EXPECT_EQ(say("machine-eject"), "ejected");
  EXPECT_EQ(in_the_drive(), "");
  const auto medium_after_change = [&] {
    EXPECT_EQ(say("machine-iso"), "changed");
    return run("@{path = [string](Hyper-V\\Get-VMDvdDrive -VMName n1).Path}").at("path");
  };
  EXPECT_EQ(medium_after_change(), "C:\\iso\\v1-amd64.iso") << "into the drive that was emptied";
  run("Hyper-V\\Set-VMDvdDrive -VMDvdDrive (Hyper-V\\Get-VMDvdDrive -VMName n1) -Path "
      "C:\\iso\\images-lab-0a1b2c3d.iso");
  EXPECT_EQ(medium_after_change(), "C:\\iso\\v1-amd64.iso") << "Talos looks at one medium only";
  for (const char* file : {"images-lab-0a1b2c3d.iso", "disk_images.json"}) fs::remove(host().drive() / "iso" / file);
}

void HostScripts::disks_of_others() {
  host().reset();
  control({"orphan-disk", "C:\\vm\\tbx\\lab\\n1\\n1.vhdx"});
  expect_thrown("If nobody needs it, delete it: Remove-Item -LiteralPath 'C:\\vm\\tbx\\lab\\n1\\n1.vhdx'",
                "disk-create");
  expect_thrown("belongs to this cluster", "disk-delete");
  fs::remove(host().drive() / "vm/tbx/lab/n1/n1.vhdx");
  for (const std::string& mark : {mark_of("c2"), mark_of("c1", "n2"), std::string("{broken")}) {
    put("C/vm/tbx/lab/n1/tbx-mark.json", mark);
    expect_thrown("belongs to another cluster, or the file tbx-mark.json there is damaged", "disk-create");
    EXPECT_EQ(say("disk-delete"), "deleted") << "there is none any more";
    EXPECT_TRUE(is_there("C/vm/tbx/lab/n1/tbx-mark.json")) << "the mark of others stays";
  }
}

void HostScripts::making() {
  host().reset();
  expect_thrown("tbx has no record that the folder", "machine-create");
  put("C/vm/tbx/lab/n1/tbx-mark.json", mark_of("c1"));
  expect_thrown("TBX_ABSENT there is no disk", "machine-create");
  EXPECT_EQ(say("disk-create"), "created");
  expect_thrown("TBX_ABSENT there is no boot image", "machine-create", {{"image", "v9-amd64"}});
  expect_thrown("TBX_ABSENT the host has no switch Nowhere", "machine-create", {{"switchName", "Nowhere"}});
  expect_thrown("TBX_NOT_OURS the host has no switch tbx-lab", "machine-create", {{"ownMac", "020000000B01"}});
  control({"private-switch", "LAN [Intel]"});
  EXPECT_EQ(say("machine-create", {{"switchName", "LAN [Intel]"}}), "created");
  EXPECT_EQ(say("machine-create"), "kept");
  const json machine = look().at("machines").at(0);
  EXPECT_EQ(json::parse(machine.at("mark").get<std::string>()).at("bios_guid"), machine.at("guid"));
  EXPECT_EQ(machine.at("mac"), "020000000A01");
}

void HostScripts::going_on_with_half_made() {
  make_machine();
  control({"disconnect", "n1"});
  control({"set", "n1", "notes="});
  EXPECT_TRUE(look().at("machines").at(0).at("isHalfMade"));
  EXPECT_EQ(say("machine-create", {{"image", ""}}), "created") << "it goes on";
  EXPECT_EQ(look().at("machines").at(0).at("switch"), "Default Switch");
  control({"set", "n1", "notes=", "state=Running"});
  EXPECT_EQ(say("machine-create"), "created") << "of one that runs only the notes are written";
  control({"twin-machine", "n1"});
  control({"set", "n1", "notes=", "state=Off"});
  expect_thrown("there are 2 VMs without notes", "machine-create");
  make_machine();
  control({"set", "n1", "notes=", "state=Running"});
  control({"detach-disks", "n1"});
  expect_thrown("is Running, but has no disk: turn it off", "machine-create");
  make_machine();
  control({"set", "n1", "notes=", "biosGuid="});
  expect_thrown("does not show the GUID", "machine-create");
}

void HostScripts::settings() {
  make_machine();
  EXPECT_EQ(say("machine-resize"), "kept");
  EXPECT_EQ(say("machine-resize", {{"cpus", 4}}), "resized");
  expect_thrown("TBX_ABSENT there is no VM with the ID other", "machine-resize", {{"machineId", "other"}});
  expect_thrown("TBX_NOT_OURS", "machine-resize", {{"clusterId", "c2"}});
  EXPECT_EQ(say("machine-mark"), "marked");
  control({"set", "n1", "notes="});
  EXPECT_EQ(say("machine-mark"), "marked") << "the folder says whose it is";
  control({"set", "n1", "notes=", "path=C:\\elsewhere"});
  expect_thrown("TBX_NOT_OURS", "machine-mark");
  make_machine();
  EXPECT_EQ(say("machine-start"), "Running");
  expect_thrown("TBX_BUSY the VM n1 is Running", "machine-resize", {{"cpus", 8}});
}

void HostScripts::configuring() {
  make_machine();
  const auto unfit = [&] { return look().at("machines").at(0).at("unfit"); };
  control({"set", "n1", "autoCheckpoints=true"});  // without effect while checkpoints are disabled
  EXPECT_EQ(unfit(), json::array());
  control({"set", "n1", "secureBoot=0", "dynamicMemory=true", "checkpointType=3"});
  EXPECT_EQ(unfit(), json({"secure-boot", "dynamic-memory", "checkpoints"}));
  EXPECT_EQ(say("machine-start"), "Running");
  const json while_off{{"settings", {"secure-boot", "dynamic-memory"}}, {"switchName", ""}};
  expect_thrown("TBX_BUSY the VM n1 is Running", "machine-configure", while_off);
  control({"disconnect", "n1"});
  EXPECT_EQ(look().at("machines").at(0).at("switch"), "");
  EXPECT_EQ(say("machine-configure", {{"settings", {"checkpoints"}}}), "configured") << "while it runs";
  EXPECT_EQ(look().at("machines").at(0).at("switch"), "Default Switch");
  EXPECT_EQ(unfit(), json({"secure-boot", "dynamic-memory"}));
  control({"set", "n1", "state=Off"});
  EXPECT_EQ(say("machine-configure", while_off), "configured");
  EXPECT_EQ(unfit(), json::array());
  expect_thrown("TBX_ABSENT the host has no switch Nowhere", "machine-configure",
                {{"settings", json::array()}, {"switchName", "Nowhere"}});
  control({"set", "n1", "name=other", "notes="});
  expect_thrown("is in use by the VM other, and two VMs must not share a disk", "machine-create");
}

void HostScripts::starting_and_stopping() {
  make_machine();
  EXPECT_EQ(say("machine-start"), "Running");
  EXPECT_TRUE(contains(look().at("disks").at(0).at("mark"), "was_booted"));
  EXPECT_EQ(say("machine-start"), "Running") << "twice is once";
  control({"seconds", "stop", "100"});
  EXPECT_EQ(ask("machine-stop", {{"how", "ask"}}), (json{{"state", "Running"}, {"wasAsked", true}}));
  EXPECT_EQ(ask("machine-stop", {{"how", "look"}}), (json{{"state", "Running"}, {"wasAsked", false}}));
  EXPECT_EQ(say("machine-stop", {{"how", "turn-off"}}), "Off");
  EXPECT_EQ(say("machine-stop", {{"how", "ask"}}), "Off");
  EXPECT_EQ(say("machine-stop", {{"how", "ask"}, {"machineId", "other"}}), "Absent");
  for (const char* state : {"Saved", "Paused"}) {
    control({"set", "n1", std::string("state=") + state});
    EXPECT_EQ(say("machine-start"), "Running");
    control({"set", "n1", std::string("state=") + state});
    EXPECT_EQ(say("machine-stop", {{"how", "ask"}}), "Running") << "it has to run to shut down";
  }
  EXPECT_EQ(say("machine-stop", {{"how", "turn-off"}}), "Off");
  control({"set", "n1", "state=Saved"});
  EXPECT_EQ(say("machine-stop", {{"how", "turn-off"}}), "Off") << "what it held in its saved memory is lost";
  EXPECT_EQ(say("machine-start"), "Running");
  control({"set", "n1", "withoutIntegration=true"});
  EXPECT_EQ(say("machine-stop", {{"how", "ask"}}), "Running") << "nobody is there who could be asked";
  control({"critical", "n1"});
  expect_thrown("TBX_CRITICAL the VM n1 is RunningCritical", "machine-start");
}

void HostScripts::starting_without_the_image() {
  make_machine();
  fs::rename(host().drive() / "iso/v1-amd64.iso", host().drive() / "iso/away.iso");
  expect_thrown("the boot image C:\\iso\\v1-amd64.iso is gone: bring it back", "machine-start");
  fs::rename(host().drive() / "iso/away.iso", host().drive() / "iso/v1-amd64.iso");
  EXPECT_EQ(say("machine-start"), "Running");
  EXPECT_EQ(say("machine-stop", {{"how", "turn-off"}}), "Off");
  fs::rename(host().drive() / "iso/v1-amd64.iso", host().drive() / "iso/away.iso");
  EXPECT_EQ(say("machine-start"), "Running") << "its disk was booted: it needs none any more";
  EXPECT_EQ(run("@{path = [string](Hyper-V\\Get-VMDvdDrive -VMName n1).Path}").at("path"), "");
  fs::rename(host().drive() / "iso/away.iso", host().drive() / "iso/v1-amd64.iso");
}

void HostScripts::deleting() {
  make_machine();
  expect_thrown("is in use by the VM n1", "disk-delete");
  expect_thrown("TBX_NOT_OURS", "machine-delete", {{"clusterId", "c2"}});
  control({"checkpoint", "n1"});
  expect_thrown("has the checkpoint Checkpoint", "machine-delete");
  make_machine();
  EXPECT_EQ(say("machine-start"), "Running");
  expect_thrown("TBX_BUSY", "machine-delete");
  control({"set", "n1", "state=Off"});
  control({"critical", "n1"});
  EXPECT_EQ(say("machine-delete"), "deleted");
  EXPECT_EQ(say("machine-delete"), "absent");
  control({"foreign-machine", "n9"});
  EXPECT_EQ(say("disk-delete"), "deleted");
  EXPECT_FALSE(is_there("C/vm/tbx")) << "nothing is left over";
  make_machine();
  control({"move-disk", "n1", "D:\\away\\n1.vhdx"});
  expect_thrown("change it back; if not, move the disk into that folder", "machine-delete");
  control({"move-disk", "n1", "D:\\vm\\tbx\\lab\\n1\\n1.vhdx"});
  expect_thrown("is out of reach: bring its drive back", "machine-delete", {{"root", "D:\\vm"}});
  make_machine();
  control({"twin-machine", "n1", "other"});
  control({"move-disk", "other", "C:\\away\\gone.avhdx"});
  EXPECT_EQ(say("machine-delete"), "deleted");
  expect_thrown("TBX_BUSY tbx can not tell whether the VM other uses the disk", "disk-delete");
}

void HostScripts::looking() {
  make_machine();
  EXPECT_EQ(say("machine-start"), "Running");
  control({"set", "n1", "upTicks=1"});
  const json seen = look();
  EXPECT_EQ(seen.at("vmms"), "Running");
  EXPECT_EQ(seen.at("arch"), "amd64");
  EXPECT_EQ(seen.at("administrator"), true);
  EXPECT_EQ(seen.at("images"), json({"v1-amd64", "v2-amd64"}));
  EXPECT_EQ(seen.at("switch"), (json{{"present", true}, {"address", "172.28.16.1"}, {"prefix", 20}}));
  EXPECT_EQ(
      std::ranges::count(seen.at("neighbours"), "02-00-00-00-0A-01", [](const json& each) { return each.at("mac"); }),
      1);
  EXPECT_EQ(seen.at("disks").at(0).at("size"), 10 * gibibyte);
  EXPECT_EQ(seen.at("machines").at(0).at("disks"), json({"C:\\vm\\tbx\\lab\\n1\\n1.vhdx"}));
  EXPECT_EQ(look({{"switchName", "Nowhere"}}).at("switch"), json({{"present", false}}));
  EXPECT_EQ(look({{"switchName", "Nowhere"}}).at("machines").at(0).at("switch"), "Default Switch");
  EXPECT_EQ(look({{"root", ""}}).at("disks").at(0).at("path"), "C:\\vm\\tbx\\lab\\n1\\n1.vhdx")
      << "a disk of ours that lies elsewhere";
  host().reset();
  EXPECT_EQ(look().at("machines"), json::array());
  control({"vmms-stopped"});
  EXPECT_EQ(look().at("vmms"), "Stopped");
  control({"host", "vmms="});
  EXPECT_EQ(look().at("vmms"), "Absent");
}

void HostScripts::looking_at_what_is_odd() {
  make_machine();
  control({"checkpoint", "n1"});
  EXPECT_EQ(look().at("machines").at(0).at("disks"), json({"C:\\vm\\tbx\\lab\\n1\\n1.vhdx"}))
      << "the disk behind the checkpoint";
  control({"fault", "Get-VHD", "2", "OperationFailed", "In use (0x80070020)"});
  EXPECT_EQ(look().at("disks").at(0).at("size"), -1) << "it is there, whatever its size";
  make_machine();
  EXPECT_EQ(say("machine-start"), "Running");
  fs::rename(host().drive() / "vm/tbx/lab/n1", host().drive() / "away");
  EXPECT_EQ(look().at("disks").at(0).at("size"), -1) << "a VM that runs has a disk, whatever can be seen of it";
  control({"set", "n1", "state=Off"});
  EXPECT_EQ(look().at("disks").size(), 0U) << "it is gone";
  control({"move-disk", "n1", "D:\\gone\\n1.vhdx"});
  EXPECT_EQ(look().at("disks").at(0).at("size"), -1) << "its drive is not there, so nobody knows that it is gone";
  make_machine();
  control({"set", "n1", "notes=", "name=other"});
  EXPECT_EQ(look().at("machines").at(0).at("mark"), "") << "the folder's mark is that of n1";
  put("C/vm/tbx/lab/n1/tbx-mark.json", "{broken");
  EXPECT_EQ(look().at("machines").at(0).at("mark"), "");
  make_machine();
  fs::create_directories(host().drive() / "vm/tbx/lab/empty");
  control({"set", "n1", "notes=", "path="});
  EXPECT_EQ(look().at("machines").at(0).at("mark"), "");
  make_machine();
  control({"twin-machine", "n1", "other"});
  control({"set", "other", "notes="});
  control({"move-disk", "other", "C:\\away\\other.avhdx"});
  EXPECT_EQ(look().at("machines").at(1).at("disks"), json({"C:\\away\\other.avhdx"}))
      << "checkpoints of other people's VMs are not opened";
  control({"private-switch", "Alone"});
  EXPECT_EQ(look({{"switchName", "Alone"}}).at("switch"), (json{{"present", true}, {"address", ""}, {"prefix", 0}}));
  run("$env:PROCESSOR_ARCHITECTURE = 'ARM64'");
  EXPECT_EQ(look().at("arch"), "arm64");
  run("$env:PROCESSOR_ARCHITECTURE = 'AMD64'");
  EXPECT_EQ(look().at("arch"), "amd64");
  control({"host", "processorArchitecture=12"});
  run("$global:TbxProcessor = $null");
  EXPECT_EQ(look().at("arch"), "arm64") << "an emulated process is told otherwise";
  run("$global:TbxProcessor = $null");
}

void HostScripts::looking_at_a_switch_on_which_nobody_speaks() {
  host().reset();
  control({"quiet-switch", "LAN", StandInHost::own_loopback_address()});
  const json changed{{"switchName", "LAN"}};
  EXPECT_EQ(say("disk-create"), "created");
  EXPECT_EQ(say("machine-create", changed), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_EQ(say("machine-start"), "Running");
  const auto is_seen = [&](const json& seen) {
    return std::ranges::count(seen.at("neighbours"), "02-00-00-00-0A-01",
                              [](const json& each) { return each.at("mac"); }) == 1;
  };
  control({"set", "n1", "upTicks=650000000000000000"});  // a time to come: no machine is too slow for it
  EXPECT_FALSE(is_seen(look(changed))) << "it has just been started";
  control({"set", "n1", "upTicks=1"});
  EXPECT_FALSE(is_seen(look())) << "the Default Switch is too large to speak to each address of it";
  run("$global:TbxGreeted = [DateTime]::UtcNow");
  EXPECT_FALSE(is_seen(look(changed))) << "not all the time";
  run("$global:TbxGreeted = $null");
  EXPECT_TRUE(is_seen(look(changed))) << "the host spoke to it";
}

void HostScripts::reconnecting() {
  make_machine();
  EXPECT_EQ(say("machine-reconnect"), "kept") << "it is off";
  EXPECT_EQ(say("machine-start"), "Running");
  control({"set", "n1", "upTicks=1"});
  control({"wake-host"});
  const auto own_address = [&] {
    const json seen = look();
    for (const json& each : seen.at("neighbours")) {
      if (each.at("mac") == "02-00-00-00-0A-01") return each.at("address").get<std::string>();
    }
    return std::string();
  };
  EXPECT_EQ(own_address(), "") << "its lease is of a subnet that is gone";
  expect_thrown("TBX_ABSENT the host has no switch Nowhere", "machine-reconnect", {{"switchName", "Nowhere"}});
  EXPECT_EQ(say("machine-reconnect"), "reconnected");
  EXPECT_TRUE(contains(own_address(), "172.28.32."));
  run("$global:TbxReconnected = [DateTime]::UtcNow.AddHours(1)");
  EXPECT_EQ(say("machine-reconnect"), "later") << "one after the other";
}

void HostScripts::looking_where_a_vm_is_sick() {
  make_machine();
  control({"foreign-machine", "ill"});
  control({"sick", "ill"});
  EXPECT_TRUE(contains(look().at("machines").at(1).at("reason"), "the VM ill can not be read"));
  expect_thrown("is in use by the VM n1", "disk-delete");
  EXPECT_EQ(say("machine-start"), "Running");
  expect_thrown("whether the VM ill uses the disk", "disk-delete");
  control({"sick", "n1"});
  expect_thrown("the VM n1 can not be read", "observe");
}

TEST_F(HostScripts, GoTheirWaysAndAllTheirErrorsAndNoLineIsLeftOut) {
  disks();
  copies_of_a_disk_image();
  changing_to_the_iso();
  container_images_in_the_drive();
  disks_of_others();
  making();
  going_on_with_half_made();
  settings();
  configuring();
  starting_and_stopping();
  starting_without_the_image();
  deleting();
  looking();
  looking_at_what_is_odd();
  looking_at_a_switch_on_which_nobody_speaks();
  looking_where_a_vm_is_sick();
  reconnecting();
  EXPECT_GT(expect_executed(95, all_scripts_but(others)), 300U);
}

}  // namespace
}  // namespace tbx::test

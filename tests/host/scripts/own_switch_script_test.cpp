// The switch that belongs to one cluster alone, as tbx's scripts make it on a host that keeps state: two network cards
// a VM, and an address of the host that stays when Windows restarts.
#include "providers/hyperv/mark_text.h"
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class OwnSwitchScripts : public TracedScripts {
 protected:
  void make_machine(bool is_own_card_outside = false) {
    json mark = json::parse(mark_of("c1"));
    mark["own_mac"] = "02:00:00:00:0b:01";
    EXPECT_EQ(say("disk-create", {{"mark", mark.dump()}}), "created");
    const json cards{{"ownMac", "020000000B01"}, {"isOwnCardOutside", is_own_card_outside}, {"mark", mark.dump()}};
    EXPECT_EQ(say("machine-create", cards), "created");
    know_machine(look().at("machines").at(0).at("id"));
  }
  std::string make_switch() { return say("switch-create", about_cluster({{"mark", mark_of("c1", "lab")}})); }
  std::string give_address() {
    return say("switch-address", about_cluster({{"address", "10.77.5.1"}, {"prefix", 24}}));
  }
  std::string delete_switch() { return say("switch-delete", about_cluster({})); }

  /// The MAC and the switch of each of the VM's cards, as "020000000A01 Default Switch, 020000000B01 tbx-lab".
  std::string cards() {
    return run("@{cards = @(Hyper-V\\Get-VMNetworkAdapter -VMName n1 | ForEach-Object { $_.MacAddress + ' ' + "
               "$_.SwitchName }) -join ', '}")
        .at("cards");
  }

  static json about_cluster(json arguments) {
    arguments["node"] = "lab";
    return arguments;
  }
};

TEST_F(OwnSwitchScripts, AClustersOwnSwitchGivesTheHostAFixedIpAndEachVmASecondAdapter) {
  host().reset();
  EXPECT_EQ(look().at("ownSwitch"), json::object());
  EXPECT_EQ(make_switch(), "created");
  make_machine();
  EXPECT_EQ(make_switch(), "created") << "twice is once";
  EXPECT_EQ(cards(), "020000000A01 Default Switch, 020000000B01 tbx-lab");
  EXPECT_EQ(look().at("machines").at(0).at("mac"), "020000000A01") << "the card that asks DHCP";
  EXPECT_EQ(give_address(), "given");
  EXPECT_EQ(give_address(), "kept");

  control({"reboot-host"});
  const json seen = look();
  EXPECT_EQ(seen.at("switch").at("address"), "172.28.32.1") << "the Default Switch has moved";
  EXPECT_EQ(seen.at("ownSwitch").at("address"), "10.77.5.1");
  EXPECT_EQ(seen.at("ownSwitch").at("prefix"), 24);
  EXPECT_EQ(read_mark(seen.at("ownSwitch").at("notes").get<std::string>()).mark.cluster_id, "c1");

  EXPECT_TRUE(contains(delete_switch(), "TBX_NOT_OURS the VM n1 is connected to the switch tbx-lab"));
  control({"set", "n1", "state=Off"});
  EXPECT_EQ(say("machine-delete"), "deleted");
  EXPECT_EQ(delete_switch(), "deleted");
  EXPECT_EQ(delete_switch(), "absent");
  expect_executed(90, {"switch-create", "switch-delete"});
}

TEST_F(OwnSwitchScripts, ADeletedClusterSwitchIsRecreatedAndItsVmsAreReconnected) {
  host().reset();
  EXPECT_EQ(make_switch(), "created");
  make_machine();
  run("Hyper-V\\Remove-VMSwitch -Name tbx-lab -Force; @{}");
  EXPECT_EQ(cards(), "020000000A01 Default Switch, 020000000B01 ");
  EXPECT_EQ(make_switch(), "created");
  EXPECT_EQ(cards(), "020000000A01 Default Switch, 020000000B01 tbx-lab");
}

TEST_F(OwnSwitchScripts, ANewVmGetsTwoNetworkAdaptersAfterTheClusterReturnsToTheDefaultSwitch) {
  host().reset();
  make_machine(true);
  EXPECT_EQ(cards(), "020000000A01 Default Switch, 020000000B01 Default Switch");
}

TEST_F(OwnSwitchScripts, SwitchScriptsRefuseAForeignSwitchOrASubnetThatIsAlreadyRouted) {
  host().reset();
  EXPECT_TRUE(contains(give_address(), "TBX_NOT_OURS the host has no switch tbx-lab"));
  control({"private-switch", "tbx-lab"});
  for (const std::string& said : {make_switch(), give_address(), delete_switch()}) {
    EXPECT_TRUE(contains(said, "TBX_NOT_OURS the host has no switch tbx-lab"));
  }
  host().reset();
  EXPECT_EQ(make_switch(), "created");
  control({"route", "0.0.0.0/1", "everything"});
  control({"route", "10.0.0.0/8", "VPN"});
  EXPECT_TRUE(contains(give_address(), "TBX_TAKEN this computer reaches the network 10.0.0.0/8 through VPN"));
}

TEST_F(OwnSwitchScripts, ARunningVmMovesToTheClustersOwnSwitchAndBack) {
  host().reset();
  EXPECT_EQ(say("disk-create"), "created");
  EXPECT_EQ(say("machine-create"), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_EQ(say("machine-start"), "Running");
  EXPECT_EQ(make_switch(), "created");

  json mark = json::parse(mark_of("c1"));
  mark.update({{"mac", "02:00:00:00:0b:01"}, {"own_mac", "02:00:00:00:0a:01"}});
  const json new_card{{"newMac", "020000000B01"}, {"mark", mark.dump()}};
  EXPECT_EQ(say("machine-card", new_card), "added");
  EXPECT_EQ(say("machine-card", new_card), "added") << "twice is once";

  const json before = look().at("machines").at(0);
  EXPECT_EQ(before.at("mac"), "020000000B01");
  EXPECT_EQ(before.at("isOwnCardOutside"), true);
  EXPECT_EQ(make_switch(), "created") << "and moves nobody";
  EXPECT_EQ(cards(), "020000000A01 Default Switch, 020000000B01 Default Switch");

  EXPECT_EQ(say("switch-connect", about_cluster({{"isOwn", true}})), "connected");
  EXPECT_EQ(cards(), "020000000A01 tbx-lab, 020000000B01 Default Switch");
  EXPECT_EQ(look().at("machines").at(0).at("isOwnCardOutside"), false);
  EXPECT_EQ(say("switch-connect", about_cluster({{"isOwn", false}})), "connected");
  EXPECT_EQ(cards(), "020000000A01 Default Switch, 020000000B01 Default Switch");
  EXPECT_EQ(delete_switch(), "deleted");
  EXPECT_TRUE(contains(say("switch-connect", about_cluster({{"isOwn", true}})), "TBX_NOT_OURS"));
  expect_thrown("TBX_ABSENT the host has no switch Nowhere", "machine-card", {{"switchName", "Nowhere"}});
  expect_thrown("TBX_ABSENT the host has no switch Nowhere", "switch-connect", {{"switchName", "Nowhere"}});
  expect_executed(90, {"machine-card", "switch-connect"});
}

}  // namespace
}  // namespace tbx::test

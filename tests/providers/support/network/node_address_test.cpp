// Which of the addresses that the host knows for a card is the node's own.
#include "providers/support/network/node_address.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

#include "tests/support/fakes/open_port.h"

namespace tbx {
namespace {

using Addresses = std::vector<std::string>;

/// One cluster, whose Talos answers at some addresses; the host is looked at again and again.
class AddressOfANode : public testing::Test {
 protected:
  AddressOfANode() { spec.name = "lab"; }

  static Machine machine_with(Addresses addresses, const std::string& cluster = "lab") {
    Machine machine;
    machine.mark.cluster = cluster;
    machine.addresses = std::move(addresses);
    return machine;
  }

  /// What is taken for the address of a node whose card has these.
  std::string own_among(Addresses addresses) {
    host.machines = {machine_with(std::move(addresses))};
    choose();
    return host.machines.front().dhcp_address;
  }

  void choose() {
    asked.clear();
    choose_node_addresses(
        spec, found,
        [this](const Addresses& addresses, const std::stop_token&) {
          asked.push_back(addresses);
          std::set<std::string> answering;
          std::ranges::copy_if(addresses, std::inserter(answering, answering.end()),
                               [&](const std::string& each) { return talos_at.contains(each); });
          return answering;
        },
        host);
  }

  ClusterSpec spec;
  Observed found;
  HostState host;
  std::set<std::string> talos_at;
  std::vector<Addresses> asked;
};

const std::string node = "172.28.20.2", ingress = "172.28.31.235", old_lease = "172.28.17.9";

TEST_F(AddressOfANode, IsTheOnlyOneWithoutAQuestion) {
  EXPECT_EQ(own_among({node}), node);
  EXPECT_EQ(own_among({}), "");
  EXPECT_TRUE(asked.empty());
}

TEST_F(AddressOfANode, IsTheOneWhereTalosAnswersWhichIsAskedOnceWhereTheFirstDoes) {
  talos_at = {node};
  EXPECT_EQ(own_among({node, ingress}), node);
  EXPECT_EQ(asked, std::vector<Addresses>{{node}});
  EXPECT_EQ(own_among({old_lease, ingress, node}), node);
}

TEST_F(AddressOfANode, IsTheMostTrustedOneWhileTalosIsSilent) { EXPECT_EQ(own_among({node, ingress}), node); }

TEST_F(AddressOfANode, IsNeverThatOfAServiceThatTheClusterIsKnownToHave) {
  found.kubernetes.address_pool = "172.28.31.235-172.28.31.254";
  EXPECT_EQ(own_among({ingress, node}), node);
  EXPECT_TRUE(asked.empty());
  EXPECT_EQ(own_among({ingress}), "");
  found.kubernetes = {};
  spec.metallb_pool = "172.28.31.0/24";
  EXPECT_EQ(own_among({ingress, node}), node);
}

TEST_F(AddressOfANode, IsOneOfThePoolWhereDhcpGaveItSo) {
  found.kubernetes.address_pool = "172.28.31.235-172.28.31.254";
  talos_at = {ingress};
  EXPECT_EQ(own_among({ingress}), ingress) << "then the pool has to move";
}

TEST_F(AddressOfANode, IsNeverTheVirtualOneOfTheControlPlanesThoughTalosAnswersThere) {
  talos_at = {"172.28.16.5", node};
  for (const char* patch :
       {R"({"machine": {"network": {"interfaces": [{"interface": "eth0", "vip": {"ip": "172.28.16.5"}}]}}})",
        R"({"apiVersion": "v1alpha1", "kind": "Layer2VIPConfig", "name": "172.28.16.5", "link": "eth0"})"}) {
    spec.nodes.resize(1);
    spec.nodes.front().patches = {patch};
    EXPECT_EQ(own_among({"172.28.16.5", node}), node) << patch;
  }
}

TEST_F(AddressOfANode, TakesFromTheNeighboursWhatTheClustersOwnCardsAnswerFor) {
  host.neighbours = {"172.28.16.9", node, "172.28.20.3", "172.28.30.1", ingress};
  host.machines = {machine_with({node, ingress}), machine_with({"172.28.20.3", "172.28.30.1"}, "other")};
  choose();
  EXPECT_EQ(host.neighbours, (Addresses{"172.28.16.9", "172.28.30.1"})) << "another cluster's services hold theirs";
  EXPECT_EQ(asked, (std::vector<Addresses>{{node}, {node, ingress}})) << "nobody else's VMs are asked";
}

TEST_F(AddressOfANode, OnTheClustersOwnSwitchIsTheOneThatStaysOnceTalosHasIt) {
  Machine machine = machine_with({node});
  machine.power = Power::running;
  machine.mark.own_mac = "02:00:00:00:0b:01";
  machine.mark.node_address = "10.77.5.11";
  const auto chosen = [&] {
    host.machines = {machine};
    choose();
    return host.machines.front().dhcp_address;
  };
  talos_at = {node, "10.77.5.11"};
  EXPECT_EQ(chosen(), node) << "the host has no address there";
  host.own_switch.subnet = "10.77.5.0/24";
  EXPECT_EQ(chosen(), "10.77.5.11");
  talos_at = {node};
  EXPECT_EQ(chosen(), node) << "a new node has no config yet";
}

TEST(WhereTalosAnswers, IsWhereItsPortIsOpen) {
  const test::OpenPort port(talos_port);
  EXPECT_EQ(where_talos_answers({port.address(), "127.66.6.6", "no address"}), std::set<std::string>{port.address()});
}

}  // namespace
}  // namespace tbx

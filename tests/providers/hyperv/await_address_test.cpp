// Waiting for a VM's address: what is waited for, and what is done about it.
#include <gtest/gtest.h>

#include <algorithm>

#include "providers/hyperv/hyperv_provider.h"
#include "providers/hyperv/mark_text.h"
#include "tests/support/command_line.h"
#include "tests/support/fakes/answering_host.h"

namespace tbx {
namespace {

using nlohmann::json;

class AwaitingAnAddress : public testing::Test {
 protected:
  AwaitingAnAddress() {
    spec.name = "lab";
    Mark mark;
    mark.cluster = "lab";
    mark.cluster_id = "c1";
    mark.node = "n";
    host.answers["observe"] = {
        {"vmms", "Running"},
        {"switch", {{"present", true}, {"address", "172.28.16.1"}, {"prefix", 20}}},
        {"neighbours", json::array()},
        {"machines",
         {{{"name", "n"}, {"id", "vm-1"}, {"state", 2}, {"mac", "02000000000A"}, {"mark", mark_text(mark)}}}}};
    provider.observe(spec, {}, found, {});
    host.asked.clear();
  }

  void get_address(const std::string& address) {
    host.answers["observe"]["neighbours"] = {
        {{"address", address}, {"mac", "02-00-00-00-00-0A"}, {"state", "Permanent"}}};
  }

  /// What it ends with when its deadline comes at the second sentence, or in the middle of a look.
  std::string what_it_waited_for(bool ends_while_looking = false) {
    std::stop_source deadline;
    if (ends_while_looking) {
      host.meanwhile = [&] {
        if (host.asked.size() < 3) return;
        deadline.request_stop();
        host.fails = PowerShellError{{ErrorKind::cancelled, "Windows PowerShell was stopped", ""}, {}};
      };
    }
    const ApplyContext context{spec, found, [&](const std::string&) {
                                 if (!ends_while_looking) deadline.request_stop();
                               }};
    const Status status = provider.apply(AwaitAddress{"n"}, context, deadline.get_token());
    return status ? "(nothing)" : status.error().message;
  }

  auto reconnections() const {
    return std::ranges::count(host.asked, "machine-reconnect", &test::AnsweringHost::Asked::script);
  }

  test::AnsweringHost host;
  std::set<std::string> where_talos_answers;
  HypervProvider provider{host, host, host.files, "_out/lab", [this](const auto&...) { return where_talos_answers; }};
  ClusterSpec spec;
  Observed found;
};

TEST_F(AwaitingAnAddress, IsOverAsSoonAsTalosAnswersThere) {
  get_address("172.28.16.9");
  where_talos_answers = {"172.28.16.9"};
  EXPECT_EQ(what_it_waited_for(), "(nothing)");
  EXPECT_EQ(reconnections(), 0);
}

TEST_F(AwaitingAnAddress, GoesOnWhileTheMachineBoots) {
  get_address("172.28.16.9");
  EXPECT_EQ(what_it_waited_for(), "interrupted while waiting: Talos does not answer at 172.28.16.9 yet");
  EXPECT_EQ(reconnections(), 0);
}

TEST_F(AwaitingAnAddress, TellsThatNoneCameWhereItsDeadlineEndsItWhileItLooks) {
  host.answers["machine-reconnect"] = {{"action", "kept"}};
  EXPECT_EQ(what_it_waited_for(true), "interrupted while waiting: no address from DHCP yet");
  EXPECT_EQ(reconnections(), 1) << "a guest that is young gets one by itself";
}

TEST_F(AwaitingAnAddress, TellsThatTheCardWasConnectedAnewForAGuestWhoseLeaseIsOfAnotherSubnet) {
  get_address("172.27.0.9");
  host.answers["machine-reconnect"] = {{"action", "reconnected"}};
  EXPECT_TRUE(test::contains(what_it_waited_for(),
                             "no address from 172.28.16.0/20 yet: tbx reconnected the VM's network card"));
}

TEST_F(AwaitingAnAddress, TellsThatTheHostHasNoAddressOnTheSwitch) {
  host.answers["observe"]["switch"]["address"] = "";
  EXPECT_TRUE(test::contains(what_it_waited_for(), "the host has no address on the switch Default Switch"));
  EXPECT_EQ(reconnections(), 0);
}

TEST_F(AwaitingAnAddress, EndsAtOnceWhereTheSwitchIsGone) {
  host.answers["observe"]["switch"] = {{"present", false}};
  EXPECT_EQ(what_it_waited_for(),
            "the host has no switch named Default Switch: set hyperv.switch to the name of an existing switch");
}

}  // namespace
}  // namespace tbx

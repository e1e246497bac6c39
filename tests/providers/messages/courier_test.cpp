// Each receiver gets each message once, even while other receivers can't be reached.
#include "providers/messages/courier.h"

#include <gtest/gtest.h>

#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

class CourierTest : public testing::Test {
 protected:
  void SetUp() override {
    std::vector<Receiver> all;
    for (const char* host : {"a", "b", "c"}) all.push_back(make_receiver(std::string("https://") + host, {}).value());
    ASSERT_TRUE(write_receivers(folder_, all));
  }
  /// Sends with a new courier, as after a restart. Returns a log such as "a b! again": a took the message, b did not,
  /// and the message has to be sent again.
  std::string bring(const std::string& id) {
    std::string log;
    Courier courier(folder_, [&](const Message&, const std::vector<Receiver>& receivers, const std::stop_token&) {
      std::vector<Status> results;
      for (const Receiver& receiver : receivers) {
        const auto fault = faults_.find(host_of(receiver));
        results.push_back(fault == faults_.end() ? Status() : failure(fault->second, host_of(receiver)));
        log += host_of(receiver) + (results.back() ? " " : "! ");
      }
      return results;
    });
    std::vector<Error> refused;
    const Status status = courier.bring({.id = id}, refused);
    for (const Error& error : refused) log += "refused by " + error.message + ", ";
    return log + (status ? "done" : "again");
  }

  const test::TemporaryFolder place_;
  const std::filesystem::path folder_ = place_ / "lab";
  std::map<std::string, ErrorKind> faults_;
};

TEST_F(CourierTest, ANotificationIsResentOnlyToReceiversThatMissedIt) {
  EXPECT_EQ(bring("1"), "a b c done");
  faults_ = {{"a", ErrorKind::rejected}, {"b", ErrorKind::cancelled}};
  EXPECT_EQ(bring("2"), "a! b! c refused by a, again");
  EXPECT_EQ(bring("2"), "b! again");
  EXPECT_EQ(bring("3"), "a! b! c refused by a, again");
  faults_.clear();
  EXPECT_EQ(bring("2"), "b done");
  EXPECT_EQ(bring("3"), "b done");
  EXPECT_FALSE(std::filesystem::exists(folder_ / "deliveries.json")) << "nothing is left to remember";
  ASSERT_TRUE(write_receivers(folder_, {}));
  EXPECT_EQ(bring("4"), "done");
}

}  // namespace
}  // namespace tbx

// How tbx reads the doctor script's answers. The script runs in tests/host/scenarios/doctor_troubles_test.cpp.
#include "providers/hyperv/host_health.h"

#include <gtest/gtest.h>

#include "tests/support/fakes/answering_host.h"

namespace tbx::test {
namespace {

using nlohmann::json;

TEST(HostHealth, HostHealthParsingReadsASingleJsonObjectAsAListOfOne) {
  const HostHealth host = read_host_health({{"cards", {{"name", "Ethernet"}, {"id", "{AB}"}}},
                                            {"services", {{{"name", "vmms"}, {"state", "Running"}}}},
                                            {"routes", json::object()}});
  ASSERT_TRUE(host.cards && host.cards->size() == 1);
  EXPECT_EQ(host.cards->front().id, "{ab}");
  ASSERT_TRUE(host.services && host.services->size() == 1);
  EXPECT_TRUE(host.routes.empty());
  EXPECT_FALSE(host.windows) << "what is missing is not known";
}

TEST(HostHealth, AHostCheckThatTimesOutIsReportedAsUnchecked) {
  const auto start = [] {
    auto host = std::make_unique<AnsweringHost>();
    host->fails = PowerShellError{{ErrorKind::timed_out, "Windows PowerShell took longer than 10 s", ""}, {}};
    return host;
  };
  const HostHealth host = examine_host(start, {.folder = "C:\\lab", .spec = nullptr});
  ASSERT_EQ(host.unchecked.size(), 2U);
  EXPECT_EQ(host.unchecked.front(), (Unchecked{"windows, network", "Windows PowerShell took longer than 10 s"}));
  EXPECT_EQ(host.shell_trouble, ShellTrouble::none);
}

}  // namespace
}  // namespace tbx::test

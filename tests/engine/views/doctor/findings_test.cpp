// Tests doctor's findings and their output. tests/host/scenarios/doctor_troubles_test.cpp covers each trouble of a
// host.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "engine/facts/known_health.h"
#include "engine/views/doctor/finding_parts.h"
#include "engine/views/doctor/render_findings.h"
#include "tests/support/places.h"

namespace tbx {
namespace {

using nlohmann::json;

TEST(Findings, UnknownFactsProduceNoFindings) {
  const HostHealth nothing;
  const LocalHealth here;
  const ClusterSpec spec;
  EXPECT_TRUE(findings_of({nothing, here}).empty());
  EXPECT_TRUE(findings_of({nothing, here, &spec}).empty());
}

TEST(Findings, DoctorEstimatesFreeMemoryFromTheRunningVms) {
  HostState host;
  host.presence = Presence::present;
  host.memory_mib = 16'384;
  host.processor_count = 8;
  host.machines.resize(1);
  host.machines.front().name = "other";
  host.machines.front().power = Power::running;
  host.machines.front().memory_mib = 8'192;
  ClusterSpec spec;
  spec.nodes.resize(2);
  const LocalHealth here;
  const auto findings = findings_of({health_of(host), here, &spec});
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_EQ(findings.front().what, "6Gi of memory is free, but the nodes that are not running yet need 8Gi.");
  EXPECT_EQ(findings.front().command, "Stop-VM 'other'");
  host.machines.front().mark.cluster = "lab";
  EXPECT_TRUE(findings_of({health_of(host), here, &spec}).front().command.starts_with("Get-Process"))
      << "a node of another cluster is never turned off like that";
  EXPECT_EQ(findings_of({health_of(host), here, &spec}).front().what,
            "6Gi of memory is free, but the nodes that are not running yet need 8Gi. The cluster lab uses 8Gi.");
}

struct FullHost {
  std::vector<std::pair<std::string, std::string>> running;  ///< VMs of 4Gi, each with its cluster
  std::vector<std::string> wanted;                           ///< nodes of 4Gi in the file of the cluster lab
  /// The nodes that the finding says to remove first; "others" if it names none, and "" if there is no finding.
  std::string named;
};

TEST(Findings, DoctorsLowMemoryFindingNamesNodesNoLongerInTheClusterFile) {
  const std::vector<FullHost> hosts{
      {{{"lab-web-01", "lab"}, {"lab-web-02", "lab"}}, {"lab-shop-01", "lab-shop-02"}, "lab-web-01, lab-web-02"},
      {{{"lab-cp-01", "lab"}, {"lab-web-01", "lab"}}, {"lab-cp-01", "lab-shop-01", "lab-shop-02"}, "lab-web-01"},
      {{{"lab-web-03", "lab"}, {"lab-web-04", "lab"}}, {"lab-web-01", "lab-web-02"}, "lab-web-03, lab-web-04"},
      {{{"lab-web-01", "lab"}, {"other-cp-01", "other"}}, {"lab-shop-01", "lab-shop-02"}, "lab-web-01"},
      {{{"lab-2-web-01", "lab-2"}, {"lab-2-web-02", "lab-2"}}, {"lab-web-01", "lab-web-02"}, "others"},
      {{{"database", ""}, {"lab-notes", ""}}, {"lab-web-01", "lab-web-02"}, "others"},
      {{{"lab-web-01", "lab"}}, {"lab-shop-01"}, ""},
  };
  for (const FullHost& each : hosts) {
    HostState host;
    host.presence = Presence::present;
    host.memory_mib = 14'336;
    for (const auto& [name, cluster] : each.running) {
      Machine machine;
      machine.name = name;
      machine.mark.cluster = cluster;
      machine.power = Power::running;
      machine.memory_mib = 4'096;
      host.machines.push_back(machine);
    }
    ClusterSpec spec;
    spec.name = "lab";
    for (const std::string& name : each.wanted) spec.nodes.emplace_back().name = name;
    const LocalHealth here;
    const auto findings = findings_of({health_of(host), here, &spec});
    ASSERT_EQ(findings.size(), each.named.empty() ? 0U : 1U) << each.wanted.front();
    if (findings.empty()) continue;
    const std::string told = "Old nodes that are no longer in the file still use memory: ";
    EXPECT_EQ(findings.front().why.find(told + each.named + ". ") != std::string::npos, each.named != "others")
        << findings.front().why;
  }
}

TEST(Findings, DoctorQuotesPathsSafelyForPowerShell) {
  EXPECT_EQ(shell_quoted("C:\\my vms"), "'C:\\my vms'");
  EXPECT_EQ(shell_quoted("it's; $x"), "'it''s; $x'");
  EXPECT_EQ(shell_quoted("\xE2\x80\x99"), "'\xE2\x80\x99\xE2\x80\x99'") << "a quote for PowerShell, too";
}

TEST(Findings, DoctorComparesPathsByWindowsRules) {
  EXPECT_TRUE(lies_in("c:/windows/System32", "C:\\Windows"));
  EXPECT_TRUE(lies_in("C:\\Windows\\", "C:\\Windows"));
  EXPECT_FALSE(lies_in("C:\\Windows.old", "C:\\Windows"));
  EXPECT_FALSE(lies_in("C:\\lab", ""));
}

Diagnosis one_of_each() {
  return {.findings = {{.id = "service",
                        .level = FindingLevel::needed,
                        .what = "Hyper-V's management service does not run.",
                        .why = "Without it the host seems to have no VMs, and none can be made, whoever asks for one.",
                        .command = "Start-Service vmms",
                        .as_administrator = true},
                       {.id = "subnet",
                        .level = FindingLevel::warning,
                        .what = "It is odd.",
                        .why = "Really.",
                        .command = "notepad cluster.yaml",
                        .lines = "network: {podSubnet: 100.64.0.0/16}"}},
          .unchecked = {{"routes", "no answer"}},
          .tools = {{"talosctl", "v1.13.2", ""}, {"kubectl", "", "kubectl is not there"}, {"helm", "v3.19.0", ""}}};
}

TEST(Findings, DoctorPrintsEachFixCommandOnItsOwnLine) {
  EXPECT_EQ(diagnosis_to_text(one_of_each(), {.width = 60, .colour = false, .ascii = true}),
            "Found 1 problem that stops tbx apply, and 1 warning.\n"
            "\n"
            "x Hyper-V's management service does not run.\n"
            "  Without it the host seems to have no VMs, and none can be\n"
            "  made, whoever asks for one.\n"
            "  Run as administrator:\n"
            "    Start-Service vmms\n"
            "\n"
            "! It is odd.\n"
            "  Really.\n"
            "    notepad cluster.yaml\n"
            "  In the cluster file, add below spec:\n"
            "    network: {podSubnet: 100.64.0.0/16}\n"
            "\n"
            "Tools: talosctl v1.13.2, helm v3.19.0\n"
            "\n"
            "Not checked:\n"
            "  routes: no answer\n");
  EXPECT_EQ(diagnosis_to_text({}, {}), "No problems found: tbx apply can start.\n");
}

TEST(Findings, DoctorJsonHasExactlyTheFieldsOfItsSchema) {
  const json schema = json::parse(std::ifstream(test::source_root() + "/schemas/doctor.schema.json"));
  const auto expect_fits = [](const json& value, const json& wanted) {
    EXPECT_EQ(value.size(), wanted.at("properties").size());
    for (const auto& name : wanted.at("required")) EXPECT_TRUE(value.contains(name)) << name;
  };
  const json document = json::parse(diagnosis_to_json(one_of_each()));
  expect_fits(document, schema);
  EXPECT_EQ(document.at("ready"), false);
  expect_fits(document.at("findings").at(1), schema.at("definitions").at("finding"));
  expect_fits(document.at("unchecked").at(0), schema.at("definitions").at("unchecked"));
  expect_fits(document.at("tools").at(0), schema.at("definitions").at("tool"));
  EXPECT_EQ(json::parse(diagnosis_to_json({})).at("findings"), json::array());
}

}  // namespace
}  // namespace tbx

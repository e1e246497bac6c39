// tbx doctor as a command: where PowerShell is kept from working, in a simulated world, and its bug report.
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "providers/support/tools/local_tools.h"
#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class Doctor : public CommandTest {
 protected:
  /// Tools of a release that fits, which say nothing else.
  Doctor() {
    program("talosctl", R"(printf 'Client:\nTalos v1.13.2\n')");
    program("kubectl", R"(echo '{"gitVersion": "v1.35.1"}')");
    program("helm", "echo v3.19.0+g1");
    write("hosts", "");
  }

  static void program(const std::string& name, const std::string& script) {
    write(name, "#!/bin/sh\n" + script + "\n");
    std::filesystem::permissions(name, std::filesystem::perms::owner_all);
  }

  static std::string here(const std::string& file) { return (std::filesystem::current_path() / file).string(); }

  static json findings(const CommandResult& result) { return json::parse(result.out).at("findings"); }

  EnvironmentVariable talosctl_{"TBX_TALOSCTL", here("talosctl")}, kubectl_{"TBX_KUBECTL", here("kubectl")},
      helm_{"TBX_HELM", here("helm")}, hosts_{"TBX_HOSTS_FILE", here("hosts")};
};

struct Refusal {
  std::string script;  ///< what stands in the place of PowerShell
  std::string id;
};

TEST_F(Doctor, DoctorIdentifiesWhatBlocksPowerShell) {
  const EnvironmentVariable powershell("TBX_POWERSHELL", here("powershell"));
  const std::vector<Refusal> table{
      {"echo '+ FullyQualifiedErrorId : MethodInvocationNotSupportedInConstrainedLanguage' >&2; exit 1",
       "language-mode"},
      {"echo '+ FullyQualifiedErrorId : ScriptContainedMaliciousContent' >&2; exit 1", "scanner"},
      {"exit 1", "scanner"},
      {"echo 'no such flag' >&2; exit 1", "powershell-fails"},
  };
  for (const Refusal& each : table) {
    program("powershell", each.script);
    const json found = findings(expect(1, "doctor --format json"));
    ASSERT_EQ(found.size(), 1U) << found;
    EXPECT_EQ(found.at(0).at("id"), each.id);
  }
}

TEST_F(Doctor, DoctorSuggestsTheSimulatorIfPowerShellIsMissing) {
  const EnvironmentVariable powershell("TBX_POWERSHELL", "");
  const json found = findings(expect(1, "doctor --format json"));
  ASSERT_EQ(found.size(), 1U) << found;
  EXPECT_EQ(found.at(0).at("command"), "tbx init lab; tbx plan cluster.yaml --sim world.json");
}

TEST_F(Doctor, DoctorReportsTheSameClusterFileErrorsAsValidate) {
  write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {memmory: 4Gi}\n");
  EXPECT_EQ(expect(1, "doctor cluster.yaml").err, expect(1, "validate cluster.yaml").err);
}

TEST_F(Doctor, DoctorChecksAClusterFileAgainstTheSimulatedHost) {
  expect(0, "init");
  EXPECT_EQ(expect(0, "doctor --sim w.json").out, "No problems found: tbx apply can start.\n");
  EXPECT_EQ(expect(0, "doctor cluster.yaml --sim w.json").out, "No problems found: tbx apply can start.\n");
  EXPECT_FALSE(exists("w.json")) << "it changes nothing";
  expect(0, "world w.json host memory=6Gi");
  EXPECT_TRUE(contains(expect(1, "doctor cluster.yaml --sim w.json").out, "${EDITOR:-vi} cluster.yaml"));
}

struct Refused {
  std::vector<std::string> verbs;
  std::string edit;  ///< "from => to"; empty: the file stays
  std::string rule;
};

TEST_F(Doctor, DoctorNamesTheSafetyRuleThatWouldRefuseAnApply) {
  const std::string spec = "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  workers: {count: 1}\n";
  for (const Refused& each : std::vector<Refused>{
           {{"raise-alarm lab-cp-01"}, "", "etcd-alarm"},
           {{"power-off lab-cp-01", "delete-machine lab-cp-01", "delete-disk lab-cp-01"}, "", "etcd-lost"},
           {{"foreign-machine lab-worker-02"}, "count: 1 => count: 2", "not-ours"},
           {{}, "count: 1} => count: 1, disk: 10Gi}", "disk-shrink"},
           {{"rename-machine lab-worker-01 old"}, "", "renamed-machine"},
       }) {
    write("cluster.yaml", spec);
    expect(0, "apply cluster.yaml --sim w.json --yes");
    EXPECT_EQ(expect(0, "doctor cluster.yaml --sim w.json").out, "No problems found: tbx apply can start.\n");
    for (const std::string& verb : each.verbs) expect(0, "world w.json " + verb);
    if (const std::size_t arrow = each.edit.find(" => "); arrow != std::string::npos) {
      write("cluster.yaml", replaced(spec, each.edit.substr(0, arrow), each.edit.substr(arrow + 4)));
    }
    const CommandResult said = expect(1, "doctor cluster.yaml --sim w.json");
    EXPECT_TRUE(contains(said.out, "Found 1 problem that stops tbx apply.")) << each.rule;
    EXPECT_TRUE(contains(said.out, "\n    tbx explain cluster.yaml " + each.rule + "\n"));
    expect(3, "apply cluster.yaml --sim w.json --yes");
    std::filesystem::remove("w.json");
    std::filesystem::remove_all("_out");
  }
}

TEST_F(Doctor, DoctorReportsAnUnreachableHostAsNotChecked) {
  expect(0, "world w.json hide hyperv");
  const std::string said = expect(4, "doctor --sim w.json").out;
  EXPECT_TRUE(contains(said, "No problems found, but not everything could be checked.\n\nNot checked:\n  host: "));
}

TEST_F(Doctor, PlanAndApplyWarnOfLowHostMemoryAndPlanPointsToDoctor) {
  expect(0, "init");
  EXPECT_EQ(expect(0, "plan cluster.yaml --sim w.json").err, "");
  expect(0, "world w.json host memory=9Gi");
  EXPECT_EQ(expect(0, "plan cluster.yaml --sim w.json").err,
            "warning: The nodes need 8Gi of memory and Windows needs 2Gi, but the host has only 9Gi.\n"
            "How to fix it: tbx doctor cluster.yaml --sim w.json\n");
  EXPECT_EQ(expect(0, "plan cluster.yaml --sim w.json --format json").err, "") << "programs are told nothing else";
  const std::string applied = expect(0, "apply cluster.yaml --sim w.json --yes").err;
  EXPECT_LT(applied.find("warning: The nodes need 8Gi of memory"), applied.find("round 1")) << applied;
}

std::string unpacked(const std::string& archive) {
  const auto output = LocalTools().run({.tool = "tar", .arguments = {"-xOzf", archive}});
  return output ? output->out : output.error().message;
}

TEST_F(Doctor, DoctorCreatesTheReportFolderOrFailsIfItCannot) {
  write("file", "");
  EXPECT_TRUE(contains(expect(1, "doctor --sim w.json --report file/r.tar.gz").err, "error: cannot "));
  expect(0, "doctor --sim w.json --report new/r.tar.gz");
  EXPECT_TRUE(exists("new/r.tar.gz"));
}

TEST_F(Doctor, TheDoctorReportRedactsUserComputerAndClusterNames) {
  const EnvironmentVariable user("USER", "annabel"), computer("COMPUTERNAME", "CONTOSO-PC7");
  expect(0, "init contoso-shop");
  write("cluster.yaml", replaced(read("cluster.yaml"), "grafana.contoso-shop.local", "grafana.contoso.com"));
  expect(0, "apply cluster.yaml --sim w.json --yes --events run.jsonl");
  expect(0, "world w.json foreign-machine annabels-vm");
  write("tbx.log",
        "2026-12-22T19:00:00 tbx 0.1.0 begins\n1 s  kubectl on contoso-pc7: lookup git.contoso.com: no such host\n");
  expect(0, "doctor cluster.yaml --sim w.json --report r.tar.gz");
  const std::string report = unpacked("r.tar.gz");
  for (const char* name : {"annabel", "ontoso", "CONTOSO"}) {
    EXPECT_EQ(report.find(name), std::string::npos) << report.substr(report.find(name) - 80, 200);
  }
  for (const char* part : {"No problems found", "tbx 0.1.0 begins", "cluster-1-worker-01", "no such host",
                           "\"format_version\"", "bootstrap-etcd"}) {
    EXPECT_TRUE(report.find(part) != std::string::npos) << part;
  }
}

}  // namespace
}  // namespace tbx::test

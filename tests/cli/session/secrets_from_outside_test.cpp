// Secrets of the environment and of SOPS on their way through the commands: used, and never shown.
#include <fstream>

#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"

namespace tbx::test {
namespace {

class SecretsFromOutside : public CommandTest {
 protected:
  static constexpr const char* secret = "Zaunkoenig-4711";

  static void write_cluster(const std::string& addon) {
    write("cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  addons:\n    - cilium\n    - " + addon +
              "\n");
  }

  /// Every file below the working folder but those of the test itself.
  static std::string all_that_was_written() {
    std::string all;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(".")) {
      const std::string name = entry.path().filename().string();
      if (entry.is_regular_file() && name != "sops" && name != "pw.txt") all += read(entry.path().string());
    }
    return all;
  }

  static void expect_hidden(const CommandResult& result) {
    EXPECT_EQ((result.out + result.err).find(secret), std::string::npos) << result.out << result.err;
  }
};

constexpr const char* chart = "name: app, chart: 'oci://registry.example.org/app', version: 1.2.3";

TEST_F(SecretsFromOutside, AVariableIsUsedAndNeverShown) {
  const EnvironmentVariable variable("TBX_TEST_HIDDEN", secret);
  write_cluster("{" + std::string(chart) + ", values: {mailHost: !env TBX_TEST_HIDDEN}}");
  expect_hidden(expect(0, "plan cluster.yaml --sim w.json -o plan.json --format json"));
  expect_hidden(expect(0, "apply cluster.yaml --yes --sim w.json --events events.json"));
  expect(0, "plan cluster.yaml --sim w.json --detailed-exitcode");
  expect_hidden(expect(0, "observe cluster.yaml --sim w.json -o snap.json"));
  const CommandResult explained = expect(0, "explain cluster.yaml addons.app.values.mailHost --sim w.json");
  expect_hidden(explained);
  EXPECT_TRUE(contains(explained.out, "TBX_TEST_HIDDEN"));
  EXPECT_EQ(all_that_was_written().find(secret), std::string::npos);
  const EnvironmentVariable rotated("TBX_TEST_HIDDEN", "another-one-0815");
  const CommandResult plan = expect(2, "plan cluster.yaml --sim w.json --detailed-exitcode");
  EXPECT_TRUE(contains(plan.out, "values.mailHost secret:"));
}

/// In a pipeline that has no secrets, such as that of a fork.
TEST_F(SecretsFromOutside, OnlyWhatWritesASecretAsksForIt) {
  const std::string patch = "\n  workers: {count: 1, patches: [{machine: {env: {PROXY: !env TBX_TEST_HIDDEN}}}]}";
  write_cluster("{name: monitoring, values: {grafana: {adminPassword: !env TBX_TEST_HIDDEN}}}" + patch);
  {
    const EnvironmentVariable variable("TBX_TEST_HIDDEN", secret);
    expect(0, "apply cluster.yaml --yes --sim w.json");
  }
  for (const char* line :
       {"validate cluster.yaml", "status cluster.yaml --sim w.json", "drift cluster.yaml --sim w.json",
        "observe cluster.yaml --sim w.json -o snapshot.json", "plan cluster.yaml --sim w.json --detailed-exitcode",
        "explain cluster.yaml addons.monitoring.values.grafana.adminPassword --sim w.json",
        "simulate cluster.yaml --runs 1"}) {
    EXPECT_TRUE(contains(expect(0, line).err, "warning: the environment variable \"TBX_TEST_HIDDEN\" is not set"));
  }
  const std::string world = read("w.json");
  expect(1, "apply cluster.yaml --yes --sim w.json");
  expect(1, "plan cluster.yaml --sim w.json -o plan.json");
  EXPECT_EQ(read("w.json"), world);
  expect(0, "scale cluster.yaml worker=3");
  expect(0, "remove cluster.yaml lab-worker-03 --yes");
  EXPECT_TRUE(contains(expect(2, "plan cluster.yaml --sim w.json --detailed-exitcode").out, "lab-worker-02"));
  expect(0, "destroy cluster.yaml --yes --sim w.json");
}

TEST_F(SecretsFromOutside, SopsDecryptsIntoMemoryOnly) {
  write("secrets.yaml",
        "mailHost: ENC[AES256_GCM,data:aGVs,iv:AA,tag:AA,type:str]\nsops: {mac: 'ENC[AES256_GCM,data:AA]'}\n");
  write_cluster("{" + std::string(chart) + ", valuesFile: secrets.yaml}");
  write("sops", "#!/bin/sh\n[ \"$1 $4\" = '--decrypt secrets.yaml' ] || exit 3\necho 'mailHost: " +
                    std::string(secret) + "'\n");
  std::filesystem::permissions("sops", std::filesystem::perms::owner_all);
  const EnvironmentVariable tool("TBX_SOPS", std::filesystem::absolute("sops").string());
  expect_hidden(expect(0, "apply cluster.yaml --yes --sim w.json"));
  EXPECT_EQ(all_that_was_written().find(secret), std::string::npos);
  EXPECT_EQ(read("w.json").find("ENC["), std::string::npos);
}

TEST_F(SecretsFromOutside, WithoutSopsTheFileIsRefused) {
  write("secrets.yaml", "a: 'ENC[AES256_GCM,data:aGVs]'\nsops: {mac: 'ENC[AES256_GCM,data:AA]'}\n");
  write_cluster("{" + std::string(chart) + ", valuesFile: secrets.yaml}");
  const EnvironmentVariable tool("TBX_SOPS", "");
  const EnvironmentVariable path("PATH", "/nowhere");
  EXPECT_TRUE(contains(expect(1, "validate cluster.yaml").err,
                       "this file is encrypted with SOPS, and can't be decrypted: sops was not found"));
}

}  // namespace
}  // namespace tbx::test

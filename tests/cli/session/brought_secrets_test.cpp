// tbx brings a cluster's secrets to a second laptop or a CI runner, and never prints them.
#include <filesystem>
#include <map>

#include "providers/store/credentials.h"
#include "tests/support/command_line.h"
#include "tests/support/places.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// These tests run `status` where no host answers. The command looks for the secrets, then exits with code 4.
class BroughtSecrets : public CommandTest {
 protected:
  BroughtSecrets() {
    fs::create_directory("clusters");
    write("clusters/cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: home-lab}\n");
  }

  static std::string secrets_of_talosctl() {
    return read(source_root() + "/tests/recorded/talosctl-1.12.6/config/secrets.yaml");
  }

  /// Writes a fake sops, which prints clear.yaml or says that it has no key.
  static void put_sops(bool has_key) {
    write("sops", has_key ? "#!/bin/sh\ncat clear.yaml\n" : "#!/bin/sh\necho 'no identity matched' >&2\nexit 128\n");
    fs::permissions("sops", fs::perms::owner_all);
  }

  static std::string encrypted() {
    return "cluster: {id: 'ENC[AES256_GCM,data:aGVs]', secret: 'ENC[AES256_GCM,data:aGVs]'}\n"
           "certs: {os: {crt: LS0t, key: 'ENC[AES256_GCM,data:aGVs]'}}\nsops: {mac: 'ENC[AES256_GCM,data:AA]'}\n";
  }

  EnvironmentVariable powershell_{"TBX_POWERSHELL", "/nowhere/powershell"};
  EnvironmentVariable sops_{"TBX_SOPS", fs::absolute("sops").string()};
  const std::string place_ = "clusters/_out/home-lab/secrets.yaml";
  const std::string file_ = "clusters/home-lab.secrets.sops.yaml";
};

TEST_F(BroughtSecrets, SecretsFromAnEnvironmentVariableAreStoredAndNeverPrinted) {
  const EnvironmentVariable variable("TBX_SECRETS_HOME_LAB", secrets_of_talosctl());
  const EnvironmentVariable log("TBX_LOG", "calls.log");
  const CommandResult result = expect(4, "status clusters/cluster.yaml");
  EXPECT_TRUE(contains(result.err, "Copied the cluster's secrets from TBX_SECRETS_HOME_LAB to " + place_));
  EXPECT_EQ(read(place_), secrets_of_talosctl());
  EXPECT_EQ(read("clusters/_out/.gitignore"), "*\n");
  const std::string secret = read_secrets("clusters/_out/home-lab")->secret;
  EXPECT_EQ((result.out + result.err + read("calls.log")).find(secret), std::string::npos);
  EXPECT_EQ(expect(4, "status clusters/cluster.yaml").err.find("came from"), std::string::npos) << "once";
}

TEST_F(BroughtSecrets, TheSopsFileIsDecryptedOnlyIfSecretsAreMissing) {
  put_sops(true);
  write("clear.yaml", secrets_of_talosctl());
  write(file_, encrypted());
  EXPECT_TRUE(contains(expect(4, "status clusters/cluster.yaml").err,
                       "Copied the cluster's secrets from " + file_ + " to " + place_));
  EXPECT_EQ(read(place_), secrets_of_talosctl());
  put_sops(false);
  expect(4, "status clusters/cluster.yaml");
  fs::remove(place_);
  const CommandResult without_key = expect(1, "status clusters/cluster.yaml");
  EXPECT_TRUE(contains(without_key.err, file_ + ", which contains the cluster's secrets"));
  EXPECT_TRUE(contains(without_key.err, "no identity matched"));
  EXPECT_FALSE(exists(place_)) << "no other secrets are made in their place";
}

TEST_F(BroughtSecrets, ASopsFileWithUnencryptedKeysIsRefused) {
  const std::string clear = secrets_of_talosctl();
  for (const std::string& text : {clear, clear + "sops: {mac: x}\n",
                                  replaced(encrypted(), "key: 'ENC[AES256_GCM,data:aGVs]'", "key: LS0tLS1CRUdJTg==")}) {
    write(file_, text);
    const CommandResult result = expect(1, "status clusters/cluster.yaml");
    EXPECT_TRUE(contains(result.err, file_ + " contains unencrypted keys of the cluster."));
    EXPECT_TRUE(contains(result.err, "sops --encrypt --in-place " + file_));
  }
}

TEST_F(BroughtSecrets, InvalidSecretsAreRefusedAndNotShown) {
  const std::string whole = secrets_of_talosctl();
  const std::string simulated = "# Of a simulated cluster, made by tbx --sim: it opens no real one.\n" + whole;
  for (const std::string& text :
       {std::string("swordfish"), std::string("{swordfish: ["), std::string("cluster: {id: swordfish}"),
        whole.substr(0, whole.find("certs:")), simulated}) {
    const EnvironmentVariable variable("TBX_SECRETS_HOME_LAB", text);
    const CommandResult result = expect(1, "status clusters/cluster.yaml");
    EXPECT_TRUE(contains(result.err, text == simulated
                                         ? "TBX_SECRETS_HOME_LAB contains the secrets of a simulated cluster"
                                         : "TBX_SECRETS_HOME_LAB does not contain a complete secrets.yaml"));
    EXPECT_EQ(result.err.find("swordfish"), std::string::npos);
    EXPECT_FALSE(exists(place_));
  }
}

TEST_F(BroughtSecrets, SecretsOfAnotherClusterDoNotReplaceExistingOnes) {
  fs::create_directories("clusters/_out/home-lab");
  write(place_, replaced(secrets_of_talosctl(), "id: ", "id: x"));
  const EnvironmentVariable variable("TBX_SECRETS_HOME_LAB", secrets_of_talosctl());
  EXPECT_TRUE(contains(
      expect(4, "status clusters/cluster.yaml").err,
      "TBX_SECRETS_HOME_LAB and " + place_ + " contain the secrets of different clusters: tbx uses " + place_));
  EXPECT_NE(read(place_), secrets_of_talosctl());
}

TEST_F(BroughtSecrets, ASimulatedApplyIgnoresTheRealClusterSecrets) {
  const EnvironmentVariable variable("TBX_SECRETS_HOME_LAB", secrets_of_talosctl());
  expect(0, "apply clusters/cluster.yaml --yes --sim w.json");
  EXPECT_NE(read("w.json.out/home-lab/secrets.yaml"), secrets_of_talosctl());
  EXPECT_FALSE(exists("clusters/_out"));
}

TEST_F(BroughtSecrets, APlanFromASnapshotUsesSecretsIfTheyAreAvailable) {
  put_sops(false);
  write(file_, encrypted());
  expect(0, "observe clusters/cluster.yaml --sim w.json -o s.json");
  EXPECT_TRUE(contains(expect(0, "plan clusters/cluster.yaml --from s.json").err,
                       "warning: sops can't decrypt " + file_ + ", which contains the cluster's secrets"));
  const EnvironmentVariable variable("TBX_SECRETS_HOME_LAB", secrets_of_talosctl());
  EXPECT_TRUE(contains(expect(0, "plan clusters/cluster.yaml --from s.json").err, "secrets from TBX_SECRETS_HOME_LAB"));
}

/// TBX_OUT keeps the only copy of the secrets outside the checkout, where no cleaning deletes it.
class NamedFolder : public BroughtSecrets {
 protected:
  EnvironmentVariable secrets_{"TBX_SECRETS_HOME_LAB", secrets_of_talosctl()};
  const std::string keys_ = fs::absolute("keys").string();
};

TEST_F(NamedFolder, TheTbxOutVariableOverridesTheDefaultOutputFolder) {
  const EnvironmentVariable folder("TBX_OUT", keys_);
  expect(4, "status clusters/cluster.yaml");
  EXPECT_TRUE(exists("keys/home-lab/secrets.yaml"));
  EXPECT_EQ(read("keys/home-lab/.gitignore"), "*\n");
  EXPECT_FALSE(exists("clusters/_out"));
  ASSERT_TRUE(remove_credentials("keys/home-lab"));
  EXPECT_FALSE(exists("keys/home-lab"));
}

TEST_F(NamedFolder, TheTbxOutVariableMustBeAnAbsolutePath) {
  for (const std::string path : {"keys", "~/keys", "$HOME/keys", "../keys", "."}) {
    const EnvironmentVariable folder("TBX_OUT", path);
    EXPECT_TRUE(contains(expect(1, "status clusters/cluster.yaml").err, "and has to be the full path of a folder"));
  }
  EXPECT_FALSE(exists("keys"));
}

TEST_F(NamedFolder, SettingTbxOutWarnsOfFilesLeftInTheDefaultOutputFolder) {
  expect(4, "status clusters/cluster.yaml");
  const EnvironmentVariable folder("TBX_OUT", keys_);
  const EnvironmentVariable none("TBX_SECRETS_HOME_LAB", "");
  EXPECT_TRUE(
      contains(expect(4, "status clusters/cluster.yaml").err,
               "the files of cluster home-lab are in clusters/_out/home-lab: move clusters/_out/home-lab into "));
}

TEST_F(NamedFolder, TwoClustersWithTheSameNameCannotShareATbxOutFolder) {
  const EnvironmentVariable folder("TBX_OUT", keys_);
  expect(4, "status clusters/cluster.yaml");
  write("keys/home-lab.made-for", "clusters/cluster.yaml");
  fs::create_directory("others");
  write("others/cluster.yaml", read("clusters/cluster.yaml"));
  const CommandResult refused = expect(1, "destroy others/cluster.yaml --yes");
  EXPECT_TRUE(contains(refused.err, "change metadata.name"));
  write("keys/home-lab.made-for", "");
  expect(4, "status others/cluster.yaml");
}

}  // namespace
}  // namespace tbx::test

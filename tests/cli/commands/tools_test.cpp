// tbx tools: what the cluster needs, what is there, and what --install fetches from a server of this machine.
#include <nlohmann/json.hpp>

#include "cli/wiring/fetch_tools.h"
#include "providers/support/process/child_process.h"
#include "specs/schema/schema_check.h"
#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"
#include "tests/support/fakes/downloads/tool_publisher.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;
using Lines = std::vector<std::string>;

const std::string talos = "github.com/siderolabs/talos/releases/download/v1.13.12/";

/// The PATH has only curl, and the user has no tools yet.
class Tools : public CommandTest {
 protected:
  Tools() {
    for (const auto& [tool, version] :
         {std::pair{"talosctl", "v1.13.12"}, {"kubectl", "v1.36.6"}, {"helm", "v4.1.4"}}) {
      publisher_.publish(tool, version);
    }
    write("cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n"
          "spec: {talos: {version: v1.13.12}, kubernetes: {version: v1.36.6}}\n");
    fs::create_directory("bin");
    fs::create_symlink(find_in_path("curl"), "bin/curl");
    path_.emplace("PATH", (here_ / "bin").string());
  }

  static void add_to_path(const std::string& tool, const std::string& version) {
    write("bin/" + tool, program_text(tool, version));
    fs::permissions("bin/" + tool, fs::perms::owner_all);
  }

  /// Returns the names of the files in tbx's own tools folder, sorted.
  static Lines own_files() {
    Lines names;
    if (!fs::exists("data/tbx/tools")) return names;
    for (const auto& entry : fs::directory_iterator("data/tbx/tools"))
      names.push_back(entry.path().filename().string());
    std::ranges::sort(names);
    return names;
  }

  /// Returns the address of the published file whose address contains `part`.
  std::string published(const std::string& part) const {
    for (const auto& [name, bytes] : publisher_.files) {
      if (name.find(part) != std::string::npos) return name;
    }
    return "";
  }

  const fs::path here_ = fs::current_path();
  ToolPublisher publisher_;
  const EnvironmentVariable data_{"XDG_DATA_HOME", (here_ / "data").string()};
  const EnvironmentVariable mirror_{"TBX_TOOLS_MIRROR", publisher_.address()};
  std::optional<EnvironmentVariable> path_;
};

TEST_F(Tools, ToolsListsNeededVersionsAndDownloadsNothingWithoutInstall) {
  add_to_path("talosctl", "v1.12.6");
  add_to_path("helm", "v3.18.0");
  const CommandResult result = expect(1, "tools cluster.yaml");
  EXPECT_EQ(result.out,
            "lab  Talos v1.13.12, Kubernetes v1.36.6\n"
            "\n"
            "tool      needed         installed  verdict\n"
            "talosctl  1.13 or 1.14   1.12.6     too old\n"
            "          " +
                (here_ / "bin/talosctl").string() +
                "\n"
                "kubectl   1.35 to 1.37   -          missing\n"
                "helm      3.18 or newer  3.18.0     fits\n"
                "          " +
                (here_ / "bin/helm").string() + "\n");
  EXPECT_TRUE(contains(result.err, "To download talosctl 1.13.12, kubectl 1.36.6 into"));
  EXPECT_TRUE(contains(result.err, "\n  tbx tools cluster.yaml --install\n"));
  EXPECT_EQ(publisher_.asked(), Lines{});
  EXPECT_FALSE(exists("data"));
}

TEST_F(Tools, ToolsInstallDownloadsCompatibleVersionsAndTbxUsesThem) {
  const CommandResult result = expect(0, "tools cluster.yaml --install");
  EXPECT_EQ(own_files(), (Lines{"helm-4.1.4", "kubectl-1.36.6", "talosctl-1.13.12"}));
  EXPECT_TRUE(contains(result.out, (here_ / "data/tbx/tools/kubectl-1.36.6").string()));
  add_to_path("talosctl", "v1.12.6");
  EXPECT_TRUE(contains(expect(0, "tools cluster.yaml").out, "talosctl  1.13 or 1.14   1.13.12    fits"));
  const std::size_t requests = publisher_.asked().size();
  expect(0, "tools cluster.yaml --install");
  EXPECT_EQ(publisher_.asked().size(), requests) << "nothing is left to be fetched";
}

TEST_F(Tools, ToolsInstallSkipsToolsWithACompatibleVersionOnThePath) {
  add_to_path("kubectl", "v1.37.0");
  add_to_path("helm", "v3.21.4");
  expect(0, "tools cluster.yaml --install");
  EXPECT_EQ(own_files(), Lines{"talosctl-1.13.12"});
}

TEST_F(Tools, AnExactTalosctlVersionIsDownloadedOnlyIfItIsMissing) {
  LocalTools tools;
  add_to_path("talosctl", "v1.13.5");
  EXPECT_EQ(exact_talosctl(tools, "v1.13.5", {}).value(), here_ / "bin/talosctl");
  EXPECT_EQ(publisher_.asked(), Lines{});
  EXPECT_EQ(exact_talosctl(tools, "v1.13.12", {}).value(), here_ / "data/tbx/tools/talosctl-1.13.12");
  const std::size_t requests = publisher_.asked().size();
  EXPECT_EQ(exact_talosctl(tools, "v1.13.12", {}).value(), here_ / "data/tbx/tools/talosctl-1.13.12");
  EXPECT_EQ(publisher_.asked().size(), requests);
}

TEST_F(Tools, SeveralVersionsOfAToolAreInstalledSideBySide) {
  expect(0, "tools cluster.yaml --install");
  publisher_.publish("talosctl", "v1.11.6");
  write("old.yaml",
        "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: old}\n"
        "spec: {talos: {version: v1.11.6}, kubernetes: {version: v1.34.12}}\n");
  publisher_.publish("kubectl", "v1.34.12");
  expect(0, "tools old.yaml --install");
  EXPECT_TRUE(contains(expect(0, "tools old.yaml").out, "talosctl-1.11.6"));
  EXPECT_TRUE(contains(expect(0, "tools cluster.yaml").out, "talosctl-1.13.12"));
}

TEST_F(Tools, ToolsInstallResumesAnInterruptedDownload) {
  publisher_.breaks_off_after = 400;
  add_to_path("kubectl", "v1.36.6");
  add_to_path("helm", "v4.1.4");
  expect(0, "tools cluster.yaml --install");
  const std::string file = published("talosctl-");
  EXPECT_EQ(publisher_.asked(), (Lines{talos + "sha256sum.txt", file, file + " from 400", file + " from 800"}));
}

TEST_F(Tools, ToolsInstallResumesThePartialDownloadOfAKilledProcess) {
  const std::string whole = publisher_.files[published("talosctl-")];
  fs::create_directories("data/tbx/tools");
  write("data/tbx/tools/talosctl-1.13.12.part-999999999", whole.substr(0, 20));
  write("data/tbx/tools/talosctl-1.13.12.new-999999999", whole.substr(0, 10));
  expect(0, "tools cluster.yaml --install");
  EXPECT_EQ(publisher_.asked().at(1), published("talosctl-") + " from 20");
  EXPECT_EQ(own_files(), (Lines{"helm-4.1.4", "kubectl-1.36.6", "talosctl-1.13.12"}));
}

TEST_F(Tools, ToolsInstallDiscardsACorruptPartialDownload) {
  fs::create_directories("data/tbx/tools");
  write("data/tbx/tools/talosctl-1.13.12.part-999999999", std::string(20, '?'));
  write("data/tbx/tools/kubectl-1.36.6.part-999999999", std::string(5000, '?'));
  expect(0, "tools cluster.yaml --install");
  EXPECT_EQ(read("data/tbx/tools/kubectl-1.36.6"), program_text("kubectl", "v1.36.6"));
}

TEST_F(Tools, ToolsInstallRestartsADownloadIfTheServerCannotResume) {
  publisher_.knows_ranges = false;
  fs::create_directories("data/tbx/tools");
  write("data/tbx/tools/talosctl-1.13.12.part-999999999", publisher_.files[published("talosctl-")].substr(0, 20));
  expect(0, "tools cluster.yaml --install");
}

TEST_F(Tools, ToolsInstallDiscardsADownloadWithAWrongChecksum) {
  publisher_.files[published("talosctl-")] += "echo something else";
  const CommandResult result = expect(1, "tools cluster.yaml --install");
  EXPECT_TRUE(contains(result.err, "is damaged, or was changed on the way: its SHA-256 is not "));
  EXPECT_EQ(own_files(), (Lines{"helm-4.1.4", "kubectl-1.36.6"}));
}

TEST_F(Tools, ToolsInstallReportsAVersionThatIsNotPublished) {
  publisher_.files.erase(talos + "sha256sum.txt");
  EXPECT_TRUE(contains(expect(1, "tools cluster.yaml --install").err,
                       "/sha256sum.txt can't be fetched: The requested URL returned error: 404"));
}

TEST_F(Tools, ToolsInstallDoesNotReplaceATalosctlSetByEnvironmentVariable) {
  add_to_path("old-talosctl", "v1.12.6");
  write("bin/old-talosctl", program_text("talosctl", "v1.12.6"));
  const EnvironmentVariable named("TBX_TALOSCTL", (here_ / "bin/old-talosctl").string());
  const CommandResult result = expect(1, "tools cluster.yaml --install");
  EXPECT_TRUE(contains(result.err, "TBX_TALOSCTL points to a talosctl with the wrong version for this cluster"));
  EXPECT_EQ(own_files(), (Lines{"helm-4.1.4", "kubectl-1.36.6"}));
}

TEST_F(Tools, ToolsInstallReplacesAToolThatDoesNotRun) {
  expect(0, "tools cluster.yaml --install");
  write("data/tbx/tools/kubectl-1.36.6", "half a program");
  EXPECT_TRUE(contains(expect(1, "tools cluster.yaml").out, "kubectl   1.35 to 1.37   -          does not run"));
  expect(0, "tools cluster.yaml --install");
}

TEST_F(Tools, TheRunningTalosVersionDecidesWhichTalosctlIsNeeded) {
  write("open.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {}\n");
  write("older.yaml", replaced(replaced(read("cluster.yaml"), "v1.13.12", "v1.11.6"), "v1.36.6", "v1.34.12"));
  expect(0, "apply older.yaml --sim world.json --yes");
  EXPECT_TRUE(contains(expect(1, "tools open.yaml --sim world.json").out, "talosctl  1.11 or 1.12"));
  EXPECT_TRUE(contains(expect(1, "tools cluster.yaml --sim world.json").out, "talosctl  1.12  "))
      << "an upgrade over two minor releases begins with the first";
}

TEST_F(Tools, ToolsJsonReportsCompatibilityAndMatchesItsSchema) {
  add_to_path("talosctl", "v1.15.0");
  const auto document = nlohmann::json::parse(expect(1, "tools cluster.yaml --format json").out);
  EXPECT_EQ(schema_violations(document, "tools"), Lines{});
  EXPECT_EQ(document.at("folder"), (here_ / "data/tbx/tools").string());
  EXPECT_EQ(document.at("tools").at(0), nlohmann::json({{"name", "talosctl"},
                                                        {"verdict", "too-new"},
                                                        {"version", "1.15.0"},
                                                        {"program", (here_ / "bin/talosctl").string()},
                                                        {"oldest", "1.13"},
                                                        {"newest", "1.14"},
                                                        {"best", "1.13.12"}}));
  EXPECT_EQ(document.at("tools").at(2).at("newest"), "");
}

}  // namespace
}  // namespace tbx::test

// The commands that look at no cluster: help, init, validate, schema, completion, world.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <sstream>

#include "cli/arguments/command_table.h"
#include "cli/arguments/help.h"
#include "providers/sim/verbs/world_verbs.h"
#include "specs/base/text_layout.h"
#include "specs/embedded.h"
#include "specs/load/load.h"
#include "specs/versions/versions.h"
#include "tests/support/command_line.h"
#include "tests/support/environment_variable.h"
#include "tests/support/places.h"
#include "tests/support/texts/text_of.h"

namespace tbx::test {
namespace {

class Commands : public CommandTest {};

TEST_F(Commands, HelpListsEveryCommand) {
  const std::string page = expect(0, "--help").out;
  for (const CommandInfo& command : all_commands()) EXPECT_TRUE(contains(page, "\n  " + std::string(command.name)));
}

TEST_F(Commands, EveryHelpPageHasUsageExamplesAndExitCodes) {
  for (const CommandInfo& command : all_commands()) {
    const CommandResult result = expect(0, std::string(command.name) + " --help");
    EXPECT_EQ(result.err, "");
    for (const std::string& part : {"Usage: tbx " + std::string(command.name), std::string("\nOptions:\n"),
                                    std::string("\nExamples:\n"), std::string("\nExit codes:\n")}) {
      EXPECT_TRUE(contains(result.out, part));
    }
    EXPECT_GE(command.examples.size(), 2U) << command.name;
    for (const OptionInfo& option : command.options) EXPECT_TRUE(contains(result.out, std::string(option.name)));
  }
}

TEST_F(Commands, HelpFitsTheTerminalAndIsBrokenAtWords) {
  std::vector<std::string> whole;
  for (const int width : {48, 80, 100}) {
    std::vector<std::string> pages{overview_page(width)};
    for (const CommandInfo& command : all_commands()) {
      pages.push_back(
          help_page(command, command.name == "world" ? sim::world_verb_rows() : std::vector<TextRow>(), width));
    }
    for (const std::string& page : pages) {
      for (std::istringstream lines(page); std::getline(lines, whole.emplace_back());) {
        EXPECT_LE(display_width(whole.back()), static_cast<std::size_t>(width)) << whole.back();
      }
    }
  }
  for (const CommandInfo& command : all_commands()) {
    for (const ExampleInfo& example : command.examples) {
      EXPECT_TRUE(contains(help_page(command), "\n  " + std::string(example.command))) << "can be copied in one go";
    }
  }
}

TEST_F(Commands, HelpOfWorldListsItsVerbs) {
  const std::string page = expect(0, "world w.json --help").out;
  for (const std::string verb : {"show", "power-off NODE", "readdress", "hide SYSTEM", "at SECONDS VERB"}) {
    EXPECT_TRUE(contains(page, verb));
  }
}

TEST_F(Commands, AMistakeIsSaidOnStderrWithTheWayToHelp) {
  const CommandResult result = expect(1, "remove");
  EXPECT_EQ(result.out, "");
  EXPECT_EQ(result.err, "error: NODE is missing: the node's name, as Kubernetes shows it\nSee tbx remove --help\n");
  EXPECT_TRUE(contains(expect(1, "aply c.yaml").err, "did you mean \"apply\"?\nSee tbx --help"));
}

TEST_F(Commands, InitWritesAValidFileAndItsSchema) {
  const CommandResult result = expect(0, "init");
  EXPECT_TRUE(contains(result.out, "Wrote cluster.yaml for the cluster talos-hypv"));
  EXPECT_EQ(read("cluster.schema.json"), embedded_schema("cluster"));
  const std::string spec = read("cluster.yaml");
  EXPECT_EQ(spec.substr(0, spec.find('\n')), "# yaml-language-server: $schema=cluster.schema.json");
  EXPECT_TRUE(contains(expect(0, "validate cluster.yaml").out,
                       "cluster talos-hypv: 1 control plane, 1 worker, 4 addons, 4 routes"));
}

TEST_F(Commands, InitLeadsToARealClusterWhereThereMayBeAHost) {
  const std::string apply = "tbx apply cluster.yaml";
  for (const auto& [powershell, first] :
       std::map<std::string, std::string>{{"", apply + " --sim world.json"}, {"/mnt/c/powershell.exe", apply + " "}}) {
    const EnvironmentVariable host("TBX_POWERSHELL", powershell);
    const std::string said = expect(0, "init").out;
    EXPECT_EQ(said.find(apply), said.find(first)) << said;
    EXPECT_TRUE(contains(said, "tbx doctor cluster.yaml"));
    std::filesystem::remove("cluster.yaml");
  }
}

TEST_F(Commands, InitTakesANameAndAnExample) {
  expect(0, "init homelab --example single");
  EXPECT_TRUE(contains(read("cluster.yaml"), "\nmetadata:\n  name: homelab\n"));
  EXPECT_TRUE(contains(read("cluster.yaml"), "\n    hubble.homelab.local: hubble\n")) << "a name of its own";
  EXPECT_TRUE(contains(expect(0, "validate cluster.yaml").out, "cluster homelab: 1 control plane, 0 workers"));
}

TEST_F(Commands, InitWritesEachVersionBelowTheCommentByWhichRenovateFindsIt) {
  const auto count = [](const std::string& text, const std::string& part) {
    std::size_t found = 0;
    for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++found;
    return found;
  };
  for (const std::string example : {"sandbox", "single", "ha"}) {
    expect(0, "init --example " + example);
    const std::string text = read("cluster.yaml");
    const LoadedSpec loaded = load_cluster_file("cluster.yaml");
    ASSERT_TRUE(loaded.spec) << text;
    EXPECT_EQ(loaded.spec->talos_version, default_talos_version());
    EXPECT_EQ(loaded.spec->talos_version_from, VersionFrom::file);
    EXPECT_EQ(loaded.spec->kubernetes_version, default_kubernetes_version(default_talos_version()));
    for (const AddonSpec& addon : loaded.spec->addons) EXPECT_EQ(addon.version_from, VersionFrom::file) << addon.name;
    EXPECT_EQ(count(text, "# renovate: datasource="), 2 + loaded.spec->addons.size()) << text;
    std::filesystem::remove("cluster.yaml");
  }
}

TEST_F(Commands, TheExampleForRenovateFindsVersionsHoweverTheFileIsLaidOut) {
  const auto manager = nlohmann::json::parse(text_of(std::filesystem::path(source_root()) / "examples/renovate.json"));
  std::string pattern = manager.at("customManagers").at(0).at("matchStrings").at(0);
  pattern = std::regex_replace(pattern, std::regex("\\(\\?<\\w+>"), "(");  // the standard library has no named groups
  const std::string comment = "# renovate: datasource=helm depName=x registryUrl=https://x.example\n";
  for (const std::string entry : {
           "talos: {version: v1.2.3}",
           "talos:\n  version: v1.2.3",
           "talos:\n  boot: iso\n  version: \"v1.2.3\"",
           "- {name: x, version: v1.2.3, values: {a: 1}}",
           "- name: x\n  chart: x\n  repo: https://x.example\n  version: v1.2.3",
           "- name: x\n\n  version: 'v1.2.3'\n- name: y\n  version: v9.9.9",
           "- name: x # for us\n  # not newer:\n  version: v1.2.3 # tried",
       }) {
    const std::string text = comment + entry + "\n" + comment + "- {name: z, version: v8.8.8}\n";
    std::smatch found;
    ASSERT_TRUE(std::regex_search(text, found, std::regex(pattern))) << entry;
    EXPECT_EQ(found[4], "v1.2.3") << entry;
  }
}

TEST_F(Commands, ValidateFillsInPatternsWhichNoShellOfWindowsDoes) {
  const std::string head = "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: ";
  for (const char* folder : {"home", "work", ".old"})
    std::filesystem::create_directories(std::string("clusters/") + folder);
  for (const std::string name : {"home", "work"}) write("clusters/" + name + "/cluster.yaml", head + name + "}\n");
  write("clusters/notes.txt", "");
  write("clusters/.old/cluster.yaml", "");
  struct Row {
    std::string pattern;
    std::size_t found;
  };
  for (const Row& row : std::vector<Row>{{"clusters/*/cluster.yaml", 2},
                                         {"clusters/*/*.yaml", 2},
                                         {"./clusters/h*e/cluster.y?ml", 1},
                                         {"clusters/../clusters/wor?/cluster.yaml", 1},
                                         {"*/*/*", 2}}) {
    const CommandResult result = expect(0, "validate " + row.pattern);
    EXPECT_EQ(std::ranges::count(result.out, '\n'), row.found) << row.pattern << "\n" << result.out;
  }
  EXPECT_TRUE(contains(expect(1, "validate nowhere/*.yaml").err,
                       "there is no such file; wildcards (* and ?) don't work here: write the file's exact name"));
}

TEST_F(Commands, TakeANewerListOfReleasesOrSayWhatIsWrongWithIt) {
  write("cluster.yaml",
        "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  talos: {version: v1.15.0}\n");
  write("releases.yaml",
        "defaultTalos: v1.15.0\ntalos: [{latest: v1.15.0, kubernetes: [v1.33, v1.38], etcd: v3.7}]\n"
        "kubernetes: [v1.38.0]\n");
  EXPECT_TRUE(contains(expect(0, "validate cluster.yaml").err, "treats it like 1.14"));
  const EnvironmentVariable named("TBX_RELEASES", "releases.yaml");
  EXPECT_EQ(expect(0, "validate cluster.yaml").err, "");
  write("releases.yaml", "defaultTalos: latest\n");
  EXPECT_TRUE(contains(expect(1, "validate cluster.yaml").err, "releases.yaml:1:"));
  std::filesystem::remove("releases.yaml");
  EXPECT_TRUE(contains(expect(1, "validate cluster.yaml").err, "TBX_RELEASES: releases.yaml can't be read"));
}

TEST_F(Commands, InitOverwritesNothing) {
  write("cluster.yaml", "mine");
  EXPECT_TRUE(contains(expect(1, "init").err, "cluster.yaml exists already, and tbx init overwrites no file"));
  EXPECT_EQ(read("cluster.yaml"), "mine");
  EXPECT_FALSE(exists("cluster.schema.json"));
  std::filesystem::remove("cluster.yaml");
  write("cluster.schema.json", "{}");
  EXPECT_TRUE(contains(expect(1, "init").err, "cluster.schema.json exists already"));
  EXPECT_FALSE(exists("cluster.yaml"));
}

TEST_F(Commands, InitRefusesABadNameOrExampleAndWritesNothing) {
  for (const auto& [name, better] : {std::pair<std::string, std::string>("My_Lab", "my-lab"),
                                     {"LAB", "lab"},
                                     {"-lab-", "lab"},
                                     {"küche", "k-che"},
                                     {"...", "lab"},
                                     {"con", "con-lab"},
                                     {std::string(54, 'a'), std::string(53, 'a')}}) {
    const CommandResult refused = expect(1, "init -- " + name);
    EXPECT_TRUE(contains(refused.err, fmt::format("error: \"{}\" is not a valid cluster name: ", name)));
    EXPECT_TRUE(refused.err.ends_with(fmt::format(". For example: tbx init {}\n", better))) << refused.err;
    EXPECT_EQ(std::ranges::count(refused.err, '\n'), 1) << "one error, not one for each node and route";
  }
  EXPECT_TRUE(contains(expect(1, "init --example sandbx").err, "did you mean \"sandbox\"?"));
  EXPECT_TRUE(contains(expect(1, "init --example pools").err, "copy the folder examples/pools"));
  EXPECT_TRUE(std::filesystem::is_empty("."));
}

TEST_F(Commands, InitWritesNothingIntoAFolderOfWindows) {
  // There a PowerShell begins that was started as administrator.
  const EnvironmentVariable root("SystemRoot", std::filesystem::current_path().parent_path().string());
  EXPECT_TRUE(contains(expect(1, "init").err,
                       "belongs to Windows, so nothing was written. Repeat the command in a folder of your own"));
  EXPECT_TRUE(std::filesystem::is_empty("."));
}

TEST_F(Commands, ValidateShowsEveryProblemWithItsPlace) {
  write("bad.yaml",
        "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  worker: {count: 1}\n  routs: {}\n");
  const CommandResult result = expect(1, "validate bad.yaml");
  EXPECT_EQ(result.out, "");
  EXPECT_TRUE(contains(result.err, "bad.yaml:5:3: error:"));
  EXPECT_TRUE(contains(result.err, "did you mean \"workers\"?"));
  EXPECT_TRUE(contains(result.err, "bad.yaml:6:3: error:"));
  EXPECT_TRUE(contains(expect(1, "validate nowhere.yaml").err, "nowhere.yaml"));
}

TEST_F(Commands, AWarningIsShownAndDoesNotStop) {
  write("two.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec:\n  controlPlane: {count: 2}\n");
  const CommandResult result = expect(0, "validate two.yaml");
  EXPECT_TRUE(contains(result.err, "warning:"));
  EXPECT_TRUE(contains(result.out, "is valid"));
}

TEST_F(Commands, EverySchemaOfTheSourcesIsPrintedAsItIsAndListed) {
  EXPECT_EQ(expect(0, "schema").out, expect(0, "schema cluster").out);
  std::set<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(source_root()) / "schemas")) {
    const std::string file = entry.path().filename().string();
    const std::string name = file.substr(0, file.find('.'));
    files.insert(name);
    const std::string printed = expect(0, "schema " + name).out;
    EXPECT_EQ(printed, read(entry.path().string()));
    EXPECT_TRUE(nlohmann::json::parse(printed).contains("$schema")) << name;
  }
  const std::vector<std::string_view>& choices = find_command("schema")->positionals.front().choices;
  EXPECT_EQ(std::set<std::string>(choices.begin(), choices.end()), files);
}

TEST_F(Commands, CompletionsKnowEveryCommandAndOption) {
  for (const std::string shell : {"bash", "zsh", "fish", "powershell"}) {
    const std::string script = expect(0, "completion " + shell).out;
    for (const CommandInfo& command : all_commands()) {
      EXPECT_TRUE(contains(script, std::string(command.name))) << shell;
      for (const OptionInfo& option : command.options) {
        const std::string name(shell == "fish" ? " -l " + std::string(option.name.substr(2))
                                               : std::string(option.name));
        EXPECT_TRUE(contains(script, name)) << shell;
      }
    }
  }
}

TEST_F(Commands, WithoutPowerShellTheHostIsUnknownAndNothingIsChanged) {
  const EnvironmentVariable powershell("TBX_POWERSHELL", "/nowhere/powershell");
  expect(0, "init");
  for (const std::string command : {"plan", "drift", "status", "observe"}) {
    const CommandResult result = expect(4, command + " cluster.yaml");
    EXPECT_TRUE(contains(result.out + result.err, "PowerShell"));
  }
  for (const std::string command : {"apply", "destroy"}) {
    EXPECT_TRUE(contains(expect(1, command + " cluster.yaml --yes").err, "PowerShell"));
  }
  EXPECT_TRUE(contains(expect(4, "plan cluster.yaml --sim w.json --sim-systems talos,helm").out, "hyperv"));
  EXPECT_FALSE(exists("_out"));
}

TEST_F(Commands, AFileThatIsNoWorldIsSaidSo) {
  expect(0, "init");
  for (const std::string command : {"world cluster.yaml show", "plan cluster.yaml --sim cluster.yaml"}) {
    const CommandResult result = expect(1, command);
    EXPECT_EQ(result.out, "");
    EXPECT_TRUE(contains(result.err, "cluster.yaml"));
  }
  const std::string before = read("cluster.yaml");
  expect(1, "apply cluster.yaml --sim cluster.yaml --yes");
  EXPECT_EQ(read("cluster.yaml"), before);
}

TEST_F(Commands, AStreamThatTheCallerClosedIsNotTakenForAFile) {
  expect(0, "init");
  const std::string apply = built_program() + " apply cluster.yaml --sim w.json --yes";
  EXPECT_EQ(std::system((apply + " >said.txt 2>&-").c_str()), 0);
  EXPECT_TRUE(contains(expect(0, "drift cluster.yaml --sim w.json").out, "matches its file"));
}

TEST_F(Commands, WorldSaysWhatItCanDo) {
  EXPECT_TRUE(contains(expect(1, "world w.json").err, "tbx world w.json show"));
  EXPECT_TRUE(contains(expect(1, "world w.json pwer-off n").err, "power-off"));
  EXPECT_TRUE(contains(expect(0, "world w.json show").out, "Default Switch"));
  EXPECT_FALSE(exists("w.json"));
}

TEST_F(Commands, TellOfATalosThatHyperVCannotShutDown) {
  const std::string trouble = "ignore Hyper-V's request to shut down";
  const auto name_talos = [](const std::string& version) {
    write("cluster.yaml",
          "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\nspec: {talos: {" + version + "}}\n");
  };
  name_talos("version: v1.13.2");
  EXPECT_TRUE(contains(expect(0, "validate cluster.yaml").err, trouble));
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim w.json").err, trouble));
  expect(0, "apply cluster.yaml --sim w.json --yes");
  name_talos("");
  EXPECT_FALSE(contains(expect(0, "validate cluster.yaml").err, trouble));
  EXPECT_TRUE(contains(expect(0, "plan cluster.yaml --sim w.json").err, trouble)) << "the node goes on with it";
  name_talos("version: v1.13.12");
  EXPECT_FALSE(contains(expect(0, "plan cluster.yaml --sim w.json").err, trouble));
}

}  // namespace
}  // namespace tbx::test

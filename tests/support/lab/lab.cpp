#include "tests/support/lab/lab.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <random>
#include <regex>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "providers/support/tools/local_tools.h"
#include "tests/support/lab/background_program.h"
#include "tests/support/lab/lab_calls.h"
#include "tests/support/lab/lab_charts.h"
#include "tests/support/lab/lab_process.h"
#include "tests/support/only_cluster.h"
#include "tests/support/places.h"
#include "tests/support/texts/text_of.h"
#include "tests/support/worlds/same_observed.h"

namespace tbx::test {

namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

/// The lab's machines are faster than real ones, so the simulated Hyper-V runs faster too.
constexpr const char* pace = "20";

/// Returns a random loopback subnet, so that concurrent tests rarely share one.
std::string any_subnet() {
  std::random_device random;
  return fmt::format("127.{}.{}.0/20", 20 + random() % 40, 16 * (random() % 16));
}

/// Returns the command line with the test's files replaced by those in `folder`.
Words in_folder(const std::string& folder, Words words) {
  for (std::string& word : words) {
    if (word == "cluster.yaml" || word == "w.json") word = folder + "/" + word;
  }
  return words;
}

/// Copies the YAML files that the spec may name into `folder`.
void copy_values_files(const std::string& folder) {
  for (const auto& entry : fs::directory_iterator(".")) {
    const std::string name = entry.path().filename().string();
    if (name.ends_with(".yaml") && name != "cluster.yaml") {
      fs::copy_file(entry.path(), fs::path(folder) / name, fs::copy_options::overwrite_existing);
    }
  }
}

constexpr const char* process_log = "lab/processes.log";

std::string edit_hosts() {
  std::string text = text_of("lab/hosts");
  const std::size_t line = text.find('\n', text.find("# >>> tbx")) + 1;
  text.replace(line, text.find(' ', line) - line, "10.0.0.99");
  std::ofstream("lab/hosts") << text;
  return "";
}

/// TBX_LAB_TALOSCTL=1.14 drives the lab with the talosctl of another release (scripts/lab_tools.sh lab).
std::string program_of(const std::string& tool) {
  const char* release = tool == "talosctl" ? std::getenv("TBX_LAB_TALOSCTL") : nullptr;
  return (lab_programs() / (release == nullptr ? tool : fmt::format("{}-{}", tool, release))).string();
}

/// Puts a wrapper script in a tool's place, which logs its command line and then runs the tool.
void watch(const std::string& tool) {
  const fs::path script = fs::absolute("lab/" + tool);
  std::ofstream(script) << fmt::format("#!/bin/sh\nprintf '%s\\n' \"{} $*\" >>'{}'\nexec '{}' \"$@\"\n", tool,
                                       fs::absolute(process_log).string(), program_of(tool));
  fs::permissions(script, fs::perms::owner_all);
  std::string variable = "TBX_" + tool;
  std::ranges::transform(variable, variable.begin(), [](unsigned char c) { return std::toupper(c); });
  ::setenv(variable.c_str(), script.c_str(), 1);
}

/// Copies the working folder's regular files. Sockets can't be copied, and links lead back into the sources.
void copy_files_to(const fs::path& folder) {
  std::error_code ignored;  // programs of the scenario may still delete files
  for (const auto& entry : fs::recursive_directory_iterator(".", ignored)) {
    if (entry.is_symlink() || !entry.is_regular_file()) continue;
    fs::create_directories(folder / entry.path().parent_path(), ignored);
    fs::copy_file(entry.path(), folder / entry.path(), ignored);
  }
}

}  // namespace

bool Lab::is_asked_for() { return !lab_programs().empty(); }

Lab::Lab() {
  fs::create_directory("lab");
  fs::create_directory("twin");
  fs::create_directory_symlink(source_root() + "/tests/lab/charts", "lab/charts");
  for (const char* tool : {"talosctl", "kubectl", "helm"}) watch(tool);
  ::setenv("TBX_HOSTS_FILE", fs::absolute("lab/hosts").c_str(), 1);
  std::ofstream("lab/hosts") << "127.0.0.1 localhost\n";
}

bool Lab::take_talosctl(const std::string& release) {
  ::setenv("TBX_LAB_TALOSCTL", release.c_str(), 1);
  if (!fs::exists(program_of("talosctl"))) return false;
  watch("talosctl");
  return true;
}

Lab::~Lab() {
  process_.reset();
  if (fs::exists("lab/state/calls.jsonl")) {
    EXPECT_EQ(complaints_about(text_of("lab/state/calls.jsonl")), "");
    EXPECT_EQ(text_of("lab/state/anomalies.json"), "") << "what no healthy cluster sees";
  }
  if (testing::Test::HasFailure() && std::getenv("TBX_LAB_KEEP") != nullptr) {
    copy_files_to(std::getenv("TBX_LAB_KEEP"));
  }
}

std::vector<std::string> Lab::processes() {
  std::ifstream log(process_log);
  Words lines;
  for (std::string line; std::getline(log, line);) lines.push_back(line);
  return lines;
}

void Lab::post(const std::string& target) { process_->post(target); }

void Lab::start() {
  if (!process_) {
    EXPECT_EQ(run_tbx({"world", "lab/w.json", "readdress", any_subnet()}).code, 0);
    process_ = std::make_unique<LabProcess>(Words{"--world", "lab/w.json", "--tbx", built_program()});
  }
}

void Lab::follow(const StandInHost& host, Registries registries) {
  Words source{"--host", host.state_file().string(), "--drives", host.drive().parent_path().string()};
  if (registries == Registries::out_of_reach) source.emplace_back("--offline");
  process_ = std::make_unique<LabProcess>(source);
}

void Lab::settle() { process_->settle(); }

CommandResult Lab::run(Words words, int code, const std::string& input, Stage stage) {
  start();
  const std::string command = words.at(0);
  if (command == "world") {
    const CommandResult twin = run_tbx(in_folder("twin", words));
    EXPECT_EQ(twin.code, code) << twin.err;
    return {0, disturb(words.at(2), Words(words.begin() + 3, words.end())), ""};
  }
  const std::string spec = text_of("cluster.yaml");
  std::ofstream("twin/cluster.yaml") << spec;
  std::ofstream("lab/cluster.yaml") << with_charts_of_the_lab(spec);
  if (fs::exists("charts") && !fs::exists("twin/charts")) {
    fs::create_directory_symlink(fs::absolute("charts"), "twin/charts");
  }
  copy_values_files("twin");
  copy_values_files("lab");
  if (command == "apply" || command == "destroy" || command == "fetch") {
    Words twin = in_folder("twin", words);
    if (auto events = std::ranges::find(twin, "--events"); events != twin.end()) *std::next(events) = "twin/journal";
    EXPECT_EQ(run_tbx(twin, input, stage).code, code) << "in the twin";
  }
  Words lab = in_folder("lab", words);
  lab.insert(lab.end(), {"--sim-systems", "hyperv", "--pace", pace});
  const CommandResult result = run_tbx(lab, input, stage);
  if (command == "apply") applies_ += result.err;
  if (command == "plan" && code == 0 && result.code == 0 &&
      std::ranges::find(words, "--detailed-exitcode") != words.end()) {
    expect_same_observed();
  }
  return result;
}

std::string Lab::disturb(const std::string& verb, const Words& arguments) {
  auto run_tool = [](const std::string& tool, Words tool_arguments) {
    tool_arguments.push_back("--kubeconfig=" + (only_cluster_in("lab/w.json.out") / "kubeconfig").string());
    const auto output = LocalTools().run({.tool = tool, .arguments = tool_arguments});
    EXPECT_TRUE(output && output->exit_code == 0) << (output ? output->err : output.error().message);
    return output ? output->out : "";
  };
  if (verb == "delete-node") return run_tool("kubectl", {"delete", "node", arguments.at(0)});
  if (verb == "uninstall") return run_tool("helm", {"uninstall", arguments.at(0), "--namespace", arguments.at(0)});
  if (verb == "edit-hosts") return edit_hosts();
  if (verb == "edit-release" && arguments.size() == 1) {
    const std::string& name = arguments.at(0);
    return run_tool("kubectl", {"scale", "deployment", name, "--namespace", name, "--replicas=3"});
  }
  if (verb == "edit-release") {
    const std::string& name = arguments.at(0);
    return run_tool("helm", {"upgrade", name, "lab/charts/" + name, "--namespace", name, "--reuse-values", "--set",
                             arguments.at(1)});
  }
  if (verb == "raise-alarm") {
    process_->post(fmt::format("/alarm?node={}&type=NOSPACE", arguments.at(0)));
    alarmed_.push_back(arguments.at(0));
    return "";
  }
  if (verb == "clear-alarms") {
    for (const std::string& node : alarmed_) process_->post(fmt::format("/alarm?node={}&type=NONE", node));
    return "";
  }
  Words words{"world", "lab/w.json", verb};
  words.insert(words.end(), arguments.begin(), arguments.end());
  if (verb == "readdress" && arguments.empty()) words.push_back(any_subnet());
  const CommandResult result = run_tbx(words);
  EXPECT_EQ(result.code, 0) << result.err;
  process_->settle();
  return result.out;
}

void Lab::expect_same_observed() {
  const CommandResult lab = run_tbx({"observe", "lab/cluster.yaml", "--sim", "lab/w.json", "--sim-systems", "hyperv"});
  const CommandResult twin = run_tbx({"observe", "twin/cluster.yaml", "--sim", "twin/w.json"});
  auto in_lab = comparable(lab.out);
  auto in_twin = comparable(twin.out);
  // A real API server may fail a request. tbx then tries again, and Helm counts the failed attempt as a revision.
  if (std::smatch retry; std::regex_search(applies_, retry, std::regex("retry +(install|upgrade) release .*"))) {
    fmt::print("shown: {}\n", retry.str());
    const auto is_revision = [](const auto& field) { return field.first.ends_with("/revision"); };
    std::erase_if(in_lab, is_revision);
    std::erase_if(in_twin, is_revision);
  }
  EXPECT_EQ(differences(in_lab, in_twin), "") << "in the lab, tbx said:\n" << applies_;
}

}  // namespace tbx::test

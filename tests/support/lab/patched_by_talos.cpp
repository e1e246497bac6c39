#include "tests/support/lab/patched_by_talos.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include <fmt/format.h>

#include "engine/configs/config_changes.h"
#include "engine/configs/config_patches.h"
#include "providers/support/tools/local_tools.h"
#include "providers/talos/parse/parse_machine_config.h"
#include "specs/secrets/mask.h"
#include "tests/support/environment_variable.h"
#include "tests/support/lab/background_program.h"
#include "tests/support/lab/sim_lab.h"
#include "tests/support/worlds/converged_world.h"
#include "tests/support/worlds/recorded.h"

namespace tbx::test {

namespace {

using nlohmann::json;

const FingerprintKey key = fingerprint_key_from("the cluster's secret");

PatchedConfig patched_for(const ClusterSpec& spec, const NodeSpec& node) {
  const NodeNetwork network = lay_out_node_network(spec, empty_host());
  return patched_config(spec, node, {network, false}, "v1.12");
}

}  // namespace

bool has_real_talosctl() { return !lab_programs().empty(); }

std::vector<json> patched_by_talos(const std::string& config, const std::vector<json>& patches) {
  TemporaryFolder folder;
  auto write = [&](const std::string& name, const std::string& text) {
    std::ofstream(folder / name) << text;
    return (folder / name).string();
  };
  ToolCall call{.tool = "talosctl", .arguments = {"machineconfig", "patch", write("config.yaml", config)}};
  for (const json& patch : patches) {
    std::string file = write(fmt::format("patch-{}.yaml", call.arguments.size()), patch.dump());
    call.arguments.insert(call.arguments.end(), {"-p", "@" + file});
  }
  EnvironmentVariable program("TBX_TALOSCTL", (lab_programs() / "talosctl").string());
  auto output = LocalTools().run(call);
  if (!output || output->exit_code != 0) {
    ADD_FAILURE() << (output ? output->err : output.error().message) << json(patches).dump();
    return {};
  }
  return parse_machine_config(output->out).value();
}

FlatConfig wanted_of(const ClusterSpec& spec, const NodeSpec& node) {
  const NodeNetwork network = lay_out_node_network(spec, empty_host());
  return wanted_config(spec, node, {network, false});
}

std::vector<std::string> differences(Role role, const FlatConfig& running, const FlatConfig& wanted) {
  std::vector<std::string> told;
  for (const Change& change : config_changes(role, running, wanted)) {
    told.push_back(fmt::format("{}: {} -> {}", change.field, json_of(change.from), json_of(change.to)));
  }
  return told;
}

BothConfigs wanted_and_reported(const ClusterSpec& spec, const NodeSpec& node) {
  const std::string base =
      talosctl_output(node.role == Role::control_plane ? "config/controlplane.yaml" : "config/worker.yaml");
  std::vector<json> patches;
  for (const ConfigPatch& patch : patched_for(spec, node).patches) {
    patches.insert(patches.end(), patch.begin(), patch.end());
  }
  BothConfigs both;
  const ClusterSpec hidden = masked(spec, &key);
  both.wanted = wanted_of(hidden, *std::ranges::find(hidden.nodes, node.name, &NodeSpec::name));
  both.reported = machine_config_overlay(parse_machine_config(base).value(), patched_by_talos(base, patches), &key);
  both.differences = differences(node.role, both.reported, both.wanted);
  return both;
}

}  // namespace tbx::test

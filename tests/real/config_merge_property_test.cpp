// Random patches through our rules and through Talos' own tool: the config has to be the same.
#include <gtest/gtest.h>

#include "engine/configs/config_merge.h"
#include "engine/configs/config_paths.h"
#include "providers/talos/parse/parse_machine_config.h"
#include "specs/talos/talos_fields.h"
#include "tests/support/lab/patched_by_talos.h"
#include "tests/support/slow_property.h"
#include "tests/support/worlds/recorded.h"

namespace tbx::test {
namespace {

using nlohmann::json;

/// What may be written for a field of a Go type, with and without quotes.
const std::map<std::string, std::vector<json>> values_by_type{
    {"string", {"a", "", "7", 7, 15.5, true}},
    {"[]string", {{"b"}, {"a", "c"}, {"b", 7}, {"c", true}}},
    {"bool", {true, false}},
    {"int", {0, 1, 1500}},
    {"time.Duration", {"5m", "90s", "1h0m5s", "0.5s", "26h"}},
    {"DiskSize", {"20GB", "1GiB", "5 gb", 10000000000, "1234567000", "100MB"}},
    {"ByteSize", {"20GB", "1GiB", "512"}},
    {"PortRange", {80, "5-9", "7-7"}},
    {"map[string]any", {{{"n", 5}}, {{"t", "x"}}, {{"t", ""}}, {{"b", false}, {"m", {{"n", 0}}}}, {{"l", {1}}}}},
    {"deletion", {{{"$patch", "delete"}}}},
};

struct Field {
  const char* go_type;
  const char* patch;  ///< "?" stands for the value
};

/// Fields from pkg/machinery/config/types in Talos 1.13.
const std::vector<Field> fields{
    {"string", R"({"machine": {"sysctls": {"a.b": "?"}}})"},
    {"string", R"({"machine": {"sysctls": {"c": "?"}}})"},
    {"deletion", R"({"machine": {"sysctls": "?"}})"},
    {"deletion", R"({"machine": {"sysctls": {"c": "?"}}})"},
    {"string", R"({"machine": {"nodeLabels": {"x.y/z": "?"}}})"},
    {"string", R"({"machine": {"env": {"A": "?"}}})"},
    {"[]string", R"({"machine": {"certSANs": "?"}})"},
    {"deletion", R"({"machine": {"certSANs": "?"}})"},
    {"string", R"({"machine": {"kubelet": {"extraArgs": {"v": "?"}}}})"},
    {"map[string]any", R"({"machine": {"kubelet": {"extraConfig": "?"}}})"},
    {"[]string", R"({"machine": {"kubelet": {"clusterDNS": "?"}}})"},
    {"bool", R"({"machine": {"kubelet": {"registerWithFQDN": "?"}}})"},
    {"string", R"({"machine": {"kubelet": {"extraMounts": [{"destination": "/a", "source": "?"}]}}})"},
    {"int", R"({"machine": {"network": {"interfaces": [{"interface": "eth1", "mtu": "?"}]}}})"},
    {"bool", R"({"machine": {"network": {"interfaces": [{"interface": "eth1", "dhcp": "?"}]}}})"},
    {"[]string", R"({"machine": {"network": {"interfaces": [{"interface": "eth2", "addresses": "?"}]}}})"},
    {"bool",
     R"({"machine": {"network": {"interfaces": [{"interface": "eth2", "vlans": [{"vlanId": 5, "dhcp": "?"}]}]}}})"},
    {"int", R"({"machine": {"network": {"interfaces": [{"deviceSelector": {"driver": "a"}, "mtu": "?"}]}}})"},
    {"[]string", R"({"machine": {"network": {"nameservers": "?"}}})"},
    {"string", R"({"machine": {"network": {"interfaces": [{"interface": "eth1", "$patch": "delete"}]}}})"},
    {"DiskSize", R"({"machine": {"disks": [{"device": "/dev/sdb", "partitions": [{"size": "?"}]}]}})"},
    {"[]string", R"({"machine": {"install": {"extraKernelArgs": "?"}}})"},
    {"string", R"({"machine": {"files": [{"path": "/a", "content": "?"}]}})"},
    {"time.Duration", R"({"machine": {"time": {"bootTimeout": "?"}}})"},
    {"[]string", R"({"machine": {"time": {"servers": "?"}}})"},
    {"[]string", R"({"machine": {"registries": {"mirrors": {"docker.io": {"endpoints": "?"}}}}})"},
    {"string", R"({"machine": {"registries": {"config": {"r.io": {"auth": {"username": "?"}}}}}})"},
    {"int", R"({"machine": {"features": {"kubePrism": {"port": "?"}}}})"},
    {"bool", R"({"machine": {"features": {"hostDNS": {"enabled": "?"}}}})"},
    {"[]string", R"({"machine": {"kernel": {"modules": [{"name": "m", "parameters": "?"}]}}})"},
    {"[]string", R"({"machine": {"udev": {"rules": "?"}}})"},
    {"string", R"({"machine": {"logging": {"destinations": [{"format": "f", "extraTags": {"a": "?"}}]}}})"},
    {"[]string", R"({"cluster": {"apiServer": {"certSANs": "?"}}})"},
    {"string", R"({"cluster": {"apiServer": {"extraArgs": {"oidc-issuer-url": "?"}}}})"},
    {"map[string]any", R"({"cluster": {"apiServer": {"auditPolicy": "?"}}})"},
    {"deletion", R"({"cluster": {"apiServer": {"auditPolicy": "?"}}})"},
    {"map[string]any",
     R"({"cluster": {"apiServer": {"admissionControl": [{"name": "PodSecurity", "configuration": "?"}]}}})"},
    {"map[string]any", R"({"cluster": {"apiServer": {"admissionControl": [{"name": "X", "configuration": "?"}]}}})"},
    {"deletion", R"({"cluster": {"apiServer": {"admissionControl": "?"}}})"},
    {"bool", R"({"cluster": {"apiServer": {"extraVolumes": [{"hostPath": "/a", "readonly": "?"}]}}})"},
    {"string", R"({"cluster": {"controllerManager": {"env": {"A": "?"}}}})"},
    {"bool", R"({"cluster": {"proxy": {"disabled": "?"}}})"},
    {"bool", R"({"cluster": {"discovery": {"enabled": "?"}}})"},
    {"deletion", R"({"cluster": {"discovery": "?"}})"},
    {"[]string", R"({"cluster": {"network": {"podSubnets": "?"}}})"},
    {"[]string", R"({"cluster": {"extraManifests": "?"}})"},
    {"string", R"({"cluster": {"inlineManifests": [{"name": "a", "contents": "?"}]}})"},
    {"time.Duration", R"({"apiVersion": "v1alpha1", "kind": "WatchdogTimerConfig", "timeout": "?"})"},
    {"deletion", R"({"apiVersion": "v1alpha1", "kind": "WatchdogTimerConfig", "$patch": "delete"})"},
    {"ByteSize", R"({"apiVersion": "v1alpha1", "kind": "UserVolumeConfig", "name": "a", )"
                 R"("provisioning": {"minSize": "?"}})"},
    {"bool", R"({"apiVersion": "v1alpha1", "kind": "UserVolumeConfig", "name": "a", "provisioning": {"grow": "?"}})"},
    {"bool", R"({"apiVersion": "v1alpha1", "kind": "UserVolumeConfig", "name": "b", "provisioning": {"grow": "?"}})"},
    {"deletion", R"({"apiVersion": "v1alpha1", "kind": "UserVolumeConfig", "name": "a", "$patch": "delete"})"},
    {"int", R"({"apiVersion": "v1alpha1", "kind": "ZswapConfig", "maxPoolPercent": "?"})"},
    {"int", R"({"apiVersion": "v1alpha1", "kind": "LinkConfig", "name": "e", "up": true, "mtu": "?"})"},
    {"[]string", R"({"apiVersion": "v1alpha1", "kind": "ExtensionServiceConfig", "name": "e", "environment": "?"})"},
    {"string", R"({"apiVersion": "v1alpha1", "kind": "ExtensionServiceConfig", "name": "e", )"
               R"("configFiles": [{"mountPath": "/a", "content": "?"}]})"},
    {"PortRange", R"({"apiVersion": "v1alpha1", "kind": "NetworkRuleConfig", "name": "r", )"
                  R"("portSelector": {"protocol": "tcp", "ports": ["?"]}})"},
};

void fill_in(json& patch, const json& value) {
  if (patch == "?") {
    patch = value;
  } else if (patch.is_structured()) {
    for (json& member : patch) fill_in(member, value);
  }
}

template <class Item>
const Item& any_of(const std::vector<Item>& items) {
  return items[*rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::size_t>(0, items.size()))];
}

json any_patch() {
  const Field& field = any_of(fields);
  json patch = json::parse(field.patch);
  fill_in(patch, any_of(values_by_type.at(field.go_type)));
  return patch;
}

/// Returns the config's leaves, without the defaults that Talos writes for fields that nobody set.
FlatConfig leaves_of(const std::vector<json>& documents) {
  FlatConfig leaves = flatten_config(documents);
  std::erase_if(leaves, [](const auto& leaf) { return is_as_if_absent(leaf.first, json::parse(leaf.second)); });
  return leaves;
}

/// Returns "PATH: OURS, THEIRS" for each leaf that differs.
std::vector<std::string> differing(const FlatConfig& ours, const FlatConfig& theirs) {
  std::set<std::string> paths;
  for (const FlatConfig* config : {&ours, &theirs}) {
    for (const auto& leaf : *config) paths.insert(leaf.first);
  }
  std::vector<std::string> told;
  for (const std::string& path : paths) {
    const std::string one = ours.contains(path) ? ours.at(path) : "nothing";
    const std::string other = theirs.contains(path) ? theirs.at(path) : "nothing";
    if (one != other) told.push_back(path + ": " + one + ", " + other);
  }
  return told;
}

/// Expects that as_talos_writes leaves Talos' own output unchanged: otherwise both sides could be wrong alike.
void expect_its_own_words(const json& written, const std::string& path) {
  if (written.is_object()) {
    for (const auto& [key, member] : written.items()) {
      expect_its_own_words(member, path.empty() ? key : path + '.' + key);
    }
  } else if (written.is_array() && !written.empty() && written.front().is_object()) {
    for (const json& item : written) expect_its_own_words(item, path + "[]");
  } else if (!written.is_null()) {
    RC_ASSERT(as_talos_writes(path, written) == written);
  }
}

void expect_the_same(std::vector<json> patches) {
  static const std::string base = talosctl_output("config/controlplane.yaml");
  std::vector<json> config = parse_machine_config(base).value();
  for (json& patch : patches) merge_config_patch(config, patch);
  std::erase_if(patches, [](const json& patch) { return patch.is_null(); });
  if (patches.empty()) return;
  const std::vector<json> theirs = patched_by_talos(base, patches);
  const std::vector<std::string> differences = differing(leaves_of(config), leaves_of(theirs));
  RC_ASSERT(differences == std::vector<std::string>{});
  for (const json& document : theirs) expect_its_own_words(document, document.value("kind", ""));
}

TEST(ConfigMerge, RandomPatchesMergeAsInTheRealTalosctl) {
  if (!has_real_talosctl()) GTEST_SKIP() << "the real tools are not asked for: make lab";
  check_slow_property(rc::detail::toProperty([] {
    std::vector<json> patches;
    const int count = *rc::gen::inRange(1, 20);
    for (int i = 0; i < count; ++i) patches.push_back(any_patch());
    RC_LOG() << json(patches).dump() << "\n";
    expect_the_same(std::move(patches));
  }));
}

}  // namespace
}  // namespace tbx::test

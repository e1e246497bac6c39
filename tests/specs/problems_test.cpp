// What is wrong with a spec, and the exact words in which a person is told.
#include <gtest/gtest.h>

#include "tests/support/worlds/expected_problems.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

TEST(Problems, AreAllToldAtOnceInTheOrderOfTheFile) {
  EXPECT_EQ(problems_of(load_text("apiVersion: tbx/v2\nkind: Clustr\nmetadata:\nspc: {}\nspec: {talos: 3}\n")),
            (Lines{"1:13: error: apiVersion can't be \"tbx/v2\": did you mean \"tbx/v1\"?",
                   "2:7: error: kind can't be \"Clustr\": did you mean \"Cluster\"?",
                   "3:1: error: metadata has no value: give it a mapping",
                   "4:1: error: unknown key \"spc\": did you mean \"spec\"?",
                   "5:15: error: talos has to be a mapping, not a whole number"}));
}

TEST(Problems, OfTheFileAsAWhole) {
  EXPECT_EQ(problems_of(load_text("- a\n")), Lines{"1:1: error: the file has to be a mapping, not a list"});
  EXPECT_EQ(problems_of(load_text("kind: Cluster\n")), (Lines{"1:1: error: the file lacks the key \"apiVersion\"",
                                                              "1:1: error: the file lacks the key \"metadata\""}));
}

TEST(Problems, OfNames) {
  const auto named = [](const std::string& name) {
    return problems_of(load_text("apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: " + name + "}\n"));
  };
  const std::string bad =
      " is not a valid cluster name: use at most 53 lower-case letters, digits and hyphens, beginning and ending with "
      "a letter or digit";
  EXPECT_EQ(named("My_Lab"), Lines{"3:18: error: \"My_Lab\"" + bad});
  EXPECT_EQ(named("con"), Lines{"3:18: error: \"con\" is not a valid cluster name: Windows reserves it for a device"});
  EXPECT_EQ(named("007"),
            Lines{"3:18: error: name has to be a string, but YAML reads 007 as a whole number: put it in quotes"});
  const std::string long_name(60, 'a');
  EXPECT_EQ(named(long_name),
            Lines{"3:18: error: the node name " + long_name +
                  "-cp-01 would have 66 characters, and at most 63 are allowed: shorten the cluster's name"});
}

TEST(Problems, OfUnknownKeysAndWrongTypes) {
  expect_problems({
      {"controlPlane: {memroy: 4Gi}", {"5:18: error: unknown key \"memroy\": did you mean \"memory\"?"}},
      {"talos: {zzzzz: 1}", {"5:11: error: unknown key \"zzzzz\"; known here: arch, boot, schematic, version"}},
      {"controlPlane: {cpus: \"2\"}", {"5:24: error: cpus has to be a whole number, not a string"}},
      {"controlPlane: {cpus: 2.5}", {"5:24: error: cpus has to be a whole number, not 2.5"}},
      {"talos: {version: 1.12}",
       {"5:20: error: version has to be a string, but YAML reads 1.12 as a number: put it in quotes"}},
      {"workers:", {"5:3: error: workers has no value: give it a mapping or a list, or leave the key out"}},
      {"workers: 2", {"5:12: error: workers has to be a mapping or a list, not a whole number"}},
      {"talos: {arch: x86}", {"5:17: error: arch can't be \"x86\": use one of amd64, arm64"}},
      {"hyperv: {switch: \"\"}", {"5:20: error: switch is empty: give it a value"}},
      {"hyperv: {via: ssh}", {"5:17: error: via can't be \"ssh\": it has to be local"}},
  });
}

TEST(Problems, OfTheHostsFolders) {
  expect_problems({
      {"hyperv: {path: vm}",
       {"5:18: error: \"vm\" is not a full Windows path: write it with its drive, like 'D:\\vm'"}},
      {"hyperv: {isoPath: /iso}",
       {"5:21: error: \"/iso\" is not a full Windows path: write it with its drive, like 'D:\\vm'"}},
      {"hyperv: {path: 'D:\\vm?'}",
       {"5:18: error: \"D:\\vm?\" can't be a folder: Windows allows no control characters, and none of < > : \" | ? "
        "*"}},
      {"hyperv: {path: 'D:\\" + std::string(200, 'v') + "'}",
       {"5:18: error: the path is too long: Hyper-V's files in this folder would have paths of 290 characters, and at "
        "most 259 are allowed"}},
  });
  expect_problems({{"hyperv: {path: 'D:\\vm', isoPath: '\\\\server\\iso'}", {}}, {"hyperv: {path: D:/vm}", {}}});
}

TEST(Problems, OfVersions) {
  expect_problems({
      {"talos: {version: v1.17.0}", {"5:20: error: Talos v1.17.0 is not supported: tbx works with 1.11 to 1.14"}},
      {"talos: {version: v1.15.0}",
       {"5:20: warning: tbx does not know Talos 1.15 yet, and treats it like 1.14: update tbx, or set TBX_RELEASES to "
        "the path of a newer copy of specs/releases.yaml from the source code of tbx"}},
      {"kubernetes: {version: v1.29.0}", {}},
      {"kubernetes: {version: v1.28.0}",
       {"5:25: error: tbx knows no Talos release that supports Kubernetes v1.28.0: set talos.version to one that does, "
        "or choose another Kubernetes version"}},
      {"talos: {schematic: abc}",
       {"5:22: error: \"abc\" is not a schematic ID: copy the 64 hexadecimal digits from factory.talos.dev"}},
  });
}

/// Helm would take a range at each apply for another chart.
TEST(Problems, OfChartVersions) {
  const auto refused = [](const std::string& text) {
    return std::vector<std::string>{"5:36: error: \"" + text +
                                    "\" is not an exact chart version: write all three numbers, like 1.21.1, so that "
                                    "every apply installs the same chart"};
  };
  const std::string start = "addons: [{name: cilium, version: ";
  for (const std::string range : {"41.x", "~41.3", "^1.2.3", "latest", "stable", "*", ">=1.0.0", "1.x.x", "v1", "41.3",
                                  "1.2.3 - 1.4.0", "1.2.3 || 2.0.0", "v1.2.3.4"}) {
    expect_problems({{start + "'" + range + "'}]", refused(range)}});
  }
  for (const std::string version : {"1.21.1", "v1.21.1", "1.21.1-rc.1", "0.0.37", "1.21.1+up0.4"}) {
    expect_problems({{start + "'" + version + "'}]", {}}});
  }
}

TEST(Problems, OfSizes) {
  expect_problems({
      {"controlPlane: {memory: 1Gi}", {"5:26: error: memory 1Gi is too small: a control plane needs at least 2Gi"}},
      {"workers: {memory: 512Mi}", {"5:21: error: memory 512Mi is too small: a worker needs at least 1Gi"}},
      {"workers: {memory: 4}", {"5:21: error: memory \"4\" means bytes: did you mean 4Gi?"}},
      {"workers: {disk: 8Gi}", {"5:19: error: disk 8Gi is too small: Talos needs at least 10Gi"}},
      {"workers: {disk: 65Ti}", {"5:19: error: disk 65Ti is too large: a VHDX can have at most 64Ti"}},
      {"workers: {cpus: 0}", {"5:19: error: cpus is 0, and has to be at least 1"}},
  });
}

TEST(Problems, OfPools) {
  expect_problems({
      {"controlPlane: {count: 2}",
       {"5:25: warning: 2 control planes are no safer than 1, because etcd needs a majority: use 1 or 3"}},
      {"controlPlane: {count: 0}", {"5:25: error: a cluster needs at least one control plane"}},
      {"workers: {count: 1, nodes: [1]}", {"5:23: error: a pool can't have both count and nodes: remove one of them"}},
      {"workers: {nodes: [1, 1]}", {"5:24: error: node 1 is listed twice"}},
      {"workers: {nodes: [0]}", {"5:21: error: this entry is 0, and has to be at least 1"}},
      {"workers: [{count: 1}]", {"5:13: error: this entry lacks the key \"name\""}},
      {"workers: [{name: a}, {name: a}]", {"5:31: error: there is a pool \"a\" already, in line 5"}},
      {"workers: [{name: cp}]", {"5:20: error: \"cp\" is the control plane's name: call this pool something else"}},
      {"workers: {name: web}",
       {"5:13: error: a single pool is always called worker. To name it, write workers as a list, like workers: "
        "[{name: big, count: 2}]"}},
      {"protectNodes: [talos-cp-01]",
       {"5:18: error: \"talos-cp-01\" is not a node of this cluster, whose node names begin with \"lab-\". Did you "
        "mean \"lab-cp-01\"?"}},
  });
}

TEST(Problems, OfAcceptedFields) {
  const std::string rest = ", between: [1, 5], why: scaler}]";
  const std::string replicas = "field: Deployment traefik/traefik spec.replicas";
  const std::string traefik = "addons: [metallb, traefik]\naccept: [{thing: traefik, ";
  expect_problems({
      {"addons: [metallb, traefik]\naccept: [{thing: traefic, " + replicas + rest,
       {"6:20: error: the key accept works only for fields of addons, and the file has no addon \"traefic\": did you "
        "mean "
        "\"traefik\"?"}},
      {traefik + "field: spec.replicas" + rest,
       {"6:36: error: \"spec.replicas\" does not say in which object it is: copy the whole field from tbx drift, such "
        "as \"Deployment traefik/traefik spec.replicas\""}},
      {traefik + replicas + ", between: [5, 1], why: scaler}]", {"6:87: error: write the lower number first: [1, 5]"}},
      {traefik + replicas + ", between: [1, 5GB], why: scaler}]",
       {"6:91: error: \"5GB\" is not a Kubernetes quantity, such as 3, 500m or 2Gi, and \"accept\" works only for "
        "numeric fields"}},
      {traefik + replicas + ", until: 2027-02-30" + rest,
       {"6:85: error: \"2027-02-30\" is not a date: write it like 2027-03-01"}},
      {traefik + replicas + ", between: [1, 5]}]", {"6:12: error: this entry lacks the key \"why\""}},
  });
}

/// What is said of this name in protectNodes: its beginning, and the node that was probably meant.
std::string said_of_protected(const std::string& name) {
  const auto problems = problems_in(
      "workers: [{name: worker, count: 12}, {name: data, count: 2}, {name: rest, count: 0}]\nprotectNodes: [" + name +
      "]");
  return problems.empty() ? "" : problems.front();
}

TEST(Problems, OfProtectedNamesNameTheNodeThatWasProbablyMeant) {
  struct Row {
    std::string name;
    std::string meant;  ///< empty: it may well be the name of a node that the file counts no more
    bool is_error = false;
  };
  const std::vector<Row> rows{
      {"lab-worker-2", "lab-worker-02"},
      {"lab-worker-002", "lab-worker-02"},
      {"lab-worker-012", "lab-worker-12"},
      {"lab-wroker-11", "lab-worker-11"},
      {"lab-workers-03", "lab-worker-03"},
      {"lab-worker02", "lab-worker-02"},
      {"lab-date-1", "lab-data-01"},
      {"LAB-Worker-02", "lab-worker-02", true},
      {"worker-02", "lab-worker-02", true},
      {"data-2", "lab-data-02", true},
      {"lab-worker-13", ""},
      {"lab-rest-01", ""},
  };
  for (const Row& row : rows) {
    const std::string said = said_of_protected(row.name);
    EXPECT_NE(said.find(row.is_error ? "is not a node of this cluster" : "the file has no node \"" + row.name + "\""),
              std::string::npos)
        << said;
    const std::string hint =
        row.meant.empty() ? "the host still has a VM with that name" : "Did you mean \"" + row.meant + "\"?";
    EXPECT_TRUE(said.ends_with(hint)) << row.name << ": " << said;
  }
  EXPECT_EQ(said_of_protected("lab-worker-02"), "");
}

TEST(Problems, OfLabelsAndTaints) {
  expect_problems({
      {"workers: {labels: {a b: c}}",
       {"5:22: error: \"a b\" can't be a label's key: use a name such as \"tier\" or \"example.org/tier\""}},
      {"workers: {labels: {a: true}}",
       {"5:25: error: a has to be a string, but YAML reads true as a boolean: put it in quotes"}},
      {"workers: {taints: [dedicated]}",
       {"5:22: error: \"dedicated\" is not a valid taint: write it like dedicated=database:NoSchedule"}},
      {"workers: {taints: [{key: a, effect: NoExecut}]}",
       {"5:39: error: effect can't be \"NoExecut\": did you mean \"NoExecute\"?"}},
      {"workers: {taints: [\"a:NoExecute\", {key: a, effect: NoExecute}]}",
       {"5:37: error: the taint a:NoExecute is given twice"}},
  });
}

TEST(Problems, OfNetworks) {
  expect_problems({
      {"network: {nodeSubnet: off}",
       {"5:25: error: \"off\" is not an IPv4 network: write it like 10.77.3.0/24, or none"}},
      {"network: {nodeSubnet: 10.77.3.5/24}",
       {"5:25: error: \"10.77.3.5/24\" is an address within a network: write the network itself, 10.77.3.0/24"}},
      {"network: {nodeSubnet: 127.0.0.0/24}",
       {"5:25: error: \"127.0.0.0/24\" can't be used in a cluster: choose a range within 10.0.0.0/8, 172.16.0.0/12 or "
        "192.168.0.0/16"}},
      {"network: {nodeSubnet: 10.244.3.0/24}",
       {"5:25: error: nodeSubnet 10.244.3.0/24 overlaps 10.244.0.0/16, the default of podSubnet: choose ranges that do "
        "not overlap"}},
      {"network: {podSubnet: 10.0.0.0/8, nodeSubnet: none}",
       {"5:24: error: podSubnet 10.0.0.0/8 overlaps 10.96.0.0/12, the default of serviceSubnet: choose ranges that do "
        "not overlap"}},
      {"network: {serviceSubnet: 10.77.0.0/20}",
       {"5:28: error: serviceSubnet 10.77.0.0/20 overlaps 10.77.0.0/16, from which nodeSubnet is chosen: choose ranges "
        "that do not overlap"}},
      {"network: {nodeSubnet: 10.77.3.0/26}\nworkers: {count: 20}",
       {"5:25: error: 10.77.3.0/26 has 64 addresses, but 21 nodes need 72, because the first 50 are reserved (workers "
        "start at the 51st): choose a larger subnet"}},
      {"network: {nodeSubnet: none, ownSwitch: true}",
       {"5:42: error: ownSwitch: true needs nodes with fixed addresses, and nodeSubnet: none turns fixed addresses "
        "off. Remove one of the two lines"}},
      {"network: {nodeSubnet: 10.77.3.0/24, ownSwitch: true}\naddons: [{name: metallb, pool: 172.28.16.9}]",
       {"6:34: error: the address pool 172.28.16.9 is outside nodeSubnet 10.77.3.0/24: with ownSwitch, services need "
        "addresses of "
        "nodeSubnet"}},
  });
}

TEST(Problems, OfPatches) {
  expect_problems({
      {"patches: [{op: add, path: /machine/x, value: 1}]",
       {"5:13: error: a JSON patch (a list with op and path) can't change a Talos config of several documents: write "
        "the patch as YAML keys, which Talos merges into the config"}},
      {"patches: [{machine: {network: {hostname: a}}}]",
       {"5:34: error: tbx sets the host name, which has to be the VM's name: leave this out"}},
      {"patches: [{apiVersion: v1alpha1, kind: HostnameConfig}]",
       {"5:36: error: tbx sets the host name, which has to be the VM's name: leave this out"}},
      {"patches: [{machin: {}}]",
       {"5:14: error: \"machin\" is not a key of a Talos machine config: did you mean \"machine\"?"}},
      {"workers: {patches: [{cluster: {etcd: {}}}]}",
       {"5:34: error: Talos accepts this only on control planes: move it to controlPlane.patches"}},
      {"patches: [disk.yaml]", {"5:13: error: \"disk.yaml\" can't be read: there is no such file"}},
  });
  EXPECT_EQ(problems_in("patches: [p.yaml]", {{"p.yaml", "machine: {}\n---\n- {op: remove, path: /a}\n"}}),
            Lines{"p.yaml:3:1: error: a JSON patch (a list with op and path) can't change a Talos config of several "
                  "documents: write the patch as YAML keys, which Talos merges into the config"});
  EXPECT_EQ(problems_in("patches: [p.yaml]", {{"p.yaml", "machine: [\n"}}),
            Lines{"p.yaml:2:1: error: a { or [ before this place is not closed"});
}

TEST(Problems, OfDeadlines) {
  expect_problems({
      {"deadlines: {bootstrap_etcd: 10m}", {"5:15: error: unknown kind of action \"bootstrap_etcd\""}},
      {"deadlines: {bootstrap-etcd: 10}", {"5:31: error: \"10\" is not a duration: write it like 90s, 10m or 1h30m"}},
  });
  EXPECT_EQ(problems_of(load_keys("deadlines: {bootstrap-ectd: 10m}", {}, {{"bootstrap-etcd", "create-machine"}})),
            Lines{"5:15: error: unknown kind of action \"bootstrap-ectd\": did you mean \"bootstrap-etcd\"?"});
}

}  // namespace
}  // namespace tbx::test

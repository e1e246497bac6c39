// What unquoted scalars, keys and merges mean in YAML that tbx hands on to Helm and Talos.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using nlohmann::json;
using Lines = std::vector<std::string>;

const std::string app = "addons: [{name: app, chart: app, repo: https://example.org, version: 1.0.0, ";

json values_in(const std::string& yaml) {
  return json::parse(addon_of(spec_of(load_keys(app + "values: {v: " + yaml + "}}]")), "app").values)["v"];
}

json values_in_file(const std::string& yaml) {
  const LoadedSpec loaded = load_keys(app + "valuesFile: v.yaml}]", {{"v.yaml", "v: " + yaml + "\n"}});
  return json::parse(addon_of(spec_of(loaded), "app").values)["v"];
}

json patched(const std::string& patch) {
  return json::parse(spec_of(load_keys("patches: [" + patch + "]")).nodes.at(0).patches.at(0));
}

struct Reading {
  std::string written;
  json meaning;
};

// What Helm itself says of these: tests/real/values_reading_test.cpp.
TEST(HandedOn, ValuesMeanWhatHelmTakesThemToMean) {
  for (const Reading& each :
       std::vector<Reading>{{"yes", true},
                            {"No", false},
                            {"on", true},
                            {"OFF", false},
                            {"yEs", "yEs"},
                            {"'no'", "no"},
                            {"0400", 256},
                            {"0o400", 256},
                            {"09", 9},
                            {"60_000", 60000},
                            {"0x1F", 31},
                            {"0b101", 5},
                            {"1e3", 1000},
                            {"1.10", 1.1},
                            {"12:30", "12:30"},
                            {"2026-12-19", "2026-12-19"},
                            {"1.2.3", "1.2.3"},
                            {"[yes, 0644]", {true, 420}},
                            {"{a: {on: 1, 0644: 2, 8080: 3}}", {{"a", {{"true", 1}, {"420", 2}, {"8080", 3}}}}},
                            {"{a: 1, <<: {a: 2, b: 3}}", {{"a", 2}, {"b", 3}}},
                            {"{<<: [{a: 1}, {a: 2, b: 3}], b: 4}", {{"a", 1}, {"b", 4}}},
                            {"{a: 1, a: {b: 2}}", {{"a", {{"b", 2}}}}}}) {
    EXPECT_EQ(values_in(each.written), each.meaning) << each.written;
    EXPECT_EQ(values_in_file(each.written), each.meaning) << each.written;
  }
}

TEST(HandedOn, PatchesMeanWhatTalosTakesThemToMean) {
  for (const Reading& each : std::vector<Reading>{
           {"{machine: {files: [{op: append, permissions: 0644}]}}",
            R"({"machine":{"files":[{"op":"append","permissions":420}]}})"_json},
           {"{machine: {files: [{op: append, permissions: 0o600}]}}",
            R"({"machine":{"files":[{"op":"append","permissions":384}]}})"_json},
           {"{machine: {network: {interfaces: [{interface: a, mtu: 9_000, dhcp: no}]}}}",
            R"({"machine":{"network":{"interfaces":[{"interface":"a","mtu":9000,"dhcp":false}]}}})"_json},
           {"{cluster: {proxy: {disabled: yes}}}", R"({"cluster":{"proxy":{"disabled":true}}})"_json},
           {"{machine: {sysctls: {a: 0644, b: 1.10, c: yes, d: True}}}",
            R"({"machine":{"sysctls":{"a":"0644","b":"1.10","c":"yes","d":"True"}}})"_json},
           {"{machine: {sysctls: {a: 1024}}}", R"({"machine":{"sysctls":{"a":1024}}})"_json},
           {"{machine: {nodeLabels: {version: 1.20}}}", R"({"machine":{"nodeLabels":{"version":"1.20"}}})"_json},
           {"{cluster: {apiServer: {extraArgs: {v: 0x2}}}}",
            R"({"cluster":{"apiServer":{"extraArgs":{"v":"0x2"}}}})"_json},
           {"{machine: {registries: {config: {r: {auth: {password: 0012345}}}}}}",
            R"({"machine":{"registries":{"config":{"r":{"auth":{"password":"0012345"}}}}}})"_json},
           {"{machine: {kubelet: {extraConfig: {maxPods: 0x64, word: no, on: off}}}}",
            R"({"machine":{"kubelet":{"extraConfig":{"maxPods":100,"word":"no","on":"off"}}}})"_json},
           {"{apiVersion: v1alpha1, kind: TimeSyncConfig, enabled: on}",
            R"({"apiVersion":"v1alpha1","kind":"TimeSyncConfig","enabled":true})"_json}}) {
    EXPECT_EQ(patched(each.written), each.meaning) << each.written;
  }
}

TEST(HandedOn, WhatPeopleExpectOtherwiseGetsAWarning) {
  EXPECT_EQ(problems_in(app + "values: {y: 1}}]"),
            Lines{"5:88: warning: Helm reads the key y as true: put it in quotes"});
  EXPECT_EQ(problems_in(app + "values: {a: 1, a: 2}}]"),
            Lines{"5:94: warning: the key \"a\" is given twice, and Helm uses the last value"});
  EXPECT_EQ(problems_in(app + "values: {id: 1234567890123456789}}]"),
            Lines{"5:92: warning: Helm keeps only 15 digits of a number, so 1234567890123456789 becomes "
                  "1234567890123456768: put it in quotes"});
  EXPECT_EQ(
      problems_in(app + "values: {a: .inf}}]"),
      Lines{"5:91: error: Helm can't pass on the number .inf, because JSON has no such number: put it in quotes"});
}

TEST(HandedOn, OwnKeysStayStrict) {
  EXPECT_EQ(problems_in("protect: yes"), Lines{"5:12: error: protect has to be true or false, not a string"});
  EXPECT_EQ(problems_in("controlPlane: {count: 1, count: 1}"),
            Lines{"5:28: error: the key \"count\" is given twice: first in line 5, column 18"});
  EXPECT_EQ(problems_in("patches: [{debug: true, debug: true}]"),
            Lines{"5:27: error: the key \"debug\" is given twice: first in line 5, column 14"});
  EXPECT_EQ(spec_of(load_keys("workers: {labels: {on: x}}")).nodes.at(1).labels.count("on"), 1U);
}

}  // namespace
}  // namespace tbx::test

// Mistakes that people make because other tools want it otherwise: the message names the cause, and what to write.
#include <gtest/gtest.h>

#include <algorithm>

#include <fmt/format.h>

#include "tests/support/worlds/expected_problems.h"

namespace tbx::test {
namespace {

using Lines = std::vector<std::string>;

TEST(Misleading, SizesWithoutAUnitAreBytes) {
  expect_problems({
      {"controlPlane: {memory: 4096}", {"5:26: error: memory \"4096\" means bytes: did you mean 4096Mi?"}},
      {"workers: {memory: 4}", {"5:21: error: memory \"4\" means bytes: did you mean 4Gi?"}},
      {"workers: {memory: \"8.5\"}", {"5:21: error: memory \"8.5\" means bytes: did you mean 8.5Gi?"}},
      {"workers: {memory: 4194304}", {"5:21: error: memory \"4194304\" means bytes: did you mean 4194304Ki?"}},
      {"workers: {disk: 50}", {"5:19: error: disk \"50\" means bytes: did you mean 50Gi?"}},
      {"workers: {disk: 51200}", {"5:19: error: disk \"51200\" means bytes: did you mean 51200Mi?"}},
      {"workers: {memory: 4294967296}", {}},
  });
}

TEST(Misleading, CharactersThatNobodySeesAreNamed) {
  const std::string delete_it = " is an invisible character: delete it, and type a space if one belongs there";
  expect_problems({
      {"workers: {count: \xC2\xA0\x32}", {"5:20: error: a no-break space (U+00A0)" + delete_it}},
      {"workers\xE2\x80\x8B: {count: 2}", {"5:10: error: a zero-width space (U+200B)" + delete_it}},
      {"\xC2\xA0workers: {count: 2}", {"5:3: error: a no-break space (U+00A0)" + delete_it}},
      {"workers: {memory: 4\xE2\x80\xAFGi}", {"5:22: error: a narrow no-break space (U+202F)" + delete_it}},
      {"addons: [cilium\xE2\x81\xA0]", {"5:18: error: a word joiner (U+2060)" + delete_it}},
      {"workers: {disk: 50Gi\xE2\x80\x8E}", {"5:23: error: a left-to-right mark (U+200E)" + delete_it}},
      {"hyperv: {switch: \"Commutateur\xC2\xA0\x31\"}", {}},
  });
}

TEST(Misleading, WhatGitLeavesAfterAMergeIsNamed) {
  const std::string talos = "  talos: {version: v1.13.11}\n";
  struct Merged {
    std::string text;
    int line;
  };
  for (const Merged& each : std::vector<Merged>{
           {beginning + "<<<<<<< HEAD\n" + talos + "=======\n" + talos + ">>>>>>> renovate/talos\n", 5},
           {beginning + "<<<<<<< HEAD\r\n" + talos + "||||||| base\r\n=======\r\n" + talos + ">>>>>>> a\r\n", 5},
           {beginning + talos + ">>>>>>> renovate/talos\n", 6},
           {beginning + "<<<<<<< Updated upstream\n" + talos + "=======\n" + talos + ">>>>>>> Stashed changes\n", 5},
           {"<<<<<<< HEAD\n" + beginning + "=======\n" + beginning + ">>>>>>> a\n", 1},
       }) {
    const Lines problems = problems_of(load_text(each.text));
    ASSERT_EQ(problems.size(), 1U) << each.text;
    EXPECT_TRUE(problems[0].starts_with(std::to_string(each.line) + ":1: error: git left this line")) << problems[0];
  }
  EXPECT_TRUE(problems_in("patches: [p.yaml]", {{"p.yaml", "<<<<<<< HEAD\nmachine: {}\n=======\n"}})
                  .front()
                  .starts_with("p.yaml:1:1: error: git left this line"));
}

TEST(Misleading, AnInvisibleCharacterIsNamedWhereTheParserStopsLaterThanThat) {
  const std::string space = "\xC2\xA0";
  for (const auto& [text, place] : std::vector<std::pair<std::string, std::string>>{
           {"apiVersion: tbx/v1\nkind:" + space + "Cluster\nmetadata: {name: lab}\n", "2:6"},
           {"apiVersion:" + space + "tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n", "1:12"},
           {beginning + "  hyperv:\n    switch:" + space + "LAN\n    path: 'D:\\vm'\n", "6:12"},
           {beginning + "  addons:\n    - name:" + space + "cilium\n      version: 1.18.0\n", "6:12"},
           {beginning + "  talos:\xE2\x80\xAF{boot: iso}\n  workers: {count: 1}\n", "5:9"},
       }) {
    const Lines problems = problems_of(load_text(text));
    ASSERT_FALSE(problems.empty()) << text;
    EXPECT_TRUE(problems[0].starts_with(place + ": error: a n")) << problems[0];  // no-break, narrow no-break
  }
}

TEST(Misleading, JsonsEscapesOfAnEmojiAreNoPath) {
  const auto told = [](const std::string& value) {
    const Lines problems = problems_in("addons: [{name: cilium, valuesFile: v.json}]", {{"v.json", value}});
    return problems.empty() ? "" : problems.front();
  };
  const std::string pair = "YAML does not support JSON's surrogate pairs: write the character itself, ";
  for (const auto& [value, message] : std::vector<std::pair<std::string, std::string>>{
           {R"({"title": "\ud83d\ude00 home"})", pair + "\xF0\x9F\x98\x80, instead of \\ud83d\\ude00"},
           {R"({"title": "home \uD83C\uDFE0"})", pair + "\xF0\x9F\x8F\xA0, instead of \\uD83C\\uDFE0"},
           {R"({"a": "\u00e9", "b": "\ud834\udd1e"})", pair + "\xF0\x9D\x84\x9E, instead of \\ud834\\udd1e"},
           {R"({"title": "\ud83d home"})",
            "\\ud83d is only one half of a two-part \\u code: write the character itself"},
           {R"({"title": "\ude00"})", "\\ude00 is only one half of a two-part \\u code: write the character itself"},
       }) {
    EXPECT_NE(told(value).find(message), std::string::npos) << value << ": " << told(value);
  }
  EXPECT_EQ(told(R"({"title": "\u00e9 \u2713"})"), "");
}

TEST(Misleading, ReleasesThatNobodyMadeAreDoubted) {
  const auto warnings = [](const std::string& key, const std::string& version) {
    return problems_in(key + ": {version: " + version + "}");
  };
  for (const std::string version : {"v1.14.80", "v1.13.99", "v1.12.50", "v1.13.112", "v1.14.19"}) {
    const Lines told = warnings("talos", version);
    ASSERT_EQ(told.size(), 1U) << version;
    EXPECT_TRUE(told[0].starts_with("5:20: warning: Talos " + version +
                                    " is newer than the newest release that tbx knows, v1."));
  }
  EXPECT_EQ(warnings("kubernetes", "v1.36.80"), Lines{"5:25: warning: Kubernetes v1.36.80 is newer than the newest "
                                                      "release that tbx knows, v1.36.8: check that it exists"});
  EXPECT_EQ(warnings("talos", "v1.14.9"), Lines{}) << "it may be out since";
  EXPECT_EQ(warnings("kubernetes", "v1.36.9"), Lines{});
}

TEST(Misleading, KeysAreCalledOtherwiseElsewhere) {
  for (const auto& [keys, name] : std::vector<std::pair<std::string, std::string>>{
           {"workers: {count: 1, cores: 2}", "cpus"},
           {"workers: {count: 1, vCPUs: 2}", "cpus"},
           {"controlPlane: {ram: 4Gi}", "memory"},
           {"workers: {replicas: 3}", "count"},
           {"workers: {count: 1, disk-size: 40Gi}", "disk"},
           {"masters: {count: 3}", "controlPlane"},
           {"node_pools: {count: 3}", "workers"},
           {"charts: [cilium]", "addons"},
           {"network: {podCIDR: 10.244.0.0/16}", "podSubnet"},
           {"addons: [{name: cilium, targetRevision: 1.18.0}]", "version"},
       }) {
    const Lines problems = problems_in(keys);
    ASSERT_FALSE(problems.empty()) << keys;
    EXPECT_TRUE(problems[0].ends_with("\": here it is called " + name)) << problems[0];
  }
  EXPECT_EQ(problems_in("hyperv: {swich: a}"), Lines{"5:12: error: unknown key \"swich\": did you mean \"switch\"?"});
}

TEST(Misleading, ChartsOfARepositoryAreNoFolders) {
  const auto told = [](const std::string& chart) {
    const Lines problems =
        problems_in("addons: [cilium, {name: app, chart: '" + chart + "'}]", {{"charts/app/Chart.yaml", "name: app"}});
    return problems.empty() ? "" : problems.front();
  };
  for (const auto& [chart, hint] : std::vector<std::pair<std::string, std::string>>{
           {"bitnami/nginx", "If bitnami is a Helm repository, set chart to nginx and repo to the repository's URL"},
           {"prometheus-community/prometheus", "set chart to prometheus and repo to the repository's URL"},
           {".\\charts\\app", "; write it as ./charts/app, which also works on Windows"},
           {"charts\\app", "; write it as charts/app, which also works on Windows"},
           {"~/charts/app", "; ~ is not expanded here: write the whole path"},
       }) {
    EXPECT_NE(told(chart).find(hint), std::string::npos) << chart << ": " << told(chart);
  }
  EXPECT_EQ(told("./charts/app"), "");
  EXPECT_TRUE(told("./charts/other").ends_with("\"./charts/other/Chart.yaml\" can't be read"));
}

TEST(Misleading, ManyWarningsOfOneKindAreCounted) {
  const auto lines_for = [](const std::string& entry) {
    std::string values = "items:\n";
    for (int i = 0; i < 400; ++i) values += fmt::format(fmt::runtime("  - " + entry + "\n"), i);
    const LoadedSpec loaded = load_keys("addons: [{name: cilium, valuesFile: v.yaml}]", {{"v.yaml", values}});
    EXPECT_EQ(loaded.problems.size(), 400U) << entry;
    const std::string text = format_problems(loaded.problems, loaded.sources);
    EXPECT_NE(text.find("v.yaml: warning: 397 more like this, the last in line 401: "), std::string::npos) << text;
    return std::ranges::count(text, '\n');
  };
  EXPECT_EQ(lines_for("{{x: {}, y: 0}}"), 3 * 3 + 1);
  EXPECT_EQ(lines_for("{{x: {}, no: 0}}"), 3 * 3 + 1);
  EXPECT_EQ(lines_for("{{x: {}, on: 0}}"), 3 * 3 + 1);
  EXPECT_EQ(lines_for("${{NAME_{}}}"), 3 * 3 + 1);
  EXPECT_EQ(lines_for("{{a: {0}, a: {0}}}"), 3 * 3 + 1);
}

TEST(Misleading, FilesAndTextsAreToldApart) {
  const std::string text = "this patch is a string: write it as a mapping, without | or quotes";
  expect_problems(
      {
          {"patches:\n  - |-\n    machine: {}", {"6:7: error: " + text}},
          {"patches: ['{machine: {}}']", {"5:13: error: " + text}},
          {"patches: ['machine: {}']", {"5:13: error: " + text}},
          {"patches: {machine: {}}", {"5:12: error: patches has to be a list, not a mapping"}},
          {"patches: ['@./p.yaml']", {"5:13: error: \"@./p.yaml\" can't be read: write the file name without the @"}},
          {"patches: ['https://a.b/p.yaml']",
           {"5:13: error: \"https:/a.b/p.yaml\" can't be read: this is a URL; download the file, and write its path "
            "instead"}},
          {"patches: ['~/p.yaml']",
           {"5:13: error: \"~/p.yaml\" can't be read: ~ is not expanded here: write the whole path"}},
          {"patches: ['sub\\p.yaml']",
           {"5:13: error: \"sub\\p.yaml\" can't be read: there is no such file; write it as sub/p.yaml, which also "
            "works on Windows"}},
          {"addons:\n  - name: cilium\n    values: |\n      a: 1\n",
           {"7:15: error: values has to be a mapping, not a string: remove the | after the key"}},
      },
      {{"sub/p.yaml", "machine: {}"}});
}

TEST(Misleading, ABackslashInDoubleQuotesIsNoPath) {
  const std::string quotes =
      "a backslash begins an escape in double quotes: write a Windows path in single quotes, like 'D:\\hyperv'";
  for (const char* path : {"D:\\hyperv", "C:\\Users\\me", "D:\\xyz", "D:\\uvw", "D:\\Hyper-V"}) {
    const Lines problems = problems_in("hyperv: {path: \"" + std::string(path) + "\"}");
    ASSERT_EQ(problems.size(), 1U) << path;
    EXPECT_NE(problems.front().find(quotes), std::string::npos) << problems.front();
  }
}

TEST(Misleading, HostNamesOfRoutes) {
  const auto route = [](const std::string& host) {
    return problems_in("addons: [metallb, traefik]\nroutes: {'" + host + "': traefik}");
  };
  const auto wrong = [](const std::string& host, const std::string& why) {
    return Lines{"6:12: error: \"" + host + "\" is not a valid host name: " + why};
  };
  EXPECT_EQ(route("*.lab.local"), wrong("*.lab.local", "wildcards are not supported: list each name"));
  EXPECT_EQ(route("http://a.lab.local/x"), wrong("http://a.lab.local/x", "write only the name: a.lab.local"));
  EXPECT_EQ(route("a.lab.local/x"),
            wrong("a.lab.local/x", "a route can't have a path, so write only the host name: a.lab.local"));
  EXPECT_EQ(route("a.lab.local:80"),
            wrong("a.lab.local:80", "a route always uses port 80, so write only the host name: a.lab.local"));
  EXPECT_EQ(route("my_app.lab.local"),
            wrong("my_app.lab.local", "use hyphens instead of underscores: my-app.lab.local"));
  EXPECT_EQ(route("My.Lab.Local"), wrong("My.Lab.Local", "write it in lower case: my.lab.local"));
  EXPECT_EQ(route("grafana"), wrong("grafana", "the name needs a domain, like grafana.talos.local"));
  EXPECT_EQ(route("a.lab.local."), wrong("a.lab.local.", "leave out the dot at the end"));
  EXPECT_EQ(route("a b.lab.local"),
            wrong("a b.lab.local", "\" \" is not allowed, only letters from a to z, digits, hyphens and dots"));
  for (const std::string host : {"küche.lab.local", "KÜCHE.lab.local", "a.münchen", "é.lab.local", "日.lab.local"}) {
    EXPECT_NE(route(host).at(0).find(" is not allowed, only letters from a to z"), std::string::npos) << host;
  }
  for (const std::string host : {"-a.lab.local", "a-.lab.local", "a..local", ".lab.local"}) {
    EXPECT_NE(route(host).at(0).find("each part between dots needs 1 to 63 letters"), std::string::npos) << host;
  }
  for (const std::string domain : {"dev", "app", "page", "new", "zip"}) {
    EXPECT_EQ(route("grafana.lab." + domain),
              Lines{"6:12: warning: browsers force https for names that end in ." + domain +
                    ", but routes use http: choose another domain, like grafana.lab.local"});
  }
  EXPECT_EQ(route("dev.lab.local"), Lines{});
  EXPECT_EQ(route("172.28.1.1"), Lines{"6:12: warning: \"172.28.1.1\" is an IP address, which browsers do not look up "
                                       "in the hosts file: give the route a name, like grafana.talos.local"});
  EXPECT_EQ(problems_in("routes: [a.lab.local]"), Lines{"5:11: error: routes has to be a mapping, not a list"});
}

TEST(Misleading, ThePasswordOfGrafanaIsWhereTheValuesSay) {
  const std::string routed = "routes: {g.lab.local: grafana}\naddons: [metallb, traefik, {name: monitoring";
  EXPECT_EQ(spec_of(load_keys(routed + "}]")).routes.at(0).password_hint,
            "grafana.adminPassword in the addon's values (default: admin)");
  EXPECT_EQ(
      spec_of(load_keys(routed + ", values: {grafana: {admin: {existingSecret: login}}}}]")).routes.at(0).password_hint,
      "in the Secret monitoring/login");
}

}  // namespace
}  // namespace tbx::test

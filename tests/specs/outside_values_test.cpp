// Values that a cluster file only points to: variables, files, and what SOPS has encrypted.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "specs/load/secret_references.h"
#include "specs/secrets/kept_secrets.h"
#include "specs/secrets/mask.h"
#include "specs/secrets/unknown_secret.h"
#include "tests/support/worlds/spec_text.h"

namespace tbx::test {
namespace {

using nlohmann::json;
using Lines = std::vector<std::string>;

/// An addon of one's own: what follows stands in line 5, behind column 79.
const std::string app = "addons: [{name: app, chart: app, repo: https://example.org, version: 1.0.0, ";

LoadOptions with_variables() {
  LoadOptions options;
  options.read_variable = [](const std::string& name) -> std::optional<std::string> {
    if (name == "TOKEN") return "from-the-environment";
    if (name == "NOTHING") return "";
    return std::nullopt;
  };
  options.decrypt = [](const std::filesystem::path& path) -> tl::expected<std::string, std::string> {
    if (path.filename() == "locked.yaml") return tl::unexpected<std::string>("sops says: no key fits");
    return "user: admin\npins: [1, 22334455]\nnested: {word: \"yes\"}\n";
  };
  return options;
}

const Files files{
    {"pw.txt", "from-a-file\r\n"},
    {"empty.txt", "\n"},
    {"latin.txt", "gr\xFC\xDF"},
    {"marked.txt", "\xEF\xBB\xBFmarked-text"},
    {"values/v.yaml", "host: !file ../pw.txt\n"},
    {"e.yaml",
     "user: ENC[AES256_GCM,data:aa=,iv:a,tag:a,type:str]\npins: [1, \"ENC[AES256_GCM,data:b,type:int]\"]\n"
     "nested: {word: \"ENC[AES256_GCM,data:c,type:str]\"}\nsops: {mac: \"ENC[AES256_GCM,data:d]\"}\n"},
    {"locked.yaml", "a: \"ENC[AES256_GCM,data:a]\"\nsops: {mac: \"ENC[AES256_GCM,data:d]\"}\n"}};

LoadedSpec loaded(const std::string& keys) { return load_keys(keys, files, with_variables()); }

json values_of_app(const std::string& keys) {
  return json::parse(addon_of(spec_of(loaded(app + keys + "}]")), "app").values);
}

TEST(OutsideValues, StandWhereTheFilePointsToThem) {
  EXPECT_EQ(values_of_app("values: {a: !env TOKEN}"), json::parse(R"({"a": "from-the-environment"})"));
  EXPECT_EQ(values_of_app("values: {a: [{b: !file pw.txt}]}"), json::parse(R"({"a": [{"b": "from-a-file"}]})"));
  EXPECT_EQ(values_of_app("values: {a: !file marked.txt}"), json::parse(R"({"a": "marked-text"})"));
  EXPECT_EQ(values_of_app("valuesFile: values/v.yaml"), json::parse(R"({"host": "from-a-file"})"));
  EXPECT_EQ(values_of_app("valuesFile: e.yaml"),
            json::parse(R"({"user": "admin", "pins": [1, 22334455], "nested": {"word": "yes"}})"));
  EXPECT_EQ(spec_of(loaded("patches: [{machine: {env: {A: !env TOKEN}}}]")).nodes.at(0).patches,
            Lines{R"({"machine":{"env":{"A":"from-the-environment"}}})"});
}

TEST(OutsideValues, AreTheSameWhateverTheLineEndsOfTheirFile) {
  const std::string text = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----";
  const auto value_from = [](const Files& beside, const std::string& keys) {
    const ClusterSpec spec = spec_of(load_keys(app + keys + "}]", beside, with_variables()));
    return json::parse(addon_of(spec, "app").values)["a"];
  };
  for (const std::string end : {"\n", "\r\n"}) {
    std::string checked_out = text + "\n";
    for (std::size_t at = 0; (at = checked_out.find('\n', at)) != std::string::npos; at += end.size()) {
      checked_out.replace(at, 1, end);
    }
    EXPECT_EQ(value_from({{"ca.pem", checked_out}}, "values: {a: !file ca.pem}"), text);
    EXPECT_EQ(value_from({{"v.yaml", "a: !file ca.pem" + end}, {"ca.pem", checked_out}}, "valuesFile: v.yaml"), text);
    EXPECT_EQ(value_from({{"v.yaml", "a: |" + end + "  one" + end + "  two" + end}}, "valuesFile: v.yaml"),
              "one\ntwo\n");
    LoadOptions options;
    options.read_variable = [&](const std::string&) { return std::optional(checked_out); };
    const ClusterSpec spec = spec_of(load_keys("patches: [{machine: {env: {A: !env CA}}}]", {}, options));
    EXPECT_EQ(json::parse(spec.nodes.at(0).patches.at(0))["machine"]["env"]["A"], text + "\n");
  }
}

TEST(OutsideValues, AreNoOtherSecretWithOtherLineEnds) {
  struct Pair {
    std::string one, other;
    bool is_same;
  };
  const std::vector<Pair> pairs{
      {"a\r\nb\r\n", "a\nb\n", true}, {"a\r\n\r\nb", "a\n\nb", true}, {"a\r\nb\nc", "a\nb\r\nc", true},
      {"\r\n", "\n", true},           {"a\r\nb", "ab", false},        {"a\rb", "a\nb", false},
      {"a\r\nb", "a\n\nb", false},
  };
  const FingerprintKey key = fingerprint_key_from("k");
  const auto masked = [&](const std::string& text) { return mask_secrets(json{{"tlsSecret", text}}.dump(), &key); };
  for (const auto& [one, other, is_same] : pairs) EXPECT_EQ(masked(one) == masked(other), is_same) << json(one);
}

TEST(OutsideValues, MayBeMissingWhereNothingNeedsThem) {
  LoadOptions options = with_variables();
  options.read_variable = [known = options.read_variable](const std::string& name) {
    const bool is_asked = name == "!env" || name == "!file" || name == "sops";
    return is_asked ? std::optional<std::string>(unknown_secret) : known(name);
  };
  const std::string unknown(unknown_secret);
  for (const auto& [keys, values] : std::vector<std::pair<std::string, json>>{
           {"values: {a: !env MISSING, b: !env TOKEN}", {{"a", unknown}, {"b", "from-the-environment"}}},
           {"values: {a: !env NOTHING}", {{"a", unknown}}},
           {"values: {a: [{b: !file none.txt}]}", {{"a", {{{"b", unknown}}}}}},
           {"valuesFile: locked.yaml", {{"a", unknown}}}}) {
    const LoadedSpec found = load_keys(app + keys + "}]", files, options);
    ASSERT_EQ(found.problems.size(), 1U) << keys;
    EXPECT_EQ(found.problems.front().severity, Problem::warning) << keys;
    EXPECT_EQ(json::parse(addon_of(spec_of(found), "app").values), values);
    EXPECT_TRUE(lacks_secrets(spec_of(found)));
    EXPECT_EQ(json::parse(addon_of(masked(spec_of(found), nullptr), "app").values)["a"], values["a"]);
  }
  EXPECT_FALSE(lacks_secrets(spec_of(loaded(app + "values: {a: !env TOKEN}}]"))));
}

TEST(OutsideValues, ThatAreNotKnownAreTheSameAsAnyOther) {
  const json unknown = std::string(unknown_secret);
  EXPECT_TRUE(is_same_as_known({{"a", {1, unknown}}}, {{"a", {1, "secret:0123"}}}));
  EXPECT_TRUE(is_same_as_known(unknown, {{"b", 1}}));
  EXPECT_FALSE(is_same_as_known({{"a", {2, unknown}}}, {{"a", {1, "secret:0123"}}}));
  EXPECT_FALSE(is_same_as_known({{"a", unknown}}, {{"b", unknown}}));
}

TEST(OutsideValues, ThatCannotBeHadAreErrorsAtTheirPlaces) {
  struct Row {
    std::string keys;
    std::string problem;
  };
  for (const Row& row : std::vector<Row>{
           {"values: {a: !env MISSING}", "5:91: error: the environment variable \"MISSING\" is not set"},
           {"values: {a: !env NOTHING}", "5:91: error: the environment variable \"NOTHING\" is empty"},
           {"values: {a: !file none.txt}", "5:91: error: \"none.txt\" can't be read: there is no such file"},
           {"values: {a: !file empty.txt}", "5:91: error: \"empty.txt\" is empty"},
           {"values: {a: !file latin.txt}", "5:91: error: \"latin.txt\" is not UTF-8 text"},
           {"values: {a: 'ENC[AES256_GCM,data:a]'}",
            "5:91: error: this value is encrypted with SOPS, but can't be decrypted, because it was copied without the "
            "\"sops:\" section of its file. Leave the value in the file that SOPS wrote, and refer to that file here"},
           {"valuesFile: locked.yaml",
            "locked.yaml:2:7: error: this file is encrypted with SOPS, and can't be decrypted: sops says: no key fits"},
           {"values: {a: !secret x}", "5:91: error: the tag \"!secret\" is not supported here: leave it out"},
           {"namespace: !env TOKEN",
            "5:90: error: the tag \"!env\" can't be used here: only Helm values and patches can read environment "
            "variables and files"},
           {"values: {a: '${TOKEN}'}",
            "5:91: warning: ${TOKEN} is not expanded: to use the environment variable, write the whole value as !env "
            "TOKEN"},
           {"values: {url: 'http://x:${PASSWORD}@y'}",
            "5:93: warning: ${PASSWORD} is not expanded: to use the environment variable, write the whole value as "
            "!env PASSWORD"}}) {
    const Lines problems = problems_of(loaded(app + row.keys + "}]"));
    ASSERT_FALSE(problems.empty()) << row.keys;
    EXPECT_EQ(problems.front(), row.problem) << row.keys;
  }
  EXPECT_EQ(problems_of(loaded(app + "values: {query: 'rate(x[${interval}])', script: \"a\\n${HOME}\"}}]")), Lines{});
}

TEST(OutsideValues, AreNeverACiphertextThatWouldBecomeAPassword) {
  const std::string sops = "{\"data\": \"ENC[AES256_GCM,data:a]\", \"sops\":{\"mac\": \"ENC[AES256_GCM,data:b]\"}}";
  const Files encrypted{{"binary.json", sops},
                        {"text.yaml", "password: ENC[AES256_GCM,data:a]\nsops:\n  mac: ENC[AES256_GCM,data:b]\n"},
                        {"one.txt", "ENC[AES256_GCM,data:a,iv:b,tag:c,type:str]\n"},
                        {"vault.txt", "$ANSIBLE_VAULT;1.1;AES256\n6230\n"},
                        {"armored.txt", "-----BEGIN AGE ENCRYPTED FILE-----\nYWdl\n"},
                        {"binary.age", "age-encryption.org/v1\n-> X25519 a\n"},
                        {"mail.asc", "-----BEGIN PGP MESSAGE-----\n\nhQ==\n"},
                        {"locked.yaml", files.at("locked.yaml")}};
  LoadOptions options = with_variables();
  options.read_variable = [](const std::string&) { return std::optional<std::string>("ENC[AES256_GCM,data:a]"); };
  for (const char* keys :
       {"values: {a: !file binary.json}", "values: {a: !file text.yaml}", "values: {a: !file one.txt}",
        "values: {a: !file vault.txt}", "values: {a: !file armored.txt}", "values: {a: !file binary.age}",
        "values: {a: !file mail.asc}", "values: {a: !env TOKEN}", "values: {a: [{b: 'ENC[AES256_GCM,data:a]'}]}",
        "valuesFile: locked.yaml"}) {
    const LoadedSpec found = load_keys(app + keys + "}]", encrypted, options);
    EXPECT_FALSE(found.spec) << keys;
    ASSERT_FALSE(found.problems.empty()) << keys;
    const std::string& reason = found.problems.front().message;
    EXPECT_TRUE(reason.find("encrypted") != reason.npos || reason.find("ciphertext") != reason.npos) << reason;
  }
  EXPECT_FALSE(load_keys("patches: [locked.yaml]", encrypted, options).spec);
}

TEST(OutsideValues, AreMaskedWhateverTheirKeys) {
  const LoadedSpec found = loaded(app + "values: {plainName: [{inner: !env TOKEN}], other: x}}]");
  const ClusterSpec hidden = masked(spec_of(found), nullptr);
  const std::string without = R"x({"plainName":[{"inner":"(new)"}]})x";
  EXPECT_EQ(json::parse(addon_of(hidden, "app").values)["plainName"], json::parse(without)["plainName"]);
  // What Helm recorded before the value was exchanged.
  EXPECT_EQ(mask_secrets(R"({"plainName":[{"inner":"the one of before"}]})", nullptr), without);
  // And wherever else a chart has put it.
  EXPECT_TRUE(kept_secrets().texts.contains("from-the-environment"));
  EXPECT_EQ(secret_references(spec_of(found), found.origins, "cluster.yaml"),
            (std::vector<SecretReference>{
                {"addons.app.values.plainName.0.inner", "cluster.yaml", "/spec/addons/0/values/plainName/0/inner"}}));
}

}  // namespace
}  // namespace tbx::test

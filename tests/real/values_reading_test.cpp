// What Helm itself makes of values, against what tbx takes them to mean, and what arrives of what tbx hands over.
#include <gtest/gtest.h>

#include <fstream>

#include "providers/support/tools/local_tools.h"
#include "specs/base/json_as_yaml.h"
#include "specs/text/document.h"
#include "tests/real/support/real_tool.h"
#include "tests/support/environment_variable.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx::test {
namespace {

using nlohmann::json;

/// A chart that renders its values as JSON.
class ValuesChart {
 public:
  explicit ValuesChart(const std::string& helm) : helm_("TBX_HELM", helm) {
    std::filesystem::create_directories(folder_ / "chart/templates");
    write("chart/Chart.yaml", "{apiVersion: v2, name: chart, version: 1.0.0}");
    write("chart/templates/values.yaml", "values: {{ .Values | toJson | quote }}\n");
  }

  json values_of(const std::string& yaml) {
    write("values.yaml", yaml);
    LocalTools tools;
    const auto output = tools.run({.tool = "helm",
                                   .arguments = {"template", "release", (folder_ / "chart").string(),
                                                 "--values=" + (folder_ / "values.yaml").string()},
                                   .environment = {{"HOME", (folder_ / "home").string()}}});
    if (!output || output->exit_code != 0) return output ? output->err : output.error().message;
    const std::string manifest = output->out;
    const ReadDocuments read = read_yaml(make_source("manifest", manifest), DocumentCount::many);
    return json::parse(read.documents.at(0).value.at("values").get<std::string>());
  }

 private:
  void write(const std::string& name, const std::string& text) { std::ofstream(folder_ / name) << text; }

  TemporaryFolder folder_;
  EnvironmentVariable helm_;
};

constexpr const char* written = R"(
words: [yes, No, on, OFF, y, N, yEs, "yes", 'off', true, ~, Null, !!str no]
octal: [0400, 0o400, 0O17, 09, 007, -010]
numbers: [60_000, 0x1F, -0x1f, 0b101, 1e3, 1.5e-7, .5, 1., +5, 1_0.5_0, 1.10, 0.1, 1e22]
large: [9007199254740993, 123456789012345678, 18446744073709551615, 123456789012345678901234567890]
texts: [2026-12-19, 2026-12-19T10:00:00Z, 12:30, 1.2.3, 10Mi, 0x, 1e, -, =, 08:00, 0.0.0.0, 5m, +]
keys: {y: 1, on: 2, 0644: 3, 1.10: 4, 8080: 5, 2026-12-19: 6, "no": 7, 0x10: 8}
twice: {a: 1, a: {b: 2}}
base: &base {a: 1, b: {c: 1}}
merged: {a: 2, <<: *base}
replaced: {<<: *base, a: 2, b: {d: 1}}
several: {<<: [*base, {a: 5, e: 6}], f: 7}
lines: "a\u2028b\u0085c\x7F\uFEFF\u00A0 end"
folded: >-
  one
  two
)";

TEST(ValuesReading, IsThatOfTheRealHelm) {
  const std::string helm = real_tool("helm");
  if (helm.empty()) GTEST_SKIP() << no_real_tool;
  ValuesChart chart(helm);
  const ReadDocuments read = read_yaml(make_source("values.yaml", written), DocumentCount::one, always_helm);
  ASSERT_FALSE(has_errors(read.problems)) << read.problems.front().message;
  const json& ours = read.documents.at(0).value;
  const json helms = chart.values_of(written);
  ASSERT_TRUE(helms.is_object()) << helms;
  for (const auto& part : helms.items()) EXPECT_EQ(ours.value(part.key(), json()), part.value()) << part.key();
  EXPECT_EQ(chart.values_of(json_as_yaml(ours.dump())), helms) << "handed over as tbx does it";
}

}  // namespace
}  // namespace tbx::test

#include "providers/helm/tool/release_record.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "providers/support/files/gunzip.h"
#include "providers/support/files/write_archive.h"
#include "tests/support/fakes/downloads/packed_release.h"
#include "tests/support/worlds/recorded.h"

namespace tbx {
namespace {

using nlohmann::json;

const std::vector<ReleaseRecord>& recorded_releases() {
  static const std::vector<ReleaseRecord> records = *newest_records(recorded("helm-4.1.4/releases.out"));
  return records;
}

std::vector<std::string> summaries(const std::vector<ReleaseRecord>& records) {
  std::vector<std::string> lines;
  for (const ReleaseRecord& record : records) {
    const auto label = record.labels.find(cluster_label);
    lines.push_back(fmt::format("{}/{} {} of {} {}: {}{}", record.namespace_name, record.name, record.revision,
                                record.chart, record.version, record.status,
                                label == record.labels.end() ? "" : ", " + label->second));
  }
  return lines;
}

TEST(ReleaseRecord, OfEachRecordedReleaseTheNewestRevisionIsRead) {
  EXPECT_EQ(summaries(recorded_releases()),
            (std::vector<std::string>{"web/bad4 1 of web 1.2.0: failed", "other/foreign 1 of web 1.2.0: deployed",
                                      "other/scaled 1 of web 1.2.0: deployed, 4848059033f4067d",
                                      "web/slow 2 of web 1.2.0: pending-upgrade, 4848059033f4067d",
                                      "web/web 2 of web 1.2.0: deployed, 4848059033f4067d"}));
}

TEST(ReleaseRecord, TheLastGoodRevisionIsNoneThatFailed) {
  const auto list = [](const std::vector<std::string>& statuses) {
    json secrets = json::array();
    for (const std::string& status : statuses) {
      test::PackedRelease release;
      release.revision = static_cast<int>(secrets.size()) + 1;
      release.status = status;
      secrets.push_back(test::release_secret(release));
    }
    return test::list_text(secrets);
  };
  EXPECT_EQ(last_good_revision(list({"superseded", "deployed", "failed", "pending-upgrade"}), 4), 2);
  EXPECT_EQ(last_good_revision(list({"failed", "pending-upgrade"}), 2), 0);
}

TEST(ReleaseRecord, ValuesAreWhatTheUserGave) {
  EXPECT_EQ(recorded_releases()[1].values, json::object());
  EXPECT_EQ(recorded_releases()[4].values,
            json::parse(R"({"greeting":"hi","n":{"big":1234567890123,"f":1.5,"g":2.0,"x":null},
                            "password":"hunter2-hunter2"})"));
}

TEST(ReleaseRecord, TheManifestIsThereAndTheTimeOfTheLastChange) {
  EXPECT_TRUE(recorded_releases()[4].manifest.starts_with("---\n# Source: web/templates/all.yaml\n"));
  EXPECT_GT(recorded_releases()[4].changed_at, seconds_of_rfc3339("2026-11-28T17:00:00Z"));
}

TEST(ReleaseRecord, TimesAreReadWithTheirZone) {
  EXPECT_EQ(seconds_of_rfc3339("1970-01-02T00:00:01Z"), 86401);
  EXPECT_EQ(seconds_of_rfc3339("2026-11-28T16:26:38.922029512Z"), 1795883198);
  EXPECT_EQ(seconds_of_rfc3339("2026-11-28T18:26:38.9+02:00"), 1795883198);
  EXPECT_EQ(seconds_of_rfc3339("2026-11-28T15:26:38-01:00"), 1795883198);
  EXPECT_EQ(seconds_of_rfc3339(""), 0);
}

TEST(ReleaseRecord, WhatIsNoReleaseIsNamed) {
  json secret = test::release_secret({.name = "web"});
  secret["data"]["release"] = "bm90IGd6aXA=";
  auto records = newest_records(test::list_text(json::array({secret})));
  ASSERT_FALSE(records);
  EXPECT_EQ(records.error().kind, ErrorKind::malformed_answer);
  EXPECT_EQ(records.error().message,
            "the Secret web/sh.helm.release.v1.web.v1 is not a Helm release: its data is not in base64");
  EXPECT_FALSE(newest_records("{}"));
  EXPECT_FALSE(newest_records("no JSON"));
}

TEST(Gunzip, UnpacksNoMoreThanItMay) {
  const std::string packed = gzip(std::string(1'000'000, 'a'));
  EXPECT_EQ(*gunzip(packed, 1'000'000), std::string(1'000'000, 'a'));
  EXPECT_EQ(gunzip(packed, 999'999).error().message,
            "its data is larger than 999999 bytes when unpacked, the most that tbx reads");
}

TEST(Gunzip, WhatBreaksOffIsNoGzip) {
  const std::string packed = gzip("some text that is long enough");
  for (std::size_t size = 0; size < packed.size(); ++size) {
    EXPECT_FALSE(gunzip(packed.substr(0, size), 1000)) << size;
  }
}

TEST(ReleaseRecord, KeepsAllElseWhereItsStatusIsWrittenAnew) {
  test::PackedRelease release;
  release.status = "pending-install";
  release.manifest = "kind: ConfigMap\n";
  const auto changed = with_status(test::release_secret(release), "failed");
  ASSERT_TRUE(changed) << changed.error().message;
  const auto record = release_record(*changed);
  ASSERT_TRUE(record) << record.error().message;
  EXPECT_EQ(record->status, "failed");
  EXPECT_EQ(record->labels.at("status"), "failed");
  EXPECT_EQ(record->manifest, release.manifest);
}

}  // namespace
}  // namespace tbx

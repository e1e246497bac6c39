// Releases that a running helm has locked, or that a dead helm left locked.
#include <algorithm>
#include <chrono>
#include <thread>

#include <fmt/format.h>

#include "providers/helm/helm_note.h"
#include "providers/support/process/process_number.h"
#include "tests/support/fakes/helm_stage.h"

namespace tbx {
namespace {

using LockedRelease = test::HelmStage;
using Lines = std::vector<std::string>;

TEST_F(LockedRelease, AHelmReleaseStuckInAPendingStateIsUnlocked) {
  installed().status = "pending-upgrade";
  ASSERT_TRUE(apply(UnlockRelease{"web", "pending-upgrade"}));
  EXPECT_EQ(tools.changes(), Lines{"helm rollback web 1 --namespace=web --history-max=5 --timeout=150s "
                                   "--server-side=true --force-conflicts"});
  ASSERT_TRUE(apply(UnlockRelease{"web", "pending-upgrade"}));
  tools.releases.at("web").status = "pending-install";
  ASSERT_TRUE(apply(UnlockRelease{"web", "pending-install"}));
  EXPECT_TRUE(tools.changes().back().starts_with("kubectl replace --filename=-"));
  EXPECT_EQ(tools.releases.at("web").status, "failed") << "an install takes over what lives, with its volumes";
}

/// Returns a past time in Helm's format.
std::string seconds_ago(int seconds) {
  const auto now =
      std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now()) - std::chrono::seconds(seconds);
  const auto day = std::chrono::floor<std::chrono::days>(now);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss time(now - day);
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z", int(date.year()), unsigned(date.month()),
                     unsigned(date.day()), time.hours().count(), time.minutes().count(), time.seconds().count());
}

TEST_F(LockedRelease, ARecentlyLockedHelmReleaseIsNotUpgradedOrUninstalled) {
  installed().status = "pending-upgrade";
  tools.releases.at("web").last_deployed = seconds_ago(0);
  for (const Op& op : std::vector<Op>{UninstallRelease{"web", "web"}, UpgradeRelease{"web"}}) {
    Status status = apply(op);
    ASSERT_FALSE(status) << id_of(op);
    EXPECT_EQ(status.error().kind, ErrorKind::busy) << id_of(op);
  }
  EXPECT_TRUE(tools.changes().empty());
}

TEST_F(LockedRelease, UnlockingAHelmReleaseWaitsUntilItsLockIsFiveMinutesOld) {
  installed().status = "pending-upgrade";
  tools.releases.at("web").last_deployed = seconds_ago(299);
  ASSERT_TRUE(apply(UnlockRelease{"web", "pending-upgrade"}));
  EXPECT_EQ(waits, Lines{"the release web is pending-upgrade: another helm command may still be working on it, so tbx "
                         "waits until this status is 300 s old"});
  EXPECT_EQ(tools.releases.at("web").status, "deployed");
}

TEST_F(LockedRelease, AHelmReleaseIsUnlockedAtOnceIfTheTbxThatRanHelmIsDead) {
  constexpr std::int64_t nobody = 1'000'000'000;
  for (const std::int64_t process : {process_number(), nobody}) {
    installed().status = "pending-upgrade";
    tools.releases.at("web").last_deployed = seconds_ago(0);
    HelmNote(credentials(), "web").begin(process);
    const Status removed = apply(UninstallRelease{"web", "web"});
    EXPECT_EQ(removed.has_value(), process == nobody);
    EXPECT_EQ(removed || removed.error().kind == ErrorKind::busy, true) << removed.error().message;
    tools.releases.erase("web");
  }
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(credentials()), {}), 2) << "secrets and kubeconfig";
}

TEST_F(LockedRelease, AReleaseLockedByAFailedHelmRunIsUnlockedAtOnceUnlessLockedAgain) {
  for (const auto& [was_cut_off, locked_ago, is_broken] :
       {std::tuple(true, 0, false), {false, 0, true}, {false, -9, false}}) {
    installed();
    tools.next_helm_is_cut_off = was_cut_off;
    if (!was_cut_off) tools.next_helm = {1, "", "Error: uninstall: Failed to purge the release\n"};
    ASSERT_FALSE(apply(UninstallRelease{"web", "web"}));
    installed().status = "uninstalling";
    tools.releases.at("web").last_deployed = seconds_ago(locked_ago);
    EXPECT_EQ(apply(UninstallRelease{"web", "web"}).has_value(), is_broken) << locked_ago;
    tools.releases.erase("web");
  }
}

TEST_F(LockedRelease, UnlockingAnotherClustersHelmReleaseIsRefusedWithoutWaiting) {
  installed().status = "pending-upgrade";
  tools.releases.at("web").last_deployed = seconds_ago(0);
  tools.releases.at("web").cluster_id = "another";
  Status status = apply(UnlockRelease{"web", "pending-upgrade"});
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().kind, ErrorKind::refused);
  EXPECT_EQ(waits, Lines{});
}

TEST_F(LockedRelease, UnlockingAReleaseChangesNothingIfTheOtherHelmProcessFinishes) {
  installed().status = "pending-upgrade";
  tools.releases.at("web").last_deployed = seconds_ago(0);
  std::jthread other([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
    tools.be_deployed("web");
  });
  ASSERT_TRUE(apply(UnlockRelease{"web", "pending-upgrade"}));
  EXPECT_TRUE(tools.changes().empty());
}

TEST_F(LockedRelease, AReleaseIsMarkedDeployedIfHelmCouldNotRecordItsSuccess) {
  tools.loses_last_word = true;
  ASSERT_TRUE(apply(InstallRelease{"web"}));
  EXPECT_EQ(tools.releases.at("web").status, "deployed");
  EXPECT_TRUE(tools.changes().back().starts_with("kubectl replace --filename=-"));
}

}  // namespace
}  // namespace tbx

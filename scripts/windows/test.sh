#!/usr/bin/env bash
# Runs whole commands of tbx.exe, or its unit tests, under wine and with the loopback device alone.
# usage: scripts/windows/test.sh commands|units     (`make windows-test` and `make windows-unit-test` build them)
set -euo pipefail
cd "$(dirname "$0")/../.."
# All in one network, since wine has one server for all its programs.
if [[ -z ${TBX_LOOPBACK_ONLY:-} ]]; then exec scripts/loopback_only.sh "$0" "$@"; fi
built=$PWD/build/windows-x64
cache=${TBX_WINDOWS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/tbx-windows}
export TBX_WINE_PREFIX=${TBX_WINE_PREFIX:-$cache/wine}

tests/windows/wine.sh cmd /c ver >/dev/null  # the first start makes a Windows
if [[ ${1:?commands or units} == commands ]]; then
  TBX_WINDOWS_PROGRAM=$built/tbx.exe exec build/release/tbx_wine_tests
fi

# What these expect, Windows or wine does not have.
left_out=(
  Access.KnowsNothingWhenTheHostsFileCannotBeRead                       # a file without any right to read it
  Commands.InitLeadsToARealClusterWhereThereMayBeAHost                  # a system without Hyper-V
  HelmProviderTest.InstallingGivesHelmTheValuesInAFileThatIsGoneAfterwards  # modes
  JournalTest.RemembersThatItCouldNotWrite                              # /dev/full
  Mask.ShowsNewWithoutAKeyAndAFingerprintWithOne                        # a process in which no test kept a secret before
  Misleading.ChartsOfARepositoryAreNoFolders                            # backslashes that are no separators
  Misleading.FilesAndTextsAreToldApart                                  # backslashes that are no separators
  Notify.ANewWebhookGetsASecretAndASignedTestMessage                    # curl, which Windows has and wine has not
  PlanFile.FollowsALinkToTheFolderAndNotOneToTheFile                    # symbolic links
  PlanFile.OfAnAbsoluteValueFileTellsTheRelativeWayOrOnlyItsName        # /far is no absolute path
  TravellingPlans.TheAtMostOptionRefusesAPlanWithAHigherImpact          # replacing a file that is open
  UsersKubeconfig.AKubeconfigMergeKeepsFilePermissionsAndSymbolicLinks  # symbolic links
  WorldFile.AConvergedWorldComesBackTheSame                             # replacing a file that is open
  WriteArchive.TarExtractsTheOriginalFilesFromAnArchiveThatTbxWrote     # tar, which Windows has and wine has not
)
failed=0
shards=()
for shard in 0 1; do
  GTEST_TOTAL_SHARDS=2 GTEST_SHARD_INDEX=$shard tests/windows/wine.sh "$built/tbx_tests.exe" --gtest_brief=1 \
    "--gtest_filter=-$(IFS=:; echo "${left_out[*]}")" &
  shards+=($!)
done
for shard in "${shards[@]}"; do wait "$shard" || failed=1; done
exit $failed

#!/usr/bin/env bash
# Runs tests against the lab, each in a process and a network of its own. LAB_JOBS of them run at once (default: 1).
# usage: scripts/lab_scenarios.sh TESTS [FILTER]
# TESTS is a test program. Without FILTER, a filter of GoogleTest, the scenarios that run in two worlds are chosen.
# A skipped test is a failure. tests/lab/left_out.txt lists the scenarios that can't run here, each with its reason.
set -euo pipefail
cd "$(dirname "$0")/.."

tests=$1
two_worlds='*Example.*:Edit.*:*SpoiltWorld.*:WorldInTheWay.*:HiddenSystem.*:Change.*:ControlPlanes.*:ASingleControlPlane.*'
two_worlds+=':MovedAddresses*:Never.*:Upgrade*:PatchedCluster.*:ClusterWithValues.*:*TalosRelease*.*'
two_worlds+=':ConfigMerge.*:PatchFile.*'  # these compare tbx's patching with talosctl's
filter=${2:-$two_worlds}
longest_scenario=${TBX_LONGEST_SCENARIO:-900}  # seconds
TBX_LAB_BIN=$(scripts/lab_tools.sh print)
export TBX_LAB_BIN

# Prints the names of the scenarios that match the filter and are not left out.
scenarios() {
  "$tests" --gtest_list_tests --gtest_filter="$filter" |
    awk '/^[^ ]/ { suite = $1 } /^ / { print suite $1 }' |
    grep -vxF -f <(sed -E 's/[[:space:]]*(#.*)?$//; s/[[:space:]].*//; /^$/d' tests/lab/left_out.txt)
}

# run_scenario NAME: prints one report, and adds a line with the outcome to $work/outcomes.
run_scenario() {
  local log=$work/$$.log outcome=failed report
  if ! timeout --kill-after=30 "$longest_scenario" scripts/loopback_only.sh "$tests" --gtest_filter="$1" >"$log" 2>&1; then
    report=$(echo "FAILED  $1 ($SECONDS s)" && sed 's/^/  /' "$log")
  elif grep -q '^\[  SKIPPED \]' "$log"; then
    report="FAILED  $1 was skipped: $(sed -n '/: Skipped$/{n;p;q}' "$log")"
  else
    outcome=passed
    report=$(echo "ok      $1 ($SECONDS s)" && sed -n 's/^shown: /          /p' "$log")
  fi
  echo "$report"
  echo "$outcome" >>"$work/outcomes"
}

count() { grep -cx "$1" "$work/outcomes" || true; }

names=$(scenarios) || { echo "$0: no scenario matches $filter" >&2; exit 1; }
jobs=${LAB_JOBS:-1}
if [[ ${TBX_TESTS_NETWORK:-} == host ]]; then jobs=1; fi  # they would share one network
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
touch "$work/outcomes"
export -f run_scenario
export work tests longest_scenario
# shellcheck disable=SC2016  # the shell that is started expands it
xargs -d '\n' -n 1 -P "$jobs" bash -c 'run_scenario "$0"' <<<"$names"
echo "lab: $(count passed) scenarios passed, $(count failed) failed"
(($(count failed) == 0))

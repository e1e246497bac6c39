#!/usr/bin/env bash
# Runs the scenarios of tests/scenarios against the lab, as long as there is time. LAB_JOBS of them run at once (default: 1).
# usage: scripts/lab_scenarios.sh TESTS [MINUTES [SUITES]]     (TESTS: the tbx_tests to run; MINUTES 0: all of them)
# SUITES is a filter for other ones, such as those of the whole stack.
# Those that only the embedded world can run are in tests/lab/left_out.txt, with the reason.
set -euo pipefail
cd "$(dirname "$0")/.."

tests=$1
minutes=${2:-0}
suites='*Example.*:Edit.*:*SpoiltWorld.*:WorldInTheWay.*:HiddenSystem.*:Change.*:ControlPlanes.*:ASingleControlPlane.*:MovedAddresses*:Never.*:Upgrade*:RealTools.*:ChartsOfARepository.*:KilledInTheLab.*:PatchedCluster.*:ClusterWithValues.*:*TalosRelease*.*-WholeStack*'
suites=${3:-$suites}
longest_scenario=${TBX_LONGEST_SCENARIO:-900}  # seconds
TBX_LAB_BIN=$(scripts/lab_tools.sh print)
export TBX_LAB_BIN

# The names of all scenarios, less those that are left out: the first of each suite, then the second, so that a few minutes
# tell something of each.
scenarios() {
  "$tests" --gtest_list_tests --gtest_filter="$suites" |
    awk '/^[^ ]/ { suite = $1 } /^ / { print suite $1 }' |
    grep -vxF -f <(sed -E 's/[[:space:]]*(#.*)?$//; s/[[:space:]].*//; /^$/d' tests/lab/left_out.txt) |
    awk -F. '{ print ++nth[$1], NR, $0 }' | sort -n -k1,1 -k2,2 | cut -d' ' -f3
}

# run_scenario NAME: prints one report, and adds a line with the outcome to $work/outcomes.
run_scenario() {
  local log=$work/$$.log outcome report
  if (($(date +%s) > last_start)); then
    echo not-run >>"$work/outcomes"
    return
  fi
  if ! timeout --kill-after=30 "$longest_scenario" scripts/loopback_only.sh "$tests" --gtest_filter="$1" >"$log" 2>&1; then
    outcome=failed
    report=$(echo "FAILED  $1 ($SECONDS s)" && sed 's/^/  /' "$log")
  elif grep -q '^\[  SKIPPED \]' "$log"; then
    outcome=not-run
    report="skipped $1: $(sed -n '/: Skipped$/{n;p;q}' "$log")"
  else
    outcome=passed
    report=$(echo "ok      $1 ($SECONDS s)" && sed -n 's/^shown: /          /p' "$log")
  fi
  echo "$report"
  echo "$outcome" >>"$work/outcomes"
}

count() { grep -cx "$1" "$work/outcomes" || true; }

names=$(scenarios) || { echo "$0: no scenario matches $suites" >&2; exit 1; }
jobs=${LAB_JOBS:-1}
if [[ ${TBX_TESTS_NETWORK:-} == host ]]; then jobs=1; fi  # they would share one network
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
touch "$work/outcomes"
last_start=$(($(date +%s) + (minutes ? minutes : 100000) * 60))
export -f run_scenario
export work tests last_start longest_scenario
# shellcheck disable=SC2016  # the shell that is started expands it
xargs -d '\n' -n 1 -P "$jobs" bash -c 'run_scenario "$0"' <<<"$names"
echo "lab: $(count passed) scenarios passed, $(count failed) failed, $(count not-run) not run"
(($(count failed) == 0))

#!/usr/bin/env bash
# Runs all tests of one test program, in shards that share the cores, where only the loopback device exists.
# usage: scripts/run_tests.sh PROGRAM [SHARDS [GTEST_OPTION ...]]
# One process for each test would cost more than the tests. The shards are the same on every machine. Two run on each
# core (JOBS), because many tests wait for a port, a timeout or another process.
set -euo pipefail
program=$1
shards=${2:-8}
shift $(($# < 2 ? $# : 2))
seconds_for_a_shard=1800
if [[ -v TBX_THOROUGH ]]; then seconds_for_a_shard=14400; fi
loopback_only=$(dirname "$0")/loopback_only.sh
logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT

# run_shard INDEX [GTEST_OPTION ...]
# shellcheck disable=SC2317  # xargs calls it
run_shard() {
  local shard=$1
  shift
  if GTEST_TOTAL_SHARDS=$shards GTEST_SHARD_INDEX=$shard timeout --kill-after=30 "$seconds_for_a_shard" \
    "$loopback_only" "$program" --gtest_brief=1 "$@" >"$logs/$shard" 2>&1; then
    echo "shard $((shard + 1)) of $shards passed in $SECONDS s"
  else
    cat "$logs/$shard"
    echo "shard $((shard + 1)) of $shards FAILED. To repeat it: GTEST_TOTAL_SHARDS=$shards GTEST_SHARD_INDEX=$shard $loopback_only $program $*"
    return 1
  fi
}

export -f run_shard
export program shards seconds_for_a_shard loopback_only logs
result=0
# shellcheck disable=SC2016  # the shell that is started expands it
seq 0 $((shards - 1)) | xargs -P $((2 * ${JOBS:-$(nproc)})) -I{} bash -c 'run_shard "$@"' shard {} "$@" || result=1
awk -v name="${program##*/}" -v seconds="$SECONDS" '
  /^\[==========\] [0-9]+ tests? from .* ran/ { ran += $2 }
  /^\[  PASSED  \] [0-9]+ test/ { passed += $4 }
  /^\[  SKIPPED \] [0-9]+ test/ { skipped += $4 }
  END {
    printf "%s took %d s\n", name, seconds
    printf "%s: %d passed, %d failed, %d skipped\n", name, passed, ran - passed - skipped, skipped
  }' "$logs"/*
exit $result

#!/usr/bin/env bash
# Configures build/windows-x64 or build/windows-arm64. Starts from scratch if the compilers or libraries have changed.
# usage: scripts/windows/configure.sh x64|arm64
set -euo pipefail
cd "$(dirname "$0")/../.."
build=build/windows-$1
toolchain=$(scripts/windows/libraries.sh print "$1")/toolchain.cmake
options=()
if ! grep -qsF "=$toolchain" "$build/CMakeCache.txt"; then
  rm -rf "$build/CMakeCache.txt" "$build/CMakeFiles"
  options=(--toolchain "$toolchain" -DTBX_UNITY=ON)
fi
cmake --preset release -B "$build" "${options[@]}"

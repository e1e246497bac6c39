#!/usr/bin/env bash
# Checks with clang whether Visual Studio would accept the sources that have code for Windows: without GNU extensions,
# and with the macros min and max of its windows.h. Run `make windows-x64` first.
# usage: scripts/windows/check_rules.sh [JOBS]
set -euo pipefail
cd "$(dirname "$0")/../.."
libraries=$(scripts/windows/libraries.sh print x64)
if [[ ! -d $libraries/bin ]]; then
  echo "$0: the compiler for Windows is missing: run make windows-x64" >&2
  exit 1
fi
headers=build/windows-rules
mkdir -p $headers
cat >$headers/windows.h <<'END'
#include_next <windows.h>
#if defined(__cplusplus) && !defined(NOMINMAX)
#include <algorithm>  // before they are macros
#include <limits>
#define min(a, b) (((a) < (b)) ? (a) : (b))
#define max(a, b) (((a) > (b)) ? (a) : (b))
#endif
END
# Use the same macro definitions as the build.
definitions=$(sed -n 's/.* INTERFACE \(NOMINMAX .*\))$/\1/p' cmake/windows.cmake | sed 's/[^ ]*/-D&/g')
check() {
  # shellcheck disable=SC2086  # several words
  "$libraries/bin/c++" -std=c++20 -O0 -c -o "$headers/${1//\//_}.o" -Wall -Wextra -Wconversion -Wpedantic -Werror \
    -Wno-pragma-once-outside-header -Wno-unused-command-line-argument $definitions -DSODIUM_STATIC -DYAML_CPP_STATIC_DEFINE \
    -DSPDLOG_FMT_EXTERNAL -DBOOST_PROCESS_USE_STD_FS -I. -isystem $headers -isystem "$libraries/include" "$1"
}
export -f check
export libraries headers definitions
git ls-files --cached --others --exclude-standard 'cli/*.cpp' 'engine/*.cpp' 'providers/*.cpp' 'specs/*.cpp' |
  xargs grep -l _WIN32 | xargs -P "${1:-$(nproc)}" -I{} bash -c 'check {}'

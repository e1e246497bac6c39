#!/usr/bin/env bash
# Runs the linters and type checkers, and goes on after a finding. Their rules are in .clang-format, .clang-tidy,
# scripts/ruff.toml and tests/tidy; those of the PowerShell scripts are a host test (ScriptLint.*).
# usage: scripts/lint.sh BUILD_FOLDER [--analyze]     (`make lint` prepares the folder)
# clang-tidy, ruff and mypy check only what scripts/new_files.sh lists.
set -euo pipefail
cd "$(dirname "$0")/.."
build=$1
shift
tools=build/dependencies/python/bin
new=$(scripts/new_files.sh)
mapfile -t python < <(grep '\.py$' <<<"$new")
failed=()

# check NAME COMMAND ...
check() {
  local name=$1
  shift
  "$@" || failed+=("$name")
}

files() { git ls-files --cached --others --exclude-standard -z "$@"; }

is_formatted_go() {
  local unformatted
  unformatted=$("$(go env GOROOT)/bin/gofmt" -l tests/lab) || return 1
  [[ -z $unformatted ]] || { echo "run gofmt -w on: $unformatted" && return 1; }
}

check shellcheck xargs -0 shellcheck < <(files '*.sh' .ci/run)
check clang-format xargs -0 -n 200 -P "${JOBS:-1}" clang-format-16 --dry-run -Werror < <(files '*.h' '*.cpp')
check tests/tidy "$build/tbx_tidy_tests" --gtest_brief=1
check ruff $tools/ruff check --quiet --no-cache --config scripts/ruff.toml "${python[@]}"
check ruff $tools/ruff format --quiet --no-cache --config scripts/ruff.toml --check "${python[@]}"
check mypy $tools/mypy --strict --no-error-summary --cache-dir build/mypy "${python[@]}"
check workflows $tools/check-jsonschema --builtin-schema vendor.github-workflows .github/workflows/*.yml examples/gitops/github-plan.yml
check gitlab $tools/check-jsonschema --builtin-schema vendor.gitlab-ci --data-transform gitlab-ci examples/gitops/gitlab-plan.yml
check renovate $tools/check-jsonschema --builtin-schema vendor.renovate examples/renovate.json
check gofmt is_formatted_go
check "go vet" scripts/lab_tools.sh go vet ./...
check clang-tidy scripts/clang_tidy.py --jobs "${JOBS:-1}" "$@" "$build" <<<"$new"

if ((${#failed[@]})); then
  echo "$0: these checks have findings: ${failed[*]}" >&2
  exit 1
fi

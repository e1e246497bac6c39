#!/usr/bin/env bash
# Runs the linters and type checkers. Their rules are in .clang-format, .clang-tidy and scripts/ruff.toml; those of the
# PowerShell scripts are a test (ScriptLint.*).
# usage: scripts/lint.sh BUILD_FOLDER [JOBS] [FILE ...]     (default: every source that git does not ignore)
# LINT_NEW=MINUTES: what takes long looks only at files that came after everything else had to be checked, those changed
# last first, and begins none after that time. All sources take clang-tidy an hour.
set -euo pipefail
cd "$(dirname "$0")/.."
build=$1
jobs=${2:-2}
shift $(($# < 2 ? $# : 2))

# The last commit whose new files were only held to clang-format and shellcheck.
before_checks=c6b1fb0f2e1803b887de5111b94b25a464d9f1b9
failed=0

# Names of files that match the patterns, those changed last first.
newest_first() {
  { git ls-files --modified --others --exclude-standard "$@"
    git log --format= --name-only -- "$@"; git ls-files "$@"; } | awk '!seen[$0]++' |
    while read -r file; do if [[ -e $file ]]; then echo "$file"; fi; done
}

# Moved files are none of them.
added_since_checks() {
  git cat-file -e "$before_checks" 2>/dev/null ||
    { echo "$0: the history is not here (git fetch --unshallow): it says which files are new" >&2; exit 1; }
  { git diff --name-only --diff-filter=A -M40% "$before_checks"; git ls-files --others --exclude-standard; } | sort
}

if (($#)); then
  files=("$@")
else
  git ls-files -z '*.sh' .ci/run | xargs -0 shellcheck || failed=1
  git ls-files --cached --others --exclude-standard -z '*.h' '*.cpp' | xargs -0 clang-format-16 --dry-run -Werror || failed=1
  scripts/windows/check_rules.sh || failed=1
  new=$(added_since_checks)
  mapfile -t python < <(grep '\.py$' <<<"$new" || true)
  if ((${#python[@]})); then
    scripts/install_packages.sh python-linters
    tools=build/dependencies/python/bin
    $tools/ruff check --quiet --no-cache --config scripts/ruff.toml "${python[@]}" || failed=1
    $tools/ruff format --quiet --no-cache --config scripts/ruff.toml --check "${python[@]}" || failed=1
    $tools/mypy --strict --no-error-summary --cache-dir build/mypy "${python[@]}" || failed=1
    $tools/check-jsonschema --builtin-schema vendor.github-workflows .github/workflows/*.yml examples/gitops/github-plan.yml ||
      failed=1
    $tools/check-jsonschema --builtin-schema vendor.gitlab-ci --data-transform gitlab-ci examples/gitops/gitlab-plan.yml || failed=1
    $tools/check-jsonschema --builtin-schema vendor.renovate examples/renovate.json || failed=1
  fi
  if command -v gofmt >/dev/null; then
    unformatted=$(gofmt -l tests/lab)
    if [[ $unformatted ]]; then echo "not as gofmt writes it: $unformatted"; failed=1; fi
  fi
  # The packages that the lab needs take minutes to compile: they are there when the lab is.
  if [[ -x $(scripts/lab_tools.sh print)/lab ]]; then (cd tests/lab && CGO_ENABLED=0 go vet -trimpath ./...) || failed=1; fi
  mapfile -t files < <(newest_first '*.cpp')
  if [[ ${LINT_NEW:-} ]]; then mapfile -t files < <(printf '%s\n' "${files[@]}" | grep -Fx -f <(echo "$new") || true); fi
fi

# A file nobody compiles (a fuzzer, a lab program) has no command, so clang-tidy would guess one.
mapfile -t compiled < <(for file in "${files[@]}"; do grep -qF "/$file\"" "$build/compile_commands.json" && echo "$file"; done)
end=$(($(date +%s) + ${LINT_NEW:-100000} * 60))
left=$(mktemp)
trap 'rm -f "$left"' EXIT
# Of the headers only new ones count, or the first new source that includes an old one would have to mend it.
headers=$({ echo none; added_since_checks | grep '\.h$' || true; } | paste -sd '|')
export build end left headers
if ((${#compiled[@]})); then
  # shellcheck disable=SC2016  # the shell that is started expands it
  printf '%s\0' "${compiled[@]}" | xargs -0 -n 1 -P "$jobs" bash -c '
    if (($(date +%s) >= end)); then echo "$0" >>"$left"; exit 0; fi
    clang-tidy-16 --quiet -p "$build" ${LINT_NEW:+"--header-filter=($headers)$"} "$0" \
      2> >(grep -v "warnings generated" >&2)' || failed=1
fi
if [[ -s $left ]]; then echo "no time left for clang-tidy on $(wc -l <"$left") new files: make lint checks all"; fi
exit $failed

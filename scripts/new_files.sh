#!/usr/bin/env bash
# Lists the files that the linters check in full: those added after the commit below. A file that was moved stays as old
# as it was, however much it has changed since.
set -euo pipefail
cd "$(dirname "$0")/.."
before_checks=c6b1fb0f2e1803b887de5111b94b25a464d9f1b9

git cat-file -e "$before_checks" 2>/dev/null ||
  { echo "$0: only the history says which files are new: run git fetch --unshallow" >&2; exit 1; }
moves=(--name-status --diff-filter=DR -M40% -l0)
{
  git ls-tree -r --name-only "$before_checks" | sed 's/^/old\t/'
  git log --reverse --format= "${moves[@]}" "$before_checks..HEAD"
  git diff "${moves[@]}" HEAD
  git ls-files --cached --others --exclude-standard | sed 's/^/now\t/'
} | awk -F '\t' '
  $1 == "old" { old[$2] }
  $1 ~ /^R/ && $2 in old { old[$3] }
  $1 ~ /^[DR]/ { delete old[$2] }
  $1 == "now" && !($2 in old) { print $2 }' | while read -r file; do if [[ -e $file ]]; then echo "$file"; fi; done

#!/usr/bin/env bash
# Finds out which of Debian's packages are linked into build/release/tbx: those whose headers its sources have read.
# usage: packaging/linux_libraries.sh FOLDER     writes FOLDER/libraries.tsv (name, version, licence), FOLDER/licences/NAME.txt
set -euo pipefail
cd "$(dirname "$0")/.."
folder=$1
mkdir -p "$folder/licences"

# Lists the headers that the program's objects read. ninja prints them indented below each object. Objects of tests are
# skipped.
headers() {
  ninja -C build/release -t deps |
    awk '/^[^ ]/ {ours = !/tbx_(tests|benchmarks|process_benchmarks)\.dir/} ours && /^    \// {print $1}' | sort -u
}

licence_of() {
  local pattern licence
  while IFS=$'\t' read -r pattern licence; do
    # shellcheck disable=SC2053  # it is a pattern
    if [[ $1 == $pattern ]]; then echo "$licence"; return; fi
  done < <(grep -v '^#' packaging/linux_libraries.tsv)
  echo "$0: $1 is linked into tbx: packaging/linux_libraries.tsv has to say with which licence" >&2
  return 1
}

# row PACKAGE VERSION COPYRIGHT_FILE
row() {
  local licence
  licence=$(licence_of "$1")
  if [[ $licence == - ]]; then return; fi
  cp "$3" "$folder/licences/$1.txt"
  printf '%s\t%s\t%s\n' "$1" "$2" "$licence"
}

{
  # valijson is unpacked, not installed (scripts/install_packages.sh), so dpkg does not know its headers.
  valijson=build/dependencies/valijson/usr/share/doc/libvalijson-dev
  if [[ -e $valijson ]]; then
    row libvalijson-dev "$(zcat $valijson/changelog.Debian.gz | sed -n '1s/.*(\(.*\)).*/\1/p')" $valijson/copyright
  fi
  headers | grep '^/usr/' | xargs dpkg-query -S | sed 's/[:,].*//' | sort -u | while read -r package; do
    # shellcheck disable=SC2016  # dpkg-query expands it
    row "$package" "$(dpkg-query -W -f '${Version}\n' "$package" | head -n1)" "/usr/share/doc/$package/copyright"
  done
} | sort >"$folder/libraries.tsv"

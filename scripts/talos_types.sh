#!/usr/bin/env bash
# Writes specs/talos/config_types.txt: what a machine config may hold, as the sources of Talos have it.
# usage: scripts/talos_types.sh FOLDER…     (pkg/machinery of one release each, of the latest patch that can be had)
# Get the folders with `go mod download -json github.com/siderolabs/talos/pkg/machinery@VERSION`, or clone Talos.
set -euo pipefail
cd "$(dirname "$0")/.."

work=$(mktemp -d)
trap 'chmod -R u+w "$work"; rm -rf "$work"' EXIT
for folder; do
  release=$(grep -o -m1 'talos.dev/v1\.[0-9]*' "$folder/config/schemas/config.schema.json" | head -n1)
  release=${release##*.}
  cp -r "$folder" "$work/$release"
  chmod -R u+w "$work/$release"
  mkdir "$work/$release/config/describe"
  cp scripts/talos_types/describe.go "$work/$release/config/describe/main.go"
  # Older releases have no function that lists their kinds of documents, so add one.
  cat >"$work/$release/config/internal/registry/every_kind.go" <<'GO'
package registry

import (
	"maps"
	"slices"
)

func EveryKind() []string { return slices.Sorted(maps.Keys(registry.registered)) }
GO
  (cd "$work/$release" && GOWORK=off CGO_ENABLED=0 go run -trimpath config/describe/main.go) | sed "s/^/$release /" >>"$work/lines"
done

# Merge equal lines of several releases. A line that is not in all releases gets its first and last release.
awk '
  { line = $2 " " $3 " " $4
    if (!(line in first) || $1 < first[line]) first[line] = $1
    if (!(line in last) || $1 > last[line]) last[line] = $1
    if (!oldest || $1 < oldest) oldest = $1
    if ($1 > newest) newest = $1 }
  END {
    print "- - releases", oldest, newest
    for (line in first) {
      from = first[line] > oldest ? first[line] : ""
      to = last[line] < newest ? last[line] : ""
      print line (from to ? " " from "-" to : "")
    }
  }' "$work/lines" | LC_ALL=C sort >"$work/sorted"

{
  cat scripts/talos_types/head.txt
  awk '
    $1 == "-" { print "releases", $4 "-" $5; next }
    $1 != type { type = $1; print ""; printf "%s", type; if ($2 == "-") { print " " $3 ($4 ? " " $4 : ""); next } print "" }
    { print " " $2, $3 ($4 ? " " $4 : "") }' "$work/sorted"
} >specs/talos/config_types.txt

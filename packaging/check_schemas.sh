#!/usr/bin/env bash
# Checks the manifests and the list of libraries in build/packages against the public schemas of winget, scoop and SPDX.
# usage: packaging/check_schemas.sh [fetch]     fetch: gets the schemas that are missing from GitHub
# The schemas lie in the folder TBX_PACKAGE_SCHEMAS, under the names in packaging/schemas.tsv. If one is missing, the
# script checks nothing and succeeds.
set -euo pipefail
cd "$(dirname "$0")/.."
schemas=${TBX_PACKAGE_SCHEMAS:-build/dependencies/schemas}

while IFS=$'\t' read -r name sum address; do
  if [[ ${1:-} == fetch && ! -e $schemas/$name ]]; then
    curl --fail --silent --show-error --location --create-dirs --output "$schemas/$name" "$address"
  fi
  if [[ ! -e $schemas/$name ]]; then
    echo "not checked against the public schemas: $schemas/$name is missing (packaging/check_schemas.sh fetch gets it)"
    exit 0
  fi
  echo "$sum  $schemas/$name" | sha256sum --check --quiet || { echo "$0: $schemas/$name is not $address" >&2; exit 1; }
done < <(grep -v '^#' packaging/schemas.tsv)

scripts/install_packages.sh python-linters
check() {
  local said
  said=$(build/dependencies/python/bin/check-jsonschema --schemafile "$schemas/$1" "${@:2}") || { echo "$said" >&2; exit 1; }
}
check winget.json build/packages/winget/*.tbx-hyperv.yaml
check winget.installer.json build/packages/winget/*.installer.yaml
check winget.locale.json build/packages/winget/*.locale.*.yaml
check scoop.json build/packages/scoop/*.json
check spdx.json build/packages/*.spdx.json
echo "what the packages say of themselves keeps to the public schemas"

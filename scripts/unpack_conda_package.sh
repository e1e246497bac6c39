#!/usr/bin/env bash
# Unpacks packages of conda-forge for Linux x86-64, without their dependencies. The script needs no conda: it downloads
# each package once, checks it, and keeps it in ~/.cache/tbx-conda.
# usage: scripts/unpack_conda_package.sh PACKAGE SHA256 FOLDER [PACKAGE SHA256 FOLDER …]
# PACKAGE is a file name, NAME-VERSION-BUILD.conda or NAME-VERSION-BUILD.tar.bz2.
set -euo pipefail

# The client for packages of conda, 25 MB, which is deleted after the download.
client='py-rattler==0.28.0 --hash=sha256:4f4ab1d34d5394e7ce130a86e59009c95ace4f5757d9c3af04de1351bcea47eb'
download_seconds=600
cache=${XDG_CACHE_HOME:-$HOME/.cache}/tbx-conda

fail() {
  echo "$0: $*" >&2
  exit 1
}

# download PACKAGE…: puts the packages into $scratch.
download() {
  python3 -m venv "$scratch/python"
  "$scratch/python/bin/pip" install --quiet --no-deps --require-hashes --requirement <(echo "$client")
  "$scratch/python/bin/python" - "$scratch" "$@" <<'PYTHON'
import asyncio
import pathlib
import sys

import rattler
from rattler.package_streaming import download_to_path


async def download(folder: pathlib.Path, packages: list[str]) -> None:
    specs = ["{} =={}".format(*package.rsplit("-", 2)) for package in packages]
    gateway = rattler.Gateway(cache_dir=folder / "lists")
    found = await gateway.query(["conda-forge"], ["linux-64"], specs, recursive=False)
    urls = {record.file_name: record.url for record in found[0]}
    client = rattler.Client()
    await asyncio.gather(*(download_to_path(client, urls[package], folder / package) for package in packages))


asyncio.run(download(pathlib.Path(sys.argv[1]), sys.argv[2:]))
PYTHON
}

# unpack PACKAGE FOLDER
unpack() {
  mkdir -p "$2"
  if [[ $1 == *.tar.bz2 ]]; then
    python3 -m tarfile -e "$cache/$1" "$2"
  else
    python3 -m zipfile -e "$cache/$1" "$scratch/zip"
    tar --extract --zstd --file "$scratch/zip/pkg-${1%.conda}.tar.zst" --directory "$2"
  fi
}

(($# > 0 && $# % 3 == 0)) || fail "give PACKAGE SHA256 FOLDER for each package"
declare -A sums folders
missing=()
while (($#)); do
  sums[$1]=$2
  folders[$1]=$3
  [[ -e $cache/$1 ]] || missing+=("$1")
  shift 3
done

"$(dirname "$0")/install_packages.sh" conda-package
mkdir -p "$cache"
scratch=$(mktemp -d "$cache/new.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
if ((${#missing[@]})); then
  echo "downloading ${missing[*]}" >&2
  export -f download
  export scratch client
  timeout "$download_seconds" bash -euc 'download "$@"' download "${missing[@]}" >"$scratch/log" 2>&1 || {
    tail -n 2 "$scratch/log" >&2
    fail "${missing[*]} could not be downloaded: connect this machine to the internet"
  }
  for package in "${missing[@]}"; do
    echo "${sums[$package]}  $scratch/$package" | sha256sum --check --quiet || fail "$package is damaged: run this again"
    mv "$scratch/$package" "$cache"
  done
fi
for package in "${!folders[@]}"; do unpack "$package" "${folders[$package]}"; done

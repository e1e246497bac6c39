#!/usr/bin/env bash
# Unpacks one package of conda-forge for Linux x86-64, without its dependencies. It needs no conda: it downloads the
# package once, checks it, and keeps it in ~/.cache/tbx-conda.
# usage: scripts/unpack_conda_package.sh PACKAGE SHA256 FOLDER     (PACKAGE: NAME-VERSION-BUILD.conda)
set -euo pipefail
package=$1
package_sum=$2
folder=$3

# The client for packages of conda, 25 MB, which is deleted after the download.
client='py-rattler==0.28.0 --hash=sha256:4f4ab1d34d5394e7ce130a86e59009c95ace4f5757d9c3af04de1351bcea47eb'
download_seconds=600
cache=${XDG_CACHE_HOME:-$HOME/.cache}/tbx-conda

fail() {
  echo "$0: $*" >&2
  exit 1
}

download() {
  python3 -m venv "$scratch/python"
  "$scratch/python/bin/pip" install --quiet --no-deps --require-hashes --requirement <(echo "$client")
  "$scratch/python/bin/python" - "$package" "$scratch" <<'PYTHON'
import asyncio
import pathlib
import sys

import rattler
from rattler.package_streaming import download_to_path


async def download(package: str, folder: pathlib.Path) -> None:
    name, version, _ = package.rsplit("-", 2)
    gateway = rattler.Gateway(cache_dir=folder / "lists")
    found = await gateway.query(["conda-forge"], ["linux-64"], [f"{name} =={version}"], recursive=False)
    url = next(record.url for record in found[0] if record.file_name == package)
    await download_to_path(rattler.Client(), url, folder / package)


asyncio.run(download(sys.argv[1], pathlib.Path(sys.argv[2])))
PYTHON
}

"$(dirname "$0")/install_packages.sh" conda-package
mkdir -p "$cache" "$folder"
scratch=$(mktemp -d "$cache/new.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
if [[ ! -e $cache/$package ]]; then
  echo "downloading $package" >&2
  export -f download
  export scratch client package
  timeout "$download_seconds" bash -euc download >"$scratch/log" 2>&1 || {
    tail -n 2 "$scratch/log" >&2
    fail "$package could not be downloaded: connect this machine to the internet"
  }
  echo "$package_sum  $scratch/$package" | sha256sum --check --quiet || fail "$package is damaged: run this again"
  mv "$scratch/$package" "$cache"
fi
python3 -m zipfile -e "$cache/$package" "$scratch/package"
tar --extract --zstd --file "$scratch/package/pkg-${package%.conda}.tar.zst" --directory "$folder"

#!/usr/bin/env bash
# Installs what is missing to build, test or lint tbx on Debian 12. Says nothing and needs neither root nor network when all is there.
# usage: scripts/install_packages.sh [GROUP …]      (default: build; the groups are below)
set -euo pipefail
cd "$(dirname "$0")/.."

build=(make cmake ninja-build g++ ccache libyaml-cpp-dev nlohmann-json3-dev libfmt-dev libcli11-dev libexpected-dev
  libspdlog-dev libboost1.81-dev libboost-filesystem1.81-dev libsodium-dev libarchive-dev libzstd-dev zlib1g-dev)
test=(libgtest-dev librapidcheck-dev libbenchmark-dev python3 iproute2 qemu-utils xorriso zstd curl git graphviz)
windows=(make cmake ninja-build ccache dpkg-dev python3-venv)
windows_test=(wine wine64 python3 iproute2)
clang=(clang-16 clang-tidy-16 clang-format-16 shellcheck g++-mingw-w64-x86-64-posix)
package=(dpkg-dev python3 zip)
package_test=(mmdebstrap)
boot=(qemu-system-x86 qemu-utils ovmf systemd-boot-efi mtools dosfstools fdisk zstd time xxd)
conda_package=(python3 python3-venv zstd)
node=(qemu-system-x86 ovmf dnsmasq-base iproute2 mmdebstrap systemd-boot-efi mtools dosfstools fdisk xfsprogs squashfs-tools
  kmod cpio xz-utils zstd)
nat=(iptables)

packages=()
wants_linters=
for group in "${@:-build}"; do
  case "$group" in
    build) packages+=("${build[@]}") ;;
    test) packages+=("${test[@]}") ;;
    windows) packages+=("${windows[@]}") ;;
    clang) packages+=("${clang[@]}") ;;
    python-linters) packages+=(python3-venv) wants_linters=yes ;;
    conda-package) packages+=("${conda_package[@]}") ;;
    windows-test) packages+=("${windows_test[@]}") ;;
    package) packages+=("${package[@]}") ;;
    package-test) packages+=("${package_test[@]}") ;;
    boot) packages+=("${boot[@]}") ;;
    node) packages+=("${node[@]}") ;;
    nat) packages+=("${nat[@]}") ;;
    *) echo "$0: unknown group '$group'; known are build, test, windows, windows-test, clang, python-linters, conda-package, package, package-test, boot, node and nat" >&2; exit 1 ;;
  esac
done

if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
  echo "$0: this is not a Debian; nothing was installed. Needed are CMake 3.25, Ninja, a C++20 compiler, and the libraries in vcpkg.json" >&2
  echo "$0: (Debian's names: ${packages[*]}, and the headers of valijson)" >&2
  exit 0
fi

log=$(mktemp)
trap 'rm -f "$log"' EXIT
as_root=()
if [[ $(id -u) != 0 ]]; then as_root=(sudo); fi

apt() {
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300 "$@" >>"$log" 2>&1
}

fail() {
  cat "$log" >&2
  echo "$0: $1" >&2
  exit 1
}

missing=()
for package in "${packages[@]}"; do
  status=$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null || true)
  if [[ $status != installed ]]; then missing+=("$package"); fi
done
if ((${#missing[@]})); then
  echo "installing ${missing[*]}" >&2
  # The lists may be absent or old: then once more with fresh ones.
  apt install --no-install-recommends -y "${missing[@]}" ||
    { apt update && apt install --no-install-recommends -y "${missing[@]}"; } ||
    fail "could not install ${missing[*]}"
fi

# The package of valijson depends on 600 MB of other packages that its headers do not need, so only they are unpacked.
headers=build/dependencies/valijson
if [[ " ${packages[*]} " == *" cmake "* && ! -e /usr/include/valijson/validator.hpp && ! -e /usr/local/include/valijson/validator.hpp &&
  ! -e $headers/usr/include/valijson/validator.hpp ]]; then
  echo "unpacking the headers of libvalijson-dev to $headers" >&2
  mkdir -p build/dependencies
  scratch=$(mktemp -d build/dependencies/unpack.XXXXXX)
  trap 'rm -rf "$log" "$scratch"' EXIT
  download() { (cd "$scratch" && apt-get -qq download libvalijson-dev >>"$log" 2>&1); }
  download || { apt update && download; } ||
    fail "could not download libvalijson-dev; put valijson's headers to $headers/usr/include/valijson by hand"
  dpkg -x "$scratch"/libvalijson-dev_*.deb "$scratch/valijson" || fail "could not unpack libvalijson-dev"
  rm -rf "$headers"
  mv "$scratch/valijson" "$headers"
fi

# Debian has no ruff, and a mypy of its own age.
python=build/dependencies/python
if [[ $wants_linters ]] && ! { [[ -x $python/bin/ruff ]] &&
  cmp -s scripts/python_linters.txt "$python/installed.txt"; }; then
  echo "installing $(tr '\n' ' ' <scripts/python_linters.txt)to $python" >&2
  rm -rf "$python"
  { /usr/bin/python3 -m venv "$python" && "$python/bin/pip" install --quiet --requirement scripts/python_linters.txt; } >>"$log" 2>&1 ||
    fail "could not install what scripts/python_linters.txt names"
  cp scripts/python_linters.txt "$python/installed.txt"
fi

#!/usr/bin/env bash
# Checks that the .deb, the .tar.gz, and `make install` from a fresh clone do the main job on a machine without build
# packages. That machine is a minimal Debian in a chroot, without a network. Also checks that making the packages again
# gives the same bytes. Run `make package` first.
# usage: scripts/check_packages.sh
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=/dev/null
. /etc/os-release
debian=${XDG_CACHE_HOME:-$HOME/.cache}/tbx-packages/$ID-${VERSION_CODENAME:-}.tar

skip() { echo "the packages are not tried on a machine without build packages: $*"; exit 0; }
fail() { echo "$0: $*" >&2; exit 1; }
# quietly COMMAND…: shows the command's output only if the command fails.
quietly() { "$@" >"$work/log" 2>&1 || { cat "$work/log" >&2; return 1; }; }

[[ -e build/packages/SHA256SUMS ]] || fail "there are no packages yet: make package"
[[ $(id -u) == 0 ]] || skip "only root can make one"
unshare --net --mount true 2>/dev/null || skip "nobody may have a network namespace here (a container wants --privileged)"
scripts/install_packages.sh package-test
command -v mmdebstrap >/dev/null || skip "mmdebstrap is missing"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd build/packages && sha256sum --check --quiet SHA256SUMS)
if [[ ! -e $debian ]]; then
  echo "making a Debian without build packages, once" >&2
  mkdir -p "${debian%/*}"
  quietly mmdebstrap --variant=essential "${VERSION_CODENAME:-}" "$work/debian.tar"
  mv "$work/debian.tar" "$debian"
fi
root=$work/root
mkdir "$root"
tar --extract --file="$debian" --directory="$root"

# there COMMANDS: runs the commands in the minimal Debian.
there() {
  # shellcheck disable=SC2016  # the inner shell expands it
  unshare --net --mount sh -c 'mount -t proc proc "$0/proc" && exec chroot "$0" /bin/sh -euc "$1"' "$root" "$1" </dev/null
}

# main_job WHAT FOLDER_OF_PROGRAM
main_job() {
  quietly there "
    export PATH=$2:/usr/bin:/bin HOME=/root
    cd \$(mktemp -d)
    tbx init lab
    tbx plan cluster.yaml --sim world.json
    tbx apply cluster.yaml --yes --sim world.json
    tbx drift cluster.yaml --sim world.json" || fail "$1 does not do the main job on a machine without build packages"
  echo "$1 does the main job"
}

cp build/packages/*.deb "$root/root/tbx.deb"
quietly there 'dpkg --install /root/tbx.deb' || fail "the .deb can't be installed"
main_job "the .deb" /usr/bin
quietly there 'dpkg --remove tbx-hyperv'
[[ ! -e $root/usr/bin/tbx ]] || fail "the program is still there when the .deb is removed"

tar --extract --file="$(echo build/packages/*.tar.gz)" --directory="$root/opt" --strip-components=1
main_job "the .tar.gz" /opt/bin

git clone --quiet --depth 1 "file://$PWD" "$work/a clone"
quietly make -C "$work/a clone" install "DESTDIR=$root" || fail "make install fails in a fresh clone"
main_job "what make install installs" /usr/local/bin

repository=$(sed -n 's|.*"homepage": "https://github.com/\(.*\)",|\1|p' build/packages/scoop/tbx-hyperv.json)
for sums in first second; do
  quietly scripts/package.sh "$repository"
  cp build/packages/SHA256SUMS "$work/$sums"
done
diff "$work/first" "$work/second" || fail "packages come out different when they are made again"
echo "packages come out the same when they are made again"

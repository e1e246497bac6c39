#!/usr/bin/env bash
# Puts the real tools, and the lab's own programs, into a cache folder outside the tree. Prints nothing when all are there.
# usage: scripts/lab_tools.sh SET… | print | go COMMAND [ARGUMENT…]
#   sandbox   the lab, and ready-made tools from conda-forge: talosctl 1.12, kubectl, helm, Kubernetes' servers and etcd
#   whole     the same, talosctl 1.13, and the proxy that stands in for the internet
#   lab       the same, and talosctl 1.11 and 1.14
#   real      the tools of `whole`, a disk image of Talos, and what its VMs need: see tests/lab/README.md
#   print     only prints the folder of the programs, $TBX_LAB_TOOLS/bin
#   go        runs `go test` or `go vet` in tests/lab with the lab's flags, so that the compiled libraries are reused
# Each program is stored as NAME-VERSION, and NAME is a link to it.
set -euo pipefail
cd "$(dirname "$0")/.."

cache=${TBX_LAB_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/tbx-lab-tools}
bin=$cache/bin
modules=tests/lab/tools
talos_tag=github.com/siderolabs/talos/pkg/machinery/gendata.VersionTag

# Each line has a package of conda-forge, its SHA-256, and the programs to take. PROGRAM:NAME stores one under another name.
tools_of_the_lab='
talosctl-1.12.6-hfc2019e_0.conda 4a371913de786d5ec602f9431ec5710a81dc7f67d48ae23bd4ca284fd630bcff talosctl:talosctl-1.12
kubernetes-client-1.34.3-h6950dcc_0.conda 1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e kubectl
kubernetes-server-1.34.3-h6950dcc_0.conda 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907 kube-apiserver kube-controller-manager kube-scheduler
kubernetes-helm-4.1.3-h519d9b9_0.conda 8c8fbc224bbff34cfebed75cb06fc79695bc86d19fb9d6e751e6878068666edf helm
etcd-3.4.16-ha8f183a_0.tar.bz2 0ecaf7feef2caa0eb0d9f7fb5054c40a54d269167020ec870f8697617361e8a4 etcd:etcd-3.4 etcdctl:etcdctl-3.4'
tools_of_a_node='
kubernetes-node-1.34.3-h6950dcc_0.conda d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16 kubelet
traefik-3.7.1-h1266ff2_0.conda 3b807f754028a8c3df7e3f3abc88c441b33dc6d85601ec14faaca91b106a448a traefik'

# Go's cache shares a package only between builds with equal flags, so there are only two sets of flags.
# Programs that mostly wait are not optimized, which compiles faster.
unoptimized=('-gcflags=all=-N -l -dwarf=false')
optimized=(-gcflags=all=-dwarf=false '-tags=tcell_minimal,grpcnotrace,no_btrfs,no_zfs,no_devmapper,no_aufs')

fail() {
  echo "$0: $*" >&2
  exit 1
}

need_go() {
  local wanted found
  wanted=$(sed -n 's/^go //p' tests/lab/go.mod)
  found=$(cd tests/lab && go env GOVERSION 2>/dev/null | sed 's/^go//') || true
  [[ $(printf '%s\n' "$wanted" "$found" | sort -V | head -n 1) == "$wanted" ]] ||
    fail "the lab needs Go $wanted or newer (found ${found:-none}): get it from https://go.dev/dl, and put its bin folder first in PATH"
}

# link NAME TARGET
link() {
  if [[ $(readlink "$bin/$1" || true) != "$2" ]]; then ln -sfn "$2" "$bin/$1"; fi
}

# take_ready_made LIST: unpacks the packages of the list whose programs are missing.
take_ready_made() {
  local unpacked=$cache/unpacked missing=() rows row package sum programs program version
  mapfile -t rows < <(grep . <<<"$1")
  for row in "${rows[@]}"; do
    read -r package sum programs <<<"$row"
    program=${programs##* }  # the last one is stored last
    [[ -x $bin/${program#*:}-$(version_of "$package") ]] || missing+=("$package" "$sum" "$unpacked")
  done
  if ((${#missing[@]})); then scripts/unpack_conda_package.sh "${missing[@]}"; fi
  for row in "${rows[@]}"; do
    read -r package sum programs <<<"$row"
    version=$(version_of "$package")
    for program in $programs; do store "$unpacked/bin/${program%:*}" "${program#*:}" "$version"; done
  done
  rm -rf "$unpacked"
}

# version_of NAME-VERSION-BUILD.conda
version_of() {
  local name_and_version=${1%-*}
  echo "${name_and_version##*-}"
}

# store FILE NAME VERSION
store() {
  if [[ ! -x $bin/$2-$3 ]]; then
    if [[ $2 == traefik ]]; then strip "$1"; fi  # an emulated node unpacks each megabyte slowly
    mv "$1" "$bin/$2-$3"
  fi
  link "$2" "$2-$3"
}

# build NAME VERSION MODULE_FOLDER PACKAGE LINKER_FLAGS GO_FLAG…: compiles a program, unless nothing in its module has changed.
build() {
  local name=$1 version=$2 folder=$3 package=$4 linker_flags=$5 stamp
  shift 5
  stamp=$({
    go env GOVERSION
    echo "$linker_flags $*"
    find "$folder" -path "$folder/tools" -prune -o \( -name '*.go' ! -name '*_test.go' -o -name 'go.???' \) -print0 |
      LC_ALL=C sort -z | xargs -0 cat
  } | sha256sum)
  if [[ ! -x $bin/$name-$version || $(cat "$cache/$name-$version.stamp" 2>/dev/null || true) != "$stamp" ]]; then
    echo "building $name $version" >&2
    # With GOGC the compiler takes more memory, and less time.
    CGO_ENABLED=0 GOGC=400 nice go -C "$folder" build -trimpath -ldflags "-s -w $linker_flags" "$@" -o "$bin/.new" "$package"
    mv "$bin/.new" "$bin/$name-$version"
    echo "$stamp" >"$cache/$name-$version.stamp"
  fi
  link "$name" "$name-$version"
}

# release_in MODULE DEPENDENCY: the version that a module of tests/lab/tools requires.
release_in() {
  sed -nE "s|^(require )?[[:space:]]*$2 v([0-9.]+).*|\2|p" "$modules/$1/go.mod" | head -n 1
}

# build_talos NAME MODULE FOLDER_IN_TALOS
build_talos() {
  local version
  version=$(release_in "$2" github.com/siderolabs/talos)
  build "$1" "$version" "$modules/$2" "github.com/siderolabs/talos/$3" "-X $talos_tag=v$version" "${optimized[@]}"
}

sandbox_tools() {
  take_ready_made "$tools_of_the_lab"
  build lab 1 tests/lab . "" "${unoptimized[@]}"
}

whole_tools() {
  sandbox_tools
  build outside 1 tests/lab ./programs/outside "" "${unoptimized[@]}"
  build_talos talosctl-1.13 node cmd/talosctl
  link talosctl talosctl-1.13  # a new cluster gets Talos 1.13
}

lab_tools() {
  whole_tools
  build_talos talosctl-1.11 talosctl-1.11 cmd/talosctl
  build_talos talosctl-1.14 talosctl-1.14 cmd/talosctl
}

real_tools() {
  local containerd program
  whole_tools
  scripts/install_packages.sh node
  take_ready_made "$tools_of_a_node"
  build guests 1 tests/lab ./programs/guests "" "${unoptimized[@]}"
  build remote 1 tests/lab ./programs/remote "" "${optimized[@]}"
  build_talos machined node internal/app/machined
  build_talos init node internal/app/init
  # conda-forge has no containerd, and its etcd is too old for Talos.
  build etcd "$(release_in node go.etcd.io/etcd/server/v3)" $modules/node go.etcd.io/etcd/server/v3 "" "${optimized[@]}"
  containerd=$(release_in node github.com/containerd/containerd/v2)
  for program in containerd containerd-shim-runc-v2; do
    build $program "$containerd" $modules/node github.com/containerd/containerd/v2/cmd/$program \
      "-X github.com/containerd/containerd/v2/version.Version=v$containerd" "${optimized[@]}"
  done
  make_disk_image "$(release_in node github.com/siderolabs/talos)" "$cache/node"
}

# make_disk_image TALOS FOLDER
make_disk_image() {
  local stamp
  stamp=$(cat "$cache/machined-$1.stamp" $modules/node/image/* | sha256sum)
  if [[ $(cat "$2/stamp" 2>/dev/null || true) != "$stamp" ]]; then
    echo "making a disk image of Talos $1" >&2
    $modules/node/image/make_image.sh "$bin" "$1" "$2"
    take_published_disk "$1" "$2"
    echo "$stamp" >"$2/stamp"
  fi
}

# take_published_disk TALOS FOLDER: where the internet can be reached, the disk image of Talos' makers replaces ours.
take_published_disk() {
  local release=https://github.com/siderolabs/talos/releases/download/v$1 disk=metal-amd64.raw.zst
  local fetch=(curl --fail --silent --location --connect-timeout 10 --max-time 900)
  if "${fetch[@]}" -o "$2/sums" "$release/sha256sum.txt" && "${fetch[@]}" -o "$2/published" "$release/$disk" &&
    [[ "$(sha256sum <"$2/published" | cut -d' ' -f1)  $disk" == "$(grep " $disk\$" "$2/sums")" ]]; then
    mv "$2/published" "$2/$disk"
    echo "the disk image is the published one" >&2
  else
    echo "the disk image is made of public packages: the published one can't be had here" >&2
  fi
  rm -f "$2/published" "$2/sums"
}

if [[ $* == print ]]; then
  echo "$bin"
  exit
fi
(($#)) || fail "name a set of tools: sandbox, whole, lab or real"
need_go
if [[ $1 == go ]]; then
  CGO_ENABLED=0 GOGC=400 exec go -C tests/lab "$2" -trimpath "${unoptimized[@]}" "${@:3}"
fi
mkdir -p "$bin"
exec {lock}>"$cache/lock"  # two runs would write the same files
flock "$lock"
for set in "$@"; do
  case "$set" in
    sandbox) sandbox_tools ;;
    whole) whole_tools ;;
    lab) lab_tools ;;
    real) real_tools ;;
    *) fail "unknown set '$set'; known are sandbox, whole, lab and real" ;;
  esac
done

#!/usr/bin/env bash
# Builds the real tools of the lab, and the lab itself, into a cache folder outside the tree; says nothing when all is there.
# usage: scripts/lab_tools.sh [default] [real] [recording] [print]     (default: default)
#   default     talosctl, kube-apiserver, kube-controller-manager, kubectl, etcd, etcdutl, helm, the lab, and what is outside of it
#   real        a disk image of Talos, and what else its machines need: see tests/lab/README.md
#   recording   talosctl of other releases, for recording what they print
#   print       only says where the programs are
# Each lies as NAME-VERSION in $TBX_LAB_TOOLS/bin, with NAME beside it as a link.
set -euo pipefail
cd "$(dirname "$0")/.."

cache=${TBX_LAB_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/tbx-lab-tools}
bin=$cache/bin
tools=tests/lab/tools
talos_versions=github.com/siderolabs/talos/pkg/machinery/gendata
default_talosctl=talosctl-1.13  # that of the Talos which a new cluster gets

need_go() {
  local version
  version=$(go env GOVERSION 2>/dev/null || true)
  version=${version#go}
  if [[ -n $version && $(printf '%s\n1.25\n' "$version" | sort -V | head -n1) == 1.25 ]]; then return; fi
  echo "$0: the lab needs Go 1.25 or newer (found ${version:-none})." >&2
  echo "$0: get it from https://go.dev/dl and put its bin folder first in PATH; an older one fetches it with GOTOOLCHAIN=auto." >&2
  exit 77
}

# What a program is made from: its module files, or all of the lab's sources, and the compiler.
fingerprint() {
  { go env GOVERSION; cat "$@"; } | sha256sum | cut -d' ' -f1
}

# build NAME VERSION MODULE_FOLDER PACKAGE LDFLAGS SOURCE…
build() {
  local name=$1 version=$2 folder=$3 package=$4 flags=$5 stamp
  shift 5
  stamp=$(fingerprint "$@")
  if [[ ! -x $bin/$name-$version || $(cat "$cache/$name-$version.stamp" 2>/dev/null || true) != "$stamp" ]]; then
    echo "building $name $version" >&2
    (cd "$folder" && CGO_ENABLED=0 nice -n 10 go build -trimpath -ldflags "-s -w $flags" -o "$bin/.$name-$version.$$" "$package")
    mv "$bin/.$name-$version.$$" "$bin/$name-$version"
    echo "$stamp" >"$cache/$name-$version.stamp"
  fi
  if [[ $(readlink "$bin/$name" || true) != "$name-$version" ]]; then ln -sfn "$name-$version" "$bin/$name"; fi
}

# tool NAME VERSION FOLDER_OF_TOOLS PACKAGE LDFLAGS
tool() {
  build "$1" "$2" "$tools/$3" "$4" "$5" "$tools/$3/go.mod" "$tools/$3/go.sum"
}

# The release in a tools module: the one place where versions are written.
release() {
  sed -nE "s|^(require )?[[:space:]]*$2 v([0-9.]+).*|\2|p" "$tools/$1/go.mod" | head -n1
}

default_tools() {
  local kubernetes talos etcd helm
  etcd=$(release etcd go.etcd.io/etcd/server/v3)
  kubernetes=$(release kubernetes k8s.io/kubernetes)
  talos=$(release $default_talosctl github.com/siderolabs/talos)
  helm=$(release helm helm.sh/helm/v4)
  tool etcd "$etcd" etcd go.etcd.io/etcd/server/v3 ""
  tool etcdutl "$etcd" etcd go.etcd.io/etcd/etcdutl/v3 ""
  local stamp="-X k8s.io/component-base/version.gitVersion=v$kubernetes"
  tool kube-apiserver "$kubernetes" kubernetes k8s.io/kubernetes/cmd/kube-apiserver "$stamp"
  tool kube-controller-manager "$kubernetes" kubernetes k8s.io/kubernetes/cmd/kube-controller-manager "$stamp"
  stamp+=" -X k8s.io/client-go/pkg/version.gitVersion=v$kubernetes"
  tool kubectl "$kubernetes" kubernetes k8s.io/kubernetes/cmd/kubectl "$stamp"
  tool talosctl "$talos" $default_talosctl github.com/siderolabs/talos/cmd/talosctl "-X $talos_versions.VersionTag=v$talos"
  tool helm "$helm" helm helm.sh/helm/v4/cmd/helm "-X helm.sh/helm/v4/internal/version.version=v$helm"
}

lab() {
  local sources
  # The folder of the tools has modules of its own.
  mapfile -t sources < <(find tests/lab -path $tools -prune -o \
    \( -name '*.go' ! -name '*_test.go' -o -name 'go.???' \) -print | LC_ALL=C sort)
  if ((${#sources[@]})); then
    build lab 1 tests/lab . "" "${sources[@]}"
    for program in outside guests remote; do build $program 1 tests/lab ./programs/$program "" "${sources[@]}"; done
  fi
}

# Where the internet can be reached, the disk image of Talos' makers takes the place of ours.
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

# Traefik's Go module lacks the pages of its dashboard, so it comes ready-made from conda-forge.
install_traefik() {
  local version=3.7.1 folder=$cache/traefik
  if [[ -x $bin/traefik-$version ]]; then return; fi
  scripts/unpack_conda_package.sh "traefik-$version-h1266ff2_0.conda" \
    3b807f754028a8c3df7e3f3abc88c441b33dc6d85601ec14faaca91b106a448a "$folder"
  strip -o "$folder/stripped" "$folder/bin/traefik"  # an emulated node unpacks each megabyte slowly
  ln -sfn "traefik-$version" "$bin/traefik"
  mv "$folder/stripped" "$bin/traefik-$version"
  rm -rf "$folder"
}

# What a real node consists of, and the disk image that it starts from.
real_tools() {
  local kubernetes talos containerd node=$cache/node
  scripts/install_packages.sh node
  kubernetes=$(release kubernetes k8s.io/kubernetes)
  talos=$(release node github.com/siderolabs/talos)
  containerd=$(release containerd github.com/containerd/containerd/v2)
  tool kubelet "$kubernetes" kubernetes k8s.io/kubernetes/cmd/kubelet "-X k8s.io/component-base/version.gitVersion=v$kubernetes"
  tool kube-scheduler "$kubernetes" kubernetes k8s.io/kubernetes/cmd/kube-scheduler "-X k8s.io/component-base/version.gitVersion=v$kubernetes"
  export GOFLAGS=-tags=tcell_minimal,grpcnotrace,no_btrfs,no_zfs,no_devmapper,no_aufs
  for program in machined init; do
    tool $program "$talos" node github.com/siderolabs/talos/internal/app/$program "-X $talos_versions.VersionTag=v$talos"
  done
  for program in containerd containerd-shim-runc-v2; do
    tool $program "$containerd" containerd github.com/containerd/containerd/v2/cmd/$program \
      "-X github.com/containerd/containerd/v2/version.Version=v$containerd"
  done
  unset GOFLAGS
  local stamp
  stamp=$(cat "$cache"/{machined,init}-"$talos".stamp "$cache"/containerd*-"$containerd".stamp tests/lab/tools/node/image/* | sha256sum)
  if [[ $(cat "$node/stamp" 2>/dev/null || true) != "$stamp" ]]; then
    echo "making a disk image of Talos $talos" >&2
    tests/lab/tools/node/image/make_image.sh "$bin" "$talos" "$node"
    take_published_disk "$talos" "$node"
    echo "$stamp" >"$node/stamp"
  fi
}

recording_tools() {
  local minor talos
  for minor in 1.11 1.12 1.13 1.14; do
    talos=$(release "talosctl-$minor" github.com/siderolabs/talos)
    build "talosctl-$minor" "$talos" "$tools/talosctl-$minor" github.com/siderolabs/talos/cmd/talosctl \
      "-X $talos_versions.VersionTag=v$talos" "$tools/talosctl-$minor/go.mod" "$tools/talosctl-$minor/go.sum"
  done
}

for what in "${@:-default}"; do
  if [[ $what == print ]]; then echo "$bin"; continue; fi
  need_go
  mkdir -p "$bin"
  exec {lock}>"$cache/lock-$what"  # two builds of the same would only be slower
  flock "$lock"
  case "$what" in
    default) default_tools; lab ;;
    real) real_tools; install_traefik ;;
    recording) recording_tools ;;
    *) echo "$0: unknown '$what'; known are default, real, recording and print" >&2; exit 1 ;;
  esac
  exec {lock}>&-
done

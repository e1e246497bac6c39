#!/usr/bin/env bash
# Makes what tbx.exe is built with on Debian 12: the compilers, the libraries of libraries.tsv, a toolchain file for CMake.
# Everything lies in a cache folder outside the tree. The script prints nothing if the cache is complete.
# usage: scripts/windows/libraries.sh x64|arm64…     makes it
#        scripts/windows/libraries.sh print x64      only says where it is: toolchain.cmake, lib, include, licences
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cache=${TBX_WINDOWS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/tbx-windows}
files=$cache/files
tables=("$here/libraries.tsv" "$here/test_libraries.tsv")

fail() { echo "scripts/windows/libraries.sh: $*" >&2; exit 1; }

# The folder's name is a hash of the sources and of the build recipe, so a change of either gives a new folder.
folder_of() {
  local made_of
  made_of=$({ cat "${tables[@]}" "$here/toolchain.cmake" "$here/libraries/CMakeLists.txt"; declare -f make_for write_tools; } |
    sha256sum | cut -c1-12)
  echo "$cache/$made_of/$1"
}
rows() { cat "${tables[@]}" | grep -v '^#'; }

# Runs apt-get for Debian's packages and sources, without touching this machine's package lists.
apt() {
  local apt=$cache/apt
  if [[ ! -e $apt/apt.conf ]]; then
    mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial"
    local mirror
    # shellcheck disable=SC2016  # $(SITE) is apt's
    mirror=$(apt-get indextargets --format '$(SITE)' 2>/dev/null | sort -u | sed -n '/\/debian\/*$/{p;q}')
    [[ $mirror ]] || fail "apt names no mirror of Debian"
    local signed='[signed-by=/usr/share/keyrings/debian-archive-keyring.gpg]'
    printf '%s\n' "deb $signed $mirror bookworm main" "deb-src $signed $mirror bookworm main" \
      "deb $signed $mirror bookworm-backports main" >"$apt/sources.list"
    printf '%s\n' "Dir::Etc::sourcelist \"$apt/sources.list\";" 'Dir::Etc::sourceparts "-";' "Dir::State::lists \"$apt/lists\";" \
      "Dir::Cache \"$apt/cache\";" >"$apt/apt.conf"
    APT_CONFIG=$apt/apt.conf apt-get -qq update || { rm "$apt/apt.conf"; fail "Debian's lists of packages do not come"; }
  fi
  APT_CONFIG=$apt/apt.conf apt-get -qq "$@"
}

# fetch NAME VERSION FILE SHA256
fetch() {
  local name=$1 version=$2 file=$3 sum=$4
  if [[ -e $files/$file ]]; then return; fi
  echo "fetching $name $version" >&2
  local scratch
  scratch=$(mktemp -d "$cache/fetch.XXXXXX")
  (
    cd "$scratch"
    case $file in
      *.whl) python3 -m venv pip && pip/bin/pip download --quiet --no-deps --only-binary=:all: "ziglang==$version" ;;
      *.dsc) apt source --download-only "${file%%_*}" ;;
      *.deb) apt download "${file%%_*}" ;;
    esac
  ) >"$scratch/log" 2>&1 || { cat "$scratch/log" >&2; fail "$name $version can't be fetched"; }
  [[ -e $scratch/$file ]] || fail "of $name there is another release now than libraries.tsv names: $(ls "$scratch")"
  echo "$sum  $scratch/$file" | sha256sum --check --quiet || fail "$file is not the one that libraries.tsv means"
  if [[ $file == *.dsc ]]; then
    (cd "$scratch" && sed -n '/^Checksums-Sha256/,/^Files/s/^ \([0-9a-f]*\) [0-9]* /\1  /p' "$file" | sha256sum --check --quiet) ||
      fail "the sources of $name are damaged"
  fi
  find "$scratch" -maxdepth 1 -type f -name "${file%%_*}*" ! -name "$file" -exec mv -t "$files" {} +
  mv "$scratch/$file" "$files"
  rm -rf "$scratch"
}

# One zig compiles for both processors. zig builds its runtime at the first link, and caches it.
unpack_zig() {
  local file=$1 to=$2
  if [[ -x $to/ziglang/zig ]]; then return; fi
  rm -rf "$to.new"
  python3 -m zipfile -e "$files/$file" "$to.new"
  chmod +x "$to.new/ziglang/zig"
  mv "$to.new" "$to"
}

# Writes a wrapper script for each tool, because CMake and ccache need a command of one word.
write_tools() {
  local bin=$1 zig=$2 machine=$3 tool
  mkdir -p "$bin"
  local start="#!/bin/sh
export ZIG_GLOBAL_CACHE_DIR='$cache/zig-cache' ZIG_LOCAL_CACHE_DIR='$cache/zig-cache'"
  # CMake can identify the compiler without linking, which takes minutes the first time.
  for tool in cc c++; do echo "$start
case \$* in *CompilerId.c*) set -- -c \"\$@\" ;; esac
exec '$zig' $tool -target $machine-windows-gnu \"\$@\"" >"$bin/$tool"; done
  for tool in ar ranlib; do echo "$start
exec '$zig' $tool \"\$@\"" >"$bin/$tool"; done
  # CMake's last two arguments are the object and the source. The earlier ones are for another resource compiler.
  echo "$start
shift \$((\$# - 2))
exec '$zig' rc /:output-format coff /:target $machine /fo \"\$1\" \"\$2\"" >"$bin/rc"
  chmod +x "$bin"/*
}

# zig builds its runtime at the first link, which takes three minutes on one core. Start that now, in parallel with the
# other builds. A link that starts meanwhile waits for the runtime.
begin_runtime() {
  echo 'int main() {}' >"$1/empty.cpp"
  "$1/bin/c++" -O2 -static -s "$1/empty.cpp" -o "$1/empty.exe" </dev/null >/dev/null 2>&1 {lock}>&- &
}

unpack_source() {
  local name=$1 file=$2 to=$3
  dpkg-source --no-check -x "$files/$file" "$to/$name" >/dev/null 2>&1 || fail "the sources of $name can't be unpacked"
}

make_for() {
  local processor=$1 machine=$2 cmake_name=$3 to name version file
  to=$(folder_of "$processor")
  if [[ -e $to/toolchain.cmake ]]; then return; fi
  echo "making the libraries for Windows $processor" >&2
  rm -rf "$to"
  mkdir -p "$to/licences" "$to/include"
  local sources
  sources=$(mktemp -d "$cache/sources.XXXXXX")
  while IFS=$'\t' read -r name version _ file _; do
    case $file in
      *.whl)
        unpack_zig "$file" "$cache/zig-$version"
        write_tools "$to/bin" "$cache/zig-$version/ziglang/zig" "$machine"
        begin_runtime "$to"
        (cd "$cache/zig-$version/ziglang" && cat LICENSE lib/libcxx/LICENSE.TXT lib/libc/mingw/COPYING) >"$to/licences/$name.txt" ;;
      *.dsc)
        unpack_source "$name" "$file" "$sources"
        cp "$sources/$name/debian/copyright" "$to/licences/$name.txt" ;;
      *.deb)
        dpkg -x "$files/$file" "$sources/$name"
        cp -r "$sources/$name/usr/include/." "$to/include"
        if [[ -d $sources/$name/usr/share/cmake ]]; then mkdir -p "$to/share" && cp -r "$sources/$name/usr/share/cmake" "$to/share"; fi
        cp "$sources/$name"/usr/share/doc/*/copyright "$to/licences/$name.txt" ;;
    esac
  done < <(rows)
  echo '#include <windows.h>' >"$to/include/Windows.h"  # as Boost spells it
  sed "s/@PROCESSOR@/$cmake_name/" "$here/toolchain.cmake" >"$to/toolchain.new"
  {
    cmake -S "$here/libraries" -B "$sources/build" -G Ninja --toolchain "$to/toolchain.new" -DCMAKE_BUILD_TYPE=Release \
      "-DSOURCES=$sources" "-DCMAKE_INSTALL_PREFIX=$to" && cmake --build "$sources/build" && cmake --install "$sources/build"
  } >"$to/log.txt" 2>&1 || { tail -n 40 "$to/log.txt" >&2; fail "the libraries can't be built: all of it is in $to/log.txt"; }
  rm -rf "$sources"
  mv "$to/toolchain.new" "$to/toolchain.cmake"
}

if [[ ${1:-} == print ]]; then folder_of "${2:?x64 or arm64}"; exit; fi
[[ $(uname -m) == x86_64 ]] || fail "the compiler that libraries.tsv names runs on x86-64 only"
mkdir -p "$files"
exec {lock}>"$cache/lock"  # two runs at once would only be slower
flock "$lock"
while IFS=$'\t' read -r name version _ file sum; do fetch "$name" "$version" "$file" "$sum"; done < <(rows)
for processor in "${@:?x64 or arm64}"; do
  case $processor in
    x64) make_for x64 x86_64 AMD64 ;;
    arm64) make_for arm64 aarch64 ARM64 ;;
    *) fail "unknown processor '$processor': x64 or arm64" ;;
  esac
done

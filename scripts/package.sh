#!/usr/bin/env bash
# Makes the packages of a release in build/packages, from programs that were built before: packaging/README.md lists them.
# The same commit gives the same bytes.
# usage: scripts/package.sh OWNER/NAME     the repository on GitHub that will have the release
set -euo pipefail
cd "$(dirname "$0")/.."
repository=$1
release=build/release                         # this folder has the program for Linux
windows=build/windows                         # with -x64 or -arm64 appended, this folder has a tbx.exe
windows_libraries=scripts/windows/libraries   # the .tsv lists the linked libraries, the .sh finds their licences

fail() { echo "$0: $*" >&2; exit 1; }

[[ $repository =~ ^[^/]+/[^/]+$ ]] || fail "'$repository' is no repository on GitHub: make package REPOSITORY=owner/name"
for program in $release/tbx $windows-{x64,arm64}/tbx.exe; do
  [[ -e $program ]] || fail "$program is missing: make package builds it"
done
windows_licences=$($windows_libraries.sh print x64)/licences
[[ -d $windows_licences ]] || fail "$windows_licences is missing: make package fetches the libraries"
command -v dpkg-shlibdeps >/dev/null || fail "packages can be made on Debian and its relatives only"
version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' $release/CMakeCache.txt)
if [[ ! ${SOURCE_DATE_EPOCH:-} ]]; then
  SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) || fail "without git, SOURCE_DATE_EPOCH has to say how old the sources are"
fi
export SOURCE_DATE_EPOCH TZ=UTC LC_ALL=C
umask 022

work=$(mktemp -d build/packages.XXXXXX)
trap 'rm -rf "$work"' EXIT
packages=$work/packages
mkdir "$packages" "$work/libraries"

# fill TEMPLATE [NAME=VALUE…]: prints the template, with the values in place of @NAME@.
fill() {
  local pair script=
  for pair in "VERSION=$version" "REPOSITORY=$repository" "OWNER=${repository%/*}" "${@:2}"; do
    script+="s|@${pair%%=*}@|${pair#*=}|g;"
  done
  sed "$script" "packaging/$1"
}

# licences TABLE FOLDER: prints the licences of the libraries in the table, from FOLDER/NAME.txt.
licences() {
  local name version licence line
  line=$(printf '=%.0s' {1..100})
  echo "These libraries are part of tbx. Their licences follow, as their packages state them."
  while IFS=$'\t' read -r name version licence _; do
    printf '\n\n%s\n%s %s: %s\n%s\n\n' "$line" "$name" "$version" "$licence" "$line"
    cat "$2/$name.txt" || return
  done < <(grep -v '^#' "$1")
}

# set_age FOLDER: gives all files in the folder the time of the commit.
set_age() { find "$1" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +; }

make_linux_packages() {
  local processor name size depends root=$work/deb
  processor=$(dpkg --print-architecture)
  name=tbx-$version-linux-${processor/amd64/x64}
  packaging/linux_libraries.sh "$work/linux"
  cp "$work/linux/libraries.tsv" "$work/libraries/linux.tsv"
  rm -f $release/install_manifest.txt  # root owns this file after sudo make install
  cmake --install $release --strip --prefix "$work/$name" >/dev/null
  licences "$work/linux/libraries.tsv" "$work/linux/licences" >"$work/$name/share/doc/tbx-hyperv/THIRD-PARTY-LICENSES.txt"
  set_age "$work/$name"
  tar --create --sort=name --owner=0 --group=0 --numeric-owner -C "$work" "$name" | gzip -9n >"$packages/$name.tar.gz"

  mkdir -p "$root/DEBIAN" "$work/debian"
  mv "$work/$name" "$root/usr"
  mv "$root/usr/share/zsh/site-functions" "$root/usr/share/zsh/vendor-completions"  # where Debian's zsh looks
  printf 'Source: tbx-hyperv\n\nPackage: tbx-hyperv\nArchitecture: any\n' >"$work/debian/control"  # dpkg-shlibdeps wants one
  depends=$(cd "$work" && dpkg-shlibdeps -O deb/usr/bin/tbx)
  size=$(du --apparent-size -sk "$root/usr" | cut -f1)
  fill debian_control "PROCESSOR=$processor" "SIZE=$size" "DEPENDS=${depends#*=}" >"$root/DEBIAN/control"
  (cd "$root" && find usr -type f | sort | xargs md5sum >DEBIAN/md5sums)
  set_age "$root"
  dpkg-deb --root-owner-group -Zxz --build "$root" "$packages/tbx-hyperv_${version}_$processor.deb" >/dev/null
}

make_windows_package() {
  local processor=$1 folder=$work/windows-$1
  mkdir "$folder"
  cp LICENSE "$folder/LICENSE.txt"
  cp schemas/cluster.schema.json "$folder"
  $release/tbx completion powershell >"$folder/completion.ps1"
  fill start-here.txt "PROCESSOR=$processor" >"$folder/START-HERE.txt"
  licences $windows_libraries.tsv "$windows_licences" >"$folder/THIRD-PARTY-LICENSES.txt"
  sed -i 's/\r*$/\r/' "$folder"/*
  install -m 755 "$windows-$processor/tbx.exe" "$folder"
  set_age "$folder"
  (cd "$folder" && zip -9 -q -X "../packages/tbx-$version-windows-$processor.zip" -- *)
}

make_manifests() {
  local x64 arm64 part
  x64=$(sha256sum <"$packages/tbx-$version-windows-x64.zip")
  arm64=$(sha256sum <"$packages/tbx-$version-windows-arm64.zip")
  local sums=("X64_SHA256=${x64%% *}" "ARM64_SHA256=${arm64%% *}")
  mkdir "$packages"/{winget,scoop}
  for part in '' .installer .locale.en-US; do
    fill "winget/tbx-hyperv$part.yaml" "${sums[@]}" >"$packages/winget/${repository%/*}.tbx-hyperv$part.yaml"
  done
  fill scoop/tbx-hyperv.json "${sums[@]}" >"$packages/scoop/tbx-hyperv.json"
}

make_linux_packages
make_windows_package x64
make_windows_package arm64
make_manifests
cp $windows_libraries.tsv "$work/libraries/windows.tsv"
python3 packaging/parts.py "$packages" "$work/libraries" "$version" "https://github.com/$repository" \
  "$(date --date="@$SOURCE_DATE_EPOCH" +%FT%TZ)"
(cd "$packages" && sha256sum -- *.* >SHA256SUMS)
rm -rf build/packages
mv "$packages" build/packages
echo "in build/packages:"
(cd build/packages && wc -c -- *.* SHA256SUMS */* | head -n -1)
if [[ $repository == OWNER/* ]]; then
  echo "The manifests name no real repository: make package REPOSITORY=owner/name writes one into them."
fi

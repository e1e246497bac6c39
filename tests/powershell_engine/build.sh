#!/usr/bin/env bash
# Makes the PowerShell engine in which the tests run tbx's scripts: build/dependencies/powershell_engine/posh. It is made from
# PowerShell for Linux, which contains .NET and a C# compiler: an installed one of the right release, or a package of 67 MB
# that is downloaded once. Says nothing when the engine is there, or when TBX_POWERSHELL names another one.
# usage: tests/powershell_engine/build.sh
set -euo pipefail
cd "$(dirname "$0")"
if [[ ${TBX_POWERSHELL:-} ]]; then exit 0; fi

version=7.6.6
package=powershell-$version-hfc2019e_0.conda
package_sum=16d4f1c76bfb085a4671962883d5e0758d6e7bc89dfe5aeac6ca3d7382d1c763
root=$(realpath ../..)
engine=$root/build/dependencies/powershell_engine

fail() {
  echo "$0: $*" >&2
  exit 1
}

made_of=$(find . -name '*.cs' -o -name '*.ps1' -o -name '*.key' -o -name build.sh | LC_ALL=C sort | xargs sha256sum | sha256sum)
is_there() { [[ -x $engine/posh && $(cat "$engine/made_of" 2>/dev/null || true) == "$made_of" ]]; }
if is_there; then exit 0; fi
[[ $(uname -sm) == "Linux x86_64" ]] || fail "the PowerShell engine of the tests runs on Linux x86-64 only"

mkdir -p "$(dirname "$engine")"
exec {lock}>"$engine.lock"  # a second build at the same time would only be slower
flock "$lock"
if is_there; then exit 0; fi
scratch=$(mktemp -d "$engine.new.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
new=$scratch/posh

# The folder of an installed PowerShell that has all parts, or nothing.
installed() {
  local program folder
  program=$(command -v pwsh) || return 0
  folder=$(dirname "$(realpath "$program")")
  if [[ -d $folder/ref && -e $folder/Microsoft.CodeAnalysis.CSharp.dll && $("$program" --version) == "PowerShell $version" ]]; then
    echo "$folder"
  fi
}

fetch() {
  "$root/scripts/unpack_conda_package.sh" "$package" "$package_sum" "$scratch/package" ||
    fail "the tests of tbx's scripts need PowerShell $version: let it be downloaded, or install it"
  mv "$scratch/package/powershell" "$new"
}

compile() {
  # The compiler runs without culture data, which is another package, and stays out of the user's home folder.
  export DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 POWERSHELL_TELEMETRY_OPTOUT=1 DOTNET_EnableDiagnostics=0
  HOME=$scratch "$new/pwsh" -NoProfile -NonInteractive -File build.ps1
  # The program that starts .NET contains the name of what to start.
  LC_ALL=C sed 's/pwsh\.dll/posh.dll/' "$new/pwsh" >"$new/posh"
  chmod 755 "$new/posh"
}

# Keeps only .NET (its private assemblies, and those with a namesake in ref/) and the assemblies that the engine refers to.
remove_the_rest() {
  local file name
  for file in "$new"/*.dll; do
    name=$(basename "$file" .dll)
    case $name in
      posh | System.Management.Automation | System.Private.* | System.Security.Cryptography.Pkcs) ;;
      Microsoft.ApplicationInsights | Microsoft.Management.Infrastructure | Newtonsoft.Json) ;;
      *) if [[ ! -e $new/ref/$name.dll ]]; then rm "$file"; fi ;;
    esac
  done
  (cd "$new" && rm -rf ref Modules Schemas assets en-US createdump pwsh pwsh.* libclrgc* libmscor* libcoreclrtrace*)
}

folder=$(installed)
if [[ $folder ]]; then cp -rL "$folder" "$new"; else fetch; fi
echo "building the PowerShell engine of the tests" >&2
compile
remove_the_rest
"$new/posh" -NoProfile -File modules.ps1 "$new/Modules"
echo "$made_of" >"$new/made_of"
# Two renames replace the old engine, so that nobody sees half of a folder.
if [[ -e $engine ]]; then mv "$engine" "$scratch/old"; fi
mv "$new" "$engine"

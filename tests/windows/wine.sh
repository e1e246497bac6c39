#!/usr/bin/env bash
# Runs a program for Windows under wine, without a window and in UTF-8.
# usage: tests/windows/wine.sh PROGRAM [ARGUMENT …]
#   TBX_WINE_FOLDER    the working folder
#   TBX_WINE_ENGINE    a PowerShell engine for Linux; powershell.cpp reaches it at the port in TBX_BRIDGE
#   TBX_WINE_INTERRUPT a text; the program gets a Ctrl-C as soon as it has written this text to stderr
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
wine=$(command -v wine64 || echo /usr/lib/wine/wine64)
server=$(command -v wineserver64 || echo /usr/lib/wine/wineserver64)
if [[ ! -x $wine ]]; then
  echo "wine is missing: scripts/install_packages.sh windows-test" >&2
  exit 127
fi
export WINEPREFIX=${TBX_WINE_PREFIX:-${XDG_CACHE_HOME:-$HOME/.cache}/tbx-windows/wine} WINEDEBUG=-all LC_ALL=C.UTF-8
unset DISPLAY WAYLAND_DISPLAY
mkdir -p "$WINEPREFIX"

# The wine server owns all sockets, so it has to run in the same loopback-only network namespace as this program.
network=$(readlink /proc/self/ns/net)
if [[ $(cat "$WINEPREFIX/network" 2>/dev/null || true) != "$network" ]]; then
  "$server" -k || true
  "$server" -w
  echo "$network" >"$WINEPREFIX/network"
fi
if [[ ! -e $WINEPREFIX/system.reg ]]; then "$wine" wineboot -i >/dev/null 2>&1; "$server" -w; fi
# Keep the server for 60 seconds. By default it ends 3 seconds after its last program, and a program that starts just
# then fails.
"$server" -p60 >/dev/null 2>&1 </dev/null || true

if [[ -n ${TBX_WINE_ENGINE:-} ]]; then
  coproc BRIDGE { exec python3 "$here/powershell_server.py" "$TBX_WINE_ENGINE"; }
  read -r TBX_BRIDGE <&"${BRIDGE[0]}"
  export TBX_BRIDGE
fi
cd "${TBX_WINE_FOLDER:-.}"
if [[ -n ${TBX_WINE_INTERRUPT:-} ]]; then
  errors=$(mktemp)
  trap 'cat "$errors" >&2; rm -f "$errors"' EXIT
  "$wine" "$@" 2>"$errors" &
  program=$!
  while kill -0 "$program" 2>/dev/null && ! grep -qF -- "$TBX_WINE_INTERRUPT" "$errors"; do sleep 0.05; done
  kill -INT "$program"
  wait "$program"
else
  "$wine" "$@"
fi

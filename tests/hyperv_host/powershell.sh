#!/usr/bin/env bash
# The powershell.exe of a stand-in host, whose state and drives lie in FOLDER. It adds what a real host adds: noise before the
# answers, CLIXML, and Windows' line ends.
# usage: powershell.sh ENGINE FOLDER watched|direct [ARGUMENT ...]     (watched: logs the command line and the requests)
engine=$1 folder=$2 mode=$3
shift 3
here=${0%/*}

# Whether the engine that the tests of one process share (tests/host/support/shared_engine_host.h) can take this call. It serves
# one resident PowerShell at a time, and none that needs an environment of its own or has to outlive its tbx.
may_share() {
  [[ -p $folder/clients && $1 == -NoLogo && ! -s $folder/environment && ! -f $folder/kill_after ]] &&
    exec 4>"$folder/clients.lock" && flock --nonblock 4
}

# The test reads this process' input and writes its output. At the end it writes the exit code into descriptor 3.
let_the_test_answer() {
  exec 3<> <(:)
  # In a subshell, because the test opens descriptor 1 of this process as soon as it reads the line.
  (echo "$$ ${USERNAME:-posh} ${COMPUTERNAME:-POSH-PC}" >"$folder/clients")
  read -r -t 1800 -u 3 code
  exit "${code:-1}"
}

if [[ $mode == watched ]]; then
  printf '%s\n' "$*" >>"$folder/command_lines.log"
  echo $$ >"$folder/process"
  if may_share "$@"; then let_the_test_answer; fi
fi

export POSH_MODULES=$here POSH_DRIVES=$folder/drives TBX_HOST_STATE=$folder/host.json
export POSH_NOISE=1 POSH_CLIXML=auto POSH_CRLF=1 DOTNET_EnableDiagnostics=0 TMPDIR=$folder/tmp
if [[ $mode == direct ]]; then exec "$engine" "$@"; fi

# shellcheck disable=SC1091  # a test writes this file
if [[ -f $folder/environment ]]; then . "$folder/environment"; fi
if [[ -f $folder/output.log ]]; then
  exec > >(exec tee -a "$folder/output.log")
  unset POSH_CLIXML
fi
exec 3<&0
exec "$engine" "$@" < <(exec "$here/watch.sh" "$folder" $PPID <&3 3<&- 2>/dev/null) 3<&-

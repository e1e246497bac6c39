<#
.SYNOPSIS
Tries on a real Hyper-V host what nobody has seen tbx do on one, and writes a report to send in.

.DESCRIPTION
Takes about ten minutes. It says what it is going to make, and asks once: two VMs of 2 GiB, tbx-try-cp-01 and
tbx-try-worker-01, and a folder beside Hyper-V's disks, tbx-try-on-windows. At the end, and after Ctrl-C, it deletes
them. What a run that was killed has left goes when the script runs again. Nothing else of yours is touched.

It wants tbx.exe beside it or in PATH, and talosctl, kubectl and helm. The report names neither you nor your computer.

What outlives a night only a second run can tell: see -Leave.

.PARAMETER Tbx
The program, where it lies neither beside this script nor in PATH.

.PARAMETER Switch
A switch with DHCP, where there is no Default Switch, as on a Windows Server.

.PARAMETER Report
The file to write. By default it lies beside this script, with the time in its name.

.PARAMETER Yes
Do not ask.

.PARAMETER Leave
Asks other questions, in two parts. In the evening it makes the two VMs with a switch of their own, tbx-tbx-try, and
leaves them running. Then restart Windows, or let it sleep, and join another Wi-Fi or a VPN if you have one.

.PARAMETER Again
The next morning: looks what has become of them, writes the report, and deletes them.

.EXAMPLE
powershell -ExecutionPolicy RemoteSigned -File try_on_windows.ps1

.EXAMPLE
powershell -ExecutionPolicy RemoteSigned -File try_on_windows.ps1 -Leave
#>
param([string]$Tbx, [string]$Switch = 'Default Switch', [string]$Report, [switch]$Yes, [switch]$Leave, [switch]$Again)

$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'

# The points to check, in the order in which they run. docs/windows.md lists them by the same names, and says what an
# unexpected result means. `part` names the runs that check a point: day (default), evening (-Leave), morning (-Again).
$points = @(
  @{ name = 'A whole cluster'; ask = 'Test-Cluster'; seconds = 1200
    expected = 'tbx apply makes it from nothing, and has nothing left to do afterwards'; part = 'day, evening' }
  @{ name = 'Ready disks'; ask = 'Test-ReadyDisks'; seconds = 20
    expected = "machines come up from copies of the disk image that Talos' makers publish" }
  @{ name = 'Second addresses between guests'; ask = 'Test-SecondAddress'; seconds = 90
    expected = 'the switch carries addresses that its DHCP did not give' }
  @{ name = 'The virtual address'; ask = 'Test-VirtualAddress'; seconds = 90
    expected = 'the worker finds the address of the Kubernetes API at the card of the control plane' }
  @{ name = 'Repeated shutdown requests'; ask = 'Test-Shutdown'; seconds = 240
    expected = 'Talos begins its shutdown anew with each, and the VM is Running until it is Off' }
  @{ name = '/dev/ptp0'; ask = 'Test-Clock'; seconds = 60; expected = "it is Hyper-V's clock" }
  @{ name = 'Rights of a Hyper-V Administrator'; ask = 'Test-Rights'; seconds = 60
    expected = "who is no administrator may make folders beside Hyper-V's disks, and shut guests down" }
  @{ name = 'Consoles'; ask = 'Test-Consoles'; seconds = 240
    expected = 'arrows and dots on the screen, plain ASCII in files, and the code page stays' }
  @{ name = 'Ctrl-C'; ask = 'Test-Interrupt'; seconds = 300
    expected = 'tbx lets finish what runs, and ends with exit code 130' }
  @{ name = 'The hosts file'; ask = 'Test-HostsFile'; seconds = 20
    expected = "in a copy, tbx's own lines are gone, and every other byte is left" }
  @{ name = 'Credentials'; ask = 'Test-Credentials'; seconds = 20
    expected = 'only you, administrators and Windows itself may read them' }
  @{ name = 'SmartScreen'; ask = 'Test-Download'; seconds = 60
    expected = 'a tbx.exe that a browser fetched runs from a console, although nobody signed it' }
  @{ name = 'A switch of its own'; ask = 'Test-OwnSwitch'; seconds = 120; part = 'evening'
    expected = 'this computer has an address there, and reaches the control plane at its own' }
  @{ name = 'The next morning'; ask = 'Test-Morning'; seconds = 300; part = 'morning'
    expected = 'the same switch, card and addresses are there, and the control plane answers before any tbx runs' }
  @{ name = 'A Default Switch that moved'; ask = 'Test-MovedSwitch'; seconds = 120; part = 'morning'
    expected = 'the nodes notice it, and ask for a new address' }
  @{ name = 'Taking it all back'; ask = 'Test-Destroy'; seconds = 420; part = 'day, morning'
    expected = 'tbx destroy leaves no VM and no disk' }
)
$part = if ($Leave) { 'evening' } elseif ($Again) { 'morning' } else { 'day' }
$points = @($points | Where-Object { ($_.part -split ', ') -contains $part -or ($part -eq 'day' -and -not $_.part) })

# ---- Helpers of the points. $run holds the shared state. A point that throws gets the verdict "could not be told".

function Get-Verdict([bool]$is_expected, [string]$seen) {
  return @{ verdict = $(if ($is_expected) { 'as expected' } else { 'different' }); seen = $seen }
}

# Runs a program in the script's folder, so paths need no quotes. If the point is stopped, the program stops, too.
function Invoke-Program([string]$program, [string]$words) {
  # PowerShell turns lines on stderr into errors.
  $ErrorActionPreference = 'Continue'
  $lines = @(& $program ($words -split ' ') 2>&1)
  $code = $LASTEXITCODE
  $out = @($lines | Where-Object { $_ -isnot [Management.Automation.ErrorRecord] }) -join "`n"
  $last = @($lines | ForEach-Object { "$_" } | Where-Object { $_.Trim() } | Select-Object -Last 12) -join "`n"
  return @{ code = $code; out = $out; told = "exit code $code`n$last" }
}

# Runs a program directly on this console, or on a new console if $style is set. The program does not inherit
# PSModulePath, because Windows PowerShell can't load modules from the folders that PowerShell 7 lists there.
function Start-OnConsole([string]$program, [string]$words, [string]$style) {
  $modules = $env:PSModulePath
  try {
    $env:PSModulePath = $null
    if ($style) {
      Start-Process -FilePath $program -ArgumentList $words -WorkingDirectory $run.folder -Wait -WindowStyle $style
    } else { Start-Process -FilePath $program -ArgumentList $words -WorkingDirectory $run.folder -Wait -NoNewWindow }
  } finally { $env:PSModulePath = $modules }
}

function Read-Text([string]$file) { return [IO.File]::ReadAllText("$($run.folder)\$file") }

# Returns the VMs of this script: those that lie in its folder.
function Get-TriedMachines {
  return @(Hyper-V\Get-VM | Where-Object { $_ -and ([string]$_.Path).StartsWith("$($run.folder)\") })
}

function Get-TriedMachine([string]$name) {
  $found = @(Get-TriedMachines | Where-Object { $_.Name -eq $name })
  if ($found.Count) { return $found[0] }
  throw "there is no VM $name"
}

# Reads the mark that tbx wrote into a VM's notes: the second address, the nodes' subnet and the MAC address.
function Get-Mark([string]$name) { return [string](Get-TriedMachine $name).Notes | ConvertFrom-Json }

function Get-TalosWords([string]$node, [string]$words) {
  return "--talosconfig _out\tbx-try\talosconfig -n $((Get-Mark $node).node_address) $words"
}

# Reads a file in a guest. The control plane forwards a request for the worker to the worker's second address.
function Read-GuestFile([string]$node, [string]$file) {
  $answer = Invoke-Program $run.talosctl (Get-TalosWords $node "read $file")
  if ($answer.code -ne 0) { throw "Talos on $node does not answer: $($answer.told)" }
  return $answer.out
}

# Returns the IDs of the accounts that have this right. Their names would depend on the language of Windows.
function Get-Permitted([string]$path, [int]$right) {
  $rules = (Get-Acl -LiteralPath $path).GetAccessRules($true, $true, [Security.Principal.SecurityIdentifier])
  $given = @($rules | Where-Object { "$($_.AccessControlType)" -eq 'Allow' -and [int]$_.FileSystemRights -band $right })
  return @($given | ForEach-Object { $_.IdentityReference.Value } | Select-Object -Unique)
}

# ---- The points.

function Test-Cluster {
  $made = Invoke-Program $run.tbx 'apply cluster.yaml --yes'
  if ($made.code -ne 0) { return Get-Verdict $false $made.told }
  $run.is_made = $true
  $again = Invoke-Program $run.tbx 'drift cluster.yaml'
  return Get-Verdict ($again.code -eq 0) $again.told
}

# The mark of a machine that was changed to the ISO names no image any more.
function Test-ReadyDisks {
  $image = [string](Get-Mark 'tbx-try-cp-01').image
  if ($image) { return Get-Verdict $true "its disk is a copy of $image" }
  return Get-Verdict $false 'it did not come up from the copy, and installed Talos from the ISO'
}

function Test-SecondAddress {
  $null = Read-GuestFile 'tbx-try-cp-01' '/proc/uptime'
  try { $null = Read-GuestFile 'tbx-try-worker-01' '/proc/uptime' } catch { return Get-Verdict $false "$_" }
  return Get-Verdict $true 'the control plane reaches the worker there'
}

# The virtual address is the second address of the nodes' subnet. The worker's load balancer for the API looks it up.
function Test-VirtualAddress {
  $mark = Get-Mark 'tbx-try-cp-01'
  $bytes = [string]$mark.node_subnet -split '[./]'
  $address = (@($bytes[0..2]) + ([int]$bytes[3] + 2)) -join '.'
  $neighbours = (Read-GuestFile 'tbx-try-worker-01' '/proc/net/arp') -split '\n'
  $row = @($neighbours | Where-Object { $_.StartsWith("$address ") }) -join '; '
  if (-not $row) { throw "the worker has not looked for $address yet" }
  return Get-Verdict ($row -match '\s0x2\s' -and $row -match [string]$mark.mac) $row
}

function Send-ShutdownRequest($machine) {
  $filter = "SystemName='" + ([string]$machine.Id).ToUpperInvariant() + "'"
  $guest = Get-CimInstance -Namespace 'root\virtualization\v2' -ClassName Msvm_ShutdownComponent -Filter $filter
  if ($null -eq $guest) { return 'nobody there' }
  $why = @{ Force = $true; Reason = 'try_on_windows' }
  return [string](Invoke-CimMethod -InputObject $guest -MethodName InitiateShutdown -Arguments $why).ReturnValue
}

# Follows Talos' log during the shutdown, because the log is gone afterwards.
function Test-Shutdown {
  $words = Get-TalosWords 'tbx-try-worker-01' 'dmesg --follow --tail'
  $log = Start-Process -FilePath $run.talosctl -ArgumentList $words -WorkingDirectory $run.folder -NoNewWindow `
    -RedirectStandardOutput "$($run.folder)\talos.log" -RedirectStandardError "$($run.folder)\talos.err" -PassThru
  Start-Sleep -Seconds 2
  $begin = Get-Date
  $answers = @(Send-ShutdownRequest (Get-TriedMachine 'tbx-try-worker-01'))
  $run.answer = $answers[0]
  $states = @()
  do {
    Start-Sleep -Milliseconds 500
    $machine = Get-TriedMachine 'tbx-try-worker-01'
    $seconds = [int]((Get-Date) - $begin).TotalSeconds
    $states += "$($machine.State) ($($machine.Status))"
    if ($answers.Count -eq 1 -and $seconds -ge 4) { $answers += Send-ShutdownRequest $machine }
  } until ([string]$machine.State -eq 'Off' -or $seconds -gt 200)
  Stop-Process -InputObject $log -Force -ErrorAction SilentlyContinue
  Start-Sleep -Seconds 1
  $begun = [regex]::Matches((Read-Text 'talos.log'), 'shutdown sequence: \d+ phase').Count
  $seen = "answers: $($answers -join ', '); shutdowns that Talos began: $begun; within $seconds s: "
  $seen += @($states | Select-Object -Unique) -join ', '
  if ($begun -eq 0 -or $answers.Count -eq 1) { throw $seen }
  return Get-Verdict ($begun -eq 2 -and $states[0] -like 'Running*') $seen
}

function Test-Clock {
  $name = (Read-GuestFile 'tbx-try-cp-01' '/sys/class/ptp/ptp0/clock_name').Trim()
  return Get-Verdict ($name -eq 'hyperv') "its name is $name"
}

# A run without administrator rights has already tried to make the folder and to shut a guest down. An administrator can
# only check whether Hyper-V Administrators, users or everybody may make folders there.
function Test-Rights {
  if (-not $run.is_administrator) {
    if (-not $run.is_made) { throw 'without an administrator tbx apply did not come so far' }
    $is_asked = '0', '4096' -contains $run.answer
    return Get-Verdict $is_asked "no administrator made the folder; the worker was asked with the answer $($run.answer)"
  }
  $may = @(Get-Permitted (Split-Path -Parent $run.folder) 4)
  $found = @($may | Where-Object { 'S-1-5-32-578', 'S-1-5-32-545', 'S-1-5-11', 'S-1-1-0' -contains $_ })
  return Get-Verdict $found.Count "folders may be made by $($may -join ', '); a run without an administrator tells more"
}

function Get-CodePage {
  Start-OnConsole $env:ComSpec '/d /c chcp > page.txt'
  return (Read-Text 'page.txt') -replace '\D', ''
}

# Reads the screen back, to see how the console shows arrows and dots.
function Test-Screen([string]$plan) {
  $before = Get-CodePage
  Start-OnConsole $run.tbx $plan
  $last = $run.screen.CursorPosition.Y
  $first = [Math]::Max(0, $last - 50)
  $area = New-Object Management.Automation.Host.Rectangle 0, $first, ($run.screen.BufferSize.Width - 1), $last
  $text = -join @($run.screen.GetBufferContents($area) | ForEach-Object { $_.Character })
  $signs = @([regex]::Matches($text, '[\u2010-\u2bff\ufffd]') | ForEach-Object { 'U+{0:X4}' -f [int][char]$_.Value })
  $after = Get-CodePage
  return @{ seen = "screen with $(@($signs | Select-Object -Unique) -join ' '), code page $before, then $after"
    is_right = $signs.Count -and $signs -notcontains 'U+FFFD' -and $before -eq $after }
}

# Checks one plan as each shell writes it into a file, and then on the screen.
function Test-Consoles {
  $plan = 'plan cluster.yaml --sim screen.json'
  $plain = (Invoke-Program $run.tbx $plan).out
  $found = @(@{ seen = 'pipe'; is_right = $plain -notmatch '[^\x00-\x7f]' })
  $in_powershell = "-NoProfile -Command & `$env:TBX_TRIED $plan > seen.txt"
  $shells = @{ $run.powershell = $in_powershell; 'pwsh.exe' = $in_powershell
    $env:ComSpec = "/d /s /c `"`"%TBX_TRIED%`" $plan > seen.txt`"" }
  foreach ($shell in $shells.Keys) {
    if (-not (Get-Command $shell -ErrorAction SilentlyContinue)) { continue }
    Start-OnConsole $shell $shells[$shell]
    $text = Read-Text 'seen.txt'
    $found += @{ seen = Split-Path -Leaf $shell; is_right = ($text -replace '\s', '') -eq ($plain -replace '\s', '') }
  }
  $screen = try { Test-Screen $plan } catch { "the screen can not be read: $_" }
  $found += @($screen | Where-Object { $_ -isnot [string] })
  $seen = @($found | ForEach-Object { "$($_.seen): $(if ($_.is_right) { 'right' } else { 'WRONG' })" }) -join '; '
  if ($screen -is [string]) { throw "$seen; $screen" }
  return Get-Verdict ($seen -cnotmatch 'WRONG') $seen
}

# Ctrl-C reaches all processes of a console, so tbx gets a minimized console of its own. The worker is off by now, and
# tbx starts it.
function Test-Interrupt {
  [IO.File]::WriteAllText("$($run.folder)\ctrl-c.ps1", @'
$ErrorActionPreference = 'Stop'
Add-Type -Namespace Try -Name Console -MemberDefinition '
  [DllImport("kernel32")] public static extern bool SetConsoleCtrlHandler(IntPtr handler, bool is_ignored);
  [DllImport("kernel32")] public static extern bool GenerateConsoleCtrlEvent(uint what, uint group);'
$tbx = Start-Process -FilePath $env:TBX_TRIED -ArgumentList 'apply cluster.yaml --yes' -NoNewWindow -PassThru `
  -RedirectStandardOutput ctrl-c.out -RedirectStandardError ctrl-c.err
$null = $tbx.Handle
Start-Sleep -Seconds 10
$null = [Try.Console]::SetConsoleCtrlHandler([IntPtr]::Zero, $true)
$null = [Try.Console]::GenerateConsoleCtrlEvent(0, 0)
if (-not $tbx.WaitForExit(200000)) { $tbx.Kill() }
Set-Content ctrl-c.code $tbx.ExitCode
'@)
  Start-OnConsole $run.powershell '-NoProfile -ExecutionPolicy RemoteSigned -File ctrl-c.ps1' 'Minimized'
  try { $code = Read-Text 'ctrl-c.code' } catch { throw 'nobody could press it, for which C# is needed' }
  if ([int]$code -eq 0) { throw 'tbx had nothing left to do when it was pressed' }
  $told = "exit code $code$(Read-Text 'ctrl-c.err')"
  return Get-Verdict ($told -match '^exit code 130\s' -and $told -notmatch 'without an answer') $told
}

function Test-HostsFile {
  if (-not $run.is_made) { throw 'tbx apply did not come so far' }
  $text = Read-Text 'hosts'
  return Get-Verdict ($text -ceq $run.hosts) "$($text.Length) characters, where $($run.hosts.Length) are right"
}

function Test-Credentials {
  $may = @(Get-Permitted "$($run.folder)\_out\tbx-try" 1)
  $right = 'S-1-5-18', 'S-1-5-32-544', [Security.Principal.WindowsIdentity]::GetCurrent().User.Value
  $wrong = @($may | Where-Object { $right -notcontains $_ })
  return Get-Verdict ($wrong.Count -eq 0) "$($may.Count) may read them; who should not: $($wrong -join ', ')"
}

function Test-Download {
  $mark = Get-Content -LiteralPath $run.tbx -Stream Zone.Identifier -ErrorAction SilentlyContinue
  if (-not ($mark -match 'ZoneId=[34]')) { throw 'no browser fetched this tbx.exe, or somebody unblocked it' }
  return Get-Verdict $true 'it runs'
}

# Returns this computer's network card on a switch. $switch is the switch's name or ID.
function Get-HostCard([string]$switch) {
  $ids = @(Hyper-V\Get-VMSwitch | Where-Object { $_ -and $switch -in $_.Name, "$($_.Id)" } | ForEach-Object { "$($_.Id)" })
  $of_host = @(Hyper-V\Get-VMNetworkAdapter -ManagementOS | Where-Object { $_ -and $ids -contains "$($_.SwitchId)" })
  $device_ids = @($of_host | ForEach-Object { "$($_.DeviceId)" })
  $cards = @(Get-NetAdapter -IncludeHidden | Where-Object { $_ -and $device_ids -contains "$($_.DeviceID)" })
  if (-not $cards.Count) { return @{ id = 'none'; addresses = @() } }
  $rows = @(Get-NetIPAddress -InterfaceIndex $cards[0].InterfaceIndex -AddressFamily IPv4 -ErrorAction SilentlyContinue)
  return @{ id = "$($cards[0].DeviceID)"; addresses = @($rows | Where-Object { $_ } | ForEach-Object { "$($_.IPAddress)" }) }
}

function Get-Cards {
  return @{ default = Get-HostCard $run.switch; own = Get-HostCard 'tbx-tbx-try' }
}

# Has talosctl dial the node address directly, and not the address from DHCP.
function Test-FromHost {
  $address = [string](Get-Mark 'tbx-try-cp-01').node_address
  $answer = Invoke-Program $run.talosctl "--talosconfig _out\tbx-try\talosconfig -e $address -n $address read /proc/uptime"
  return @{ is_there = $answer.code -eq 0; seen = "from here to ${address}: $(if ($answer.code) { $answer.told } else { 'it answers' })" }
}

function Test-OwnSwitch {
  if (-not $run.is_made) { throw 'tbx apply did not come so far' }
  $cards = Get-Cards
  [IO.File]::WriteAllText("$($run.folder)\evening.json", (ConvertTo-Json -InputObject $cards -Depth 5))
  if (-not @($cards.own.addresses | Where-Object { $_ -notlike '169.254.*' }).Count -and -not $run.is_administrator) {
    throw 'this computer has no address there, since you are no administrator'
  }
  $answer = Test-FromHost
  return Get-Verdict $answer.is_there "$($answer.seen); own addresses there: $($cards.own.addresses -join ', ')"
}

function Test-Morning {
  $before = Read-Text 'evening.json' | ConvertFrom-Json
  $now = Get-Cards
  $answer = Test-FromHost
  $is_same = $before.own.id -eq $now.own.id -and "$($before.own.addresses)" -eq "$($now.own.addresses)"
  $seen = foreach ($name in 'own', 'default') {
    "$name switch: card $(if ($before.$name.id -eq $now.$name.id) { 'as before' } else { 'made anew' }), " +
      "$($before.$name.addresses -join ', ') -> $($now.$name.addresses -join ', ')"
  }
  return Get-Verdict ($answer.is_there -and $is_same) "$($answer.seen); $($seen -join '; ')"
}

# If the link does not drop, Talos keeps its old lease, and the nodes can't reach the internet until an apply.
function Test-MovedSwitch {
  $before = Read-Text 'evening.json' | ConvertFrom-Json
  if ("$($before.default.addresses)" -eq "$((Get-Cards).default.addresses)") { throw 'it has not moved since the evening' }
  $log = Invoke-Program $run.talosctl (Get-TalosWords 'tbx-try-cp-01' 'dmesg')
  if ($log.code -ne 0) { throw $log.told }
  $lines = @($log.out -split '\n' | Where-Object { $_ -match 'link (is )?(down|up)|carrier|lease|new address' } | Select-Object -Last 12)
  $routes = Read-GuestFile 'tbx-try-cp-01' '/proc/net/route'
  $address = [Net.IPAddress]::Parse([string]$(@((Get-Cards).default.addresses)[0])).GetAddressBytes()
  [Array]::Reverse($address)
  $gateway = -join @($address | ForEach-Object { $_.ToString('X2') })
  return Get-Verdict ($routes -match $gateway) "way out through this computer's new address: $($routes -match $gateway)`n$($lines -join "`n")"
}

function Test-Destroy {
  $answer = Invoke-Program $run.tbx 'destroy cluster.yaml --yes'
  $disks = @(Get-ChildItem -LiteralPath $run.folder -Recurse -Filter '*.vhdx' | Where-Object { $_.FullName -notlike '*\boot_images\*' })
  $left = @(Get-TriedMachines).Count + $disks.Count
  return Get-Verdict ($answer.code -eq 0 -and $left -eq 0) "$($answer.told)`nleft: $left"
}

# ---- Setting up, running the points, reporting and cleaning up.

# Runs a point in a separate runspace, so that the script can abandon a point that hangs.
function Invoke-Point($point) {
  $begin = Get-Date
  # The new runspace starts from this one's initial state, if the PowerShell host exposes that state.
  try { $shell = [PowerShell]::Create([Runspace]::DefaultRunspace.InitialSessionState) } catch {
    $shell = [PowerShell]::Create()
  }
  $begun = "param(`$run)`n`$ErrorActionPreference = 'Stop'`nSet-Location -LiteralPath `$run.folder"
  $work = $shell.AddScript("$begun`n$($run.functions)`n$($point.ask)").AddArgument($run).BeginInvoke()
  $run.work = $work
  while (-not $work.IsCompleted -and ((Get-Date) - $begin).TotalSeconds -lt $point.seconds) {
    Start-Sleep -Milliseconds 100
  }
  $answer = @{ verdict = 'could not be told'; seen = "no answer within $($point.seconds) s" }
  if (-not $work.IsCompleted) { $null = $shell.BeginStop($null, $null) } else {
    try { $answer = @($shell.EndInvoke($work))[-1] } catch { $answer.seen = $_.Exception.GetBaseException().Message }
  }
  $point.verdict = $answer.verdict
  $point.seen = $answer.seen
  $point.took = [int]((Get-Date) - $begin).TotalSeconds
}

# Hides the names of the user, the computer and its other VMs, and all public addresses.
function Hide-Names([string]$text) {
  $text = $text.Replace($run.folder, '<folder>')
  foreach ($name in @($run.names | Where-Object { $_ } | Sort-Object Length -Descending)) {
    $text = $text -replace ('(?<![a-z0-9])' + [regex]::Escape($name) + '(?![a-z0-9])'), '<name>'
  }
  $text = $text -replace '[a-z]:\\Users\\[^\\\s]+', '<home>' -replace 'S-1-5-21-[\d-]+', '<account>'
  $private = '10|127|169\.254|192\.168|172\.(1[6-9]|2\d|3[01])'
  $text = $text -replace "\b(?!($private)\.)\d{1,3}(\.\d{1,3}){3}\b", '<address>'
  return $text -replace '\b(?!fe80)[0-9a-f]{1,4}(:[0-9a-f]{0,4}){3,7}\b', '<address>'
}

function Write-Report {
  $system = "Windows $([Environment]::OSVersion.Version), $env:PROCESSOR_ARCHITECTURE, $((Get-UICulture).Name)"
  $lines = @("What tbx did on a real Hyper-V host, $(Get-Date -Format 'yyyy-MM-dd')", ''
    "$($run.version); $system; PowerShell $($PSVersionTable.PSVersion); administrator: $($run.is_administrator)")
  foreach ($point in $points) {
    $verdict = if ($point.verdict) { "$($point.verdict), $($point.took) s" } else { 'not asked' }
    $lines += '', "$($point.name): $verdict", "  expected: $($point.expected)"
    if ($point.seen) { $lines += '  seen: ' + ((Hide-Names $point.seen) -replace '\r?\n', "`r`n        ") }
  }
  $calls = @(Get-Content -LiteralPath "$($run.folder)\tbx.log" -Tail 100 -ErrorAction SilentlyContinue)
  $lines += '', 'The last calls, and how long each took:' + @($calls | ForEach-Object { '  ' + (Hide-Names $_) })
  Set-Content -LiteralPath $Report -Value $lines -Encoding UTF8
}

function Stop-Script([string]$why) {
  Write-Host $why
  exit 1
}

# The tools that `tbx tools --install` downloaded have their release in their file names.
function Find-Tool([string]$named, [string]$tool) {
  $own = @(Get-ChildItem -Path "$env:LOCALAPPDATA\tbx\tools\$tool-*.exe" -ErrorAction SilentlyContinue)
  return Find-Program (@($named, $tool) + @($own | Select-Object -Last 1 -ExpandProperty FullName))
}

function Find-Program([string[]]$names) {
  $names = @($names | Where-Object { $_ })
  $found = @($names | ForEach-Object { Get-Command $_ -CommandType Application -ErrorAction SilentlyContinue })
  if ($found.Count) { return [string]$found[0].Path }
}

function Assert-Room([string]$disks) {
  $memory = (Get-CimInstance -ClassName Win32_OperatingSystem).FreePhysicalMemory / 1MB
  if ($memory -lt 5) { Stop-Script ('{0:n1} GB of memory are free, and 5 are needed: close something' -f $memory) }
  $drive = Get-CimInstance -ClassName Win32_LogicalDisk -Filter "DeviceID='$($disks.Substring(0, 2))'"
  $disk = $drive.FreeSpace / 1GB
  if ($disk -lt 12) { Stop-Script ('{0:n1} GB are free on the drive of {1}, and 12 are needed' -f $disk, $disks) }
}

function Assert-NamesAreFree([string]$folder, $machines) {
  $others = @($machines | Where-Object { $_.Name -like 'tbx-try-*' -and "$($_.Path)" -notlike "$folder\*" })
  if ($others.Count) { Stop-Script "the VM $($others[0].Name) was not made by this script: rename it" }
  if (-not (Test-Path -LiteralPath $folder) -or -not @(Get-ChildItem -LiteralPath $folder).Count) { return }
  $mark = Get-Content -LiteralPath "$folder\cluster.yaml" -TotalCount 1 -ErrorAction SilentlyContinue
  if ($mark -notlike '*try_on_windows.ps1*') { Stop-Script "$folder was not made by this script: rename it" }
  if (-not $Again) { Write-Host "An earlier run was cut off, or left this for -Again. What it left is deleted first.`n" }
}

# Checks all preconditions before anything is made, and returns the state of the run.
function Get-Run {
  $program = if ($Tbx) { Find-Program $Tbx } else { Find-Program "$PSScriptRoot\tbx.exe", 'tbx' }
  if (-not $program) { Stop-Script 'tbx.exe is neither beside this script nor in PATH: name it with -Tbx' }
  try { $version = [string](& $program --version) } catch {
    Stop-Script "Windows does not start it: $_`nSmart App Control refuses what nobody signed. Please report that."
  }
  $talosctl = Find-Tool $env:TBX_TALOSCTL 'talosctl'
  if (-not ($talosctl -and (Find-Tool $env:TBX_KUBECTL 'kubectl') -and (Find-Tool $env:TBX_HELM 'helm'))) {
    Stop-Script 'talosctl, kubectl or helm is missing: docs/windows.md says how tbx fetches them'
  }
  try {
    $machines = @(Hyper-V\Get-VM | Where-Object { $_ })
    $disks = ([string](Hyper-V\Get-VMHost).VirtualHardDiskPath).TrimEnd('\')
    $switches = @(Hyper-V\Get-VMSwitch | ForEach-Object { [string]$_.Name; [string]$_.Id })
  } catch { Stop-Script "Hyper-V does not answer: $_`nTurn it on, and start PowerShell as administrator." }
  $wanted = if ($Switch -eq 'Default Switch') { 'c08cb7b8-9b3c-408e-8e30-5e16a3aeb444' } else { $Switch }
  if ($switches -notcontains $wanted) { Stop-Script "there is no switch '$Switch': name one with DHCP, -Switch NAME" }
  $folder = "$disks\tbx-try-on-windows"
  Assert-NamesAreFree $folder $machines
  if ($Again -and -not (Test-Path -LiteralPath "$folder\evening.json")) {
    Stop-Script 'Nothing is there to be looked at again: begin with -Leave, and let it come to its end'
  }
  if (-not $Again) { Assert-Room $disks }
  $me = New-Object Security.Principal.WindowsPrincipal ([Security.Principal.WindowsIdentity]::GetCurrent())
  $own = Get-ChildItem Function: | Where-Object { $_.ScriptBlock.File -eq $PSCommandPath }
  return @{ tbx = $program; version = $version; talosctl = $talosctl; folder = $folder; is_made = [bool]$Again
    switch = $wanted
    screen = $Host.UI.RawUI
    powershell = "$env:SystemRoot\System32\WindowsPowerShell\v1.0\powershell.exe"
    is_administrator = $me.IsInRole([Security.Principal.SecurityIdentifier]'S-1-5-32-544')
    names = @($env:USERNAME, $env:COMPUTERNAME, $env:USERDOMAIN, $env:USERDNSDOMAIN, (Split-Path -Leaf $HOME)) +
      @($machines | ForEach-Object { $_.Name } | Where-Object { $_ -notlike 'tbx-try-*' })
    functions = @($own | ForEach-Object { "function $($_.Name) { $($_.Definition) }" }) -join "`n" }
}

# Removes the switch that -Leave made. Its address goes first, because Windows may keep the address of a removed card.
function Remove-OwnSwitch {
  $own = @(Hyper-V\Get-VMSwitch | Where-Object { $_ -and $_.Name -eq 'tbx-tbx-try' })
  if (-not $own.Count) { return }
  foreach ($address in @((Get-HostCard 'tbx-tbx-try').addresses)) {
    Remove-NetIPAddress -IPAddress $address -Confirm:$false -ErrorAction SilentlyContinue
  }
  Hyper-V\Remove-VMSwitch -VMSwitch $own[0] -Force
}

# Removes the VMs in this script's folder, then the folder, however far tbx got. Retries, because a PowerShell that tbx
# left running may still make a VM, and a disk may stay locked for some seconds.
function Remove-All {
  for ($left = 20; $left; $left--) {
    try {
      foreach ($machine in @(Get-TriedMachines)) {
        if ([string]$machine.State -ne 'Off') { Hyper-V\Stop-VM -VM $machine -TurnOff -Force }
        Hyper-V\Remove-VM -VM $machine -Force
      }
      Remove-OwnSwitch
      if (-not (Test-Path -LiteralPath $run.folder)) { return }
      Remove-Item -LiteralPath $run.folder -Recurse -Force
    } catch { Start-Sleep -Seconds 1 }
  }
}

function New-Spec {
  try { $null = New-Item -ItemType Directory -Path $run.folder } catch {
    Stop-Script "$_`nPlease report that: it is an answer, too. Then run this script as administrator."
  }
  $path, $name = $run.folder, $Switch | ForEach-Object { $_.Replace("'", "''") }
  $network = if ($Leave) { "`n  network: {ownSwitch: true}" }
  [IO.File]::WriteAllText("$($run.folder)\cluster.yaml", @"
# Made by try_on_windows.ps1, which deletes this folder.
apiVersion: tbx/v1
kind: Cluster
metadata: {name: tbx-try}
spec:
  hyperv: {path: '$path', switch: '$name'}$network
  controlPlane: {memory: 2Gi, disk: 10Gi}
  workers: {count: 1, memory: 2Gi, disk: 10Gi}
"@)
  # tbx edits this hosts file instead of the real one, and has to remove only its own lines.
  $run.hosts = "# Somebody's own line`r`n127.0.0.1 own.example`r`n"
  $ours = "# >>> tbx tbx-try`r`n127.0.0.1 old.example`r`n# <<< tbx tbx-try`r`n"
  [IO.File]::WriteAllText("$($run.folder)\hosts", $run.hosts + $ours)
}

function Invoke-Points {
  foreach ($point in $points) {
    Write-Host "$($point.name) ... " -NoNewline
    Invoke-Point $point
    Write-Host "$($point.verdict) ($($point.took) s)"
  }
}

# Says what the script is going to do: by default, with -Leave, or with -Again.
function Get-Announcement {
  $made = "  two VMs of 2 GiB  tbx-try-cp-01 and tbx-try-worker-01, on '$Switch'
  a folder          $($run.folder)
  a report          $Report"
  if ($Again) {
    return "This looks what has become of the VMs of yesterday, writes
$Report,
and then deletes the VMs, their folder and their switch.
"
  }
  if ($Leave) {
    return "This makes a small cluster with a switch of its own, and leaves it running until
you call this script with -Again. It takes about five minutes, fetches 1 GB, and
makes

$made
  a switch          tbx-tbx-try, with an address for this computer
"
  }
  return "This tries tbx on this computer, which takes about ten minutes, the first
question most of them. It fetches 1 GB, and makes

$made

At the end, and after Ctrl-C, the VMs and the folder are deleted. Nothing else
of yours is touched.
"
}

$run = Get-Run
if (-not $Report) { $Report = "$PSScriptRoot\tbx-report-$(Get-Date -Format 'yyyyMMdd-HHmm').txt" }
Write-Host (Get-Announcement)
if (-not $Yes -and (Read-Host 'Go on? (y/n)') -notlike 'y*') { Stop-Script 'Nothing was changed.' }
try { Set-Content -LiteralPath $Report -Value 'It is being written.' } catch {
  Stop-Script "$_`nName another file for the report with -Report."
}

$variables = @{ TBX_HOSTS_FILE = "$($run.folder)\hosts"; TBX_LOG = "$($run.folder)\tbx.log"; TBX_TRIED = $run.tbx }
$before = @{}
foreach ($name in $variables.Keys) { $before[$name] = [Environment]::GetEnvironmentVariable($name) }
try {
  if (-not $Again) {
    Remove-All
    New-Spec
  }
  foreach ($name in $variables.Keys) { [Environment]::SetEnvironmentVariable($name, $variables[$name]) }
  Invoke-Points
} finally {
  foreach ($name in $variables.Keys) { [Environment]::SetEnvironmentVariable($name, $before[$name]) }
  # After Ctrl-C, wait until tbx has finished its running steps.
  if ($run.work) { $null = $run.work.AsyncWaitHandle.WaitOne(60000) }
  # Without the notes of the evening there is nothing to compare with in the morning.
  $is_left = $Leave -and (Test-Path -LiteralPath "$($run.folder)\evening.json")
  if (-not $is_left) { Write-Host "`nTaking back what was made ..." }
  try { Write-Report } finally { if (-not $is_left) { Remove-All } }
  if ($is_left) {
    Write-Host "`nThe VMs are left running. Restart Windows, or let it sleep over night. Then run this script with -Again."
  } elseif (Test-Path -LiteralPath $run.folder) {
    Write-Host 'Not all could be deleted: run this again, as administrator.'
  }
  Write-Host "Read $Report,`nthen attach it to an issue in the repository that this script comes from."
}

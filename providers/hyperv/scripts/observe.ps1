# One look at the whole host: rights, switch, images, all VMs, the disks in our folders. Changes nothing there.

function Get-TbxServiceState {
  $service = Get-CimInstance -ClassName Win32_Service -Filter "Name='vmms'"
  if ($null -eq $service) { return 'Absent' }
  return [string]$service.State
}

# Hyper-V's service runs without it, too, and starts no VM then.
function Get-TbxIsHypervisorThere {
  return [bool](Get-CimInstance -ClassName Win32_ComputerSystem).HypervisorPresent
}

# The address of one of the host's cards, without those that the card gives itself.
function Get-TbxHostAddress($cards) {
  foreach ($card in $cards) {
    foreach ($address in @(Get-NetIPAddress -InterfaceIndex $card.InterfaceIndex -AddressFamily IPv4 -ErrorAction SilentlyContinue)) {
      if ($null -eq $address -or ([string]$address.IPAddress).StartsWith('169.254.')) { continue }
      return @{ address = [string]$address.IPAddress; prefix = [int]$address.PrefixLength }
    }
  }
  return @{ address = ''; prefix = 0 }
}

function Get-TbxSwitchRow {
  $switch = Get-TbxSwitch
  if ($null -eq $switch) { return @{ present = $false } }
  $row = Get-TbxHostAddress @(Get-TbxHostCards $switch)
  $row.present = $true
  return $row
}

# Nothing in it where the cluster has no switch of its own.
function Get-TbxOwnSwitchRow {
  $switch = Get-TbxOwnSwitch
  if ($null -eq $switch) { return @{} }
  $cards = @(Get-TbxHostCards $switch)
  $row = Get-TbxHostAddress $cards
  $row.name = [string]$switch.Name
  $row.notes = [string]$switch.Notes
  $row.card = @($cards | ForEach-Object { [string]$_.Name }) -join ''
  return $row
}

function Get-TbxNeighbours {
  $rows = @()
  foreach ($row in @(Get-NetNeighbor -AddressFamily IPv4 -ErrorAction SilentlyContinue)) {
    if ($null -eq $row -or @('Unreachable', 'Incomplete') -contains ([string]$row.State)) { continue }
    $rows += @{ address = [string]$row.IPAddress; mac = [string]$row.LinkLayerAddress; state = [string]$row.State }
  }
  return $rows
}

function Get-TbxGroups($items) {
  $groups = @{}
  foreach ($item in @($items)) {
    if ($null -eq $item) { continue }
    $key = ([string]$item.VMId).ToLowerInvariant()
    if (-not $groups.ContainsKey($key)) { $groups[$key] = @() }
    $groups[$key] += $item
  }
  return $groups
}

# Cards or drives, by VM. All VMs are asked at once; where one can't be read, each by itself, to tell whose the trouble is. Of ours
# all has to be known, or the look fails: what can't be read of somebody else's is told in his row.
function Get-TbxParts($machines, $read, $troubles) {
  try { return Get-TbxGroups @(& $read $machines) } catch { $parts = @() }
  foreach ($machine in $machines) {
    try { $parts += @(& $read $machine) } catch {
      $text = 'the VM ' + [string]$machine.Name + ' can not be read: ' + [string]$_.Exception.Message
      $known_as = New-Object Management.Automation.ErrorRecord (New-Object Exception $text, $_.Exception), $_.FullyQualifiedErrorId, $_.CategoryInfo.Category, $null
      if (Test-TbxMarkIsOurs (Get-TbxMarkOf $machine)) { throw $known_as }
      $troubles[([string]$machine.Id).ToLowerInvariant()] = $text
    }
  }
  return Get-TbxGroups $parts
}

# The mark of a VM that was made only half lies in its folder. One of another name is somebody else's, wherever it lies.
function Get-TbxMarkOf($machine) {
  if ($machine.Notes) { return [string]$machine.Notes }
  $path = [string]$machine.Path
  if (-not $path) { return '' }
  $text = Read-TbxText (Get-TbxMarkFile $path)
  if (-not $text) { $text = Read-TbxText (Get-TbxMarkFile (Split-Path -Parent $path)) }
  if (-not $text) { return '' }
  try { $mark = $text | ConvertFrom-Json } catch { return '' }
  if (([string]$mark.node) -ne ([string]$machine.Name)) { return '' }
  return $text
}

# Whether the look is about the cluster in this mark. A request without a cluster (`tbx list`) is about all clusters.
function Test-TbxIsAskedFor($text) {
  if ($request.cluster) { return Test-TbxMarkIsOurs $text }
  if (-not $text) { return $false }
  try { return [bool]($text | ConvertFrom-Json).cluster } catch { return $false }
}

# Behind a checkpoint of a VM that the look is for; those of others may be many, and slow to open.
function Get-TbxBaseDiskOfOurs($machine, $path) {
  try {
    if ((Test-TbxIsAskedFor ([string]$machine.Notes)) -or (Test-TbxIsBelowCluster $path)) { return Get-TbxBaseDisk $path }
  } catch { return $path }
  return $path
}

# As the file names it, where it is the one that the file means: the Default Switch has a name of its own in some languages.
function Get-TbxSwitchName($card, $switch) {
  if ($null -ne $switch -and ([string]$card.SwitchId) -eq ([string]$switch.Id)) { return [string]$request.switchName }
  return [string]$card.SwitchName
}

# Of ours alone: those of other VMs are no business of tbx's, and may be of a generation without such firmware.
function Get-TbxUnfitSettings($machine) {
  $unfit = @()
  if (([string](Hyper-V\Get-VMFirmware -VM $machine).SecureBoot) -ne 'Off') { $unfit += 'secure-boot' }
  if ($machine.DynamicMemoryEnabled) { $unfit += 'dynamic-memory' }
  # With this type Hyper-V takes no automatic checkpoints either, whatever AutomaticCheckpointsEnabled says.
  if (([string]$machine.CheckpointType) -ne 'Disabled') { $unfit += 'checkpoints' }
  return $unfit
}

function Get-TbxMachineRows {
  $switch = Get-TbxSwitch
  $all = @(Get-TbxMachines)
  if ($all.Count -eq 0) { return @() }
  $troubles = @{}
  $cards = Get-TbxParts $all { param($machines) Hyper-V\Get-VMNetworkAdapter -VM $machines } $troubles
  $drives = Get-TbxParts $all { param($machines) Get-TbxDrives $machines } $troubles
  $guids = Get-TbxBiosGuids
  $rows = @()
  foreach ($machine in $all) {
    $id = ([string]$machine.Id).ToLowerInvariant()
    $mark = [string](Get-TbxMarkOf $machine)
    $own_mac = Get-TbxOwnMac $mark
    $card = @(Select-TbxCard $cards[$id] $mark $own_mac)
    $row = @{ name = [string]$machine.Name; id = $id; guid = [string]$guids[$id]; state = [int]$machine.State
      cpus = [int]$machine.ProcessorCount; memory = [int64]$machine.MemoryStartup
      mark = $mark; isHalfMade = -not $machine.Notes; uptime = [double]$machine.Uptime.TotalSeconds; mac = ''; switch = ''; addresses = @(); reason = [string]$troubles[$id]
      disks = @(@($drives[$id]) | Where-Object { $_ } | ForEach-Object { Get-TbxBaseDiskOfOurs $machine ([string]$_.Path) }) }
    if ($machine.CreationTime) { $row.madeOn = $machine.CreationTime.ToString('yyyy-MM-dd', [Globalization.CultureInfo]::InvariantCulture) }
    if ($card.Count -gt 0) {
      $row.mac = [string]$card[0].MacAddress
      $row.switch = Get-TbxSwitchName $card[0] $switch
      $row.addresses = @(@($card[0].IPAddresses) | Where-Object { $_ } | ForEach-Object { [string]$_ })
    }
    $row.isOwnCardOutside = $null -ne $switch -and @($cards[$id] | Where-Object { $_ -and $own_mac -and ([string]$_.MacAddress) -eq $own_mac -and ([string]$_.SwitchId) -eq ([string]$switch.Id) }).Count -ne 0
    if (Test-TbxMarkIsOurs ([string]$machine.Notes)) {
      $row.unfit = @(Get-TbxUnfitSettings $machine)
      $row.imageCache = @(Get-TbxImageCacheDrives $machine | Select-Object -First 1 | ForEach-Object { [IO.Path]::GetFileNameWithoutExtension([string]$_.Path) }) -join ''
    }
    $rows += $row
  }
  return $rows
}

# Of ours, and long enough on to have an address. The host's own DHCP leaves a row that never ages. Any other may be that of a
# load balancer that the card serves, while the node's own is not there: so the host speaks to all once, whatever it knows.
function Test-TbxIsUnseen($row, $neighbours) {
  if ($row.state -ne 2 -or $row.uptime -lt 30 -or $row.addresses.Count -ne 0 -or -not (Test-TbxMarkIsOurs $row.mark)) { return $false }
  $own = @($neighbours | Where-Object { $_.mac.Replace('-', '') -eq $row.mac })
  return $own.Count -eq 0 -or ($null -eq $global:TbxGreeted -and @($own | Where-Object { $_.state -eq 'Permanent' }).Count -eq 0)
}

function Get-TbxAddress([uint32]$number) {
  $bytes = [BitConverter]::GetBytes($number)
  [Array]::Reverse($bytes)
  return [Net.IPAddress]::new($bytes)
}

# The host knows whose an address is once the two have spoken. Where DHCP is the host's own they have; on a switch to another
# network nobody begins, so the host does: with a datagram to each address, to a port of traceroute's. Of small networks only, and
# not all the time.
function Test-TbxMayGreet($switch) {
  if (-not $switch.address -or $switch.prefix -lt 22 -or $switch.prefix -gt 30) { return $false }
  return -not ($global:TbxGreeted -gt [DateTime]::UtcNow.AddSeconds(-10))
}

# Returns the neighbours. Windows remembers 256 of them, so they are read in between.
function Get-TbxGreetedNeighbours($switch) {
  $global:TbxGreeted = [DateTime]::UtcNow
  $bytes = [Net.IPAddress]::Parse($switch.address).GetAddressBytes()
  [Array]::Reverse($bytes)
  $own = [int64][BitConverter]::ToUInt32($bytes, 0)
  $count = [int64][Math]::Pow(2, 32 - $switch.prefix)
  $first = $own - $own % $count
  $seen = @{}
  $socket = New-Object Net.Sockets.UdpClient
  for ($place = 1; $place -lt $count; $place++) {
    $to = New-Object Net.IPEndPoint (Get-TbxAddress ($first + $place)), 33434
    # The last one is everybody's.
    if ($place -lt $count - 1) { try { $null = $socket.Send([byte[]]@(0), 1, $to) } catch { $null = $_ } }
    if ($place % 200 -ne 0 -and $place -lt $count - 1) { continue }
    Start-Sleep -Milliseconds 300
    foreach ($row in @(Get-TbxNeighbours)) { $seen[$row.address] = $row }
  }
  $socket.Close()
  return @($seen.Values)
}

# A disk that can't be opened is there all the same: its size is unknown then, and says so as -1.
function Get-TbxDiskRow($node, $file) {
  $size = [int64]-1
  try { $size = [int64](Hyper-V\Get-VHD -Path $file).Size } catch { $size = [int64]-1 }
  $has_checkpoint = [IO.Directory]::Exists([IO.Path]::GetDirectoryName($file)) -and (Test-TbxHasCheckpoint $file)
  return @{ node = [string]$node; path = [string]$file; size = $size; hasCheckpoint = $has_checkpoint; isOutOfPlace = -not (Test-TbxIsBelowCluster $file) }
}

function Get-TbxNodeFolders {
  $folder = (Get-TbxClusterFolder).TrimEnd('\')
  if (-not [IO.Directory]::Exists($folder)) { return @() }
  $folders = @([IO.Directory]::GetDirectories($folder))
  if ($request.cluster) { return $folders }
  return @($folders | ForEach-Object { [IO.Directory]::GetDirectories($_) })
}

function Get-TbxDiskRows {
  $rows = @()
  foreach ($node in @(Get-TbxNodeFolders)) {
    $name = [IO.Path]::GetFileName($node)
    $file = $node + '\' + $name + '.vhdx'
    $mark = [string](Read-TbxText (Get-TbxMarkFile $node))
    $adopted = Get-TbxAdoptedDisk $mark
    $is_adopted = $adopted -and -not (Test-TbxIsGone $adopted)
    if ($is_adopted) { $file = $adopted }
    if (-not $is_adopted -and -not [IO.File]::Exists($file)) { continue }
    $row = Get-TbxDiskRow $name $file
    if ($is_adopted) { $row.isOutOfPlace = $false }
    $row.mark = $mark
    $rows += $row
  }
  return $rows
}

# The first disk of such a VM that lies elsewhere, moved there by somebody, or is out of reach: it must not pass for gone,
# nor for one that was never booted. A VM that is on, or one that Hyper-V calls critical, holds its disk.
function Get-TbxDisksElsewhere($machines, $disks) {
  $rows = @()
  foreach ($machine in $machines) {
    if ($machine.disks.Count -eq 0 -or -not (Test-TbxIsAskedFor $machine.mark)) { continue }
    $path = [string]$machine.disks[0]
    $is_off = $machine.state -eq 3
    if (($is_off -and (Test-TbxIsGone $path)) -or @($disks | Where-Object { $_.path -eq $path }).Count -ne 0) { continue }
    $row = Get-TbxDiskRow $machine.name $path
    $row.mark = Get-TbxMarkText $machine.mark $true
    $rows += $row
  }
  return $rows
}

function Get-TbxImages {
  $names = @()
  foreach ($folder in @(Get-TbxImageFolders)) {
    if (-not $folder -or -not [IO.Directory]::Exists($folder)) { continue }
    foreach ($file in [IO.Directory]::GetFiles($folder, '*.iso')) { $names += [string][IO.Path]::GetFileNameWithoutExtension($file) }
    foreach ($file in [IO.Directory]::GetFiles($folder, '*.vhdx')) { $names += [string][IO.Path]::GetFileName($file) }
  }
  return $names
}

$vmms = Get-TbxServiceState
$answer = @{ vmms = $vmms; hypervisor = Get-TbxIsHypervisorThere; arch = Get-TbxArchitecture; administrator = Test-TbxIsInGroup 'S-1-5-32-544'
  images = @(); machines = @(); disks = @(); neighbours = @(); switch = @{ present = $false } }
# Without its service Hyper-V has "no VMs", which is not so.
if ($vmms -eq 'Running') {
  $answer.switch = Get-TbxSwitchRow
  $answer.ownSwitch = Get-TbxOwnSwitchRow
  $answer.neighbours = @(Get-TbxNeighbours)
  $answer.machines = @(Get-TbxMachineRows)
  # The host's settings come after its lists: whoever may not use Hyper-V is told by an error that is known.
  $answer.images = @(Get-TbxImages)
  $record = Read-TbxText (Get-TbxDiskImageRecord)
  if ($record) { $answer.diskImagesStart = [bool]($record | ConvertFrom-Json).start }
  $limits = Hyper-V\Get-VMHost
  $answer.processors = [int]$limits.LogicalProcessorCount
  $answer.memory = [int64]$limits.MemoryCapacity
  $is_any_unseen = @($answer.machines | Where-Object { Test-TbxIsUnseen $_ $answer.neighbours }).Count -ne 0
  if ($is_any_unseen -and (Test-TbxMayGreet $answer.switch)) { $answer.neighbours = @(Get-TbxGreetedNeighbours $answer.switch) }
  $answer.disks = @(Get-TbxDiskRows)
  $answer.disks += @(Get-TbxDisksElsewhere $answer.machines $answer.disks)
}
return $answer

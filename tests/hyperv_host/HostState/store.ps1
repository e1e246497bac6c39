# One JSON file, named by TBX_HOST_STATE. Readers take no lock: the file is replaced as a whole.

$script:DefaultSwitchId = 'c08cb7b8-9b3c-408e-8e30-5e16a3aeb444'
# The text that this process wrote last. No part is missing in it.
$script:SavedText = $null
# The text that Get-HostState parsed last, its state, and when time will change that state.
$script:Parsed = @{ text = $null; state = $null; dueTicks = 0 }

function Test-DefaultSwitch { param($Switch) $Switch.id -eq $script:DefaultSwitchId }

function Get-HostStatePath {
  if (-not $env:TBX_HOST_STATE) { throw 'TBX_HOST_STATE must name the file that holds the state of the pretended host' }
  $env:TBX_HOST_STATE
}

function New-HostSwitch {
  param([string]$Id, [string]$Name, [int]$Type, [int]$IfIndex, [string]$HostIp, [int]$Prefix)
  [pscustomobject]@{
    id = $Id; name = $Name; type = $Type; notes = ''; ifIndex = $IfIndex; hostIp = $HostIp; prefix = $Prefix
    hidden = $false; quiet = $false; cardStatus = 'Up'; leaseFile = ''; withoutDhcp = $false
  }
}

function New-EmptyHost {
  [pscustomobject]@{
    host     = [pscustomobject]@{
      hypervisorPresent = $true; vmms = 'Running'; memoryBytes = 32GB; freeBytes = 16GB; processorArchitecture = 9
      virtualHardDiskPath = 'C:\ProgramData\Microsoft\Windows\Virtual Hard Disks'
      virtualMachinePath = 'C:\ProgramData\Microsoft\Windows\Hyper-V'; mappedDrives = ''
      sku = 48; productType = 1; feature = 1; vmmsStart = 'Auto'; sharedAccessStart = 'Manual'; vid = 'Running'
      firmwareVirtualization = $true; guestName = ''; newMember = $false; lan = '192.168.1.20/24'
      diskFreeBytes = 400GB; fileSystem = 'NTFS'; compressed = ''; encrypted = ''
      controlledFolders = 0; allowedPrograms = ''; proxyServer = ''; proxyScript = ''
    }
    seconds  = [pscustomobject]@{ start = 0.2; address = 0.3; stop = 0.2; merge = 0.2 }
    switches = @(New-HostSwitch $script:DefaultSwitchId 'Default Switch' 1 39 '172.28.16.1' 20)
    machines = @()
    leases   = @()
    merges   = @()
    routes   = @()
    faults   = @()
    tasks    = @()
    programs = @()
  }
}

# Another process holds the lock for as long as one change takes: after a minute of trying something is broken.
function Open-HostLock {
  $path = (Get-HostStatePath) + '.lock'
  for ($try = 0; $try -lt 3000; $try++) {
    try { return [IO.File]::Open($path, 'OpenOrCreate', 'ReadWrite', 'None') }
    catch [IO.IOException] { Start-Sleep -Milliseconds 20 }
  }
  throw "the lock $path was not given up"
}

# What runs in the machines (tests/lab) reads its addresses here. It can listen at those of the loopback device alone.
function Update-Leases {
  param($State)
  $State.leases = @()
  if (-not (@($State.switches.hostIp) -like '127.*')) { return }
  $State.leases = @(Get-HostLeases $State | ForEach-Object { [pscustomobject]@{ machine = $_.machine.id; ip = $_.ip } })
}

function Save-HostState {
  param($State)
  Update-Leases $State
  $path = Get-HostStatePath
  $draft = "$path.$PID.tmp"
  $script:SavedText = [string](ConvertTo-Json -InputObject $State -Depth 10)
  [IO.File]::WriteAllText($draft, $script:SavedText)
  if (-not [IO.File]::Exists($path)) { return [IO.File]::Move($draft, $path) }
  [IO.File]::Replace($draft, $path, [NullString]::Value)
}

# A file that has just been made by hand may hold a part only: the rest is as on an empty host.
function Add-MissingParts {
  param($State, $Defaults)
  foreach ($part in $Defaults.PSObject.Properties) {
    $has = $State.PSObject.Properties[$part.Name]
    if (-not $has) { $State | Add-Member -MemberType NoteProperty -Name $part.Name -Value $part.Value; continue }
    if ($part.Value -is [pscustomobject]) { Add-MissingParts $has.Value $part.Value }
  }
}

function ConvertTo-HostState {
  param([string]$Text)
  $state = if ($Text.Trim()) { ConvertFrom-Json -InputObject $Text } else { New-EmptyHost }
  if (-not $Text.Equals($script:SavedText)) { Add-MissingParts $state (New-EmptyHost) }
  foreach ($list in 'switches', 'machines', 'merges', 'routes', 'faults', 'tasks', 'programs') {
    $state.$list = @($state.$list) -ne $null
  }
  Update-HostLife $state
  $state
}

# Callers share the result, so they must not change it. Other processes write the file too: each call reads its text,
# and parses it only if it differs or a transition is due.
function Get-HostState {
  $path = Get-HostStatePath
  if (-not [IO.File]::Exists($path)) { Edit-HostState { } }
  $text = [IO.File]::ReadAllText($path)
  if (-not $text.Equals($script:Parsed.text) -or [DateTime]::UtcNow.Ticks -ge $script:Parsed.dueTicks) {
    $state = ConvertTo-HostState $text
    $script:Parsed = @{ text = $text; state = $state; dueTicks = (Get-NextDueTicks $state) }
  }
  $script:Parsed.state
}

# Runs $Change with the state; what it changed is kept only if it did not throw.
function Edit-HostState {
  param([scriptblock]$Change)
  $lock = Open-HostLock
  try {
    $path = Get-HostStatePath
    $state = if ([IO.File]::Exists($path)) { ConvertTo-HostState ([IO.File]::ReadAllText($path)) } else { New-EmptyHost }
    & $Change $state
    Save-HostState $state
  }
  finally { $lock.Dispose() }
}

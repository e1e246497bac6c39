# Stand-in for what tbx asks of the module NetTCPIP: the addresses of the host, and the neighbours that it has seen.

Import-Module "$PSScriptRoot/../HostState/HostState.psd1"

enum State { Unreachable = 0; Incomplete = 1; Probe = 2; Delay = 3; Stale = 4; Reachable = 5; Permanent = 6 }
enum AddressFamily { IPv4 = 2; IPv6 = 23 }
enum AddressState { Invalid = 0; Tentative = 1; Duplicate = 2; Deprecated = 3; Preferred = 4 }
enum PrefixOrigin { Other = 0; Manual = 1; WellKnown = 2; Dhcp = 3; RouterAdvertisement = 4 }

function New-Row {
  param([string]$Type, $Properties)
  $row = [pscustomobject]$Properties
  $row.PSObject.TypeNames.Insert(0, "Microsoft.Management.Infrastructure.CimInstance#ROOT/StandardCimv2/$Type")
  $row
}

function New-NeighborRow {
  param($Switch, [string]$Ip, [string]$Mac, [State]$State, [AddressFamily]$Family)
  New-Row 'MSFT_NetNeighbor' ([ordered]@{
      IPAddress = $Ip; InterfaceIndex = [uint32]$Switch.ifIndex; InterfaceAlias = (Get-HostCardName $Switch)
      LinkLayerAddress = $Mac; State = $State; AddressFamily = $Family; Store = 'ActiveStore'
    })
}

# On a quiet switch a guest shows once the host has sent it something: each listens for that as long as this process lives.
$script:Ears = @{}
$script:EarPort = 33434

# For an engine that serves one tbx after another: each of them has to greet the guests anew.
function Close-Ears {
  foreach ($ear in $script:Ears.Values) { $ear.Close() }
  $script:Ears = @{}
}

function Test-Heard {
  param($Lease)
  if (-not $Lease.switch.quiet) { return $true }
  if (-not $script:Ears[$Lease.ip]) {
    $place = New-Object Net.IPEndPoint ([Net.IPAddress]::Parse($Lease.ip)), $script:EarPort
    $script:Ears[$Lease.ip] = New-Object Net.Sockets.UdpClient $place
  }
  $script:Ears[$Lease.ip].Available -gt 0
}

# One card may have several: MetalLB answers with it for the addresses of its services, of which the host learns once
# somebody opened one; and old leases stay for a while. Higher ones come first. Who got an address from the host's own
# DHCP has a row that never ages.
function Get-GuestRows {
  param($Lease, [string]$Mac)
  foreach ($ip in @($Lease.nic.serves | Where-Object { $_ })) { New-NeighborRow $Lease.switch $ip $Mac 'Reachable' 'IPv4' }
  foreach ($ip in @($Lease.nic.left | Where-Object { $_ })) { New-NeighborRow $Lease.switch $ip $Mac 'Stale' 'IPv4' }
  if (-not (Test-Heard $Lease)) { return }
  New-NeighborRow $Lease.switch ('fe80::' + $Lease.nic.mac.Substring(8).ToLowerInvariant()) $Mac 'Stale' 'IPv6'
  $state = if (Test-DefaultSwitch $Lease.switch) { 'Permanent' } else { 'Stale' }
  New-NeighborRow $Lease.switch $Lease.ip $Mac $state 'IPv4'
}

# Besides the guests: the multicast rows that every interface has, and the guests' IPv6 rows. Scripts must
# pass over both.
function Get-NeighborRows {
  $state = Get-HostState
  foreach ($switch in $state.switches) {
    if ($switch.hidden -or -not $switch.hostIp) { continue }
    New-NeighborRow $switch '224.0.0.22' '01-00-5E-00-00-16' 'Permanent' 'IPv4'
    New-NeighborRow $switch '255.255.255.255' 'FF-FF-FF-FF-FF-FF' 'Permanent' 'IPv4'
  }
  foreach ($lease in Get-HostNeighbors $state) { Get-GuestRows $lease (ConvertTo-DashMac $lease.nic.mac) }
}

# Each given parameter must fit; the first that fits nothing, and holds no wildcard, is named by the error.
function Select-Rows {
  param($Cmdlet, $Rows, [string[]]$Filters)
  $given = $Cmdlet.MyInvocation.BoundParameters
  foreach ($filter in $Filters) {
    if (-not $given.ContainsKey($filter)) { continue }
    $wanted = @($given[$filter])
    $Rows = @($Rows | Where-Object { $row = $_; @($wanted | Where-Object { "$($row.$filter)" -like "$_" }).Count })
    if ($Rows.Count -or (Test-Pattern "$wanted")) {
      continue
    }
    Stop-Cmdlet "CmdletizationQuery_NotFound_$filter,$($Cmdlet.MyInvocation.MyCommand.Name)" 'ObjectNotFound' (
      "No objects found with property '$filter' equal to '$wanted'.") $wanted[0]
  }
  $Rows
}

function Get-NetNeighbor {
  [CmdletBinding()]
  param(
    [Parameter(Position = 0)][ValidateNotNull()][string[]]$IPAddress,
    [ValidateNotNull()][uint32[]]$InterfaceIndex,
    [ValidateNotNull()][string[]]$InterfaceAlias,
    [ValidateNotNull()][string[]]$LinkLayerAddress,
    [State[]]$State,
    [AddressFamily[]]$AddressFamily,
    [string]$PolicyStore
  )
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Select-Rows $PSCmdlet @(Get-NeighborRows) @(
      'IPAddress', 'InterfaceIndex', 'InterfaceAlias', 'LinkLayerAddress', 'State', 'AddressFamily')
  }
}

function New-AddressRow {
  param([string]$Ip, [int]$Prefix, [int]$IfIndex, [string]$Alias, [PrefixOrigin]$Origin)
  New-Row 'MSFT_NetIPAddress' ([ordered]@{
      IPAddress = $Ip; InterfaceIndex = [uint32]$IfIndex; InterfaceAlias = $Alias; PrefixLength = [byte]$Prefix
      AddressFamily = [AddressFamily]'IPv4'; PrefixOrigin = $Origin; AddressState = [AddressState]'Preferred'
      Store = 'ActiveStore'
    })
}

function Get-AddressRows {
  New-AddressRow '127.0.0.1' 8 1 'Loopback Pseudo-Interface 1' 'WellKnown'
  New-AddressRow '192.168.1.20' 24 7 'Ethernet' 'Dhcp'
  foreach ($switch in (Get-HostState).switches) {
    if ($switch.hidden -or -not $switch.hostIp) { continue }
    $card = Get-HostCardName $switch
    New-AddressRow $switch.hostIp $switch.prefix $switch.ifIndex $card 'Manual'
    # Windows keeps the one that the card gave itself before it was told another.
    New-AddressRow "169.254.7.$($switch.ifIndex)" 16 $switch.ifIndex $card 'WellKnown'
  }
}

function Get-NetIPAddress {
  [CmdletBinding()]
  param(
    [Parameter(Position = 0)][ValidateNotNull()][string[]]$IPAddress,
    [ValidateNotNull()][uint32[]]$InterfaceIndex,
    [ValidateNotNull()][string[]]$InterfaceAlias,
    [AddressFamily[]]$AddressFamily,
    [byte[]]$PrefixLength
  )
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Select-Rows $PSCmdlet @(Get-AddressRows) @(
      'IPAddress', 'InterfaceIndex', 'InterfaceAlias', 'AddressFamily', 'PrefixLength')
  }
}

# The addresses of the host's cards on switches can be changed, by an administrator alone.
function Edit-HostCard {
  param([uint32]$IfIndex, [scriptblock]$Change)
  if (-not (Test-Administrator)) { Stop-Cmdlet 'Windows System Error 5' 'PermissionDenied' 'Access is denied.' }
  Edit-HostState {
    param($state)
    $switch = @($state.switches | Where-Object { $_.ifIndex -eq $IfIndex })[0]
    if (-not $switch) { Stop-Cmdlet 'Windows System Error 1168' 'ObjectNotFound' 'Element not found.' }
    & $Change $switch
  }
}

function Get-NetIPInterface {
  [CmdletBinding()]
  param([uint32[]]$InterfaceIndex, [AddressFamily[]]$AddressFamily)
  Invoke-AsCmdlet $PSCmdlet -Plain {
    $rows = foreach ($switch in (Get-HostState).switches) {
      if (-not $switch.ifIndex -or $switch.hidden) { continue }
      New-Row 'MSFT_NetIPInterface' ([ordered]@{ InterfaceIndex = [uint32]$switch.ifIndex; AddressFamily = [AddressFamily]'IPv4' })
    }
    Select-Rows $PSCmdlet @($rows) @('InterfaceIndex', 'AddressFamily')
  }
}

function Set-NetIPInterface {
  [CmdletBinding(SupportsShouldProcess = $true)]
  param(
    [Parameter(Mandatory = $true)][uint32]$InterfaceIndex,
    [AddressFamily]$AddressFamily,
    [ValidateSet('Disabled', 'Enabled')][string]$Dhcp
  )
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Edit-HostCard $InterfaceIndex { param($switch) $switch | Add-Member -Force isStatic ($Dhcp -eq 'Disabled') }
  }
}

# A card that still asks DHCP takes no address.
function New-NetIPAddress {
  [CmdletBinding(SupportsShouldProcess = $true)]
  param(
    [Parameter(Mandatory = $true)][uint32]$InterfaceIndex,
    [Parameter(Mandatory = $true, Position = 0)][ValidateNotNullOrEmpty()][string]$IPAddress,
    [byte]$PrefixLength = 32
  )
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Edit-HostCard $InterfaceIndex {
      param($switch)
      if (-not $switch.isStatic) { Stop-Cmdlet 'Windows System Error 87' 'InvalidArgument' 'Inconsistent parameters PolicyStore PersistentStore and Dhcp Enabled' }
      if ($switch.hostIp) { Stop-Cmdlet 'Windows System Error 5010' 'ResourceExists' 'Instance MSFT_NetIPAddress already exists' }
      $switch.hostIp = $IPAddress
      $switch.prefix = [int]$PrefixLength
    }
  }
}

function Remove-NetIPAddress {
  [CmdletBinding(SupportsShouldProcess = $true, ConfirmImpact = 'High')]
  param([Parameter(Mandatory = $true)][uint32]$InterfaceIndex, [Parameter(Position = 0)][string]$IPAddress)
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Edit-HostCard $InterfaceIndex { param($switch) if ($switch.hostIp -eq $IPAddress) { $switch.hostIp = ''; $switch.prefix = 0 } }
  }
}

Export-ModuleMember -Function Get-NetNeighbor, Get-NetIPAddress, Get-NetIPInterface, Set-NetIPInterface, New-NetIPAddress, Remove-NetIPAddress

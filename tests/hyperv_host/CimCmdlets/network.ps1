# The host's network cards, addresses and routes as WMI rows, which have numbers where the cmdlets have words.

function New-CardRow {
  param([string]$Name, [int]$IfIndex, [string]$Id, [string]$Status, [bool]$IsPhysical)
  [ordered]@{ Name = $Name; DeviceID = $Id; InterfaceIndex = [uint32]$IfIndex; HardwareInterface = $IsPhysical
    State = [uint32]$(if ($Status -eq 'Disabled') { 3 } else { 2 })
    InterfaceOperationalStatus = [uint32]$(if ($Status -eq 'Up') { 1 } else { 2 }) }
}

function Get-CardRows {
  param($State)
  New-CardRow 'Ethernet' 7 '{5D0F6C8E-0000-4000-8000-000000000007}' 'Up' $true
  foreach ($switch in $State.switches) {
    if ($switch.hidden -or -not $switch.ifIndex) { continue }
    $status = if ($switch.cardStatus) { $switch.cardStatus } else { 'Up' }
    New-CardRow (Get-HostCardName $switch) $switch.ifIndex (Get-HostCardId $switch) $status $false
  }
}

function New-IpRow {
  param([string]$Ip, [int]$Length, [int]$IfIndex)
  [ordered]@{ IPAddress = $Ip; PrefixLength = [byte]$Length; InterfaceIndex = [uint32]$IfIndex; AddressFamily = [uint16]2; Store = [byte]1 }
}

function Get-IpRows {
  param($State)
  New-IpRow '127.0.0.1' 8 1
  $lan, $length = $State.host.lan.Split('/')
  New-IpRow $lan ([int]$length) 7
  foreach ($switch in $State.switches) {
    if ($switch.hidden) { continue }
    if ($switch.hostIp) { New-IpRow $switch.hostIp $switch.prefix $switch.ifIndex }
    New-IpRow "169.254.7.$($switch.ifIndex)" 16 $switch.ifIndex
  }
}

function New-RouteRow {
  param([string]$Destination, [int]$IfIndex, [string]$Alias)
  [ordered]@{ DestinationPrefix = $Destination; InterfaceIndex = [uint32]$IfIndex; InterfaceAlias = $Alias
    AddressFamily = [uint16]2; Store = [byte]1 }
}

# The routes to each card's network and address, and the routes of a VPN (`routes` in the state).
function Get-RouteRows {
  param($State)
  New-RouteRow '0.0.0.0/0' 7 'Ethernet'
  New-RouteRow '127.0.0.0/8' 1 'Loopback Pseudo-Interface 1'
  foreach ($switch in $State.switches) {
    if ($switch.hidden -or -not $switch.hostIp) { continue }
    $card = Get-HostCardName $switch
    New-RouteRow ((ConvertTo-Ip (Get-SubnetBase $switch)) + '/' + $switch.prefix) $switch.ifIndex $card
    New-RouteRow "$($switch.hostIp)/32" $switch.ifIndex $card
    New-RouteRow '224.0.0.0/4' $switch.ifIndex $card
  }
  foreach ($route in $State.routes) { New-RouteRow $route.destination $route.ifIndex $route.card }
}

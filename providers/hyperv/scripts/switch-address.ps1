# Sets the host's address on the cluster's own switch. This needs an administrator. The address survives restarts.

function Get-TbxNumber($address) {
  $bytes = [Net.IPAddress]::Parse([string]$address).GetAddressBytes()
  [Array]::Reverse($bytes)
  return [int64][BitConverter]::ToUInt32($bytes, 0)
}

# Refuses a node subnet that overlaps a VPN or a company network, even one as wide as 10.0.0.0/8: that network would
# lose the addresses. Wider routes, such as the default route, are only fallbacks and don't count.
function Assert-TbxIsNoOthersNetwork($index) {
  $routes = @(Get-CimInstance -Namespace 'root\StandardCimv2' -ClassName MSFT_NetRoute -Filter 'AddressFamily=2 AND Store=1')
  foreach ($route in $routes) {
    $network, $length = ([string]$route.DestinationPrefix).Split('/')
    if ([int]$length -lt 8 -or [int]$route.InterfaceIndex -eq $index) { continue }
    $size = [Math]::Pow(2, 32 - [Math]::Min([int]$length, [int]$request.prefix))
    if ([Math]::Floor((Get-TbxNumber $network) / $size) -ne [Math]::Floor((Get-TbxNumber $request.address) / $size)) { continue }
    throw ('TBX_TAKEN this computer reaches the network ' + [string]$route.DestinationPrefix + ' through ' + [string]$route.InterfaceAlias + ', and the node subnet has the same addresses: choose another for a new cluster, with network.nodeSubnet; if the cluster exists already, set network.ownSwitch to false')
  }
}

$switch = Get-TbxOwnSwitch
Assert-TbxSwitchIsOurs $switch
$card = @(Get-TbxHostCards $switch)[0]
# Windows creates the card at once, but its IPv4 interface only some seconds later.
if ($null -eq $card -or @(Get-NetIPInterface -InterfaceIndex $card.InterfaceIndex -AddressFamily IPv4 -ErrorAction SilentlyContinue | Where-Object { $_ }).Count -eq 0) {
  throw ('TBX_BUSY the network card of this computer on the switch ' + (Get-TbxOwnSwitchName) + ' is not ready yet')
}
$index = [int]$card.InterfaceIndex
$there = @(Get-NetIPAddress -InterfaceIndex $index -AddressFamily IPv4 -ErrorAction SilentlyContinue | Where-Object { $_ -and ([string]$_.IPAddress) -eq ([string]$request.address) })
if ($there.Count -ne 0) { return @{ action = 'kept' } }
Assert-TbxIsNoOthersNetwork $index
$null = Set-NetIPInterface -InterfaceIndex $index -AddressFamily IPv4 -Dhcp Disabled
$null = New-NetIPAddress -InterfaceIndex $index -IPAddress ([string]$request.address) -PrefixLength ([int]$request.prefix)
# Keep this address out of a domain's DNS, which would send other computers to it.
$null = Set-DnsClient -InterfaceIndex $index -RegisterThisConnectionsAddress $false
return @{ action = 'given' }

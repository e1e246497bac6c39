# The host's address on the cluster's own switch. Only an administrator may give it; Windows keeps it over restarts.

function Get-TbxNumber($address) {
  $bytes = [Net.IPAddress]::Parse([string]$address).GetAddressBytes()
  [Array]::Reverse($bytes)
  return [int64][BitConverter]::ToUInt32($bytes, 0)
}

# A VPN or a company's network that has these addresses would lose them, also where it has all of 10.0.0.0/8. Wider routes, such as
# the default route, lead to everything that has no other way.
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
# Windows makes the card at once, and what it needs for IPv4 some seconds later.
if ($null -eq $card -or @(Get-NetIPInterface -InterfaceIndex $card.InterfaceIndex -AddressFamily IPv4 -ErrorAction SilentlyContinue | Where-Object { $_ }).Count -eq 0) {
  throw ('TBX_BUSY the network card of this computer on the switch ' + (Get-TbxOwnSwitchName) + ' is not ready yet')
}
$index = [int]$card.InterfaceIndex
$there = @(Get-NetIPAddress -InterfaceIndex $index -AddressFamily IPv4 -ErrorAction SilentlyContinue | Where-Object { $_ -and ([string]$_.IPAddress) -eq ([string]$request.address) })
if ($there.Count -ne 0) { return @{ action = 'kept' } }
Assert-TbxIsNoOthersNetwork $index
$null = Set-NetIPInterface -InterfaceIndex $index -AddressFamily IPv4 -Dhcp Disabled
$null = New-NetIPAddress -InterfaceIndex $index -IPAddress ([string]$request.address) -PrefixLength ([int]$request.prefix)
# A domain's DNS would send others to this address.
$null = Set-DnsClient -InterfaceIndex $index -RegisterThisConnectionsAddress $false
return @{ action = 'given' }

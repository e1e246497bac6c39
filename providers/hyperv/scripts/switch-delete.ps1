# Deletes the cluster's own switch. Fails while a VM is connected to it.
$switch = Get-TbxOwnSwitch
if ($null -eq $switch) { return @{ action = 'absent' } }
Assert-TbxSwitchIsOurs $switch
$guests = @(Hyper-V\Get-VMNetworkAdapter -All | Where-Object { $_ -and ([string]$_.SwitchId) -eq ([string]$switch.Id) -and -not $_.IsManagementOs })
if ($guests.Count -ne 0) { throw ('TBX_NOT_OURS the VM ' + [string]$guests[0].VMName + ' is connected to the switch ' + [string]$switch.Name) }
# Remove the address first: Windows may keep the address of a card that is gone.
if (Test-TbxIsInGroup 'S-1-5-32-544') {
  foreach ($card in @(Get-TbxHostCards $switch)) {
    $addresses = @(Get-NetIPAddress -InterfaceIndex $card.InterfaceIndex -AddressFamily IPv4 -ErrorAction SilentlyContinue)
    foreach ($address in @($addresses | Where-Object { $_ -and -not ([string]$_.IPAddress).StartsWith('169.254.') })) {
      $null = Remove-NetIPAddress -InterfaceIndex $card.InterfaceIndex -IPAddress ([string]$address.IPAddress) -Confirm:$false
    }
  }
}
$null = Hyper-V\Remove-VMSwitch -VMSwitch $switch -Force
return @{ action = 'deleted' }

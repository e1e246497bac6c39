# Connects the cards with the node addresses to the cluster's own switch, or to the switch in the cluster file. All
# cards are found first, so that the nodes are separated only briefly. A second run finishes an interrupted one.
$switch = if ($request.isOwn) { Get-TbxOwnSwitch } else { Get-TbxSwitch }
if ($request.isOwn) { Assert-TbxSwitchIsOurs $switch }
if ($null -eq $switch) { throw ('TBX_ABSENT the host has no switch ' + [string]$request.switchName) }
$cards = @()
foreach ($machine in @(Get-TbxMachines)) {
  $own_mac = Get-TbxOwnMac $machine.Notes
  if (-not $own_mac -or -not (Test-TbxIsOfCluster $machine.Notes)) { continue }
  $cards += @(Hyper-V\Get-VMNetworkAdapter -VM $machine | Where-Object { $_ -and ([string]$_.MacAddress) -eq $own_mac -and ([string]$_.SwitchId) -ne ([string]$switch.Id) })
}
foreach ($card in $cards) {
  # When the link goes down, Talos drops the lease and the default route of the old switch.
  $null = Hyper-V\Disconnect-VMNetworkAdapter -VMNetworkAdapter $card
  $null = Hyper-V\Connect-VMNetworkAdapter -VMNetworkAdapter $card -VMSwitch $switch
}
return @{ action = 'connected' }

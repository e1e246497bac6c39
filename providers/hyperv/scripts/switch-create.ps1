# Creates the cluster's own switch between the host and the nodes. Also connects the nodes' cards for this switch if
# they have no switch, because somebody may have deleted it while they were connected.
$switch = Get-TbxOwnSwitch
if ($null -eq $switch) {
  $switch = Hyper-V\New-VMSwitch -Name (Get-TbxOwnSwitchName) -SwitchType Internal -Notes ([string]$request.mark)
}
Assert-TbxSwitchIsOurs $switch
foreach ($machine in @(Get-TbxMachines)) {
  $own_mac = Get-TbxOwnMac $machine.Notes
  if (-not $own_mac -or -not (Test-TbxIsOfCluster $machine.Notes)) { continue }
  $is_elsewhere = @(Hyper-V\Get-VMNetworkAdapter -VM $machine | Where-Object { $_ -and ([string]$_.MacAddress) -eq $own_mac -and $_.SwitchName }).Count -ne 0
  if (-not $is_elsewhere) { Connect-TbxOwnCard $machine $switch $own_mac }
}
return @{ action = 'created' }

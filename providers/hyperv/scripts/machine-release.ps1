# Gives back a VM that machine-adopt took over. The script can be repeated while the VM's notes say that the VM is ours.
$machine = Get-TbxMachine
if ($null -eq $machine -or -not (Test-TbxMarkIsOurs ([string]$machine.Notes))) { return @{ action = 'kept' } }
if (-not (Get-TbxAdoptedDisk ([string]$machine.Notes))) { throw ('TBX_NOT_OURS tbx made the VM ' + [string]$machine.Name + ', so there is nobody to give it back to') }
$folder = Get-TbxNodeFolder
$notes = Read-TbxText (Get-TbxFormerNotesFile)
if ([IO.Directory]::Exists($folder)) { [IO.File]::Delete((Get-TbxMarkFile $folder)) }
$null = Hyper-V\Set-VM -VM $machine -Notes $notes
if ([IO.Directory]::Exists($folder)) { [IO.File]::Delete((Get-TbxFormerNotesFile)) }
Remove-TbxFolderIfEmpty $folder
return @{ action = 'released' }

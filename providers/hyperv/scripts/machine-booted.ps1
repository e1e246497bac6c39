# Records that a VM has booted from a copy of a disk image. The VM gets its config next, so its disk now holds data.
$machine = Get-TbxOurMachine
foreach ($mark_file in @(Get-TbxMarkFilesOf $machine)) { Write-TbxText $mark_file (Get-TbxMarkText (Read-TbxText $mark_file) $true) }
Write-TbxDiskImageRecord $true
return @{ action = 'marked' }

# Ejects the medium with container images. Other media stay: they belong to somebody else, or the VM boots from them.
$machine = Get-TbxOurMachine
foreach ($drive in @(Get-TbxImageCacheDrives $machine)) { $null = Hyper-V\Set-VMDvdDrive -VMDvdDrive $drive -Path $null }
return @{ action = 'ejected' }

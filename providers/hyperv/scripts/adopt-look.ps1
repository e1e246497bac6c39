# Answers two extra questions of tbx adopt about VMs that scripts made: which VMs are of generation 1, and which unused
# disk files lie beside their disks. Changes nothing. The script fails if a disk file can't be read, because that file
# may be based on any other.

# Returns the chain of parent disks of this disk.
function Get-TbxBases($path) {
  $bases = @()
  for ($depth = 0; $depth -lt 64 -and $path; $depth++) {
    $path = [string](Hyper-V\Get-VHD -Path $path).ParentPath
    if ($path) { $bases += $path }
  }
  return $bases
}

function Get-TbxFilesBeside($disks) {
  $folders = @($disks | ForEach-Object { [IO.Path]::GetDirectoryName([string]$_) } | Sort-Object -Unique)
  return @($folders | Where-Object { [IO.Directory]::Exists($_) } | ForEach-Object { [IO.Directory]::GetFiles($_) } |
      Where-Object { @('.vhdx', '.avhdx') -contains [IO.Path]::GetExtension($_) })
}

$machines = @(Get-TbxMachines)
$old = @($machines | Where-Object { [int]$_.Generation -eq 1 } | ForEach-Object { ([string]$_.Id).ToLowerInvariant() })
$files = @(Get-TbxFilesBeside $request.disks)
$attached = @(Get-TbxDrives $machines | ForEach-Object { [string]$_.Path } | Where-Object { [IO.File]::Exists($_) })
$used = $attached
foreach ($file in @($attached + $files | Sort-Object -Unique)) { $used += @(Get-TbxBases $file) }
$unused = @($files | Where-Object { $used -notcontains $_ -and -not $_.EndsWith('.avhdx', [StringComparison]::OrdinalIgnoreCase) })
return @{ generation1 = $old; unusedDisks = @($unused | Where-Object { -not (Hyper-V\Get-VHD -Path $_).Attached }) }

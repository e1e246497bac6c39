# Takes over a VM that tbx did not make, whatever its name is. Only its notes change; the old notes are kept for
# machine-release. The new notes are written last, so an interrupted adoption starts again from the beginning.
function Test-TbxIsMarked($text) {
  if (-not $text) { return $false }
  try { return [bool]($text | ConvertFrom-Json).cluster } catch { return $false }
}

$machine = Get-TbxMachine
if ($null -eq $machine) { throw ('TBX_ABSENT there is no VM with the ID ' + [string]$request.machineId) }
$notes = [string]$machine.Notes
if (Test-TbxMarkIsOurs $notes) { return @{ action = 'kept' } }
if (Test-TbxIsMarked $notes) {
  throw ('TBX_NOT_OURS the notes of the VM ' + [string]$machine.Name + ' say that it belongs to another cluster')
}
# VMs of generation 1 have other firmware settings, which no script of tbx knows.
if ([int]$machine.Generation -ne 2) { throw ('TBX_ABSENT the VM ' + [string]$machine.Name + ' is of generation 1, and tbx manages only those of generation 2') }
$folder = Get-TbxNodeFolder
$there = Read-TbxText (Get-TbxMarkFile $folder)
if ($there -and -not (Test-TbxMarkIsOurs $there)) {
  throw ('TBX_NOT_OURS the folder ' + $folder + ' belongs to another cluster: move this folder away')
}
$null = [IO.Directory]::CreateDirectory($folder)
Write-TbxText (Get-TbxFormerNotesFile) $notes
Write-TbxText (Get-TbxMarkFile $folder) (Get-TbxMarkText $request.mark $true)
$null = Hyper-V\Set-VM -VM $machine -Notes ([string]$request.mark)
return @{ action = 'adopted' }

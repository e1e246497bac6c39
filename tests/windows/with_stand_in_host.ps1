# Creates a cluster with tbx.exe, and destroys it again. tbx's scripts run in the Windows PowerShell 5.1 of this computer.
# Hyper-V is the stand-in host of tests/hyperv_host, and what runs in its machines is simulated.
#
# The stand-in modules have the names of the real ones. While this runs, they lie in the user's own folder of modules, where
# PowerShell looks first: so run it on a machine of a CI service, not on one where somebody works with Hyper-V.
param([Parameter(Mandatory = $true)][string]$Tbx, [Parameter(Mandatory = $true)][string]$Folder)

$ErrorActionPreference = 'Stop'
$hosts = Join-Path (Split-Path -Parent $PSScriptRoot) 'hyperv_host'
$modules = Join-Path ([Environment]::GetFolderPath('MyDocuments')) 'WindowsPowerShell\Modules'
# Windows' own Get-Acl is asked for the files that tbx really writes.
$stand_ins = @(Get-ChildItem -Directory $hosts | Where-Object { $_.Name -ne 'AccessLists' })
foreach ($module in $stand_ins) {
  if (Test-Path -LiteralPath "$modules\$($module.Name)") { throw "$modules\$($module.Name) is there already" }
}

# Starts PowerShell as tbx does, and makes sure that it finds the stand-in module, never the real Hyper-V.
function Assert-StandIn {
  $powershell = $env:TBX_POWERSHELL
  if (-not $powershell) { $powershell = "$env:SystemRoot\System32\WindowsPowerShell\v1.0\powershell.exe" }
  $inherited = $env:PSModulePath
  $env:PSModulePath = $null
  $kind = & $powershell -NoProfile -NonInteractive -Command '[string](Get-Command Hyper-V\New-VM).CommandType'
  $env:PSModulePath = $inherited
  if (@($kind)[-1] -ne 'Function') { throw "New-VM is not that of the stand-in host, but a ${kind}: nothing was done" }
}

function Invoke-Tbx([string]$command, [string]$option) {
  & $Tbx $command cluster.yaml $option --sim world.json --sim-systems 'talos,kubernetes,helm,access' --pace 1000
  if ($LASTEXITCODE) { throw "tbx $command $option ended with exit code $LASTEXITCODE" }
}

$null = New-Item -ItemType Directory -Path "$Folder\iso", "$Folder\drives\C"
[IO.File]::WriteAllText("$Folder\iso\v1.12.4-amd64.iso", 'an image')  # without this file, tbx would download the ISO
[IO.File]::WriteAllText("$Folder\cluster.yaml", @"
apiVersion: tbx/v1
kind: Cluster
metadata: {name: lab}
spec:
  talos: {version: v1.12.4, boot: iso}
  hyperv: {path: '$Folder\vm', isoPath: '$Folder\iso'}
  workers: {count: 1}
  addons: [cilium]
"@)
$env:TBX_HOST_STATE = "$Folder\state.json"
$env:TBX_HOSTS_FILE = "$Folder\hosts"
$env:POSH_DRIVES = "$Folder\drives"
try {
  $null = New-Item -ItemType Directory -Force -Path $modules
  foreach ($module in $stand_ins) { Copy-Item -Recurse -LiteralPath $module.FullName -Destination $modules }
  Assert-StandIn
  Set-Location -LiteralPath $Folder
  Invoke-Tbx apply '--yes'
  Invoke-Tbx plan '--detailed-exitcode'
  Invoke-Tbx destroy '--yes'
} finally {
  $copies = @($stand_ins | ForEach-Object { "$modules\$($_.Name)" })
  Remove-Item -Recurse -Force -LiteralPath $copies -ErrorAction SilentlyContinue
}

# Checks the project's scripts against this Windows. Each script has to parse in its PowerShell. Each command, including
# those of the real Hyper-V module, has to accept the parameters that tbx passes. Prints a line for each problem, and
# then exits with code 1. Parameters from a hashtable (@name) are not checked.
$ErrorActionPreference = 'Stop'
$root = Split-Path -Parent (Split-Path -Parent $PSScriptRoot)
# These scripts run on a user's host. The others get only a syntax check, since they define their own commands.
$real = @(Get-ChildItem -Path "$root/providers/hyperv/scripts/*.ps1",
  "$root/scripts/try_on_windows.ps1")
$others = @(Get-ChildItem -Path "$root/tests/hyperv_host", "$root/tests/windows", "$root/scripts/windows" -Recurse -File |
    Where-Object { $_.Extension -in '.ps1', '.psm1' })
$script:problems = @()

function Add-Problem($file, $extent, [string]$what) {
  $script:problems += "$($file.Name):$($extent.StartLineNumber): $what"
}

function Read-Script($file) {
  $tokens = $null
  $errors = $null
  $tree = [Management.Automation.Language.Parser]::ParseFile($file.FullName, [ref]$tokens, [ref]$errors)
  foreach ($found in $errors) { Add-Problem $file $found.Extent $found.Message }
  return $tree
}

# A call may use a parameter's alias, or a prefix that matches only one parameter.
function Test-Parameter($command, [string]$name) {
  $known = @($command.Parameters.Values | ForEach-Object { $_.Name; $_.Aliases })
  return $known -contains $name -or @($command.Parameters.Keys | Where-Object { $_ -like "$name*" }).Count -eq 1
}

function Test-Call($file, $call) {
  $command = Get-Command -Name $call.GetCommandName() -ErrorAction SilentlyContinue | Select-Object -First 1
  if ($command -is [Management.Automation.AliasInfo]) { $command = $command.ResolvedCommand }
  if ($null -eq $command) { return Add-Problem $file $call.Extent "there is no command $($call.GetCommandName())" }
  if ($command -is [Management.Automation.ApplicationInfo]) { return }
  foreach ($element in $call.CommandElements) {
    if ($element -isnot [Management.Automation.Language.CommandParameterAst]) { continue }
    if (Test-Parameter $command $element.ParameterName) { continue }
    Add-Problem $file $element.Extent "$($command.Name) has no parameter -$($element.ParameterName)"
  }
}

$language = 'Management.Automation.Language'
$trees = @{}
foreach ($file in $real) { $trees[$file.FullName] = Read-Script $file }
foreach ($file in $others) { $null = Read-Script $file }
# tbx sends common.ps1 along with each script, so a function may be defined in another file.
$functions = @($trees.Values | ForEach-Object { $_.FindAll({ $args[0] -is "$language.FunctionDefinitionAst" }, $true) } |
    ForEach-Object { $_.Name })
$calls = 0
foreach ($file in $real) {
  foreach ($call in $trees[$file.FullName].FindAll({ $args[0] -is "$language.CommandAst" }, $true)) {
    $name = $call.GetCommandName()
    if (-not $name -or $functions -contains $name) { continue }
    $calls++
    Test-Call $file $call
  }
}
$script:problems
$scripts = $real.Count + $others.Count
"PowerShell $($PSVersionTable.PSVersion): $scripts scripts, $calls calls, $($script:problems.Count) problems"
if ($script:problems.Count -or -not $calls) { exit 1 }

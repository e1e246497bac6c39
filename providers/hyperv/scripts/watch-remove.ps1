# Removes the task of tbx watch, and ends its tbx. The script runs without common.ps1, since it needs no Hyper-V.
$name = [string]$args[0].name
$task = Get-ScheduledTask -TaskPath '\' -TaskName $name -ErrorAction SilentlyContinue
if ($null -eq $task) { return @{ wasThere = $false } }

# Remove the task first, so that it can't start tbx again.
$line = [string]@($task.Actions)[0].Arguments
$null = Unregister-ScheduledTask -TaskPath '\' -TaskName $name -Confirm:$false

# The task's process is a console. Ending the console would leave tbx running, so end tbx: the console then ends too.
foreach ($console in @(Get-CimInstance -ClassName Win32_Process -Filter "Name='conhost.exe'")) {
  if ($null -eq $console -or -not ([string]$console.CommandLine).EndsWith($line)) { continue }
  foreach ($program in @(Get-CimInstance -ClassName Win32_Process -Filter "ParentProcessId=$([int64]$console.ProcessId)")) {
    if ($null -eq $program -or $program.CreationDate -lt $console.CreationDate) { continue }
    $null = Invoke-CimMethod -InputObject $program -MethodName Terminate
  }
}
return @{ wasThere = $true }

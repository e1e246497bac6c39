# Makes the Task Scheduler start tbx watch for this user. The script runs without common.ps1, since it needs no Hyper-V.
$request = $args[0]
$name = [string]$request.name
$user = [string][Security.Principal.WindowsIdentity]::GetCurrent().User.Value
$null = Register-ScheduledTask -TaskPath '\' -TaskName $name -Xml ([string]$request.task).Replace('@USER@', $user) -Force
$null = Start-ScheduledTask -TaskPath '\' -TaskName $name
return @{ user = $user }

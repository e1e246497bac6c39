# Stand-in for what tbx asks of the module ScheduledTasks. Nothing starts a task by its trigger.

Import-Module "$PSScriptRoot/../HostState/HostState.psd1"

# Parses the XML of a task. Ignores namespaces, since there is only one.
function Read-Definition {
  param([string]$Xml)
  try { $definition = ([xml]$Xml).DocumentElement }
  catch { Stop-Cmdlet 'HRESULT 0x8004131a' 'NotSpecified' 'The task XML is malformed. (0x8004131A)' }
  if (-not $definition.Actions.Exec.Command) {
    Stop-Cmdlet 'HRESULT 0x80041319' 'NotSpecified' 'The task XML is missing a required element or attribute. (0x80041319)'
  }
  $definition
}

function ConvertTo-TaskView {
  param($State, $Task)
  $exec = (Read-Definition $Task.xml).Actions.Exec
  $isRunning = @($State.programs | Where-Object { $_.task -eq $Task.name }).Count -gt 0
  [pscustomobject][ordered]@{
    PSTypeName = 'Microsoft.Management.Infrastructure.CimInstance#Root/Microsoft/Windows/TaskScheduler/MSFT_ScheduledTask'
    TaskName = $Task.name; TaskPath = '\'; State = $(if ($isRunning) { 'Running' } else { 'Ready' })
    Actions = @([pscustomobject]@{ Execute = [string]$exec.Command; Arguments = [string]$exec.Arguments })
  }
}

function Find-Task {
  param($State, [string]$Name, [string]$Cmdlet)
  $task = @($State.tasks | Where-Object { $_.name -eq $Name })
  if ($task.Count) { return $task[0] }
  Stop-Cmdlet "CmdletizationQuery_NotFound_TaskName,$Cmdlet" 'ObjectNotFound' (
    "No MSFT_ScheduledTask objects found with property 'TaskName' equal to '$Name'.") $Name
}

function Get-ScheduledTask {
  [CmdletBinding()]
  param([Parameter(Position = 0)][string]$TaskName, [Parameter(Position = 1)][string]$TaskPath)
  Invoke-AsCmdlet $PSCmdlet -Plain {
    $state = Get-HostState
    ConvertTo-TaskView $state (Find-Task $state $TaskName 'Get-ScheduledTask')
  }
}

# Only administrators may register a task that runs with all their rights.
function Register-ScheduledTask {
  [CmdletBinding()]
  param(
    [Parameter(Mandatory = $true, Position = 0)][string]$TaskName,
    [Parameter(Position = 1)][string]$TaskPath,
    [Parameter(Mandatory = $true)][string]$Xml,
    [switch]$Force
  )
  Invoke-AsCmdlet $PSCmdlet -Plain {
    $definition = Read-Definition $Xml
    if ($definition.Principals.Principal.RunLevel -eq 'HighestAvailable' -and -not (Test-Administrator)) {
      Stop-Cmdlet 'HRESULT 0x80070005' 'PermissionDenied' 'Access is denied. (0x80070005)'
    }
    Edit-HostState {
      param($state)
      $others = @($state.tasks | Where-Object { $_.name -ne $TaskName })
      if ($others.Count -lt $state.tasks.Count -and -not $Force) {
        Stop-Cmdlet 'HRESULT 0x800700b7' 'ResourceExists' 'Cannot create a file when that file already exists. (0x800700B7)'
      }
      $state.tasks = $others + [pscustomobject]@{ name = $TaskName; xml = $Xml }
    }
    $state = Get-HostState
    ConvertTo-TaskView $state (Find-Task $state $TaskName 'Register-ScheduledTask')
  }
}

# conhost --headless starts the rest of its line as a process of its own.
function Start-ScheduledTask {
  [CmdletBinding()]
  param([Parameter(Mandatory = $true, Position = 0)][string]$TaskName, [Parameter(Position = 1)][string]$TaskPath)
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Edit-HostState {
      param($state)
      $view = ConvertTo-TaskView $state (Find-Task $state $TaskName 'Start-ScheduledTask')
      if ($view.State -eq 'Running') { return }
      $action = $view.Actions[0]
      $number = 4 * (1000 + $state.programs.Count)
      $now = [DateTime]::UtcNow.Ticks
      $console = [pscustomobject]@{ task = $TaskName; id = $number; parent = 4; name = 'conhost.exe'
        line = "$($action.Execute) $($action.Arguments)"; ticks = $now }
      $program = [pscustomobject]@{ task = $TaskName; id = $number + 4; parent = $number; name = 'tbx.exe'
        line = $action.Arguments.Replace('--headless ', ''); ticks = $now + 1 }
      $state.programs = @($state.programs) + $console + $program
    }
  }
}

# The programs that the task started keep running.
function Unregister-ScheduledTask {
  [CmdletBinding(SupportsShouldProcess = $true, ConfirmImpact = 'High')]
  param([Parameter(Mandatory = $true, Position = 0)][string]$TaskName, [Parameter(Position = 1)][string]$TaskPath)
  if (-not $PSCmdlet.ShouldProcess($TaskName)) { return }
  Invoke-AsCmdlet $PSCmdlet -Plain {
    Edit-HostState {
      param($state)
      $task = Find-Task $state $TaskName 'Unregister-ScheduledTask'
      $state.tasks = @($state.tasks | Where-Object { $_.name -ne $task.name })
    }
  }
}

Export-ModuleMember -Function Get-ScheduledTask, Register-ScheduledTask, Start-ScheduledTask, Unregister-ScheduledTask

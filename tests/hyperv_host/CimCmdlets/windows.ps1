# What WMI tells of Windows itself: edition, memory, services, drives. Keys that it does not have are null.

function Get-ServiceRow {
  param([string]$Name, [string]$State, [string]$Start)
  [ordered]@{ Name = $Name; State = $State; Status = 'OK'; StartMode = $Start; Started = ($State -eq 'Running') }
}

function Get-DriveRow {
  param($Settings, [string]$Letter)
  $isMapped = "$($Settings.mappedDrives)".Contains($Letter)
  [ordered]@{ DeviceID = "${Letter}:"; DriveType = [uint32]$(if ($isMapped) { 4 } else { 3 }); Size = [uint64]500GB
    FreeSpace = [uint64]$Settings.diskFreeBytes; FileSystem = $Settings.fileSystem }
}

# One row for each folder that is compressed or encrypted.
function Get-FolderRows {
  param($Settings)
  foreach ($path in @($Settings.compressed, $Settings.encrypted | Where-Object { $_ } | Sort-Object -Unique)) {
    [ordered]@{ Name = $path; Compressed = ($path -eq $Settings.compressed); Encrypted = ($path -eq $Settings.encrypted) }
  }
}

# A console ends with the last program in it, but a program goes on without its console.
function Stop-Program {
  param([int]$Number)
  Edit-HostState {
    param($state)
    $ended = @($state.programs | Where-Object { $_.id -eq $Number })
    $left = @($state.programs | Where-Object { $_.id -ne $Number })
    $state.programs = @($left | Where-Object {
        $_.id -ne $ended[0].parent -or @($left | Where-Object { $_.parent -eq $ended[0].parent }).Count })
  }
}

function Get-WindowsRows {
  param($State, [string]$Class)
  $settings = $State.host
  switch ($Class) {
    # SKU 48 is Pro, and 101 is Home. Product type 1 is a workstation.
    'Win32_OperatingSystem' {
      [ordered]@{ OperatingSystemSKU = [uint32]$settings.sku; ProductType = [uint32]$settings.productType
        TotalVisibleMemorySize = [uint64]($settings.memoryBytes / 1KB); FreePhysicalMemory = [uint64]((Get-FreeBytes $State) / 1KB) }
    }
    # Architecture 9 is x64, and 12 is ARM64. An emulated process sees the real one here.
    'Win32_Processor' {
      [ordered]@{ DeviceID = 'CPU0'; Architecture = [uint16]$settings.processorArchitecture; AddressWidth = [uint16]64
        VirtualizationFirmwareEnabled = ([bool]$settings.firmwareVirtualization -and -not $settings.hypervisorPresent) }
    }
    'Win32_Service' {
      if ($settings.vmms) { Get-ServiceRow 'vmms' $settings.vmms $settings.vmmsStart }
      Get-ServiceRow 'hns' 'Running' 'Manual'
      Get-ServiceRow 'SharedAccess' $(if ($settings.sharedAccessStart -eq 'Disabled') { 'Stopped' } else { 'Running' }) $settings.sharedAccessStart
    }
    'Win32_SystemDriver' { [ordered]@{ Name = 'Vid'; State = $settings.vid; StartMode = 'System' } }
    # Windows Home does not have this feature at all.
    'Win32_OptionalFeature' {
      if ($settings.sku -ne 101) { [ordered]@{ Name = 'Microsoft-Hyper-V'; InstallState = [uint32]$settings.feature } }
    }
    'Win32_LogicalDisk' {
      foreach ($folder in [IO.Directory]::GetDirectories($env:POSH_DRIVES)) { Get-DriveRow $settings ([IO.Path]::GetFileName($folder)) }
    }
    'Win32_Directory' { Get-FolderRows $settings }
    'Win32_Process' {
      foreach ($program in $State.programs) {
        [ordered]@{ ProcessId = [uint32]$program.id; ParentProcessId = [uint32]$program.parent; Name = $program.name
          CommandLine = $program.line; CreationDate = [DateTime]::new([int64]$program.ticks) }
      }
    }
    'MSFT_MpPreference' {
      [ordered]@{ EnableControlledFolderAccess = [byte]$settings.controlledFolders; ControlledFolderAccessProtectedFolders = $null
        ControlledFolderAccessAllowedApplications = [string[]]@($settings.allowedPrograms | Where-Object { $_ }) }
    }
    'MSFT_NetAdapter' { Get-CardRows $State }
    'MSFT_NetIPAddress' { Get-IpRows $State }
    'MSFT_NetRoute' { Get-RouteRows $State }
    default { Stop-Cmdlet 'HRESULT 0x80041010' 'MetadataError' 'Invalid class ' }
  }
}

# Finds what can stop or spoil an apply on this host. Changes nothing. The probes are independent: if Hyper-V is
# missing, the other probes still answer. tbx runs the parts in several PowerShells at once.
$answer = @{ troubles = @() }

function Add-TbxAnswer($name, $probe) {
  try { $answer[$name] = & $probe } catch { $answer.troubles += @{ probe = [string]$name; reason = [string]$_.Exception.Message } }
}

# Reads a registry value through WMI, or returns $null. The user's hive goes by SID: WMI runs as another user.
function Get-TbxRegistryValue($method, $hive, $key, $name) {
  $what = @{ hDefKey = [uint32]$hive; sSubKeyName = [string]$key; sValueName = [string]$name }
  $found = Invoke-CimMethod -Namespace 'root\cimv2' -ClassName StdRegProv -MethodName $method -Arguments $what
  if ([int64]$found.ReturnValue -ne 0) { return $null }
  if ($method -eq 'GetDWORDValue') { return [int64]$found.uValue }
  return [string]$found.sValue
}

function Get-TbxWindows {
  $system = Get-CimInstance -ClassName Win32_OperatingSystem
  return @{ sku = [int]$system.OperatingSystemSKU; isServer = ([int]$system.ProductType) -ne 1
    memory = 1024 * [int64]$system.TotalVisibleMemorySize; freeMemory = 1024 * [int64]$system.FreePhysicalMemory
    language = [string]$ExecutionContext.SessionState.LanguageMode; arch = [string](Get-TbxArchitecture) }
}

function Get-TbxServices {
  $rows = @()
  foreach ($service in @(Get-CimInstance -ClassName Win32_Service -Filter "Name='vmms' OR Name='SharedAccess'")) {
    if ($null -ne $service) { $rows += @{ name = [string]$service.Name; state = [string]$service.State; start = [string]$service.StartMode } }
  }
  return , $rows
}

# Returns 1 for enabled, 2 for disabled, 3 for absent. The slow query runs only if Hyper-V's service is missing.
function Get-TbxFeatureState {
  if (@($answer.services | Where-Object { $_.name -eq 'vmms' }).Count -ne 0) { return 1 }
  $feature = Get-CimInstance -ClassName Win32_OptionalFeature -Filter "Name='Microsoft-Hyper-V'"
  if ($null -eq $feature) { return 3 }
  return [int]$feature.InstallState
}

# The firmware's virtualization setting is visible only while no hypervisor runs. Under a hypervisor that is not this
# Windows' own, Hyper-V's VM driver (Vid) does not run.
function Get-TbxHypervisor {
  $computer = Get-CimInstance -ClassName Win32_ComputerSystem
  $row = @{ present = [bool]$computer.HypervisorPresent; firmware = $true; driver = ''; guestName = '' }
  if (-not $row.present) {
    $row.firmware = [bool]@(Get-CimInstance -ClassName Win32_Processor)[0].VirtualizationFirmwareEnabled
    return $row
  }
  $driver = Get-CimInstance -ClassName Win32_SystemDriver -Filter "Name='Vid'"
  if ($null -ne $driver) { $row.driver = [string]$driver.State }
  if ($row.driver -eq 'Stopped') {
    $row.guestName = [string](Get-TbxRegistryValue 'GetStringValue' 2147483650 'SOFTWARE\Microsoft\Virtual Machine\Guest\Parameters' 'VirtualMachineName')
  }
  return $row
}

# A user who joined the group after logging on is a member, but does not have the group's rights yet.
function Get-TbxRights {
  $row = @{ administrator = Test-TbxIsInGroup 'S-1-5-32-544'; hypervAdministrator = Test-TbxIsInGroup 'S-1-5-32-578'; isNewMember = $false }
  if ($row.administrator -or $row.hypervAdministrator) { return $row }
  $me = [string][Security.Principal.WindowsIdentity]::GetCurrent().User.Value
  # This cmdlet throws if a member's account was deleted.
  try { $members = @(Get-LocalGroupMember -SID 'S-1-5-32-578' | ForEach-Object { [string]$_.SID }) } catch { $members = @() }
  $row.isNewMember = $members -contains $me
  return $row
}

# Reads Windows' protection against ransomware. Returns $null if another virus scanner has replaced Defender.
function Get-TbxFolderProtection {
  $settings = Get-CimInstance -Namespace 'root\Microsoft\Windows\Defender' -ClassName MSFT_MpPreference -ErrorAction SilentlyContinue
  if ($null -eq $settings) { return $null }
  return @{ isOn = ([int]$settings.EnableControlledFolderAccess) -eq 1; profile = [string]$env:USERPROFILE
    allowed = @(@($settings.ControlledFolderAccessAllowedApplications) | Where-Object { $_ } | ForEach-Object { [string]$_ })
    folders = @(@($settings.ControlledFolderAccessProtectedFolders) | Where-Object { $_ } | ForEach-Object { [string]$_ }) }
}

# Uses CIM, because the network cmdlets take a second to load. AddressFamily=2 is IPv4; Store=1 is the active settings.
function Get-TbxNetworkRows($class, $filter) {
  if (-not $filter) { return @(Get-CimInstance -Namespace 'root\StandardCimv2' -ClassName $class | Where-Object { $_ }) }
  return @(Get-CimInstance -Namespace 'root\StandardCimv2' -ClassName $class -Filter $filter | Where-Object { $_ })
}

function Get-TbxCards {
  $addresses = @(Get-TbxNetworkRows 'MSFT_NetIPAddress' 'AddressFamily=2 AND Store=1')
  $rows = @()
  foreach ($card in @(Get-TbxNetworkRows 'MSFT_NetAdapter' '')) {
    $own = @($addresses | Where-Object { $_.InterfaceIndex -eq $card.InterfaceIndex } | ForEach-Object { ([string]$_.IPAddress) + '/' + [int]$_.PrefixLength })
    $status = 'Disconnected'
    if (([int]$card.InterfaceOperationalStatus) -eq 1) { $status = 'Up' } elseif (([int]$card.State) -eq 3) { $status = 'Disabled' }
    $rows += @{ name = [string]$card.Name; id = [string]$card.DeviceID; index = [int]$card.InterfaceIndex; status = $status
      isPhysical = [bool]$card.HardwareInterface; addresses = $own }
  }
  return , $rows
}

function Get-TbxRoutes {
  $rows = @()
  foreach ($route in @(Get-TbxNetworkRows 'MSFT_NetRoute' 'AddressFamily=2 AND Store=1')) {
    if (([string]$route.DestinationPrefix) -eq '0.0.0.0/0') { continue }
    $rows += @{ destination = [string]$route.DestinationPrefix; index = [int]$route.InterfaceIndex; card = [string]$route.InterfaceAlias }
  }
  return , $rows
}

function Get-TbxProxy {
  $key = ([string][Security.Principal.WindowsIdentity]::GetCurrent().User.Value) + '\Software\Microsoft\Windows\CurrentVersion\Internet Settings'
  $row = @{ server = ''; script = [string](Get-TbxRegistryValue 'GetStringValue' 2147483651 $key 'AutoConfigURL') }
  if ((Get-TbxRegistryValue 'GetDWORDValue' 2147483651 $key 'ProxyEnable') -eq 1) {
    $row.server = [string](Get-TbxRegistryValue 'GetStringValue' 2147483651 $key 'ProxyServer')
  }
  return $row
}

# On failure, the error's ID tells a missing module from a stopped service and from a user without rights.
function Get-TbxLimits {
  try { $limits = Hyper-V\Get-VMHost } catch { return @{ error = [string]$_.FullyQualifiedErrorId; message = [string]$_.Exception.Message } }
  if (-not $request.root) { $known.root = [string]$limits.VirtualHardDiskPath }
  return @{ error = ''; processors = [int]$limits.LogicalProcessorCount; defaultFolder = [string]$limits.VirtualHardDiskPath }
}

# Returns the host's cards on the switch as IDs, which tbx looks up in the list of all cards.
function Get-TbxSwitchState {
  $switch = Get-TbxSwitch
  if ($null -eq $switch) { return @{ present = $false; others = @(Hyper-V\Get-VMSwitch | Where-Object { $_ } | ForEach-Object { [string]$_.Name }) } }
  $own = @(Hyper-V\Get-VMNetworkAdapter -ManagementOS | Where-Object { $_ -and ([string]$_.SwitchId) -eq ([string]$switch.Id) })
  return @{ present = $true; name = [string]$switch.Name; isDefault = ([string]$switch.Id) -eq 'c08cb7b8-9b3c-408e-8e30-5e16a3aeb444'
    type = [int]$switch.SwitchType; cards = @($own | ForEach-Object { [string]$_.DeviceId }) }
}

function Get-TbxRunningMachines {
  $rows = @()
  foreach ($machine in @(Get-TbxMachines)) {
    if (([string]$machine.State) -eq 'Off') { continue }
    $is_node = ([string]$machine.Notes).Contains('"cluster_id"')
    $rows += @{ name = [string]$machine.Name; memory = [int64]$machine.MemoryStartup; isNode = $is_node; mark = $(if ($is_node) { [string]$machine.Notes } else { '' }) }
  }
  return , $rows
}

# Returns the space that the nodes' disks already take.
function Get-TbxDiskSizes {
  $rows = @()
  $folder = Get-TbxClusterFolder
  if (-not $request.cluster -or -not [IO.Directory]::Exists($folder)) { return , $rows }
  foreach ($node in [IO.Directory]::GetDirectories($folder)) {
    $name = [IO.Path]::GetFileName($node)
    $file = $node + '\' + $name + '.vhdx'
    if ([IO.File]::Exists($file)) { $rows += @{ name = [string]$name; bytes = [int64](New-Object IO.FileInfo $file).Length } }
  }
  return , $rows
}

# Asks only about the needed drives, because an offline network drive answers slowly. DriveType 4 is a network drive.
function Get-TbxDriveRows {
  $letters = @(@([string]$known.root, [string]$request.root, [string]$request.isoFolder, [string]$request.folder) | Where-Object { $_ -match '^[A-Za-z]:' } |
    ForEach-Object { $_.Substring(0, 2).ToUpperInvariant() } | Sort-Object -Unique)
  $rows = @()
  foreach ($letter in $letters) {
    $drive = Get-CimInstance -ClassName Win32_LogicalDisk -Filter "DeviceID='$letter'"
    if ($null -eq $drive) { $rows += @{ letter = $letter; isMissing = $true }; continue }
    $rows += @{ letter = $letter; isNetwork = ([int]$drive.DriveType) -eq 4; free = [int64]$drive.FreeSpace; fileSystem = [string]$drive.FileSystem }
  }
  return , $rows
}

# Virtual disks must not be compressed or encrypted, and new files inherit both attributes from their folder.
function Get-TbxDiskFolder {
  $folder = [string](Get-TbxRoot)
  $row = @{ path = $folder; isCompressed = $false; isEncrypted = $false }
  while ($folder -and -not [IO.Directory]::Exists($folder)) { $folder = [IO.Path]::GetDirectoryName($folder) }
  if (-not $folder) { return $row }
  $state = Get-CimInstance -ClassName Win32_Directory -Filter ("Name='" + $folder.Replace('\', '\\').Replace("'", "\'") + "'")
  if ($null -ne $state) { $row.isCompressed = [bool]$state.Compressed; $row.isEncrypted = [bool]$state.Encrypted }
  return $row
}

function Add-TbxHyperV {
  Add-TbxAnswer 'limits' 'Get-TbxLimits'
  # Without the module, the service or the rights, every other question fails for the same reason.
  if ($null -ne $answer.limits -and -not $answer.limits.error) {
    Add-TbxAnswer 'switch' 'Get-TbxSwitchState'
    Add-TbxAnswer 'running' 'Get-TbxRunningMachines'
    Add-TbxAnswer 'disks' 'Get-TbxDiskSizes'
    Add-TbxAnswer 'diskFolder' 'Get-TbxDiskFolder'
  }
  Add-TbxAnswer 'drives' 'Get-TbxDriveRows'
}

if (@($request.parts) -contains 'windows') {
  Add-TbxAnswer 'windows' 'Get-TbxWindows'
  Add-TbxAnswer 'services' 'Get-TbxServices'
  Add-TbxAnswer 'feature' 'Get-TbxFeatureState'
  Add-TbxAnswer 'hypervisor' 'Get-TbxHypervisor'
  Add-TbxAnswer 'rights' 'Get-TbxRights'
}
if (@($request.parts) -contains 'network') {
  Add-TbxAnswer 'cards' 'Get-TbxCards'
  Add-TbxAnswer 'routes' 'Get-TbxRoutes'
  Add-TbxAnswer 'proxy' 'Get-TbxProxy'
  Add-TbxAnswer 'protection' 'Get-TbxFolderProtection'
}
if (@($request.parts) -contains 'hyperv') { Add-TbxHyperV }
return $answer

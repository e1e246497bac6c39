<#
.SYNOPSIS
Makes a virtual switch with DHCP on a Windows Server, which has no Default Switch.

.DESCRIPTION
Run it once, as an administrator. It makes an internal switch, a NAT through which the VMs reach the internet, and a DHCP
server that answers on this switch only. Then name the switch in the cluster's file:

  hyperv: {switch: tbx}

In a domain, the DHCP server also has to be authorised: Add-DhcpServerInDC. To remove everything again:

  Remove-DhcpServerv4Scope 192.168.97.0 -Force; Remove-NetNat tbx; Remove-VMSwitch tbx

.PARAMETER Subnet
The first three numbers of a private network that nothing else here uses.
#>
param([string]$Name = 'tbx', [ValidatePattern('^\d+\.\d+\.\d+$')][string]$Subnet = '192.168.97')

$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'
if (-not (Get-Command Install-WindowsFeature -ErrorAction SilentlyContinue)) {
  throw 'This Windows is not a Server: use its Default Switch.'
}
if (Get-VMSwitch | Where-Object { $_.Name -eq $Name }) { throw "There is already a switch '$Name': choose another -Name." }

# Windows first checks that no other computer has the address. The DHCP server can use the address only after that
# check.
function Wait-Address([string]$address) {
  for ($left = 60; $left; $left--) {
    if ([string](Get-NetIPAddress -IPAddress $address).AddressState -eq 'Preferred') { return }
    Start-Sleep -Milliseconds 500
  }
  throw "Windows does not take the address ${address}: another computer may have it. Choose another -Subnet."
}

function Add-Dhcp([string]$card) {
  $null = Add-DhcpServerv4Scope -Name $Name -StartRange "$Subnet.10" -EndRange "$Subnet.200" -SubnetMask 255.255.255.0
  $names = @(Get-DnsClientServerAddress -AddressFamily IPv4 | ForEach-Object { $_.ServerAddresses } | Select-Object -Unique)
  Set-DhcpServerv4OptionValue -ScopeId "$Subnet.0" -Router "$Subnet.1" -DnsServer $names -Force
  Set-DhcpServerv4Binding -InterfaceAlias $card -BindingState $true
  Restart-Service -Name DHCPServer
}

$null = Install-WindowsFeature -Name DHCP -IncludeManagementTools
$null = New-VMSwitch -Name $Name -SwitchType Internal
try {
  $card = "vEthernet ($Name)"
  $null = New-NetIPAddress -InterfaceAlias $card -IPAddress "$Subnet.1" -PrefixLength 24
  $null = New-NetNat -Name $Name -InternalIPInterfaceAddressPrefix "$Subnet.0/24"
  Wait-Address "$Subnet.1"
  Add-Dhcp $card
} catch {
  # Remove the half-made switch, which would block the next attempt.
  Remove-DhcpServerv4Scope -ScopeId "$Subnet.0" -Force -ErrorAction SilentlyContinue
  Remove-NetNat -Name $Name -Confirm:$false -ErrorAction SilentlyContinue
  Remove-VMSwitch -Name $Name -Force
  throw
}
Write-Host "The switch '$Name' gives its VMs the addresses $Subnet.10 to $Subnet.200."

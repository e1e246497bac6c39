# Stand-in for what tbx asks of the module DnsClient.

Import-Module "$PSScriptRoot/../HostState/HostState.psd1"

# The state keeps the setting for the card of a switch, as `registersInDns`.
function Set-DnsClient {
  [CmdletBinding(SupportsShouldProcess = $true)]
  param([Parameter(Mandatory = $true)][uint32]$InterfaceIndex, [bool]$RegisterThisConnectionsAddress)
  Invoke-AsCmdlet $PSCmdlet -Plain {
    if (-not (Test-Administrator)) { Stop-Cmdlet 'Windows System Error 5' 'PermissionDenied' 'Access is denied.' }
    Edit-HostState {
      param($state)
      foreach ($switch in $state.switches) {
        if ($switch.ifIndex -eq $InterfaceIndex) { $switch | Add-Member -Force registersInDns $RegisterThisConnectionsAddress }
      }
    }
  }
}

Export-ModuleMember -Function Set-DnsClient

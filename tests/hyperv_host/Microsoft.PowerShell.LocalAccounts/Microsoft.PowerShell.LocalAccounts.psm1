# Stand-in for local groups: tells whether the user is in Hyper-V Administrators, even if the session does not know yet.

Import-Module "$PSScriptRoot/../HostState/HostState.psd1"

function Get-LocalGroupMember {
  [CmdletBinding()]
  param([Parameter(Mandatory = $true)][Security.Principal.SecurityIdentifier]$SID)
  Invoke-AsCmdlet $PSCmdlet -Plain {
    if ($SID.Value -ne 'S-1-5-32-578') { Stop-Cmdlet 'GroupNotFound' 'ObjectNotFound' "Group $($SID.Value) was not found." }
    if ((Get-HostState).host.newMember) {
      $me = [Security.Principal.WindowsIdentity]::GetCurrent()
      [pscustomobject]@{ Name = $me.Name; SID = $me.User; ObjectClass = 'User'; PrincipalSource = 'Local' }
    }
  }
}

Export-ModuleMember -Function Get-LocalGroupMember

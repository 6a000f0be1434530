#Requires -Version 5.1
#Requires -RunAsAdministrator
<#
.SYNOPSIS
    Removes the agent's task, scripts, key, state and log. Installed updates stay.
.PARAMETER Force
    Also in the middle of a command. A node that the agent has paused stays paused.
#>
[CmdletBinding(SupportsShouldProcess)]
param([switch] $Force)

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
if ($PSCmdlet.ShouldProcess($env:COMPUTERNAME, "Remove the agent's task and folder")) {
    Uninstall-HotfleetAgent $Force.IsPresent
}

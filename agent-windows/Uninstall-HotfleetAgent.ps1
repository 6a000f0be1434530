#Requires -Version 5.1
#Requires -RunAsAdministrator

<#
.SYNOPSIS
    Removes the agent's task, scripts, key, state and log. Installed updates are not removed.
.PARAMETER Force
    Uninstalls even during a command. You must then resume a paused node, delete its slot and undo the pre-script's work yourself.
#>
[CmdletBinding(SupportsShouldProcess)]
param([switch] $Force)

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
if ($PSCmdlet.ShouldProcess($env:COMPUTERNAME, "Remove the agent's task and folder")) {
    Uninstall-HotfleetAgent $Force.IsPresent
}

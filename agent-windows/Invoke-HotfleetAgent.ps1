#Requires -Version 5.1
#Requires -RunAsAdministrator
<#
.SYNOPSIS
    One run of the agent: a heartbeat, the machine's command as far as it can go now, reports.
.EXAMPLE
    .\Invoke-HotfleetAgent.ps1 -WhatIf
    Says what a run would do. It takes no slot, reports nothing and changes nothing in Windows.
#>
[CmdletBinding(SupportsShouldProcess)]
param()

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
if ($WhatIfPreference) {
    "What if: $(Get-HotfleetPlan)."
} elseif ($PSCmdlet.ShouldProcess($env:COMPUTERNAME, 'Run the agent')) {
    Invoke-HotfleetRun
}

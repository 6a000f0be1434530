#Requires -Version 5.1
#Requires -RunAsAdministrator

<#
.SYNOPSIS
    Runs the agent once: sends a heartbeat, continues the machine's command, and sends reports.
.DESCRIPTION
    The scheduled task runs this script every minute. A run that fails exits with code 1.
.PARAMETER IgnoreFailedCheck
    For the next hour, the agent skips the health script and releases the slot without checks. Use it to undo an
    update that broke a check. It also restarts although Windows reports a running installation. The built-in checks of
    the cluster before a drain still apply. A post-script that has failed runs once more, and is then dismissed.
.PARAMETER IgnoreFailedPreScript
    Lets the next removal of an update within 24 hours go ahead, even if the pre-script fails or has reached its limit.
    The pre-script and the post-script still run. Installations and plain restarts are not affected.
.PARAMETER Repeat
    For the scheduled task. Runs every minute for an hour, or exits at once if another process is doing that.
.EXAMPLE
    .\Invoke-HotfleetAgent.ps1 -WhatIf
    Shows what a run would do, without requesting a slot, sending reports or changing Windows.
#>
[CmdletBinding(SupportsShouldProcess)]
param([switch] $IgnoreFailedCheck, [switch] $Repeat, [switch] $IgnoreFailedPreScript)

$ErrorActionPreference = 'Stop'
if ($Repeat) {
    # Before the module is loaded, because PowerShell writes much of its text to the event log each time.
    try { $untilMs = [long] [IO.File]::ReadAllText((Join-Path $env:ProgramFiles 'Hotfleet/state/repeating')).Split(' ')[0] } catch { $untilMs = 0 }
    $leftMs = $untilMs - ([DateTimeOffset] (Get-Date)).ToUnixTimeMilliseconds()
    if ($leftMs -gt 0 -and $leftMs -le 120000) { exit 0 }
}
Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
if ($WhatIfPreference) {
    "What if: $(Get-HotfleetPlan)."
} elseif ($PSCmdlet.ShouldProcess($env:COMPUTERNAME, 'Run the agent')) {
    if ($Repeat) { Invoke-HotfleetTask } else { Invoke-HotfleetRun -IgnoreFailedCheck:$IgnoreFailedCheck -IgnoreFailedPreScript:$IgnoreFailedPreScript }
}

#Requires -Version 5.1
<#
.SYNOPSIS
    Checks whether Hotfleet's scripts will work on this machine, without changing it.
.DESCRIPTION
    Prints PASS, WARN, FAIL or SKIP for each check, and how to fix a failure. Run it before or after you install the agent.
    The output contains names of machines and accounts, but no password, key or token, so you can attach it to a bug report.
    The exit code is 0 if no check failed, and 1 otherwise.
.PARAMETER PatchUrl
    The address of patch-service. The default is the installed agent's, or else the package's.
.PARAMETER LicensingUrl
    The address of licensing-service. The default is the installed agent's, or else the package's.
.PARAMETER SkipUpdateSearch
    Skips the searches for updates, which contact Windows Update or WSUS and can take minutes.
.PARAMETER InTask
    Also has the installed agent's task send a heartbeat and run the health checks and your health script as SYSTEM,
    whose access to the network and to SQL Server differs from yours. This writes to the agent's state folder.
.EXAMPLE
    .\Test-Hotfleet.ps1 -PatchUrl https://patch.contoso.example > self-test.txt
#>
[CmdletBinding()]
param([string] $PatchUrl, [string] $LicensingUrl, [switch] $SkipUpdateSearch, [switch] $InTask)

$ErrorActionPreference = 'Stop'
"Hotfleet self-test on $env:COMPUTERNAME"

# The module cannot report these two failures, because it does not load.
$mode = "$($ExecutionContext.SessionState.LanguageMode)"
if ($mode -ne 'FullLanguage') {
    "FAIL  Language mode: PowerShell runs in $mode mode, so no other check can run."
    '      Fix: Allow the scripts in your App Control or AppLocker policy, for example by signing them.'
    exit 1
}
try {
    Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
} catch {
    "FAIL  Module: it cannot be loaded, so no other check can run. $_"
    '      Fix: Copy the whole folder, run Unblock-File on its files, and check Get-ExecutionPolicy -List.'
    exit 1
}

$counts = @{ PASS = 0; WARN = 0; FAIL = 0; SKIP = 0 }
Invoke-HotfleetSelfTest $PatchUrl $LicensingUrl $SkipUpdateSearch.IsPresent $InTask.IsPresent | ForEach-Object {
    $counts[$_.Status]++
    "$($_.Status)  $($_.Check): $($_.Detail)"
    if ($_.Fix) { "      Fix: $($_.Fix)" }
}
if ($counts.WARN) { "Warnings: $($counts.WARN)." }
"$($counts.PASS) passed, $($counts.FAIL) failed, $($counts.SKIP) skipped."
exit [int] ($counts.FAIL -gt 0)

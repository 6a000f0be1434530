#Requires -Version 5.1
#Requires -RunAsAdministrator
<#
.SYNOPSIS
    Enrols this machine in a Hotfleet fleet, and installs the agent as a scheduled task.
.DESCRIPTION
    May be run again: it then upgrades the scripts and renews the machine's facts, and keeps key and state.
.PARAMETER OnboardingScript
    The fleet's onboarding script, which has the token and the address of licensing-service. It is not kept.
.PARAMETER PatchUrl
    The address of patch-service.
.PARAMETER ReportOnly
    Takes no commands: for machines that Cluster-Aware Updating, or anything else, patches.
.PARAMETER AllowHttp
    Accepts addresses without TLS. For a lab.
.EXAMPLE
    .\Install-HotfleetAgent.ps1 -OnboardingScript .\onboarding.ps1 -PatchUrl https://patch.contoso.example
#>
[CmdletBinding(SupportsShouldProcess)]
param(
    [Parameter(Mandatory)] [string] $OnboardingScript,
    [Parameter(Mandatory)] [ValidatePattern('^https?://')] [string] $PatchUrl,
    [switch] $ReportOnly,
    [switch] $AllowHttp
)

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
$onboarding = Convert-Path -LiteralPath $OnboardingScript
if ($PSCmdlet.ShouldProcess($env:COMPUTERNAME, 'Enrol, copy the agent to Program Files, and run it every minute as SYSTEM')) {
    Install-HotfleetAgent $onboarding $PatchUrl $ReportOnly.IsPresent $AllowHttp.IsPresent
}

<#
.SYNOPSIS
Runs Test-Hotfleet.ps1 -Install with the smallest update that Windows offers. Use a machine that you can throw away.
.DESCRIPTION
It does not ask, and does not restart Windows. It is skipped if no update is offered, or if a definition returns. It fails if the update is neither
verified nor waiting for a restart, or if Windows contradicts an assumption. Run it in an elevated Windows PowerShell 5.1.
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Agent)

$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/SmallUpdate.ps1"
$offer = Find-SmallUpdate $Agent
if (-not $offer) {
    'Skipped: the proof, because Windows offers no update'
    exit 0
}

$lines = & "$Agent/Test-Hotfleet.ps1" -Install $offer.kb -Force
$hasFailed = $LASTEXITCODE -notin 0, 3010
$lines
if ($lines -match '^CONTRADICTED') { exit 1 }
if (Test-ReturnedDefinition $offer ($hasFailed -and [bool] ($lines -match "^UNTRIED +The agent's verification"))) {
    "Skipped: the verification of $($offer.kb), because that definition is offered again"
    exit 0
}
exit [int] $hasFailed

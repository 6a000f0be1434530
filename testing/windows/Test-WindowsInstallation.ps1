<#
.SYNOPSIS
Runs Test-Hotfleet.ps1 -Install with the smallest update that Windows offers. Use a machine that you can throw away.
.DESCRIPTION
It does not ask, and does not restart Windows. It is skipped if no update is offered. It fails if the update is neither
verified nor waiting for a restart, or if Windows contradicts an assumption. Run it in an elevated Windows PowerShell 5.1.
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Agent)

$ErrorActionPreference = 'Stop'
# Defender's definitions keep their KB, so a newer one may be offered while the agent verifies the first.
$kb = & (Import-Module "$Agent/module/Hotfleet.psm1" -PassThru -Force) {
    Get-OfferedUpdate | Sort-Object { (Get-UpdateClassification $_) -eq 'DEFINITION' }, { $_.MaxDownloadSize } | ForEach-Object { ConvertTo-Offer $_ } |
        Where-Object { $_.kb -and $_.classification -ne 'FEATURE' } | Select-Object -First 1 | ForEach-Object { $_.kb }
}
if (-not $kb) {
    'Skipped: the proof, because Windows offers no update'
    exit 0
}

$lines = & "$Agent/Test-Hotfleet.ps1" -Install $kb -Force
$lines
exit [int] ($LASTEXITCODE -notin 0, 3010 -or [bool] ($lines -match '^CONTRADICTED'))

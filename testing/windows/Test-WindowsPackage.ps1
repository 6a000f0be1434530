<#
.SYNOPSIS
Tests the unpacked Windows package on a real Windows, in Windows PowerShell 5.1 or PowerShell 7.
.DESCRIPTION
Exports this machine's inventory, which only reads, and runs the command on it. Throws at the first failure.
#>
[CmdletBinding()]
param([Parameter(Mandatory)][string]$Package)

Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'

function Assert-That([bool]$Condition, [string]$Claim) {
    if (-not $Condition) { throw "Failed: $Claim" }
    Write-Output "Passed: $Claim"
}

$root = (Resolve-Path -LiteralPath $Package).Path
$hotfleet = Join-Path $root 'bin\hotfleet.cmd'
$name = "S$([char]0xFC)d"
$work = (New-Item -ItemType Directory -Path (Join-Path ([IO.Path]::GetTempPath()) "$name $([guid]::NewGuid())")).FullName
$env:HOTFLEET_HOME = Join-Path $work 'data'

foreach ($script in Get-ChildItem -LiteralPath (Join-Path $root 'agent-windows') -Recurse -File | Where-Object Extension -In '.ps1', '.psm1') {
    $errors = $null
    [void][Management.Automation.Language.Parser]::ParseFile($script.FullName, [ref]$null, [ref]$errors)
    Assert-That ($errors.Count -eq 0) "$($script.Name) parses"
}

$inventory = (New-Item -ItemType Directory -Path (Join-Path $work 'inventory')).FullName
& (Join-Path $root 'agent-windows\Export-HotfleetInventory.ps1') -Path $inventory
$rows = @(& $hotfleet check "$inventory\*" --csv - | ConvertFrom-Csv)
Assert-That ($LASTEXITCODE -eq 0 -and $rows.Count -eq 1) 'the export of this machine is read as one machine'

$fleet = Join-Path $work "$name.yaml"
(Get-Content -LiteralPath (Join-Path $root 'examples\contoso.yaml')) -replace '^fleet: contoso', "fleet: $name" |
    Set-Content -LiteralPath $fleet -Encoding UTF8
$text = & $hotfleet rehearse $fleet | Out-String
Assert-That ($text -match "Rehearsal of $name" -and $text -match 'Restarts +616 +546 +1,608') 'captured text keeps its umlauts and figures'

$redirected = Join-Path $work 'check.json'
& $hotfleet check $fleet --json - > $redirected
Assert-That ((Get-Content -LiteralPath $redirected -Raw | ConvertFrom-Json).fleet -eq $name) 'redirected JSON keeps its umlauts'

$special = (New-Item -ItemType Directory -Path (Join-Path $work 'R&D %OS% ^')).FullName
Copy-Item -Path "$inventory\*" -Destination $special
Push-Location -LiteralPath $work
& (Join-Path $root 'bin\hotfleet-ps.ps1') check "$special\" --json 'R&D.json' --csv last.csv | Out-Null
Assert-That ($LASTEXITCODE -eq 0 -and (Test-Path 'R&D.json') -and (Test-Path last.csv)) 'hotfleet-ps passes every argument unchanged'
Pop-Location

& $hotfleet import (Join-Path $root 'examples\releases-may-baseline.json')
$readers = (Get-Acl -LiteralPath $env:HOTFLEET_HOME).Access.IdentityReference.Value
Assert-That ($LASTEXITCODE -eq 0 -and -not ($readers -match '\\Users$|Everyone')) 'other users cannot read the data folder'

Remove-Item -LiteralPath $work -Recurse

<#
.SYNOPSIS
Tests the agent on a real Windows, against a loopback server. Use a machine that you can throw away.
.DESCRIPTION
Runs the self-test, the installer, the scheduled task with a report-only round, the observations, an upgrade and the
uninstaller. It installs no update, and goes on after a failed check where it can. Run it in an elevated Windows PowerShell 5.1; the server needs PowerShell 7.
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Agent, [string] $Pwsh = 'pwsh')

. "$PSScriptRoot/Checks.ps1"

# A runner's image may wait for a restart, which says nothing about the agent.
function Test-Self([string] $Folder, [bool] $InTask, [string] $Expected) {
    $lines = & "$Folder/Test-Hotfleet.ps1" -InTask:$InTask -SkipUpdateSearch:$InTask
    $lines
    Assert-That (-not ($lines -match '^FAIL  (?!Pending restart)') -and ($lines -match "^PASS  $Expected")) "the self-test passes, including $Expected"
}

Invoke-WithPackage $Agent $Pwsh {
    Test-Self $package $false 'TLS'

    Assert-That ((& "$package/Install-HotfleetAgent.ps1" -ReportOnly).Result -eq 'Installed') 'the agent is installed'
    Assert-That ([bool] (Get-Request '(?s)/connect .*"product":\s*"windows-')) 'the installer sends the facts'
    Start-ScheduledTask -TaskName 'Hotfleet agent'
    Wait-Until { Get-Request '/reports .*present; build \d+\.\d+' } 'the task reports the build'
    Wait-Until { Get-Request '/offered-updates .*"updates":\[' } 'the task reports the offered updates'
    Test-Self $installed $true 'Health checks as SYSTEM'

    # The task would observe only ten minutes after a start, and send means only after an hour.
    & (Import-Module "$installed/module/Hotfleet.psm1" -PassThru -Force) {
        $SampledMsMin = 1
        $watch = [pscustomobject] @{ sampledMs = 0; totals = @(); samples = @() }
        Add-Sample $watch
        Start-Sleep -Seconds 5
        Add-Sample $watch
        $lock = Wait-Lock
        try {
            Add-Signal (Get-NowMs) @(Get-HourlyMean $watch.samples; Read-EventCount (Get-HourStart (Get-NowMs)); Read-PresentSignal $true)
            Send-Signal
        } finally {
            $lock.Dispose()
        }
    }
    $json = @(Get-Request '/signals .*"metrics"')[-1] -replace '^\S+ \S+ '
    $json
    $signal = (ConvertFrom-Json $json) | Where-Object { $_.metrics }
    Assert-That (@($signal.metrics.PSObject.Properties).Count -eq 8 -and $signal.metrics.memory -gt 0 -and $signal.metrics.cpu -le 100) 'eight means are measured'
    Assert-That ($signal.services.Count -gt 1 -and $signal.ports[0] -like 'tcp/*' -and $signal.volumes -contains 'C:') 'services, ports and volumes are lists of names'
    Assert-That ($null -ne $signal.events -and $signal.checks.port -and $signal.checks.page) 'events are counted, and the TCP and HTTPS checks pass'

    $key = [IO.File]::ReadAllText("$installed/state/key.json")
    # The system tests run this script on a fake Windows, which has no cmd.exe, permissions or triggers.
    if ($env:OS -eq 'Windows_NT') {
        & "$env:SystemRoot\SysWOW64\cmd.exe" /c "$package\Install-HotfleetAgent.cmd"
        Assert-That ($LASTEXITCODE -eq 0) 'a 32-bit caller can run the installer'
        & "$package\Install-HotfleetAgent.cmd" -HealthScript missing.ps1
        Assert-That ($LASTEXITCODE -eq 1603) 'a failed installation exits with 1603'
        Assert-That (-not ((Get-Acl -LiteralPath "$installed\state").Access.IdentityReference.Value -match '\\Users$|Everyone')) 'other users cannot read the key'
        Assert-That (-not ((Get-ChildItem Cert:\LocalMachine\Root).Subject -match 'Hotfleet')) "the issuer is not in Windows' root store"
        $heartbeats = @(Get-Request '/heartbeats ').Count
        Wait-Until { @(Get-Request '/heartbeats ').Count -ge $heartbeats + 2 } 'the task runs by itself'
    }
    Assert-That ((& "$package/Install-HotfleetAgent.ps1").Mode -eq 'REPORT_ONLY') 'an upgrade keeps -ReportOnly'
    Assert-That ($key -ceq [IO.File]::ReadAllText("$installed/state/key.json") -and @(Get-Request '/connect ').Count -eq 1) 'it keeps the key, and uses no token'
    Assert-That ((Get-Request '/agent .*REPORT_ONLY') -and -not (Get-Request '^\S+ \S+/(changes|slots)')) 'the agent states its mode, and requests no command'

    Get-Content -LiteralPath "$installed/state/agent.log"
    & "$installed/Uninstall-HotfleetAgent.ps1" -Force
    Assert-That (-not (Test-Path -LiteralPath $installed) -and -not (Get-ScheduledTask -TaskName 'Hotfleet agent' -ErrorAction SilentlyContinue)) 'the uninstaller leaves nothing'
}
Assert-NoFailure
exit 0

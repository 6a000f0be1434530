<#
.SYNOPSIS
Runs Deploy-HotfleetAgent.ps1 against this machine, through PowerShell remoting. Use a machine that you can throw away.
.DESCRIPTION
It is skipped if remoting to localhost does not work. Run it in an elevated Windows PowerShell 5.1; the loopback server
needs PowerShell 7.
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Agent, [string] $Pwsh = 'pwsh')

. "$PSScriptRoot/Checks.ps1"

try {
    $null = Invoke-Command -ComputerName localhost -ScriptBlock { 1 } -AsJob | Receive-Job -Wait -AutoRemoveJob
} catch {
    "Skipped: the deployment, because PowerShell remoting to localhost does not work: $_"
    exit 0
}

function Invoke-Deployment([hashtable] $Options) {
    & "$package/Deploy-HotfleetAgent.ps1" -ComputerName localhost @Options
}

Invoke-WithPackage $Agent $Pwsh {
    $script = Join-Path $package 'check.ps1'
    [IO.File]::WriteAllText($script, 'exit 0')
    $result = Invoke-Deployment @{ ReportOnly = $true; HealthScript = $script }
    Assert-That ($result.Status -eq 'Installed' -and $LASTEXITCODE -eq 0) "the deployment installs the agent $($result.Detail)".TrimEnd()
    Assert-That ($result.Mode -eq 'REPORT_ONLY' -and [IO.File]::ReadAllText("$installed/state/health.ps1") -eq 'exit 0') 'its options and its script arrive'
    Assert-That ([bool] (Get-Request '/heartbeats ')) 'the task sends a heartbeat'
    Assert-That (-not (Get-ChildItem -LiteralPath $env:ProgramFiles -Filter 'Hotfleet-setup-*')) 'no copy of the token stays on the server'

    $result = Invoke-Deployment @{ ReportOnly = $false }
    Assert-That ($result.Mode -eq 'PATCH' -and @(Get-Request '/connect ').Count -eq 1) 'a second deployment changes the mode, and uses no token'
}
Assert-NoFailure
exit 0

# What the scripts of the workflow "Agent on Windows" share. They dot-source this file.
#
# Each check prints one line that begins with Passed, Failed or Skipped. A check is skipped if the machine lacks what it
# needs, because that says nothing about the agent.

$ErrorActionPreference = 'Stop'
$installed = Join-Path $env:ProgramFiles 'Hotfleet'
$package = Join-Path ([IO.Path]::GetTempPath()) "Hotfleet package $([guid]::NewGuid())"
$failures = [Collections.Generic.List[string]]::new()

function Assert-That([bool] $Condition, [string] $Claim) {
    if ($Condition) { return "Passed: $Claim" }
    $failures.Add($Claim)
    "Failed: $Claim"
}

function Assert-NoFailure {
    if ($failures.Count) { throw "Failed: $($failures -join '; ')" }
}

function Wait-Until([scriptblock] $Condition, [string] $Claim, [int] $Minutes = 4) {
    $watch = [Diagnostics.Stopwatch]::StartNew()
    while (-not (& $Condition) -and $watch.Elapsed.TotalMinutes -lt $Minutes) { Start-Sleep -Milliseconds 500 }
    Assert-That ([bool] (& $Condition)) $Claim
}

# The requests that the loopback server has received, each as its method, path and body.
function Get-Request([string] $Pattern) {
    Get-ChildItem -LiteralPath "$package/requests" | Sort-Object Name | ForEach-Object { [IO.File]::ReadAllText($_.FullName) } | Where-Object { $_ -match $Pattern }
}

# Runs $Test with a package for a new loopback server in $package, and then removes any agent that it has left.
function Invoke-WithPackage([string] $Agent, [string] $Pwsh, [scriptblock] $Test) {
    if (Test-Path -LiteralPath $installed) { throw 'An agent is installed here, and this test would remove it.' }
    Copy-Item -LiteralPath $Agent -Destination $package -Recurse
    $server = Start-Process $Pwsh "-NoProfile -File `"$PSScriptRoot/Start-LoopbackServer.ps1`" `"$package`"" -PassThru -NoNewWindow
    try {
        Wait-Until { [IO.File]::Exists("$package/hotfleet.json") } 'the server listens'
        & $Test
    } catch {
        Assert-That $false "the test ends without an error, but: $_"
        $_.ScriptStackTrace
    } finally {
        try {
            if ([IO.File]::Exists("$installed/state/agent.log")) { Get-Content -LiteralPath "$installed/state/agent.log" }
            if (Test-Path -LiteralPath $installed) { & "$package/Uninstall-HotfleetAgent.ps1" -Force }
        } finally {
            if (-not $server.HasExited) { $server.Kill() }
            Remove-Item -LiteralPath $package -Recurse -Force
        }
    }
}

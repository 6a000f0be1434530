# An enrolled agent with both services in memory, for tests that run it thousands of times or need a service that
# misbehaves. Dot-source it inside the agent's module. Everything about the protocol is tested with the real services.
#
# As patch-service does, it lists a command until it is answered, ignores a report whose number it has seen, and issues a
# deferred command again. With `withdraws` set, it withdraws the command at any step before FINISH. It refuses the step
# `refuses`, and with `windowEnded` the restart. With `ignoresSteps` it is as old as 0.7.0.

function global:Save-Fake { }
function global:Start-Sleep([int] $Seconds) { $Fake.nowMs += 1000L * $Seconds }
function Get-NowMs { $Fake.nowMs }
function Write-File([string] $Path, [hashtable] $Content) { [IO.File]::WriteAllBytes($Path, $Content.Bytes) }

function Receive-FakeReport($Report) {
    $service = $Fake.service
    if ($Report.seq -le $service.seq) { return @{ received = 1; applied = 0 } }
    $service.seq = $Report.seq
    if ($Report.state -ne 'reporting' -and $Report.outcome -ne 'ONLINE') {
        $service.reports += ($Report.outcome, $Report.code, $Report.errorCode, $Report.state -ne $null) -join ' '
    }
    if ($service.command -and $Report.command -eq $service.command.id -and $Report.outcome -ne 'PROGRESS') {
        $service.outcome = $Report.outcome
        $service.others = "$($Report.others.outcome)"
        $service.offered = $Report.offered
        if ($Report.outcome -eq 'DEFERRED') { $service.command.id++; $service.issuedMs = $null } else { $service.command = $null }
    }
    @{ received = 1; applied = 1 }
}

function Receive-FakeSlotRequest([string] $Holder, [string] $Step) {
    $service = $Fake.service
    if ($service.ignoresSteps) { $Step = '' }
    if ($service.steps -is [array]) { $service.steps += $Step }
    if ($service.withdraws -and $Step -and $Step -ne 'FINISH') {
        return @{ Status = 409; Body = @{ type = 'urn:hotfleet:problem:command-withdrawn'; detail = 'the rollout is paused' } }
    }
    if ($service.windowEnded -and $Step -eq 'FINISH') {
        return @{ Status = 409; Body = @{ type = 'urn:hotfleet:problem:window-ended'; detail = 'the window has ended' } }
    }
    if ($Step -and $Step -eq $service.refuses) { return @{ Status = 409; Body = @{ type = 'urn:hotfleet:problem:slot-refused'; detail = 'not now' } } }
    $service.slotUntilMs = $Fake.nowMs + 4 * $HourMs
    @{ Status = 200; Body = @{ holder = $Holder; until = 'later'; step = $Step } }
}

function Invoke-Service([string] $Method, [uri] $Url, [string] $Json) {
    $service = $Fake.service
    if ($service.rejects -and $Json -match $service.rejects) { return @{ Status = 400; Detail = 'HTTP 400'; Body = @{ detail = 'Invalid.' } } }
    $body = switch -Wildcard ("$Method $($Url.AbsolutePath)") {
        '*/node-tokens' { @{ expiresInSeconds = 900 } }
        '*/heartbeats' { $service.heartbeatMs = $Fake.nowMs; @{ received = 1 } }
        '*/condition' { $service.condition = $Json; @{ acceptedRoles = $service.accepted } }
        '*/checks' { @{ checks = $service.checks } }
        '*/signals' { $service.signals += @($Json); @{} }
        'PUT */agent' { $service.status = $Json; @{} }
        '*/guests' { $service.guests += @($Json); return @{ Status = $service.guestStatus ?? 204; Detail = 'no list was stored' } }
        '*/quorum' { $service.quorums += @($Json); return @{ Status = 204 } }
        '*/reports' { Receive-FakeReport (ConvertFrom-Json $Json)[0] }
        '*/changes' {
            $service.issuedMs ??= $Fake.nowMs
            @{ items = @(if ($service.command) { [pscustomobject] ($service.command + @{ at = Format-Time $service.issuedMs }) }) }
        }
        'PUT */slots/*' { return Receive-FakeSlotRequest (ConvertFrom-Json $Json).holder ($Url.Query -replace '^\?step=') }
        'DELETE */slots/*' { $service.slotUntilMs = 0; return @{ Status = 204 } }
        default { @{} }
    }
    @{ Status = 200; Body = $body }
}

# The self-test would open connections.
function Update-SelfTest { }

# Takes the installer's options, with a script's text in place of its path.
function Set-FakeOption([hashtable] $Options) {
    foreach ($option in @($Options.Keys) -like '*Script' | Where-Object { $Options[$_] }) {
        $file = Join-Path (Split-Path $env:FAKE_WINDOWS) "$option.ps1"
        [IO.File]::WriteAllText($file, $Options[$option])
        $Options[$option] = $file
    }
    Save-Setting @{ LicensingUrl = 'http://127.0.0.1'; PatchUrl = 'http://127.0.0.1' } ([pscustomobject] @{ fleet = 'fleet'; machine = $Fake.name }) $Options
}

function Initialize-FakeAgent([string] $Action, [string] $Kb, [switch] $InCluster) {
    if ($InCluster) { $Fake.nodes = @{ $Fake.name = 'Up'; peer = 'Up' } }
    $isCumulative = -not $FakeReleases[$Kb].IsHotpatch
    $command = if ($Action) { @{ id = 1; action = $Action; kb = $Kb; restart = $isCumulative -or $Action -eq 'UNINSTALL' } } else { $null }
    if ($Action -eq 'UNINSTALL' -and $isCumulative) { $command += @{ package = 'CUMULATIVE'; build = "$(Get-FakeBuild).$($FakeReleases[$Kb].Revision)" } }
    $Fake.service = @{ seq = 0; reports = @(); command = $command; slotUntilMs = 0 }
    $null = [IO.Directory]::CreateDirectory($StateFolder)
    Set-FakeOption @{}
    Save-State (New-State)
}

# Windows restarts between two runs, if it was asked to.
function Invoke-FakeRun([int] $AfterMinutes = 1, [int] $Times = 1) {
    foreach ($time in 1..$Times) {
        if (@($Fake.calls -eq 'restart').Count -gt [int] $Fake.restarts) { $Fake.restarts++; Start-Fake }
        $Fake.nowMs += $AfterMinutes * $MinuteMs
        :process do { try { Invoke-HotfleetRun 3>$null } catch { $Fake.runError = "$_" } } while ($false)
    }
}

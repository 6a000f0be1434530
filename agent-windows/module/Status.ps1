# Sends the agent's version, mode and self-test result, and the machine's facts, whenever they change.
#
# The self-test can take minutes, so all this runs without the lock. A job saves its start time first, which keeps the
# following runs from starting it too.

$AgentVersion = '0.9.0'
$DayMs = 24 * $HourMs
$RetryMs = 10 * $MinuteMs
$FailedSelfTestEveryMs = 4 * $HourMs
$SelfTestFailuresMax = 40

function Test-Elapsed([long] $SinceMs, [long] $Ms) {
    [Math]::Abs((Get-NowMs) - $SinceMs) -ge $Ms
}

function Get-AgentMode {
    if ((Get-Setting).reportOnly) { 'REPORT_ONLY' } else { 'PATCH' }
}

# The first self-test waits, so that it can judge the task's earlier runs.
function Reset-SelfTest {
    Write-Document 'self-test' @{ atMs = Get-NowMs; pauseMs = $SettleMs }
}

# A temporary failure, such as a peer that is being updated, is only a warning until it has lasted for a day.
function Update-SelfTest {
    $last = Read-OptionalDocument 'self-test'
    if (-not (Test-Elapsed $last.atMs $last.pauseMs) -and -not (Test-RestartedSince $last.atMs)) { return }
    Write-Document 'self-test' @{ atMs = Get-NowMs; pauseMs = $FailedSelfTestEveryMs; result = $last.result; temporaryMs = $last.temporaryMs }
    $rows = @(Invoke-HotfleetSelfTest)
    $temporary = @($rows | Where-Object { $_.IsTemporary })
    $temporaryMs = if (-not $temporary.Count) { 0 } elseif ($last.temporaryMs) { $last.temporaryMs } else { Get-NowMs }
    if (-not (Test-Elapsed $temporaryMs $DayMs)) { foreach ($row in $temporary) { $row.Status = 'WARN' } }
    $failed = @($rows | Where-Object { $_.Status -eq 'FAIL' })
    $result = [ordered] @{
        passed = @($rows.Status -eq 'PASS').Count; failed = $failed.Count; skipped = @($rows.Status -eq 'SKIP').Count
        failures = @($failed | Select-Object -First $SelfTestFailuresMax | ForEach-Object { [ordered] @{ check = $_.Check; detail = $_.Detail } })
        warnings = @($rows | Where-Object { $_.Status -eq 'WARN' } | ForEach-Object { [ordered] @{ check = $_.Check; detail = $_.Detail } })
    }
    # A first failure is often over soon.
    $pauseMs = if (-not $failed.Count -and -not $temporaryMs) { $DayMs } elseif ($last.result.failed -or $last.temporaryMs) { $FailedSelfTestEveryMs } else { $HourMs }
    Write-Document 'self-test' @{ atMs = Get-NowMs; pauseMs = $pauseMs; result = $result; temporaryMs = $temporaryMs }
}

function Send-AgentStatus([string] $Restore) {
    $status = [ordered] @{ version = $AgentVersion; mode = Get-AgentMode; observes = -not (Get-Setting).noObservations }
    if (Test-CanReconnect) { $status.reconnectScript = $true }
    $selfTest = (Read-OptionalDocument 'self-test').result
    if ($selfTest) { $status.selfTest = $selfTest }
    $json = ConvertTo-Json -InputObject $status -Depth 4 -Compress
    $last = Read-OptionalDocument 'status'
    if ($last.sent -ceq "$json$Restore" -and -not (Test-Elapsed $last.atMs $last.pauseMs)) { return }
    $attempt = @{ sent = "$json$Restore"; atMs = Get-NowMs }
    Write-Document 'status' ($attempt + @{ pauseMs = $RetryMs })
    Assert-Accepted (Invoke-PatchService PUT 'machines/{machine}/agent' $json)
    Write-Document 'status' ($attempt + @{ pauseMs = $DayMs })
}

# $Changed names the facts that have changed since the enrolment, which a restored service may have lost.
function Save-SentFact([pscustomobject] $Report, [string[]] $Changed, [string] $Restore) {
    Write-Document 'facts' @{ report = $Report; changed = $Changed; restore = "after $Restore"; atMs = Get-NowMs }
}

function Get-ChangedFact([pscustomobject] $Before, [pscustomobject] $Now) {
    @($Before.facts.PSObject.Properties.Name) + @($Now.facts.PSObject.Properties.Name) |
        Where-Object { $_ -and "$($Before.facts.$_)" -cne "$($Now.facts.$_)" } | Sort-Object -Unique
}

# Only changed facts are sent, so that an operator's corrections of the others stay. A change must be read twice: a
# moment without the Arc agent would otherwise cost the machine its hotpatch, and so a restart.
function Sync-Fact([string] $Restore) {
    $last = Read-OptionalDocument 'facts'
    if (-not $last) { $last = [pscustomobject] @{ atMs = 0 } }
    $isRestored = $last.restore -cne "after $Restore"
    $pauseMs = if ($last.pending -or $isRestored) { $RetryMs } else { $HourMs }
    if (-not (Test-Elapsed $last.atMs $pauseMs) -and -not (Test-RestartedSince $last.atMs)) { return }
    $last.atMs = Get-NowMs
    Write-Document 'facts' $last

    $report = ConvertFrom-Json (Read-MachineReport)
    $changed = @(Get-ChangedFact $last.report $report)
    $everChanged = @($changed + $last.changed | Where-Object { $_ } | Sort-Object -Unique)
    if ($changed.Count -and (-not $last.pending -or (Get-ChangedFact $last.pending $report))) {
        Set-StateValue $last pending $report
        return Write-Document 'facts' $last
    }
    if ($isRestored) { $changed = $everChanged }
    if ($changed.Count -or $report.cluster -ne $last.report.cluster) {
        $facts = @{}
        foreach ($name in $changed + 'product') { $facts[$name] = $report.facts.$name; if ($null -eq $facts[$name]) { $facts[$name] = 'unknown' } }
        $body = @{ hardwareId = $report.hardwareId; machine = $report.machine; cluster = $report.cluster; facts = $facts }
        Assert-Accepted (Invoke-Service PUT "$((Get-Setting).licensingUrl)/api/v1/node-facts" (ConvertTo-Json -InputObject $body -Depth 3 -Compress))
        Write-AgentLog INFO "Sent the changed facts: $($changed -join ', ')"
    }
    Save-SentFact $report $everChanged $Restore
}

# With a lock of its own, so that a call that hangs collects no further processes.
function Sync-Status([pscustomobject] $State, [string] $Restore) {
    $statusLock = Open-Lock 'status-lock'
    if (-not $statusLock) { return }
    try {
        Set-Operation 'run'
        Invoke-Optional 'Sending the virtual machines' { Sync-Guest $Restore }
        Invoke-Optional "Sending the cluster's quorum" { Sync-Quorum $Restore }
        $isSettled = Test-Settled $State
        if (-not $State.work) { Invoke-Optional 'Repeating the failed checks' { Clear-SolvedCheck } }
        if ($isSettled) { Invoke-Optional 'The daily checks' { Update-DailyCheck } }
        Invoke-Optional 'Sending the offered updates' { Sync-Offer $State $Restore }
        if ($isSettled) {
            Invoke-Optional 'Sending the facts' { Sync-Fact $Restore }
            Invoke-Optional 'The self-test' { Update-SelfTest }
        }
        Invoke-Optional "Sending the agent's status" { Send-AgentStatus $Restore }
    } finally {
        $statusLock.Dispose()
    }
}

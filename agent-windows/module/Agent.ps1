# The runs of the scheduled task.

# Names the process that repeats the runs, and until when it is known to be alive. Invoke-HotfleetAgent.ps1 reads it too.
$RepeatPath = Join-Path $StateFolder 'repeating'
$RepeatGraceMs = 30000

function Format-Work($Work) {
    if ($Work.action -eq 'FIX') { return "command $($Work.command), restart" }
    $restart = if ($Work.restart) { 'with' } else { 'without' }
    $kbs = @($Work.kb) + @($Work.others.kb | Where-Object { $_ -and $_ -ne $Work.kb }) -join ', '
    "command $($Work.command), $($Work.action.ToLowerInvariant()) $kbs $restart a restart"
}

# The command from $Feed, if the agent may begin it. A machine that keeps its slot until its checks pass takes only
# RECONNECT, which may be their cure.
function Select-Command([bool] $KeepsSlot, [scriptblock] $Feed) {
    if ((Get-Setting).reportOnly) { return }
    if (-not $KeepsSlot) { return & $Feed }
    if (Test-CanReconnect) { & $Feed | Where-Object { $_.action -eq 'RECONNECT' } }
}

# What a run would do.
function Get-HotfleetPlan {
    $state = Read-State
    if ($state.cau) { return 'Wait for Cluster-Aware Updating' }
    if ($state.work) { return "Continue $(Format-Work $state.work), at step $($state.work.step)" }
    $command = Select-Command ([bool] $state.keepsSlot) { Get-OpenCommand }
    if (-not $command -and $state.keepsSlot) { return 'Release the slot if the health checks pass' }
    if (-not $command -or @($state.outbox | Where-Object { $_.fields.command }).Count) { return 'Send a heartbeat and reports' }
    if ($command.action -eq 'RECONNECT') { return "Carry out command $($command.id): run the reconnect script and the policy's checks" }
    "Request the slot and carry out $(Format-Work (New-Work $command))"
}

function Invoke-NextCommand($State, [string] $Restore) {
    Initialize-KnownUpdate $State
    $isWaiting = Test-SlotKept $State
    # Before the next command, which would hide what others have changed.
    if (Test-MachineChanged $State) {
        try { Invoke-Survey $State } catch { Write-AgentLog WARN "Listing the installed updates failed and will be retried: $_" }
    }
    Invoke-Optional 'Checking the witness' { Watch-Witness $State }
    # A command stays in the feed until its report is in; it must not be taken for a new one.
    Send-Outbox $State
    Sync-PresentState $State $Restore
    $command = Select-Command $isWaiting { Get-NextCommand }
    Clear-WithdrawnReconnect $State $command
    if (-not $command -or $command.id -in $State.outbox.fields.command) {
        if (Test-SurveyDue $State) { Invoke-Survey $State }
        return
    }
    Remove-Document 'overdue'
    Write-Document 'last-command' @{ fleet = (Get-Setting).fleet; id = $command.id }
    if ($command.action -eq 'RECONNECT') { return Invoke-Reconnect $State $command }
    $State.work = New-Work $command
    Reset-Offer
    Write-AgentLog INFO "Received $(Format-Work $State.work)"
    Invoke-Optional "Running the policy's checks" { Invoke-CheckBeforeUpdate $State.work }
    Invoke-Work $State
}

# A node gets its roles back, and the post-script runs, whether or not the services answer.
function Invoke-Turn([pscustomobject] $State, [string] $Restore, [bool] $IsHeard) {
    try { Resume-OwnPause $State } catch {
        Write-AgentLog WARN "Resuming the node failed and will be retried: $_"
        Save-LastError "the node could not be resumed: $(Format-Failure $_)"
    }
    if (-not $State.work.hasScripts) { Sync-PostScript $null }
    if ($State.work) { Invoke-Work $State }
    elseif (-not $IsHeard) { return }
    elseif (-not $State.cau) { Invoke-NextCommand $State $Restore }
    elseif ($State.cau.untilMs -le (Get-NowMs)) { $null = Complete-CauUpdate $State }
    if ($IsHeard) { Send-Outbox $State }
}

# The run that has the lock may be installing, for longer than its slot lasts. patch-service 0.3 does not extend it.
function Invoke-BesideLock([pscustomobject] $Holder) {
    $null = Complete-Request $null 'heartbeat'
    $work = if ($Holder -and $Holder.operation -ne 'run' -and (Test-Elapsed $Holder.sinceMs $HourMs)) { (Read-Document 'state').work }
    if ($work.slot) { $null = Request-Slot 'agent' (Get-SlotStep $work) }
}

function Invoke-Run([pscustomobject] $Settings) {
    $lock = $state = $unheard = $restore = $null
    $isStatusDue = $false
    $holder = Invoke-Optional 'Checking the deadlines of other runs' { Watch-OtherRun } | Select-Object -First 1
    Assert-Original $Settings
    try {
        # Read first: an agent that cannot tell how it is must not look healthy.
        $condition = Get-Condition $holder
        Invoke-Optional 'Checking the Cluster service' { Send-ClusterAbsence }
        try { $restore = Send-Heartbeat } catch { $unheard = $_ }
        # This run may hang like the one that it has just ended.
        if ($CurrentRun.hasFailed) { Sync-Condition $condition }
        $lock = Open-Lock
        if ($lock) {
            $CurrentRun.hasLock, $holder = $true, $null
            Set-Operation 'run'
            $state = Open-State
            Watch-RunGap $state
            Invoke-Optional 'Repairing the state folder' { Repair-StateFolder }
            Watch-Restart $state
            if (Complete-Request $state) { return }
            $isStatusDue = -not $unheard
            Invoke-Turn $state $restore (-not $unheard)
        } else {
            Invoke-BesideLock $holder
        }
        if ($unheard) { throw $unheard }
        if ($lock -and -not $CurrentRun.hasFailed) { Invoke-Optional 'Recording the recovery' { Complete-Failure } }
    } catch {
        Save-Failure $_
        throw
    } finally {
        # Also after a failure, so that an outage of the services leaves no gap, and the self-test shows the cause.
        try {
            Sync-Condition (Get-Condition $holder)
            if ($state) { Invoke-Optional 'Observing the machine' { Watch-Machine $state } }
        } finally {
            if ($lock) { $lock.Dispose() }
        }
        $CurrentRun.hasLock = $false
        if ($isStatusDue) { Invoke-Optional 'Sending the status' { Sync-Status $state $restore } }
    }
}

function Invoke-HotfleetRun([switch] $IgnoreFailedCheck, [switch] $IgnoreFailedPreScript) {
    $settings = Get-Setting
    if ($IgnoreFailedCheck) { Set-HealthOverride }
    if ($IgnoreFailedPreScript) { Set-RemovalForced }
    Invoke-WithDeadline { Invoke-Run $settings }
}

# Returns whether this process may go on repeating.
function Set-Repeating([string] $Id, [long] $UntilMs, [switch] $TakeOver) {
    try {
        if (-not $TakeOver -and (Invoke-FileCall { Read-File $RepeatPath }) -notlike "* $Id") { return $false }
        Invoke-FileCall { Write-File $RepeatPath @{ Bytes = [Text.Encoding]::UTF8.GetBytes("$UntilMs $Id") } }
        $true
    } catch {
        $false
    }
}

# One process does the runs of an hour. When a run takes long, the task's next process takes over, and so sends the
# heartbeats and enforces the deadlines. Deleting the file ends the repetition, as after an upgrade.
function Invoke-HotfleetTask {
    $id = [guid]::NewGuid().ToString()
    $beginMs = Get-NowMs
    $null = Set-Repeating $id ($beginMs + $RepeatGraceMs) -TakeOver
    do {
        $runMs = Get-NowMs
        $failure = $null
        try { Invoke-HotfleetRun } catch { $failure = $_ }
        $pauseSeconds = [Math]::Max(1, 60 - (Get-SecondsSince $runMs))
        if ((Test-Elapsed $beginMs $HourMs) -or -not (Set-Repeating $id ((Get-NowMs) + 1000 * $pauseSeconds + $RepeatGraceMs))) { break }
        Start-Sleep -Seconds $pauseSeconds
    } while ((Set-Repeating $id ((Get-NowMs) + $RepeatGraceMs)) -and -not (Invoke-WithDeadline { Test-TaskDisabled }))
    if ($failure) { throw $failure }
}

# One run of the scheduled task.

function Format-Work($Work) {
    if ($Work.action -eq 'FIX') { return "command $($Work.command), restart" }
    $restart = if ($Work.restart) { 'with' } else { 'without' }
    $kbs = @($Work.kb) + @($Work.others.kb | Where-Object { $_ -and $_ -ne $Work.kb }) -join ', '
    "command $($Work.command), $($Work.action.ToLowerInvariant()) $kbs $restart a restart"
}

# What a run would do.
function Get-HotfleetPlan {
    $state = Read-State
    if ($state.cau) { return 'Wait for Cluster-Aware Updating' }
    if ($state.work) { return "Continue $(Format-Work $state.work), at step $($state.work.step)" }
    if ($state.keepsSlot) { return 'Release the slot if the health checks pass' }
    $command = if (-not (Get-Setting).reportOnly) { Get-OpenCommand }
    if (-not $command -or @($state.outbox | Where-Object { $_.fields.command }).Count) { return 'Send a heartbeat and reports' }
    "Request the slot and carry out $(Format-Work (New-Work $command))"
}

function Invoke-NextCommand($State, [string] $Restore) {
    Initialize-KnownUpdate $State
    $isWaiting = Test-SlotKept $State
    # Before the next command, which would hide what others have changed.
    if (Test-MachineChanged $State) {
        try { Invoke-Survey $State } catch { Write-AgentLog WARN "Listing the installed updates failed and will be retried: $_" }
    }
    # A command stays in the feed until its report is in; it must not be taken for a new one.
    Send-Outbox $State
    Sync-PresentState $State $Restore
    $command = if (-not (Get-Setting).reportOnly -and -not $isWaiting) { Get-OpenCommand }
    if ($command) {
        $State.work = New-Work $command
        Reset-Offer
        Write-AgentLog INFO "Received $(Format-Work $State.work)"
        Invoke-Optional "Running the policy's checks" { Invoke-CheckBeforeUpdate $State.work }
        Invoke-Work $State
    } elseif (Test-SurveyDue $State) {
        Invoke-Survey $State
    }
}

function Invoke-HotfleetRun([switch] $IgnoreFailedCheck) {
    $null = Get-Setting
    if ($IgnoreFailedCheck) { Set-HealthOverride }
    $lock = $state = $null
    try {
        # A node gets its roles back whether or not the services answer.
        $unheard = $null
        $restore = $null
        try { $restore = Send-Heartbeat } catch { $unheard = $_ }
        $lock = Open-Lock
        # The run that has the lock may be installing, and a heartbeat does not need it.
        if (-not $lock) { $null = Complete-Request $null 'heartbeat' }
        if ($lock) {
            $state = Read-State
            Watch-RunGap $state
            Watch-Restart $state
            if (Complete-Request $state) { return }
            try { Resume-OwnPause } catch { Write-AgentLog WARN "Resuming the node failed and will be retried: $_" }
            if ($state.work) { Invoke-Work $state }
            elseif ($unheard) { throw $unheard }
            elseif (-not $state.cau) { Invoke-NextCommand $state $restore }
            elseif ($state.cau.untilMs -le (Get-NowMs)) { $null = Complete-CauUpdate $state }
        }
        if ($unheard) { throw $unheard }
        if ($lock) { Send-Outbox $state }
    } catch {
        Write-AgentLog WARN "The run failed: $_"
        throw
    } finally {
        # Also after a failure, so that an outage of the services leaves no gap.
        if ($state) { Invoke-Optional 'Observing the machine' { Watch-Machine $state } }
        if ($lock) { $lock.Dispose() }
    }
    if ($state) { Sync-Status $state $restore }
}

# Cluster-Aware Updating (CAU) installs and restarts. The agent checks the cluster, holds the slot and reports.
# Enter- and Exit-HotfleetCauUpdate run in CAU's remote session, everything else in the scheduled task.

$CauRetrySeconds = 30

# Returns the last problem, or nothing. A storage repair is normal after each node, and has a limit of its own.
function Wait-CauRequest([string] $Kind, [int] $WaitSeconds, [int] $RepairHours) {
    $waitMs = 1000L * $WaitSeconds
    $repairMs = $RepairHours * $HourMs
    $lastMs = Get-NowMs
    while ($true) {
        try { $problem = (Invoke-InTask $Kind).problem } catch { $problem = "$_" }
        if (-not $problem) { return }
        $nowMs = Get-NowMs
        $isRepair = $problem -like "virtual disk *$RepairSuffix"
        if ($isRepair) { $repairMs -= $nowMs - $lastMs } else { $waitMs -= $nowMs - $lastMs }
        $lastMs = $nowMs
        if (($isRepair -and $repairMs -le 0) -or (-not $isRepair -and $waitMs -le 0)) { return $problem }
        Start-Sleep -Seconds $CauRetrySeconds
    }
}

function Enter-HotfleetCauUpdate([int] $WaitSeconds, [int] $RepairHours = 8) {
    $machine = (Get-Setting).machine
    $problem = Wait-CauRequest 'cau-enter' $WaitSeconds $RepairHours
    if ($problem) {
        Write-AgentLog WARN "Cluster-Aware Updating is not allowed to update this node: $problem"
        Write-Document 'cau-denied' @{ atMs = Get-NowMs }
        throw "Hotfleet does not allow $machine to be updated now: $problem"
    }
    Remove-Document 'cau-denied'
    Write-AgentLog INFO 'Cluster-Aware Updating holds the slot'
}

function Exit-HotfleetCauUpdate([int] $WaitSeconds = 300, [int] $RepairHours = 8) {
    $machine = (Get-Setting).machine
    $problem = Wait-CauRequest 'cau-exit' $WaitSeconds $RepairHours
    # Microsoft does not document which kind of script error stops CAU. If ours did not, the administrator must know.
    $denied = Read-Document 'cau-denied'
    Remove-Document 'cau-denied'
    if ($denied -and (Get-NowMs) - $denied.atMs -lt $SlotHours * $HourMs -and (Test-RestartedSince $denied.atMs)) {
        $message = "$machine was restarted although PreUpdate.ps1 had failed. Stop the run with Stop-CauRun."
        Write-AgentLog ERROR $message
        throw $message
    }
    if ($problem) {
        Write-AgentLog WARN "The update by Cluster-Aware Updating is not complete: $problem"
        throw "The update of $machine is not complete, and the agent will keep retrying: $problem"
    }
}

function Send-CauProblem([pscustomobject] $State, [string] $Problem) {
    Add-HealthReport $State $Problem $null
    try { Send-Outbox $State } catch { Write-AgentLog WARN "The failed check could not be reported yet: $_" }
    $Problem
}

# Returns the reason for a denial.
function Request-CauSlot([pscustomobject] $State) {
    if ($State.work) { return "the agent is carrying out $(Format-Work $State.work)" }
    $null = Send-Heartbeat
    # A paused node still sends heartbeats, so patch-service counts it as up.
    $problem = Get-BuiltInProblem -MayBePaused
    if (-not $problem) { $problem = Get-HealthScriptProblem BeforeDrain }
    if ($problem) { return Send-CauProblem $State $problem }
    Clear-HealthReport $State
    # What was installed before this update is not to be charged with its restart.
    Invoke-Survey $State
    $problem = Send-CurrentGuest
    if ($problem) { throw $problem }
    # If the response is lost, a later run releases what may have been granted.
    $before = $State.cau
    if (-not $before) { $State.cau = [pscustomobject] @{ untilMs = 0; unused = $true } }
    Save-State $State
    $refusal = (Request-Slot 'cau').Refusal
    if ($refusal) {
        $State.cau = $before
    } else {
        $hasPeers = @(Get-Node).Count -gt 1
        if ($hasPeers -and $State.cau.unused) { Save-OnlineRole }
        # CAU's drain would move a primary replica through the cluster.
        $problem = if ($hasPeers) { Move-PrimaryReplica }
        if ($problem) { return Send-CauProblem $State $problem }
        $State.cau = [pscustomobject] @{ untilMs = (Get-NowMs) + $SlotHours * $HourMs }
        Invoke-Optional "Running the policy's checks" { Invoke-CheckBeforeUpdate $State.cau }
    }
    Save-State $State
    $refusal
}

function Exit-CauUpdate([pscustomobject] $State) {
    if ($State.work) { return "the agent is carrying out $(Format-Work $State.work)" }
    # From here on, every run tries to finish the update.
    if ($State.cau) { $State.cau.untilMs = 0 }
    Save-State $State
    $null = Send-Heartbeat
    Complete-CauUpdate $State
}

# The update is already reported, so the results can be sent at once.
function Wait-CauCheck([pscustomobject] $State) {
    $cau = $State.cau
    if (-not $cau.checks) { return }
    if (-not $cau.stepMs) { Set-StateValue $cau stepMs (Get-NowMs); Save-State $State }
    if (Wait-CheckAfterUpdate $cau) { return $true }
    Add-Signal (Get-NowMs) @(ConvertTo-CheckSignal $cau.brokenChecks.results)
    Send-Signal
}

# Returns why the node keeps its slot; nothing once it is released.
function Complete-CauUpdate([pscustomobject] $State) {
    Invoke-Survey $State
    Send-Outbox $State
    if (-not $State.cau) { return }
    $problem = if (-not $State.cau.unused) { Get-ReleaseProblem $true }
    if ($problem) { return Send-CauProblem $State $problem }
    if (Invoke-Optional "Running the policy's checks" { Wait-CauCheck $State }) { return 'a check of the policy that passed before the update is failing' }
    Remove-Slot 'cau'
    Remove-Document 'roles'
    $State.cau = $null
    Clear-HealthReport $State
    Save-State $State
    Write-AgentLog INFO 'Released the slot of Cluster-Aware Updating'
}

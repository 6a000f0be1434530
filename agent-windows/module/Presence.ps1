# States what the machine really has whenever patch-service may believe something else: after a new installation of the
# agent, a return to a snapshot, a change of the build without a command, and a restore of patch-service's database.

$RunGapMsMax = 3 * $MinuteMs

# The newest cumulative update or hotpatch that is in effect. Nothing if the build shows a newer one than DISM does.
function Get-PresentKb([object[]] $Packages) {
    $newest = $Packages | Where-Object { $_.State -in $ActiveStates } | Sort-Object Revision | Select-Object -Last 1
    if ($newest -and $newest.Revision -ge [int] (Get-WindowsBuild).Split('.')[1]) { $newest.Kb }
}

function Request-PresentState([pscustomobject] $State) {
    Set-StateValue $State mustState $true
    Set-StateValue $State refused $null
}

# A snapshot that includes the memory comes back without a restart. Its only trace is that runs seem to be missing.
function Watch-RunGap([pscustomobject] $State) {
    if ([Math]::Abs((Get-NowMs) - $State.ranMs) -gt $RunGapMsMax) { Set-StateValue $State mustProbe $true }
    Set-StateValue $State ranMs (Get-NowMs)
    Save-State $State
}

# To Windows, the start from a snapshot of its disk looks like a loss of power. It never looks like a stop error.
function Resolve-Snapshot([pscustomobject] $State) {
    $State.outbox = @($State.outbox | Where-Object {
        $report = $_.fields
        $report.command -or $report.cause -eq 'STOP_ERROR' -or ($report.state -ne $UnpromptedRestart -and $report.state -notlike 'uninstalled*')
    })
    Request-PresentState $State
}

# A build that the catalogue lacks is refused, and stated again daily; hourly if a restored fleet is waiting for it.
function Test-PresentStateDue([pscustomobject] $State, [string] $Restore) {
    if (-not $Restore -and -not $State.mustState) { return $false }
    $pauseMs = if ($Restore) { $HourMs } else { $RefusedAgainAfterMs }
    $State.refused.restore -ne $Restore -or [Math]::Abs((Get-NowMs) - $State.refused.atMs) -ge $pauseMs
}

function Send-PresentState([pscustomobject] $State, [string] $Restore) {
    # Only a restored service can have forgotten a FIX. Any other may be waiting for a further one.
    $fixed = if ($Restore -and $State.fixed) { '; fixed' }
    $present = "present$fixed; build $(Get-WindowsBuild)"
    $kb = [string] (Get-PresentKb @(Get-ListedPackage))
    $State.seq += 1
    Save-State $State
    $report = @{ machine = (Get-Setting).machine; seq = $State.seq; outcome = 'ONLINE'; state = $present; build = Get-WindowsBuild }
    $report.code = if ($fixed) { 'PRESENT_AND_FIXED' } else { 'PRESENT' }
    if ($kb) { $report.kb = $kb }
    $answer = Invoke-PatchService POST 'reports' @($report)
    $occasion = if ($Restore) { ', because patch-service was restored' }
    if ($answer.Body.type -eq 'urn:hotfleet:problem:report-refused' -or $answer.Status -in $RejectedStatuses) {
        Write-AgentLog WARN "patch-service rejected this machine's state, which will be stated again$occasion. $($answer.Body.detail)"
        Set-StateValue $State refused ([pscustomobject] @{ restore = $Restore; atMs = Get-NowMs })
    } elseif ((Get-Body $answer).applied -eq 1) {
        Write-AgentLog INFO ("Stated $kb $present$occasion" -replace ' +', ' ')
        Set-StateValue $State mustState $false
        if ($Restore) { Set-StateValue $State restore $Restore }
    }
}

# The Cluster service needs a while after a restart, so only a settled node is newly found outside its cluster here.
function Watch-ClusterMembership([pscustomobject] $State) {
    $isOutside = ($State.isOutside -or (Test-Settled $State)) -and (Test-OutsideCluster)
    if ($isOutside -eq [bool] $State.isOutside) { return }
    Set-StateValue $State isOutside $isOutside
    Set-StateValue $State mustProbe $true
}

# A paused node takes no roles, so the hosts of its peers must wait. A pause for an update is covered by its slot.
function Watch-NodePause([pscustomobject] $State) {
    if ($State.isOutside -or $State.work -or $State.cau) { return }
    $isPaused = (Test-Clustered) -and (Get-LocalNode).State -eq 'Paused'
    if ($isPaused -eq [bool] $State.isPaused) { return }
    Set-StateValue $State isPaused $isPaused
    Set-StateValue $State mustProbe $true
}

# The host of a virtual node cannot see the witness. A disk witness is briefly offline while its group moves.
function Watch-Witness([pscustomobject] $State) {
    if ($State.isOutside -or -not (Test-Clustered) -or -not (Test-Settled $State)) { return }
    $hasFailed = [bool] (Get-FailedWitness)
    if ($hasFailed -eq [bool] $State.lacksWitness -or ($hasFailed -and (Get-MovingRole))) { return }
    $code, $text = if ($hasFailed) { 'WITNESS_OFFLINE', 'witness offline' } else { 'WITNESS_ONLINE', 'witness online' }
    Add-Report $State @{ outcome = 'PROGRESS'; code = $code; state = $text } (Get-NowMs)
    Set-StateValue $State lacksWitness $hasFailed
    Save-State $State
}

# Before the first heartbeat after a start or a saved state. patch-service would take that heartbeat for the return of a
# guest that went down with its host, and let the host of the next node restart.
function Send-ClusterAbsence {
    $last = Read-OptionalDocument 'state'
    # A node that is being updated keeps its own slot until it has rejoined.
    if (-not $last -or $last.work -or $last.cau) { return }
    $isUnsent = $last.isOutside -and $last.mustProbe
    if (-not $isUnsent -and -not (Test-Elapsed $last.ranMs $RunGapMsMax) -and -not (Test-RestartedSince $last.ranMs)) { return }
    $lock = if (Test-Clustered) { Open-Lock }
    if (-not $lock) { return }
    try {
        $state = Read-State
        # First, so that a query that hangs does not delay the next run's heartbeat too.
        Watch-RunGap $state
        if (-not (Test-OutsideCluster)) { return }
        Set-StateValue $state isOutside $true
        Set-StateValue $state mustProbe $true
        Save-State $state
        Watch-Restart $state
        # The probe must not overtake a report that has its number.
        foreach ($item in @($state.outbox | Where-Object { $_.seq })) { Send-Report $state $item }
        Send-Probe $state
        Save-State $state
    } finally {
        $lock.Dispose()
    }
}

# Call it between commands and after Send-Outbox: the statement also shows that no command is under way.
function Sync-PresentState([pscustomobject] $State, [string] $Restore) {
    if ($Restore -eq $State.restore) { $Restore = '' }
    Invoke-Optional 'Checking the Cluster service' { Watch-ClusterMembership $State }
    Invoke-Optional 'Checking for a pause' { Watch-NodePause $State }
    $hasNews = (Get-VbsState) -ne $State.vbs -or $State.stated -ne $Capabilities
    if (-not ($hasNews -or $State.mustProbe -or (Test-PresentStateDue $State $Restore))) { return }
    Send-Probe $State
    if (Test-PresentStateDue $State $Restore) { Send-PresentState $State $Restore }
    Save-State $State
}

# Why Windows restarted. Every run looks, also during a command, so that nothing can hide a stop error.

# With this state, a report names the update that was running, and does not claim to have installed it.
$UnpromptedRestart = 'restarted without a command'
# By rising evidence against an update.
$RestartCauses = 'CLEAN', 'UNKNOWN', 'POWER_LOSS', 'STOP_ERROR'
$BootDriftMsMax = 5000
$StartupMsMax = 10 * 60 * 1000

# The events since the last look. The log's order decides, because the clock may be wrong while Windows starts. The time
# is used only if the last event that was seen is no longer in the log.
function Select-NewRestartEvent([object[]] $Events, [pscustomobject] $Last) {
    $isContinuous = $Last.event -and $Last.event -in $Events.Key
    foreach ($entry in $Events) {
        if ($entry.Key -eq $Last.event) { return }
        if ($isContinuous -or $entry.AtMs -gt $Last.readMs) { $entry }
    }
}

# The boot time also moves when the clock is set, as it is when a saved guest resumes. It is overruled if Windows is
# known to have been running at that time, and its log has no gap and no start since Watch-Restart last read it.
function Test-RestartedSince([long] $TimeMs) {
    if ((Get-BootMs) -le $TimeMs) { return $false }
    $last = (Read-OptionalDocument 'state').boot
    if (-not $last.event -or -not $last.runningMs -or $last.runningMs -gt $TimeMs) { return $true }
    try { $events = @(Get-RestartEvent) } catch { return $true }
    $last.event -notin $events.Key -or 'start' -in @(Select-NewRestartEvent $events $last | ForEach-Object { $_.Kind })
}

# A time that the latest start certainly precedes. If the clock is behind after the start, the agent's own notes are later.
function Get-RunningMs([pscustomobject] $State) {
    $notedMs = $State.surveyedMs, $State.work.activeMs, $State.work.restartMs | Sort-Object { [long] $_ } | Select-Object -Last 1
    [Math]::Max((Get-NowMs), [long] $notedMs + 1)
}

# The worst cause that the events show. A dump is logged minutes after the start, so it may belong to the last cause.
function Get-RestartCause([string[]] $Kinds, [string] $LastCause) {
    if ('bugcheck' -in $Kinds) { return 'STOP_ERROR' }
    if ('dump' -in $Kinds -and ('unclean' -in $Kinds -or $LastCause -ne 'STOP_ERROR')) { return 'STOP_ERROR' }
    if ('unclean' -in $Kinds) { return 'POWER_LOSS' }
    $starts = @($Kinds -eq 'start').Count
    if ($starts -and @($Kinds -eq 'shutdown').Count -ge $starts) { 'CLEAN' } else { 'UNKNOWN' }
}

# The update that ran when the machine went down. A command may not have reported it yet, and an administrator may
# already have removed it to get the machine running.
function Get-SuspectKb([pscustomobject] $State) {
    $work = $State.work
    $isHotpatching = -not $work.restart -and $work.step -notin 'download', 'drain' -and $work.outcome -ne 'DEFERRED'
    if ($work.kb -and -not $work.clears -and -not $work.isForOthers -and ($work.restartMs -or $isHotpatching)) { return $work.kb }
    $packages = @(Get-ListedPackage)
    @(Get-RemovedKb $State $packages) + (Get-PresentKb $packages) + $State.commanded.kb | Where-Object { $_ } | Select-Object -First 1
}

# It is added even to a full outbox. Equal reports that wait there are one, which limits their number.
function Add-CrashReport([pscustomobject] $State, [string] $Cause) {
    $kb = Get-SuspectKb $State
    if ($State.outbox | Where-Object { -not $_.seq -and $_.fields.cause -eq $Cause -and $_.fields.kb -eq $kb }) { return }
    Add-Report $State @{ kb = $kb; outcome = 'RESTARTED'; state = $UnpromptedRestart; code = 'UNPROMPTED_RESTART'; cause = $Cause } (Get-NowMs)
}

# The restarts among the new events, the latest first. Windows logs no shutdown before a crash, so the beginning of that
# outage stays unknown. So does a time that a wrong clock has put out of order.
function Get-LoggedOutage([object[]] $Events, [int] $NewCount, [long] $BootMs) {
    $limitMs = [long]::MaxValue
    $kinds = @()
    for ($i = 0; $i -lt $NewCount; $i++) {
        $kinds += $Events[$i].Kind
        if ($Events[$i].Kind -ne 'start') { continue }
        # The boot time is right even if the clock was not while Windows started.
        $toMs = if ($limitMs -gt $BootMs) { $BootMs } else { $Events[$i].AtMs }
        $previous = if ($i + 1 -lt $Events.Count) { $Events[$i + 1] }
        $isClean = $previous.Kind -eq 'shutdown'
        $cause = if ($isClean) { 'CLEAN' } else { Get-RestartCause $kinds }
        $kinds = @()
        if ($toMs -gt $limitMs) { continue }
        $limitMs = if ($isClean) { [Math]::Min([long] $previous.AtMs, $toMs) } else { $toMs }
        [pscustomobject] @{ FromMs = $limitMs; ToMs = $toMs; Cause = $cause }
    }
}

# patch-service needs these times to find out which nodes were down together. The report of an update has another time:
# that of the survey, or of the last health check.
function Add-OutageReport([pscustomobject] $State, [object[]] $Events, [int] $NewCount, [long] $BootMs) {
    $work = $State.work
    $outages = if ($work.restartMs -and -not $work.downSeconds -and $BootMs -gt $work.restartMs) {
        # The machine's services start together with the agent, unless that has been kept from running.
        $nowMs = Get-NowMs
        $toMs = if ($nowMs - $BootMs -le $StartupMsMax) { $nowMs } else { $BootMs }
        [pscustomobject] @{ FromMs = $work.restartMs; ToMs = $toMs; Cause = 'CLEAN' }
    } else {
        # The machine was running when the agent last read the log, so an earlier time is wrong.
        Get-LoggedOutage $Events $NewCount $BootMs | Where-Object { $_.ToMs -gt $State.boot.readMs } | Sort-Object ToMs
    }
    foreach ($outage in $outages) {
        # Half of the outbox is left to the reports on which decisions rest.
        if (@($State.outbox).Count -ge $OutboxMax / 2) { return }
        $fields = @{ outcome = 'PROGRESS'; state = 'was down'; code = 'WAS_DOWN'; cause = $outage.Cause }
        $seconds = [Math]::Ceiling(($outage.ToMs - $outage.FromMs) / 1000)
        if ($seconds -gt 0 -and $outage.FromMs -ge $State.boot.readMs) { $fields.downSeconds = [int] $seconds }
        Add-Report $State $fields $outage.ToMs
    }
}

# Reports a restart that was not clean. The survey reports clean ones, because a new update may explain them.
function Watch-Restart([pscustomobject] $State) {
    $last = $State.boot
    if (-not $last) { $last = [pscustomobject] @{ bootMs = 0; lookedMs = $State.surveyedMs; readMs = $State.surveyedMs; cause = 'CLEAN'; isOpen = $true } }
    $bootMs = Get-BootMs
    $hasMoved = [Math]::Abs($bootMs - $last.bootMs) -gt $BootDriftMsMax
    if (-not $hasMoved -and -not $last.isOpen -and $last.runningMs) { return }

    $nowMs = Get-NowMs
    $next = @{ bootMs = $bootMs; lookedMs = $nowMs; readMs = $last.readMs; event = $last.event; cause = $last.cause; isReported = $last.isReported }
    $events = @()
    try {
        $events = @(Get-RestartEvent)
        $next.readMs = $nowMs
        if ($events.Count) { $next.event = $events[0].Key }
    } catch {
        if ($hasMoved) { Write-AgentLog WARN "The System event log cannot be read, which will be retried: $_" }
        $next.isOpen = $true
    }
    $kinds = @(Select-NewRestartEvent $events $last | ForEach-Object { $_.Kind })
    $cause = Get-RestartCause $kinds $last.cause
    # The boot time also moves when the clock is set, so it counts only where the log has a gap.
    $hasGap = -not $last.event -or $last.event -notin $events.Key
    $hasRestarted = $hasMoved -and ('start' -in $kinds -or ($hasGap -and $bootMs -gt $last.lookedMs))
    $next.runningMs = if ($hasRestarted -or 'start' -in $kinds) { Get-RunningMs $State } elseif ($last.runningMs) { $last.runningMs } else { $nowMs }
    $isWorse = $cause -ne 'UNKNOWN' -and $RestartCauses.IndexOf($cause) -gt $RestartCauses.IndexOf([string] $last.cause)
    # What happened before the agent's first look is not the fleet's history.
    if ($State.boot -and ($hasRestarted -or 'start' -in $kinds)) { Add-OutageReport $State $events $kinds.Count $bootMs }
    if ($hasRestarted -or $isWorse) {
        $isExpected = $State.work.restartMs -or $State.cau
        $next.cause = $cause
        $next.isReported = $cause -ne 'CLEAN' -and -not ($cause -eq 'UNKNOWN' -and $isExpected)
        if ($next.isReported) { Add-CrashReport $State $cause }
        Set-StateValue $State mustProbe $true
    }
    # Windows may log more about this start.
    if ($nowMs - $bootMs -lt $HourMs) { $next.isOpen = $true }
    Set-StateValue $State boot ([pscustomobject] $next)
    Save-State $State
}

# Reports wait in an outbox until they are acknowledged, and count once however often they are sent.

$OutboxMax = 200
$KnownUpdatesMax = 2000
$ReasonCharactersMax = 255
$ProbesMax = 20
$ProbeStep = 1000
$RejectedStatuses = 400, 413
$SurveyEveryMs = $HourMs
$RefusedAgainAfterMs = 24 * $HourMs
$RefusedKeptMsMax = 35 * 24 * $HourMs

function Limit-Reason([string] $Text) {
    $reason = $Text -replace '\p{Cc}+', ' '
    $reason.Substring(0, [Math]::Min($reason.Length, $ReasonCharactersMax))
}

# The caller saves the state, together with whatever the report is about.
function Add-Report($State, [hashtable] $Fields, [long] $AtMs) {
    if ($Fields.state) { $Fields.state = Limit-Reason $Fields.state }
    $item = [pscustomobject] @{ seq = 0; atMs = $AtMs; dueMs = 0; fields = [pscustomobject] @{} }
    foreach ($name in $Fields.Keys) { Set-StateValue $item.fields $name $Fields[$name] }
    # An installation goes before the crashes that it may have caused, although they were noticed first.
    $installs = $Fields.outcome -in 'INSTALLED', 'RESTARTED' -and -not $Fields.state
    $before = @()
    $after = @()
    foreach ($waiting in $State.outbox) {
        if ($installs -and -not $waiting.seq -and $waiting.fields.state -eq $UnpromptedRestart -and $waiting.fields.kb -eq $Fields.kb) {
            $waiting.atMs = [Math]::Max([long] $waiting.atMs, $AtMs)
            $after += $waiting
        } else {
            $before += $waiting
        }
    }
    $State.outbox = $before + $item + $after
}

# patch-service ignores a number that it has seen, and a node cannot ask for its last one. After a new installation
# or a restored snapshot ours is behind, so a harmless report goes first, with rising numbers until one is applied.
# From then on "stale" can only mean that the report itself has arrived before.
function Send-Probe($State) {
    $vbs = Get-VbsState
    foreach ($probe in 1..$ProbesMax) {
        $State.seq += $(if ($probe -le 2) { 1 } else { $ProbeStep })
        Save-State $State
        $report = @{ machine = (Get-Setting).machine; seq = $State.seq; outcome = 'PROGRESS'; state = 'reporting'; vbs = $vbs }
        if ($State.isPaused) { $report.state = 'reporting; paused' }
        if ($State.isOutside) { $report.state = 'reporting; outside its cluster' }
        $answer = Invoke-PatchService POST 'reports' @($report)
        if ((Get-Body $answer).applied -eq 1) {
            $State.vbs = $vbs
            Set-StateValue $State stated $Capabilities
            Set-StateValue $State mustProbe $false
            return
        }
        # A retry is also ignored if only the first response was lost.
        if (-not $answer.IsRetry) { Resolve-Snapshot $State }
    }
    throw "patch-service ignored $ProbesMax reports as outdated, up to sequence number $($State.seq)."
}

function Send-Report($State, $Item) {
    if (-not $Item.seq) {
        Send-Probe $State
        # The probe may have shown that the report describes a return to a snapshot.
        if (-not ($State.outbox | Where-Object { [object]::ReferenceEquals($_.fields, $Item.fields) })) { return }
        $State.seq += 1
        $Item.seq = $State.seq
        Save-State $State
    }
    $report = @{ machine = (Get-Setting).machine; seq = $Item.seq; at = Format-Time ($Item.atMs - (Get-ClockCorrection)) }
    foreach ($field in $Item.fields.PSObject.Properties) { $report[$field.Name] = $field.Value }
    # Earlier agents stored a missing KB as {}.
    if ($report.kb -isnot [string]) { $report.Remove('kb') }
    # Stored as text, because PowerShell 5.1 writes some arrays to JSON as objects.
    if ($report.ContainsKey('offered')) { $report.offered = [string[]] @($report.offered -split ' ' -ne '') }
    if ($report.others) { $report.others = @($report.others | ForEach-Object { $_ }) }
    if ($report.outcome -notin 'RESTARTED', 'PROGRESS' -or -not $report.cause) { $report.Remove('cause') }
    $answer = Invoke-PatchService POST 'reports' @($report)

    if ($answer.Status -in $RejectedStatuses) {
        Write-AgentLog ERROR "This report was rejected and is set aside: $(ConvertTo-Json -InputObject $report -Depth 3 -Compress) $($answer.Detail)"
        Save-LastError "patch-service rejected a report: $($answer.Body.detail)"
        # The command stays open, and must not be carried out again. Its result is retried without the details.
        if ($report.command -and $report.outcome -ne 'PROGRESS' -and (Get-NowMs) - $Item.atMs -lt $RefusedKeptMsMax) {
            foreach ($name in 'others', 'drainSeconds', 'installSeconds', 'downSeconds') { $Item.fields.PSObject.Properties.Remove($name) }
            $Item.seq = 0
            $Item.dueMs = (Get-NowMs) + $RetryMs
            return
        }
    } elseif ($answer.Body.type -ne 'urn:hotfleet:problem:report-refused') {
        if ((Get-Body $answer).received -ne 1) { throw 'patch-service did not acknowledge the report.' }
        Write-AgentLog INFO ("Reported $($report.outcome) $($report.kb) $($report.state) $($report.cause)".Trim() -replace ' +', ' ')
        # Updates that were found together share one restart.
        if ($report.outcome -eq 'RESTARTED') {
            $State.outbox | Where-Object { $_.atMs -eq $Item.atMs -and -not $_.fields.command -and $_.fields.outcome -eq 'RESTARTED' } |
                Where-Object { $_.fields.state -ne $UnpromptedRestart } |
                ForEach-Object { $_.fields.outcome = 'INSTALLED' }
        }
    } elseif ($report.command -or $report.outcome -eq 'PROGRESS') {
        Write-AgentLog WARN "patch-service rejected a report, which is discarded. $($answer.Body.detail)"
    } elseif ((Get-NowMs) - $Item.atMs -lt $RefusedKeptMsMax) {
        # Only the catalogue can tell an update of .NET from a release that nobody has imported yet.
        if (-not $Item.dueMs) { Write-AgentLog INFO "$($report.kb) is not in the catalogue; the report will be retried daily." }
        $Item.seq = 0
        $Item.dueMs = (Get-NowMs) + $RefusedAgainAfterMs
        return
    }
    $State.outbox = @($State.outbox | Where-Object { -not [object]::ReferenceEquals($_.fields, $Item.fields) })
}

# A report that has its number goes first: any other would overtake it, and make it stale.
function Send-Outbox($State) {
    $numbered = @($State.outbox | Where-Object { $_.seq })
    $due = @($State.outbox | Where-Object { -not $_.seq -and $_.dueMs -le (Get-NowMs) })
    foreach ($item in $numbered + $due) {
        Send-Report $State $item
        Save-State $State
    }
}

function Add-KnownUpdate($State, [string] $Kb) {
    $State.known = @(@($State.known) + $Kb | Select-Object -Last $KnownUpdatesMax)
}

function Test-MachineChanged([pscustomobject] $State) {
    (Test-RestartedSince $State.surveyedMs) -or (Get-WindowsBuild) -ne $State.build
}

function Test-SurveyDue($State) {
    [Math]::Abs((Get-NowMs) - $State.surveyedMs) -ge $SurveyEveryMs -or (Test-RestartedSince $State.surveyedMs)
}

# An agent that takes commands has told of its failures in its answers.
function Add-FailureReport($State) {
    $nowMs = Get-NowMs
    $failures = if ((Get-Setting).reportOnly) { Get-FailedUpdate $State.failuresMs }
    foreach ($kb in $failures) {
        if (@($State.outbox).Count -lt $OutboxMax) { Add-Report $State @{ kb = $kb; outcome = 'FAILED' } $nowMs }
    }
    $State.failuresMs = $nowMs
    Save-State $State
}

# A clean restart that no command and no new update explains.
function Add-RestartReport([pscustomobject] $State, [long] $NowMs) {
    $last = $State.commanded
    if ($last -and (Test-RestartedSince $last.atMs) -and @($State.outbox).Count -lt $OutboxMax) {
        Add-Report $State @{ kb = $last.kb; outcome = 'RESTARTED'; state = $UnpromptedRestart; code = 'UNPROMPTED_RESTART'; cause = $State.boot.cause } $NowMs
    }
}

# The fields of a report of an update that no command installed. The history names the program that used Windows Update.
# DISM writes no entry, so an entry from before the last look belongs to an earlier installation.
function Get-InstallationField([string] $Kb, [long] $SinceMs) {
    $entry = (Invoke-Optional 'Reading the update history' { Get-LastEntry }).$Kb
    $isNew = $entry.Operation -eq $Installation -and $entry.Date -ge [DateTimeOffset]::FromUnixTimeMilliseconds($SinceMs).UtcDateTime
    $installer = if ($isNew) { (Limit-Reason $entry.ClientApplicationID).Trim() }
    if ($installer) { @{ kb = $Kb; installer = $installer } } else { @{ kb = $Kb } }
}

# Notes what others have installed or removed. While a restart is pending, a listed update may not be in effect yet;
# a failure cannot wait for it, or the next node would get its slot.
function Invoke-Survey($State) {
    Initialize-KnownUpdate $State
    if (Test-RestartPending) { return Add-FailureReport $State }
    $nowMs = Get-NowMs
    # A crash has its own report, which counts the restart.
    $outcome = if ((Test-RestartedSince $State.surveyedMs) -and -not $State.boot.isReported) { 'RESTARTED' } else { 'INSTALLED' }
    $found = @{ outcome = $outcome; cause = $State.boot.cause }
    $packages = @(Get-ListedPackage)
    $confirmed = @(Get-EffectiveUpdate $packages | Where-Object { $_.Kb -notin $State.known })
    $removals = Add-RemovalReport $State $packages $found $nowMs
    if ($outcome -eq 'RESTARTED' -and -not $confirmed.Count -and -not $removals) { Add-RestartReport $State $nowMs }
    foreach ($update in $confirmed) {
        if (@($State.outbox).Count -ge $OutboxMax) { break }
        Add-Report $State ($found + (Get-InstallationField $update.Kb $State.surveyedMs)) $nowMs
        Add-KnownUpdate $State $update.Kb
    }
    $build = Get-WindowsBuild
    if ($build -ne $State.build) { Request-PresentState $State }
    Set-StateValue $State build $build
    Add-FailureReport $State
    $State.surveyedMs = $nowMs
    Save-State $State
}

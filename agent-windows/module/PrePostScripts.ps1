# When the administrator's scripts run before and after a command's work.
#
# The document 'post-script' is written before the pre-script starts, and removed when the post-script has succeeded. It
# is kept apart from the state, so the post-script runs even if the command or the state is gone. The document
# 'pre-script' lists that script's latest starts that no successful installation, removal or restart has followed.

$PreScriptRunsMax = 2
$PreScriptPeriodMs = 6 * $HourMs
$ForcedRemovalMs = 24 * $HourMs
$PostScriptRunsMax = 3
$PostScriptPauseMs = 10 * $MinuteMs
$ScriptOutcomes = @{ INSTALLED = 'SUCCEEDED'; RESTARTED = 'SUCCEEDED'; FAILED = 'FAILED'; DEFERRED = 'DEFERRED' }

function Test-ScriptWanted([pscustomobject] $Work) {
    $settings = Get-Setting
    ($settings.preScriptSeconds -or $settings.postScriptSeconds) -and ($Work.restart -or $settings.scriptsForHotpatches)
}

function Get-RecentPreScriptStart {
    foreach ($startMs in (Read-Document 'pre-script').startsMs) { if (-not (Test-Elapsed $startMs $PreScriptPeriodMs)) { $startMs } }
}

# Why the pre-script may not start now. patch-service repeats a deferred command, but each run may stop an application.
function Get-PreScriptRefusal([pscustomobject] $Work) {
    if (-not (Test-ScriptWanted $Work)) { return }
    if (Read-Document 'post-script') { return 'the post-script of the last command has not succeeded' }
    $starts = @(Get-RecentPreScriptStart)
    if ($starts.Count -lt $PreScriptRunsMax -or (Test-RemovalForced $Work)) { return Get-StartProblem PostScript }
    $problem = (Read-Document 'pre-script').problem
    $next = Format-Time ($starts[-$PreScriptRunsMax] + $PreScriptPeriodMs)
    Add-ForceAdvice $Work "the pre-script has run $($starts.Count) times, and does not run again before $next$(if ($problem) { "; $problem" })"
}

# It is stored, because the task's runs may be the ones that get the command.
function Set-RemovalForced {
    Write-Document 'forced-removal' @{ atMs = Get-NowMs; kb = $null }
    Write-AgentLog WARN "An administrator lets one removal pass the pre-script's limit and failure, until $(Format-Time ((Get-NowMs) + $ForcedRemovalMs))"
}

function Test-RemovalForced([pscustomobject] $Work) {
    $forced = if ($Work.action -eq 'UNINSTALL') { Read-Document 'forced-removal' }
    $forced -and (-not $forced.kb -or $forced.kb -eq $Work.kb) -and -not (Test-Elapsed $forced.atMs $ForcedRemovalMs)
}

# Shortens the problem, so that a report has room for the advice.
function Add-ForceAdvice([pscustomobject] $Work, [string] $Problem) {
    if ($Work.action -ne 'UNINSTALL') { return $Problem }
    $advice = '; to undo anyway, run Invoke-HotfleetAgent.ps1 -IgnoreFailedPreScript'
    $Problem.Substring(0, [Math]::Min($Problem.Length, $ReasonCharactersMax - $advice.Length)) + $advice
}

# At the end of a command. A withdrawn one uses up no run. A deferred removal comes back as another command, so it stays forced.
function Complete-PreScript([pscustomobject] $Work) {
    $hasSucceeded = $Work.hasChanged -or $Work.downSeconds -or $Work.outcome -in 'INSTALLED', 'RESTARTED'
    if ($Work.preScriptMs -and $hasSucceeded) { Remove-Document 'pre-script' }
    elseif ($Work.preScriptMs -and $Work.code -eq 'WITHDRAWN') {
        Write-Document 'pre-script' @{ startsMs = [long[]] @(Get-RecentPreScriptStart | Where-Object { $_ -ne $Work.preScriptMs }) }
    }
    if (-not (Test-RemovalForced $Work)) { return }
    if ($Work.outcome -ne 'DEFERRED') { return Remove-Document 'forced-removal' }
    Write-Document 'forced-removal' @{ atMs = (Read-Document 'forced-removal').atMs; kb = $Work.kb }
}

# Whether the pre-script has run, but Windows is still unchanged.
function Test-OnlyPrepared([pscustomobject] $Work) {
    $Work.isPrepared -and $Work.step -in 'drain', 'install' -and -not $Work.installerRuns -and $Work.others.tried -notcontains $true
}

# Returns the script's problem. The process is recorded, because it outlives an agent that crashes. A run counts only
# once the script has started, so no other trouble can use up the post-script's runs.
function Invoke-WorkScript([string] $Option, [pscustomobject] $Pending) {
    $variables = @{ PHASE = $Option; ACTION = $Pending.action; KB = $Pending.kb; RESTART = $Pending.restart }
    if ($Option -eq 'PostScript') { $variables.OUTCOME = $Pending.outcome }
    $onStart = {
        param([int] $ProcessId)
        Write-AgentLog INFO "Started the $($LocalScripts[$Option].Name)$(if ($variables.OUTCOME) { " with HOTFLEET_OUTCOME=$($variables.OUTCOME)" })"
        if ($Option -eq 'PostScript') { $Pending.runs += 1 }
        Invoke-Optional "Recording the script's process" {
            $Pending.process = Get-ProcessMark $ProcessId
            Write-Document 'post-script' $Pending
        }
    }
    $problem = Invoke-Operation 'script' { Invoke-LocalScript $Option $variables $onStart }
    if ($problem) { Hide-Secret $problem }
}

# Returns the script's problem. Its variables have fixed forms, so that a service cannot pass text into a script.
function Invoke-PreScript([pscustomobject] $State, [pscustomobject] $Work) {
    $pending = [pscustomobject] @{
        action = $Work.action -replace 'FIX', 'RESTART'; kb = $(if ($Work.action -ne 'FIX' -and $Work.kb -match '^KB[0-9]+\z') { $Work.kb } else { '' })
        restart = "$($Work.restart)".ToLowerInvariant(); outcome = 'UNKNOWN'
        process = $null; runs = 0; problem = $null; failedMs = 0; overrideMs = $null; isDone = $false
    }
    Write-Document 'post-script' $pending
    Set-StateValue $Work hasScripts $true
    if (-not (Get-Setting).preScriptSeconds) { return Save-State $State }
    Set-StateValue $Work preScriptMs (Get-NowMs)
    Save-State $State
    $starts = @{ startsMs = [long[]] (@(Get-RecentPreScriptStart) + $Work.preScriptMs) }
    Write-Document 'pre-script' $starts
    $problem = Invoke-WorkScript PreScript $pending
    if ($problem) {
        Write-Document 'pre-script' ($starts + @{ problem = $problem })
        if (-not (Test-RemovalForced $Work)) { return Add-ForceAdvice $Work $problem }
        Write-AgentLog WARN "The removal is forced, although $problem"
    }
    Set-StateValue $Work isPrepared $true
    # The script has its own limit, so its time makes the command neither late nor its drain longer.
    $Work.activeMs = $Work.stepMs = Get-NowMs
    Save-State $State
}

# Why the pre-script's work cannot be relied on. A start of Windows also starts the application that it has stopped.
function Get-PreScriptDoubt([pscustomobject] $Work) {
    if (-not $Work.preScriptMs) { return }
    if (-not $Work.isPrepared) { return 'the pre-script was interrupted' }
    if (Test-RestartedSince $Work.preScriptMs) { 'Windows restarted unexpectedly after the pre-script' }
}

# The script should find Windows started and the node resumed, but does not wait for that without end.
function Test-PostScriptDue([pscustomobject] $Work) {
    if (-not $Work.hasScripts -or $Work.outcome -or $Work.step -eq 'verify') { return $true }
    ($Work.step -eq 'resume' -or $Work.downSeconds) -and (Test-WaitOver $Work)
}

# Runs the post-script if it is owed. Only an override that follows its failure dismisses that, after one more run.
function Sync-PostScript([pscustomobject] $Work) {
    $pending = Read-Document 'post-script'
    if (-not $pending -or -not (Test-PostScriptDue $Work)) { return }
    if ($pending.isDone) { return Remove-Document 'post-script' }
    $overrideMs = (Read-Document 'override').atMs
    $isDismissed = $pending.problem -and $overrideMs -ne $pending.overrideMs
    $mayRun = $isDismissed -or ($pending.runs -lt $PostScriptRunsMax -and (Test-Elapsed $pending.failedMs $PostScriptPauseMs))
    if ($pending.problem -and -not $mayRun) { return }
    $pending.overrideMs = $overrideMs
    if ($Work.hasScripts -and $Work.outcome) { $pending.outcome = $ScriptOutcomes[$Work.outcome] }
    Stop-OrphanedScript $pending.process
    $problem = if ($mayRun) { Invoke-WorkScript PostScript $pending } else { "the post-script was interrupted $PostScriptRunsMax times" }
    if ($problem) { Write-AgentLog ERROR "After the work, $problem" }
    if ($problem -and -not $isDismissed) {
        $pending.problem, $pending.failedMs = $problem, (Get-NowMs)
        return Write-Document 'post-script' $pending
    }
    # A file that cannot be deleted must not look like an interrupted run.
    $pending.isDone = $true
    Invoke-Optional "Recording the script's end" { Write-Document 'post-script' $pending }
    Remove-Document 'post-script'
}

# A corrected script need not wait for the limit that its predecessor has reached.
function Reset-ScriptLimit([string] $Option) {
    if ($Option -eq 'PreScript') { Remove-Document 'pre-script' }
    $pending = if ($Option -eq 'PostScript') { Read-Document 'post-script' }
    if (-not $pending) { return }
    $pending.runs = $pending.failedMs = 0
    Write-Document 'post-script' $pending
}

function Assert-PostScriptKept([hashtable] $Options) {
    $pending = if ($Options.ContainsKey('PostScript') -and -not $Options.PostScript) { Read-Document 'post-script' }
    if ($pending -and -not $pending.problem -and (Get-Setting).postScriptSeconds) {
        throw [TimeoutException] 'The post-script has yet to run for the current command. Remove it afterwards.'
    }
}

# One command, step by step: download, drain, install, restart, boot, resume, verify, check, report.
# The step is on disk before it begins, so whichever run comes next goes on from there.
# Each step returns the next one, or its own name to wait for a later run.

$StepAttemptsMax = 3
# The error of a server that lacks Extended Security Updates.
$LicenceRefusal = '0x80070661'
$WaitMinutesMax = 60
$LateMinutesMax = 15
$ChangingSteps = 'download', 'drain', 'install', 'restart'

function New-Work($Command) {
    [pscustomobject] @{
        command = $Command.id; action = $Command.action; kb = $Command.kb; restart = [bool] $Command.restart
        isForOthers = $Command.reason -eq 'OTHER_UPDATES'; others = @(New-OtherWork $Command)
        step = 'download'; stepMs = Get-NowMs; attempts = 0
        activeMs = ([DateTimeOffset] $Command.at).ToUnixTimeMilliseconds() + (Get-ClockCorrection)
        removedBuild = $(if ($Command.package -eq 'CUMULATIVE') { $Command.build } else { $null })
        slot = $false; paused = $false; restartMs = 0
        outcome = $null; reason = $null; drainSeconds = 0; installSeconds = 0; downSeconds = 0
    }
}

# Every way out leads through resuming the node.
function Stop-Work($Work, [string] $Outcome, [string] $Reason, [string] $Code) {
    Set-StateValue $Work code $Code
    $Work.outcome = $Outcome
    $Work.reason = $Reason
    if ($Work.step -in 'resume', 'verify', 'check') { 'report' } else { 'resume' }
}

function Complete-Change([pscustomobject] $Work) {
    $Work.outcome = if ($Work.restartMs) { 'RESTARTED' } else { 'INSTALLED' }
    'check'
}

function Test-WaitOver($Work) {
    (Get-NowMs) - $Work.stepMs -gt $WaitMinutesMax * $MinuteMs
}

function Test-Late([pscustomobject] $Work) {
    (Get-NowMs) - $Work.activeMs -gt $LateMinutesMax * $MinuteMs
}

function Invoke-Download([pscustomobject] $State, [pscustomobject] $Work) {
    switch ($Work.action) {
        'FIX' { 'drain' }
        'UNINSTALL' { Resolve-Removal $State $Work }
        'INSTALL' { Resolve-Installation $State $Work }
        default { Stop-Work $Work FAILED "the agent does not support the action $($Work.action); upgrade the agent" }
    }
}

function Test-OnlyRestart([pscustomobject] $Work) {
    $Work.action -eq 'FIX' -or $Work.clears
}

function Invoke-WorkChange([pscustomobject] $State, [pscustomobject] $Work) {
    if (Test-OnlyRestart $Work) { return 'restart' }
    if ($Work.action -eq 'UNINSTALL') { Invoke-Removal $State $Work } else { Invoke-Installation $State $Work }
}

function Confirm-Change([pscustomobject] $Work) {
    switch ($Work.action) {
        'FIX' { Complete-Change $Work }
        'UNINSTALL' { Confirm-Removal $Work }
        default { Confirm-Installation $Work }
    }
}

# The command stays open for as long as a check fails, so the next node and the next ring both wait.
function Wait-Health([pscustomobject] $State, [pscustomobject] $Work) {
    $problem = Get-ReleaseProblem ($Work.restartMs -or ($Work.isForOthers -and $Work.restart))
    if (-not $problem -and (Invoke-Optional "Running the policy's checks" { Wait-CheckAfterUpdate $Work })) { return 'check' }
    if (-not $problem) { return 'report' }
    Add-HealthReport $State $problem $Work
    'check'
}

function Set-Step($State, [string] $Step) {
    $work = $State.work
    if ($work.step -ne $Step) {
        $work.step = $Step
        $work.stepMs = Get-NowMs
        Write-AgentLog INFO "Command $($work.command): starting step $Step"
    }
    $work.attempts = 0
    $work.activeMs = Get-NowMs
    Save-State $State
}

# The precondition of every step that changes the machine. Returns the next step, or nothing if this one may go on.
function Resolve-Obstacle([pscustomobject] $State, [pscustomobject] $Work) {
    $overdue = Read-Document 'overdue'
    if ($overdue) { return Stop-Work $Work DEFERRED $overdue.text TIMED_OUT }
    if ($Work.busyMs -and (Test-RestartedSince $Work.busyMs)) { return Stop-Work $Work DEFERRED 'Windows restarted during another installation' }
    $doubt = Get-PreScriptDoubt $Work
    if ($doubt) { return Stop-Work $Work DEFERRED $doubt PREPARATION_FAILED }
    $next = Resolve-Permission $State $Work
    if ($next) { return $next }
    Resolve-BusyInstaller $Work
}

function Invoke-Step($State, $Work) {
    # A user who was warned may have restarted the machine already. So may a request that seemed to fail, or the
    # installer for which the agent was waiting.
    $announcedMs = $Work.warnedMs, $Work.restartMs, $Work.busyMs | Sort-Object { [long] $_ } | Select-Object -Last 1
    $isRestartNext = $Work.step -eq 'restart' -or ($Work.step -eq 'install' -and (Test-OnlyRestart $Work))
    if ($isRestartNext -and $announcedMs -and (Test-RestartedSince $announcedMs)) { Set-RestartTime $State $announcedMs }
    $next = if ($Work.step -in $ChangingSteps) { Resolve-Obstacle $State $Work }
    if ($next) { return $next }
    switch ($Work.step) {
        'download' { Invoke-Download $State $Work }
        'drain' { Invoke-Drain $State $Work }
        'install' { Invoke-WorkChange $State $Work }
        'restart' { Invoke-Restart $State $Work }
        'boot' { Wait-Boot $State $Work }
        'resume' { Invoke-Resume $State $Work }
        'verify' { Confirm-Change $Work }
        'check' { Wait-Health $State $Work }
    }
}

# The code of a deferral, if the error is the trouble of the machine or its source and says nothing about the update.
function Get-DeferralCode([string] $ErrorCode) {
    foreach ($pattern in $DeferredErrors.Keys) {
        if ($ErrorCode -match $pattern) { return $DeferredErrors[$pattern] }
    }
}

function Get-TroubleCode([Management.Automation.ErrorRecord] $Failure) {
    $code = Get-DeferralCode (Get-ErrorCode $Failure)
    if ($code) { return $code }
    if ($Failure.Exception.GetBaseException() -is [Net.WebException]) { 'SOURCE_UNREACHABLE' }
}

# Trouble before the installer has run says nothing about the update, whatever its cause.
function Stop-FailedStep([pscustomobject] $Work, [string] $Reason, [string] $TroubleCode) {
    if ($Work.step -eq 'drain') { return Stop-Work $Work DEFERRED $Reason DRAIN_FAILED }
    if ($TroubleCode) { return Stop-Work $Work DEFERRED $Reason $TroubleCode }
    if (Test-InInstaller $Work) { Stop-Work $Work FAILED $Reason } else { Stop-Work $Work DEFERRED $Reason PREPARATION_FAILED }
}

function Test-InInstaller([pscustomobject] $Work) {
    $Work.step -eq 'install' -and $Work.inInstaller
}

# The flag stays set if the installer fails or ends the process.
function Invoke-Installer([pscustomobject] $State, [scriptblock] $Installer) {
    if ($State.work.installerRuns -ge $StepAttemptsMax) { throw "The installer was started $StepAttemptsMax times without success." }
    Set-StateValue $State.work installerRuns ($State.work.installerRuns + 1)
    Set-StateValue $State.work inInstaller $true
    Save-State $State
    try { & $Installer } catch [OperationCanceledException] {
        $State.work.inInstaller = $false
        throw
    }
    $State.work.inInstaller = $false
    Set-StateValue $State.work hasChanged $true
}

function Test-Exhausted([pscustomobject] $Work) {
    $Work.step -in $ChangingSteps -and $Work.attempts -ge $StepAttemptsMax
}

# An attempt is counted before it is made: one that takes the process down counts, too. The steps after the restart
# are retried without a limit, because a query that fails says nothing about the update; the fleet shows the error.
function Invoke-Attempt($State, $Work) {
    if (Test-Exhausted $Work) { return Stop-FailedStep $Work "the step $($Work.step) was interrupted $StepAttemptsMax times" }
    $wasLate = Test-Late $Work
    $Work.attempts += 1
    Save-State $State
    try {
        Invoke-Step $State $Work
    } catch {
        # Each drain moves roles, so patch-service decides when to try again.
        if ($Work.step -eq 'drain') { return Stop-FailedStep $Work "the drain failed: $(Format-Failure $_)" }
        # Windows refuses again for as long as the licence is missing.
        if ((Test-InInstaller $Work) -and (Format-Failure $_) -match $LicenceRefusal) { return Stop-FailedStep $Work "Windows refused the update: $(Format-Failure $_)" }
        $trouble = Get-TroubleCode $_
        if (Test-Exhausted $Work) { return Stop-FailedStep $Work "the step $($Work.step) failed $StepAttemptsMax times: $(Format-Failure $_)" $trouble }
        # Only the next command downloads the update again.
        if ($trouble -and (Test-InInstaller $Work)) { return Stop-FailedStep $Work "the installer could not finish: $(Format-Failure $_)" $trouble }
        if (-not $wasLate) { $Work.activeMs = Get-NowMs }
        Save-State $State
        throw
    }
}

# Returns whether the slot that a command left behind is still needed.
function Test-SlotKept([pscustomobject] $State) {
    if (-not $State.keepsSlot) { return $false }
    $problem = if ($State.brokenChecks) { Send-BrokenCheck $State } else { Get-ReleaseProblem $true }
    if ($problem) {
        Add-HealthReport $State $problem $null
        return $true
    }
    Remove-Slot 'agent'
    Remove-Document 'roles'
    $State.keepsSlot = $false
    Clear-HealthReport $State
    Save-State $State
    $false
}

# The slot goes back first: the report lets the next node begin. A failure after a restart is reported at once, for the
# failure gate, but its slot is kept until the checks pass.
function Complete-Work($State, $Work) {
    if ($Work.paused) { Save-OwnPause $Work }
    Add-WastedDrain $State $Work
    Complete-PreScript $Work
    $isUnchecked = $Work.restartMs -and $Work.outcome -ne 'RESTARTED'
    # A drain alone can cost a role, and a pre-script an application.
    $isDegraded = $Work.outcome -in 'DEFERRED', 'FAILED' -and ($Work.paused -or $Work.hasScripts -or (Invoke-Check 'role' { Get-OfflineRole }).Problem)
    Set-StateValue $State keepsSlot ($isUnchecked -or $isDegraded -or $Work.brokenChecks)
    if (-not $State.keepsSlot) { Remove-Document 'roles' }
    Set-StateValue $State brokenChecks $Work.brokenChecks
    if ($Work.slot -and -not $State.keepsSlot) { Remove-Slot 'agent' }
    Clear-HealthReport $State
    $fields = @{ state = $Work.reason }
    foreach ($name in 'command', 'kb', 'outcome', 'drainSeconds', 'installSeconds', 'downSeconds') { $fields[$name] = $Work.$name }
    if ($null -ne $Work.offered -and $Work.outcome -eq 'DEFERRED') { $fields.offered = $Work.offered }
    foreach ($name in 'code', 'build') { if ($Work.$name) { $fields[$name] = $Work.$name } }
    $errorCode = Get-ErrorCode $Work.reason
    if ($errorCode) { $fields.errorCode = $errorCode }
    $others = @(Complete-OtherUpdate $State $Work)
    if ($others.Count) { $fields.others = $others }
    Add-Report $State $fields $Work.stepMs
    if ($Work.outcome -eq 'FAILED') { Write-AgentLog ERROR "Command $($Work.command) failed: $($Work.reason)" }
    if ($Work.kb -and -not $Work.isForOthers -and $Work.outcome -in 'INSTALLED', 'RESTARTED') {
        if ($Work.action -eq 'UNINSTALL') {
            Add-RemovedUpdate $State $Work.kb
        } else {
            Add-KnownUpdate $State $Work.kb
            Set-StateValue $State removed @($State.removed | Where-Object { $_ -and $_ -ne $Work.kb })
            Set-StateValue $State commanded ([pscustomobject] @{ kb = $Work.kb; atMs = Get-NowMs })
        }
        Set-SeenPackage $State @(Get-ListedPackage)
        Set-StateValue $State build (Get-WindowsBuild)
    }
    if ($Work.action -eq 'FIX' -and $Work.outcome -eq 'RESTARTED') { Set-StateValue $State fixed $true }
    # This restart is counted, and is not to be counted again for another update.
    if ($Work.outcome -eq 'RESTARTED') { $State.surveyedMs = Get-NowMs }
    # Nor is the restart of an unsuccessful command to be blamed on the update before it.
    if ($isUnchecked) { Set-StateValue $State commanded $null }
    if ($Work.outcome -in 'INSTALLED', 'RESTARTED') { Set-StateValue $State clearedFor $null }
    $State.work = $null
    Save-State $State
    $null = Test-SlotKept $State
}

# Steps only lead forward, so this ends.
function Invoke-Work($State) {
    $work = $State.work
    while ($work.step -ne 'report') {
        # The post-script follows the verification, unless that or an earlier step waits, or keeps failing.
        if ($work.step -eq 'check' -or $work.attempts -gt 1) { Sync-PostScript $work }
        $next = Invoke-Attempt $State $work
        $waits = $next -eq $work.step
        Set-Step $State $next
        if ($waits) { break }
    }
    Sync-PostScript $work
    if ($work.step -eq 'report') { Complete-Work $State $work }
}

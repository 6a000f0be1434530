# How the agent is: its step, its last error and its failed checks. Sending that needs neither the lock nor the state.

$ErrorShownMs = 7 * 24 * $HourMs
# After this time a step is reported as overdue. The health checks may have to wait for a storage repair.
$StepMinutesMax = @{ download = 240; drain = 180; install = 240; restart = 60; boot = 90; resume = 90; verify = 90; check = 480; report = 30 }
# What this process knows even if the disk cannot be written.
$Memory = @{}

function Get-LastError {
    if ($Memory.unsavedError) { $Memory.unsavedError } else { Read-OptionalDocument 'error' }
}

function Write-LastError([pscustomobject] $LastError) {
    $Memory.unsavedError = $null
    try { Write-Document 'error' $LastError } catch { $Memory.unsavedError = $LastError }
}

# failingMs is when the runs began to fail, and 0 once one has succeeded.
function Save-LastError([string] $Text) {
    if ($CurrentRun) { $CurrentRun.hasFailed = $true }
    $failingMs = (Get-LastError).failingMs
    if (-not $failingMs) { $failingMs = Get-NowMs }
    Write-LastError ([pscustomobject] @{ text = Limit-Reason (Hide-Secret $Text); code = Get-ErrorCode $Text; atMs = Get-NowMs; failingMs = $failingMs })
}

function Complete-Failure {
    $last = Get-LastError
    if (-not $last.failingMs) { return }
    $last.failingMs = 0
    Write-LastError $last
}

function Save-Failure([Management.Automation.ErrorRecord] $Failure) {
    Write-AgentLog WARN "The run failed: $(Format-Failure $Failure)"
    Save-LastError (Format-Failure $Failure)
}

# $Holder is the other run that has the lock, if there is one.
function Get-Condition([pscustomobject] $Holder) {
    $condition = [ordered] @{}
    $work = (Read-OptionalDocument 'state').work
    if ($Holder -and $Holder.operation -ne 'run') {
        $condition.step, $condition.stepSeconds = $Holder.operation, (Get-SecondsSince $Holder.sinceMs)
        $condition.overdue = Test-Overdue $Holder
    } elseif ($work) {
        $condition.step, $condition.stepSeconds = $work.step, (Get-SecondsSince $work.stepMs)
        $condition.overdue = $condition.stepSeconds -gt 60 * $StepMinutesMax[$work.step]
    }
    $last = Get-LastError
    if ($last -and ($last.failingMs -or -not (Test-Elapsed $last.atMs $ErrorShownMs))) {
        $condition.error, $condition.errorCode, $condition.errorSeconds = $last.text, $last.code, (Get-SecondsSince $last.atMs)
        # A brief failure is not yet lasting just because the next attempt takes long.
        $isRetrying = $Holder -and $last.atMs - $last.failingMs -lt $RetryMs
        if ($last.failingMs -and -not $isRetrying) { $condition.failingSeconds = Get-SecondsSince $last.failingMs }
    }
    if ($work.paused -or (Get-DocumentFile 'paused')) {
        $sinceMs = (Read-OptionalDocument 'paused').sinceMs
        $condition.drainedSeconds = if ($sinceMs) { Get-SecondsSince $sinceMs } else { 0 }
    }
    $offline = (Read-OptionalDocument 'roles').offline
    if ($offline) { $condition.offlineRoles = $offline }
    $failed = (Read-OptionalDocument 'daily-checks').failed
    $problem = (Read-OptionalDocument 'post-script').problem
    if ($problem) { $failed = @($failed | Where-Object { $_ }) + [ordered] @{ check = 'POST_SCRIPT'; detail = $problem } }
    if ($failed) { $condition.checks = $failed }
    $condition
}

# Sends it if more than an age has changed, or it is due again. Returns the roles that an operator accepts as offline.
function Send-Condition([Collections.IDictionary] $Condition, [switch] $Force) {
    $json = ConvertTo-Json -InputObject $Condition -Depth 3 -Compress
    $gist = $json -replace 'Seconds":\d+'
    $last = Read-OptionalDocument 'condition'
    if ($last.sent -ceq $gist -and -not $Force -and -not (Test-Elapsed $last.atMs $last.pauseMs)) { return }
    $answer = Invoke-PatchService PUT 'machines/{machine}/agent/condition' $json
    Assert-Accepted $answer
    $pauseMs = if ($Condition.Contains('cloned')) { $HourMs } elseif ($Condition.Count) { $RetryMs } else { $DayMs }
    Write-Document 'condition' @{ sent = $gist; atMs = Get-NowMs; pauseMs = $pauseMs }
    $answer.Body.acceptedRoles
}

function Sync-Condition([Collections.IDictionary] $Condition = (Get-Condition)) {
    $null = Invoke-Optional "Sending the agent's condition" { Send-Condition $Condition }
}

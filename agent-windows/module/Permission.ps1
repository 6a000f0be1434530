# Asks whether a command may go on. Each function returns the next step if it may not. No answer is a no.
#
# Each request for the slot states the agent's step. Until the installer has begun, patch-service withdraws a command
# whose rollout has been stopped.

function Get-SlotStep([pscustomobject] $Work) {
    if ($Work.step -eq 'download') { return 'DOWNLOAD' }
    if ($Work.step -eq 'drain') { return 'PREPARE' }
    $isFirstChangeNext = $Work.step -eq 'install' -or ($Work.step -eq 'restart' -and (Test-OnlyRestart $Work))
    $hasBegun = $Work.isApplying -or $Work.installerRuns -or $Work.inInstaller -or $Work.restartMs
    if ($isFirstChangeNext -and -not $hasBegun) { 'PREPARE' } else { 'FINISH' }
}

# Before each step that can change the machine.
function Resolve-Permission([pscustomobject] $State, [pscustomobject] $Work) {
    if ((Get-Setting).reportOnly) { return Stop-Work $Work DEFERRED 'the agent is installed with -ReportOnly' }
    # patch-service judges the window when it gives a command, and does so again for one that is given back.
    if (Test-Late $Work) {
        return Stop-Work $Work DEFERRED "the command has been waiting since $(Format-Time $Work.activeMs), and the maintenance window may have ended"
    }
    try {
        $problem = if ($Work.restart) { Get-BuiltInProblem -MayBePaused:$Work.paused }
        if ($problem) { return Stop-Work $Work DEFERRED $problem $(if ($problem -eq $ExchangeNeedsScript) { 'SCRIPT_REQUIRED' }) }
        $problem = if ($Work.restart) { Send-CurrentGuest }
        if ($problem) { return Stop-Work $Work DEFERRED $problem GUESTS_UNKNOWN }
        # A request whose answer is lost may have been granted.
        $held = $Work.slot
        $Work.slot = $true
        Save-State $State
        $slot = Request-Slot 'agent' (Get-SlotStep $Work)
        if ($slot.Refusal) {
            $Work.slot = $held
            $lacksOnlyRestart = $slot.IsLate -and $Work.step -eq 'restart' -and -not (Test-OnlyRestart $Work)
            return Stop-Work $Work DEFERRED $slot.Refusal $(if ($lacksOnlyRestart) { 'WINDOW_ENDED' } else { $slot.Code })
        }
        # Until the slot is taken, the command can be withdrawn. A snapshot can bring back one that has ended.
        $mayHaveEnded = -not $held -or $State.mustProbe -or (Test-OnlyPrepared $Work)
        if ($mayHaveEnded -and (Get-OpenCommand).id -ne $Work.command) { Stop-Work $Work DEFERRED 'the command is no longer open' WITHDRAWN }
    } catch {
        Stop-Work $Work DEFERRED "the request for the slot failed: $_"
    }
}

# For a command that has its slot already.
function Request-SlotStep([string] $Step) {
    try { Request-Slot 'agent' $Step } catch { @{ Refusal = "the request for the slot failed: $_" } }
}

# The last request before the installer, the removal or a restart without either. A search or a warning before them takes minutes.
function Resolve-FirstChange([pscustomobject] $Work) {
    if ($Work.isProof -or (Get-SlotStep $Work) -eq 'FINISH') { return }
    $slot = Request-SlotStep APPLY
    if ($slot.Refusal) { return Stop-Work $Work DEFERRED $slot.Refusal $slot.Code }
    Set-StateValue $Work isApplying $true
}

# A download may be slow every time, so the work goes on if patch-service confirms that it still fits the window.
function Resolve-SlowDownload([pscustomobject] $Work) {
    $slot = Request-SlotStep CHECK_WINDOW
    if ($slot.Code) { return Stop-Work $Work DEFERRED $slot.Refusal $slot.Code }
    if ($slot.Refusal) { return Stop-Work $Work DEFERRED "the download was slow, and $($slot.Refusal)" }
    if ($slot.Step -ne 'CHECK_WINDOW') { Stop-Work $Work DEFERRED 'the download was slow, and the maintenance window may have ended' }
}

# The steps restart and boot of a command.

$RestartRequestsMax = 5
$RestartAgainAfterMs = 2 * $MinuteMs

# The next step is saved first, so that no command ever restarts a machine twice.
function Invoke-Restart([pscustomobject] $State, [pscustomobject] $Work) {
    $node = if ($Work.paused) { Get-LocalNode }
    if ($node -and ($node.State -ne 'Paused' -or -not $node.Drained)) { return Stop-Work $Work DEFERRED 'the node was resumed during the installation' }
    if (Wait-SignedInUser $Work) { return 'restart' }
    $next = Resolve-FirstChange $Work
    if ($next) { return $next }
    # An earlier agent may have drained the node.
    if ($node) { Enter-StorageMaintenance $State $node.Name }
    $request = [pscustomobject] @{ bootMs = Get-BootMs; number = $Work.openRequest.number + 1; error = 'the request was interrupted' }
    Set-StateValue $Work openRequest $request
    Set-RestartTime $State (Get-NowMs)
    try { Restart-Windows } catch {
        $request.error = Format-Failure $_
        throw
    }
    $Work.openRequest = $null
    'boot'
}

function Set-RestartTime([pscustomobject] $State, [long] $TimeMs) {
    $State.work.restartMs = $TimeMs
    Set-Step $State 'boot'
}

# A request that Windows has accepted is never repeated. Nor is one after which the time of the start has changed, since
# a wrong clock can hide a restart.
function Wait-Shutdown([pscustomobject] $Work) {
    $request = $Work.openRequest
    $waitedMs = (Get-NowMs) - $Work.restartMs
    $mayRepeat = $request -and $request.number -lt $RestartRequestsMax -and [Math]::Abs((Get-BootMs) - $request.bootMs) -le $BootDriftMsMax
    if ($mayRepeat -and $waitedMs -ge $RestartAgainAfterMs -and $waitedMs -le $LateMinutesMax * $MinuteMs) { return 'restart' }
    if (-not (Test-WaitOver $Work)) { return 'boot' }
    if ($request) { return Stop-Work $Work DEFERRED "Windows could not be restarted: $($request.error)" PREPARATION_FAILED }
    Stop-Work $Work FAILED "Windows did not restart within $WaitMinutesMax minutes"
}

function Wait-Boot([pscustomobject] $State, [pscustomobject] $Work) {
    $bootMs = Get-BootMs
    # A restart that Windows has accepted needs no event, which a full log may have dropped.
    $hasRestarted = if ($Work.openRequest) { Test-RestartedSince $Work.restartMs } else { $bootMs -gt $Work.restartMs }
    if (-not $hasRestarted) { return Wait-Shutdown $Work }
    if ($Work.clears) { Set-StateValue $State clearedFor $Work.kb }
    if (-not $Work.downSeconds) { $Work.downSeconds = Get-SecondsSince $Work.restartMs }
    # Servicing may restart once more by itself, and must not take the roles down with it. The wait counts from the start.
    $Work.stepMs = [Math]::Min($bootMs, (Get-NowMs))
    if (((Test-RestartPending) -or -not (Test-StartupFinished)) -and -not (Test-WaitOver $Work)) { return 'boot' }
    if ((Test-Servicing) -and (-not (Test-WaitOver $Work) -or (Wait-Windows $State $Work))) { return 'boot' }
    if ($Work.clears) { return Stop-Work $Work DEFERRED 'Windows required a restart first, which the agent has carried out' }
    'resume'
}

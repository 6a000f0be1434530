# The command RECONNECT: a server that this machine needs has restarted. The reconnect script runs, and then the policy's
# checks must pass. Windows does not change, so there is no slot, drain or other script, and no deferral.
#
# The feed lists the command until it is answered, and each run that finds it there goes on from $State.reconnect. So a
# script that has succeeded does not run again, and one that was interrupted does.

$ReconnectRunsMax = 3

# Whether this agent can carry the command out.
function Test-CanReconnect {
    $settings = Get-Setting
    $settings.reconnectScriptSeconds -and -not $settings.reportOnly
}

# Returns the script's problem. A run is counted before it begins, because it may take the agent's process down.
function Invoke-ReconnectScript([pscustomobject] $State) {
    $progress = $State.reconnect
    Stop-OrphanedScript $progress.process
    if (-not (Get-Setting).reconnectScriptSeconds) { return 'no reconnect script is installed' }
    if ($progress.runs -ge $ReconnectRunsMax) { return "the reconnect script was interrupted $ReconnectRunsMax times" }
    $progress.runs += 1
    Save-State $State
    $onStart = {
        param([int] $ProcessId)
        Write-AgentLog INFO 'Started the reconnect script'
        Invoke-Optional "Recording the script's process" {
            $progress.process = Get-ProcessMark $ProcessId
            Save-State $State
        }
    }
    $problem = Invoke-Operation 'script' { Invoke-LocalScript ReconnectScript @{ PHASE = 'ReconnectScript' } $onStart }
    if ($problem) { return Hide-Secret $problem }
    $progress.succeededMs = Get-NowMs
    Save-State $State
}

# Returns the names of the checks that fail. Only a success is sent as a signal: it replaces what the machine observed during
# the interruption, whereas a failure says nothing about the machine's own update.
function Get-FailedReconnectCheck {
    $results = @(Invoke-PolicyCheck @(Get-PolicyCheck))
    $failed = @($results | Where-Object { -not $_.passed })
    if ($failed.Count) { return $failed.name }
    if ($results.Count) { Invoke-Optional "Sending the checks' results" { Add-Signal (Get-NowMs) @(ConvertTo-CheckSignal $results); Send-Signal } }
}

function Complete-Reconnect([pscustomobject] $State, [string] $Problem) {
    $fields = @{ command = $State.reconnect.command; outcome = 'RECONNECTED' }
    if ($Problem) {
        Write-AgentLog ERROR "Command $($fields.command) failed: $Problem"
        $fields.outcome, $fields.state = 'NOT_RECONNECTED', $Problem
    }
    Add-Report $State $fields (Get-NowMs)
    $State.reconnect = $null
    Save-State $State
}

function Invoke-Reconnect([pscustomobject] $State, [pscustomobject] $Command) {
    if (-not $State.reconnect) {
        Write-AgentLog INFO "Received command $($Command.id), reconnect"
        Set-StateValue $State reconnect ([pscustomobject] @{ command = $Command.id; runs = 0; process = $null; succeededMs = 0 })
    }
    $problem = if (-not $State.reconnect.succeededMs) { Invoke-ReconnectScript $State }
    if ($problem) { return Complete-Reconnect $State $problem }
    $failed = @(Get-FailedReconnectCheck)
    if (-not $failed.Count) { return Complete-Reconnect $State '' }
    # An application may need some minutes to start.
    if (Test-Elapsed $State.reconnect.succeededMs $SettleMs) {
        Complete-Reconnect $State "these checks still fail after the reconnect script: $($failed -join ', ')"
    }
}

# $Command is what the feed lists now. The script of a withdrawn command must not run beside the next command's work.
function Clear-WithdrawnReconnect([pscustomobject] $State, [pscustomobject] $Command) {
    if (-not $State.reconnect -or ($Command.action -eq 'RECONNECT' -and $Command.id -eq $State.reconnect.command)) { return }
    Stop-OrphanedScript $State.reconnect.process
    $State.reconnect = $null
    Save-State $State
}

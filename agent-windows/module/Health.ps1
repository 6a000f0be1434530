# Health checks around a restart. Each returns its first problem as text, or nothing; a check that throws has failed.

# patch-service lists a PROGRESS report with this prefix among the machine's updates, and extends the machine's slot.
$UnhealthyPrefix = 'health check failed: '
$UnhealthyRepeatMs = $HourMs
$UnhealthyChangeMs = 10 * $MinuteMs
$RepairSuffix = ' is being repaired'
$OverrideMs = $HourMs
$ExchangeNeedsScript = 'this server is a member of an Exchange database availability group; install the agent with a -HealthScript that moves and checks its databases'
$StillInstalling = 'Windows is still installing updates'

# For a time and not for one run, because the task's runs may be the ones that get the command.
function Set-HealthOverride {
    Write-Document 'override' @{ atMs = Get-NowMs; forPostScript = [bool] (Read-Document 'post-script').problem }
    Write-AgentLog WARN "An administrator overrides failed health checks until $(Format-Time ((Get-NowMs) + $OverrideMs))"
}

function Test-HealthOverride {
    $override = Read-Document 'override'
    $override -and [Math]::Abs((Get-NowMs) - $override.atMs) -lt $OverrideMs
}

function Get-ClusterProblem([object[]] $Nodes, [bool] $IsDrained) {
    foreach ($node in $Nodes) {
        if ($node.State -ne 'Up' -and -not ($node.IsLocal -and $IsDrained)) { return "node $($node.Name) is $($node.State)" }
    }
    if ($Nodes.Count -le 1) { return }
    foreach ($witness in Get-FailedWitness) { return "the witness $witness is not online" }
    if ($IsDrained) { return }
    foreach ($role in Get-MovingRole) { return "the role $role is still moving or starting" }
}

# Dynamic quorum lets a node hand over its vote when it shuts down, but only to a node that may vote.
function Get-QuorumProblem([object[]] $Nodes) {
    $own = [int] ($Nodes | Where-Object { $_.IsLocal }).Weight
    $others = @($Nodes | Where-Object { -not $_.IsLocal -and $_.Weight }).Count
    if (-not $others) { return 'no other node has a quorum vote (NodeWeight), so the cluster would stop' }
    if (Test-DynamicQuorum) { return }
    $left = $others + [int] (Test-Witness)
    if ($left -le $own) { "dynamic quorum is off, and $left of $($left + $own) votes would not be a majority" }
}

# Pausing a node of Storage Spaces Direct puts the disks into Warning.
function Get-StorageProblem([bool] $IsDrained) {
    $disks = @(Get-UnhealthyDisk)
    foreach ($disk in $disks | Where-Object { $_.Health -ne 'Warning' }) { return "virtual disk $($disk.Name) is not healthy ($($disk.Health))" }
    if (-not $disks.Count -or $IsDrained) { return }
    if (Test-StorageRepair) { "virtual disk $($disks[0].Name)$RepairSuffix" } else { "virtual disk $($disks[0].Name) is not healthy (Warning)" }
}

# A drain does not move Exchange's databases, and the cluster does not know the state of their copies.
function Get-ExchangeProblem {
    if ((Test-ExchangeMember) -and -not (Read-Document 'settings').healthScriptSeconds) { $ExchangeNeedsScript }
}

function Get-HealthScriptProblem([ValidateSet('BeforeDrain', 'BeforeRelease')] [string] $Phase = 'BeforeDrain') {
    if (-not (Read-Document 'settings').healthScriptSeconds) { return }
    # On an Exchange server, the script does the work of the drain.
    if (-not (Test-HealthOverride) -or (Test-ExchangeMember)) { Invoke-LocalScript HealthScript @{ PHASE = $Phase } }
}

function Invoke-Check([string] $Check, [scriptblock] $Test) {
    try { $problem = & $Test } catch { $problem = "the $Check check has no result: $_" }
    [pscustomobject] @{ Check = $Check; Problem = $problem }
}

# The built-in checks, as rows of Check and Problem. Changes nothing and never throws.
# The cluster knows what patch-service does not, such as a paused node, a failed witness or a running repair.
function Get-HealthCheck([switch] $MayBePaused, [switch] $AfterRestart) {
    try { $nodes = @(Get-Node) } catch { return [pscustomobject] @{ Check = 'cluster'; Problem = "the cluster check has no result: $_" } }
    $isDrained = $MayBePaused -and ($nodes | Where-Object { $_.IsLocal }).State -eq 'Paused'
    $hasPeers = $nodes.Count -gt 1
    Invoke-Check 'cluster' {
        $found = Get-ClusterProblem $nodes $isDrained
        if ($found -or $AfterRestart -or -not $nodes.Count) { $found } else { Get-ExchangeProblem }
    }
    Invoke-Check 'quorum' { if ($hasPeers -and -not $AfterRestart) { Get-QuorumProblem $nodes } }
    Invoke-Check 'storage' { if ($hasPeers) { Get-StorageProblem $isDrained } }
    Invoke-Check 'availability groups' {
        if (-not $hasPeers) { return }
        $lagging = Get-ReplicaProblem
        if ($lagging -or $AfterRestart) { $lagging } else { Get-FailoverProblem }
    }
}

function Get-BuiltInProblem([switch] $MayBePaused, [switch] $AfterRestart) {
    Get-HealthCheck -MayBePaused:$MayBePaused -AfterRestart:$AfterRestart | ForEach-Object { $_.Problem } |
        Where-Object { $_ } | Select-Object -First 1
}

# Why the next node has to wait; nothing if it need not. A hotpatch does not involve the cluster.
function Get-ReleaseProblem([bool] $Restarted) {
    $problem = (Read-Document 'post-script').problem
    if ($problem) { return $problem }
    if (Test-HealthOverride) { return }
    if ($Restarted) {
        if (Test-Servicing) { return $StillInstalling }
        $problem = Get-BuiltInProblem -AfterRestart
        if (-not $problem) { $problem = (Invoke-Check 'role' { Get-RoleProblem }).Problem }
        if ($problem) { return $problem }
    }
    Get-HealthScriptProblem BeforeRelease
}

# Reports a failed check at once and then hourly; if the text changes, after ten minutes. $Work is $null outside a command.
function Add-HealthReport([pscustomobject] $State, [string] $Problem, [pscustomobject] $Work) {
    $last = $State.unhealthy
    $pauseMs = if ($last.problem -eq $Problem) { $UnhealthyRepeatMs } else { $UnhealthyChangeMs }
    if ($last -and [Math]::Abs((Get-NowMs) - $last.atMs) -lt $pauseMs) { return }
    Write-AgentLog WARN "A health check failed: $Problem"
    # Only the latest matters, so they do not pile up while patch-service is unreachable.
    $State.outbox = @($State.outbox | Where-Object { $_.seq -or $_.fields.outcome -ne 'PROGRESS' })
    Add-Report $State @{ outcome = 'PROGRESS'; state = "$UnhealthyPrefix$Problem"; code = 'HEALTH_CHECK_FAILED'; command = $Work.command; kb = $Work.kb } (Get-NowMs)
    Set-StateValue $State unhealthy ([pscustomobject] @{ problem = $Problem; atMs = Get-NowMs })
    Save-State $State
}

function Clear-HealthReport([pscustomobject] $State) {
    $State.outbox = @($State.outbox | Where-Object { $_.seq -or $_.fields.outcome -ne 'PROGRESS' })
    Set-StateValue $State unhealthy $null
}

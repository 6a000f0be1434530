# Takes a cluster node out of service and back. The documents 'paused' and 'roles' are written before the drain and
# apart from the state, so the node is resumed and checked even if the command or the state is gone.

$WastedDrainsMax = 2
$WastedDrainMs = 6 * $HourMs

# patch-service repeats a deferred command within minutes, but each drain interrupts the node's roles.
function Add-WastedDrain([pscustomobject] $State, [pscustomobject] $Work) {
    if ($Work.outcome -ne 'DEFERRED' -or $Work.code -eq 'WITHDRAWN' -or -not $Work.pausedMs -or -not ($Work.inInstaller -or $Work.busyMs)) { return }
    $drain = [pscustomobject] @{ kb = $Work.kb; atMs = Get-NowMs; reason = $Work.reason; code = $Work.code }
    Set-StateValue $State wastedDrains @(@($State.wastedDrains) + $drain | Where-Object { $_ } | Select-Object -Last $WastedDrainsMax)
}

# The administrator's part before the drain. Returns the next step if the work must not go on.
function Invoke-Preparation([pscustomobject] $State, [pscustomobject] $Work, [bool] $NeedsDrain) {
    $problem = Get-PreScriptRefusal $Work
    if ($problem) { return Stop-Work $Work DEFERRED $problem PREPARATION_FAILED }
    $problem = Get-HealthScriptProblem BeforeDrain
    if ($problem) { return Stop-Work $Work DEFERRED $problem HEALTH_CHECK_FAILED }
    # First, so that a role that the pre-script stops is expected back.
    if ($NeedsDrain) { Save-OnlineRole }
    if (-not (Test-ScriptWanted $Work)) { return }
    $problem = Invoke-PreScript $State $Work
    if ($problem) { return Stop-Work $Work DEFERRED $problem PREPARATION_FAILED }
    # A peer may have failed, or the command may have been cancelled, while the script ran.
    Resolve-Obstacle $State $Work
}

function Invoke-Drain([pscustomobject] $State, [pscustomobject] $Work) {
    $wasted = @($State.wastedDrains | Where-Object { $_ -and $_.kb -eq $Work.kb -and -not (Test-Elapsed $_.atMs $WastedDrainMs) })
    if ($wasted.Count -ge $WastedDrainsMax -and -not $Work.paused) {
        return Stop-Work $Work DEFERRED "no further drain before $(Format-Time ($wasted[0].atMs + $WastedDrainMs)), because $($wasted[-1].reason)" $wasted[-1].code
    }
    $needsDrain = $Work.restart -and @(Get-Node).Count -gt 1
    # Not again after an interruption: the health script may rightly fail on a node without its roles or its application.
    $next = if (-not $Work.paused -and -not $Work.hasScripts) { Invoke-Preparation $State $Work $needsDrain }
    if ($next) { return $next }
    if (-not $needsDrain) { return 'install' }
    $problem = Move-PrimaryReplica
    if ($problem) { return Stop-Work $Work DEFERRED $problem DRAIN_FAILED }
    $node = Get-LocalNode
    $Work.paused = $true
    Save-State $State
    Save-OwnPause $Work
    if ($node.State -ne 'Paused' -or -not $node.Drained) { Invoke-Operation 'drain' { Suspend-Node $node.Name } }
    if (-not (Get-LocalNode).Drained) { throw 'Not all roles have left the node.' }
    Enter-StorageMaintenance $State $node.Name
    $Work.drainSeconds = Get-SecondsSince $Work.stepMs
    'install'
}

function Save-OwnPause([pscustomobject] $Work) {
    if (-not $Work.pausedMs) { Set-StateValue $Work pausedMs (Get-NowMs) }
    Write-Document 'paused' @{ command = $Work.command; sinceMs = $Work.pausedMs; storage = [bool] $Work.storage }
}

function Enter-StorageMaintenance([pscustomobject] $State, [string] $Node) {
    if ($State.work.storage -eq 'entered' -or -not (Test-StorageNeedsMaintenance)) { return }
    $unit = Get-NodeStorage $Node
    Set-StateValue $State.work storage 'entering'
    Save-State $State
    Save-OwnPause $State.work
    Invoke-Operation 'drain' { Suspend-Storage $unit }
    $State.work.storage = 'entered'
}

function Restore-Node([pscustomobject] $Node, [bool] $WithStorage) {
    Invoke-Operation 'resumption' {
        if ($WithStorage) { Resume-Storage (Get-NodeStorage $Node.Name) }
        if ($Node.State -eq 'Paused') { Resume-Node $Node.Name }
    }
}

function Invoke-Resume([pscustomobject] $State, [pscustomobject] $Work) {
    if (($Work.paused -or $Work.inInstaller) -and (Wait-Windows $State $Work)) {
        # A command that has given up waiting is reported now. The node keeps its slot until a later run has resumed it.
        if ($Work.outcome -and $Work.busyMs) { return 'report' }
        return 'resume'
    }
    if ($Work.paused) {
        try { $node = Get-LocalNode } catch { $node = $null }
        if ($node.State -notin 'Up', 'Paused') { return Wait-Node $Work 'the node has not rejoined its cluster' }
        # With Storage Spaces Direct, resuming fails until the node's drives are back.
        try { Restore-Node $node ([bool] $Work.storage) } catch { return Wait-Node $Work "the node could not be resumed: $(Format-Failure $_)" }
        Remove-Document 'paused'
        $Work.paused = $false
    }
    if ($Work.outcome) { 'report' } else { 'verify' }
}

# The update is blamed only if it has run.
function Wait-Node([pscustomobject] $Work, [string] $Reason) {
    Write-AgentLog WARN "Resuming the node will be retried: $Reason"
    Save-LastError $Reason
    if (-not (Test-WaitOver $Work)) { return 'resume' }
    if ($Work.outcome -eq 'DEFERRED') { Stop-Work $Work DEFERRED $Reason DRAIN_FAILED } else { Stop-Work $Work FAILED $Reason }
}

# A command may end before its node can be resumed; every later run tries again.
function Resume-OwnPause([pscustomobject] $State) {
    $pause = if (-not $State.work.paused) { Read-Document 'paused' }
    if (-not $pause) { return }
    if (Test-Clustered) {
        $node = Get-LocalNode
        if ($node.State -notin 'Up', 'Paused') { throw 'The node has not rejoined its cluster.' }
        if (-not (Test-HealthOverride) -and (Test-WindowsWorking)) { throw "$StillInstalling." }
        Restore-Node $node ([bool] $pause.storage)
    }
    Remove-Document 'paused'
}

# A partly online role has that state whichever of its resources run, so these are recorded too.
function Save-OnlineRole {
    $roles = @(Get-Role | Where-Object { $_.State -ne 'Down' })
    $partial = foreach ($role in $roles | Where-Object { $_.State -eq 'PartialOnline' }) {
        @{ name = $role.Name; resources = [string[]] @(Get-RoleResource $role.Name | Where-Object { $_.IsOnline } | ForEach-Object { $_.Name }) }
    }
    Write-Document 'roles' @{ names = [string[]] @($roles | ForEach-Object { $_.Name }); partial = @($partial) }
}

# $Partial is the role's record if it was only partly online before the drain.
function Test-RoleWorse([pscustomobject] $Role, [object] $Partial) {
    if ($Role.State -eq 'Online') { return $false }
    if ($Role.State -eq 'Down' -or -not $Partial) { return $true }
    [bool] (Get-RoleResource $Role.Name | Where-Object { -not $_.IsOnline -and $_.Name -in $Partial.resources })
}

# The roles that are in a worse state than before the drain. A deleted role or resource does not count.
function Get-OfflineRole {
    $before = Read-Document 'roles'
    if (-not $before.names -or -not (Test-Clustered)) { return }
    foreach ($role in Get-Role | Where-Object { $_.Name -in $before.names }) {
        if (Test-RoleWorse $role ($before.partial | Where-Object { $_.name -eq $role.Name })) { $role.Name }
    }
}

# A role that an operator accepts as offline is no longer expected.
function Get-RoleProblem {
    $roles = Read-Document 'roles'
    [string[]] $offline = @(Get-OfflineRole)
    if ("$offline" -ne "$($roles.offline)") { Write-Document 'roles' @{ names = $roles.names; partial = $roles.partial; offline = $offline } }
    if (-not $offline.Count) { return }
    $accepted = @(Invoke-Optional 'Sending the offline roles' { Send-Condition (Get-Condition) -Force } | Where-Object { $_ -in $offline })
    if ($accepted.Count) {
        Write-AgentLog WARN "An operator accepts that these roles are offline: $($accepted -join ', ')"
        $offline = @($offline | Where-Object { $_ -notin $accepted })
        Write-Document 'roles' @{ names = [string[]] @($roles.names | Where-Object { $_ -notin $accepted }); partial = $roles.partial; offline = $offline }
    }
    if (-not $offline.Count) { return }
    if ($offline[0] -in $roles.partial.name) { return "the role $($offline[0]) was partly online before the drain, and less of it is online now" }
    "the role $($offline[0]) was online before the drain, and is not now"
}

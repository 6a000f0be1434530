# The calls of the FailoverClusters and Storage modules. States arrive as names or as numbers, depending on the source.

# CLUSGRP_STATUS_WAITING_IN_QUEUE_FOR_MOVE of clusapi.h
$QueuedForMove = 4
$Server2022Build = 20348

# Nothing on a stand-alone machine; throws where the cluster cannot be queried.
function Get-Node {
    if (-not (Test-Clustered)) { return }
    $names = $env:COMPUTERNAME, (Get-HostName)
    foreach ($node in Get-ClusterNode -ErrorAction Stop) {
        [pscustomobject] @{
            Name    = $node.Name
            State   = "$($node.State)"
            Drained = "$($node.DrainStatus)" -eq 'Completed'
            IsLocal = $names -contains $node.Name
            Weight  = [int] $node.NodeWeight
        }
    }
}

function Get-LocalNode {
    $node = Get-Node | Where-Object { $_.IsLocal }
    if (-not $node) { throw 'The cluster does not list this machine as a node.' }
    $node
}

# A paused node keeps its vote. One that cannot query its cluster cannot show that it has one.
function Test-OutsideCluster {
    if (-not (Test-Clustered)) { return $false }
    try { (Get-LocalNode).State -notin 'Up', 'Paused' } catch { $true }
}

function Test-DynamicQuorum {
    (Get-Cluster -ErrorAction Stop).DynamicQuorum -eq 1
}

function Test-Witness {
    [bool] (Get-ClusterQuorum -ErrorAction Stop).QuorumResource
}

# Its name, where the cluster has a witness that is not online (ClusterResourceState 2).
function Get-FailedWitness {
    $witness = (Get-ClusterQuorum -ErrorAction Stop).QuorumResource
    if ($witness -and "$($witness.State)" -notin 'Online', '2') { $witness.Name }
}

# Resume-ClusterNode cannot wait for the failback that it starts.
function Get-MovingRole {
    Get-ClusterGroup -ErrorAction Stop |
        Where-Object { "$($_.State)" -in 'Pending', '4' -or ([long] $_.StatusInformation -band $QueuedForMove) } |
        ForEach-Object { $_.Name }
}

# ClusterGroupState 0 is Online, and 3 is PartialOnline: some resources are online, and none has failed.
function Get-Role {
    foreach ($group in Get-ClusterGroup -ErrorAction Stop) {
        $state = if ("$($group.State)" -in 'Online', '0') { 'Online' } elseif ("$($group.State)" -in 'PartialOnline', '3') { 'PartialOnline' } else { 'Down' }
        [pscustomobject] @{ Name = $group.Name; State = $state }
    }
}

# Without addresses, because a role that moves to another subnet takes one offline and brings another online.
function Get-RoleResource([string] $Role) {
    Get-ClusterResource -ErrorAction Stop | Where-Object { "$($_.OwnerGroup)" -eq $Role -and "$($_.ResourceType)" -notlike 'IP*Address' } |
        ForEach-Object { [pscustomobject] @{ Name = $_.Name; IsOnline = "$($_.State)" -in 'Online', '2' } }
}

# A Mailbox server is in a cluster only as a member of a database availability group.
function Test-ExchangeMember {
    (Get-StartMode MSExchangeRepl) -and (Test-Clustered)
}

# The owner of a group's cluster resource hosts its primary replica.
function Get-AvailabilityGroup {
    foreach ($resource in Get-ClusterResource -ErrorAction Stop) {
        if ("$($resource.ResourceType)" -ne 'SQL Server Availability Group') { continue }
        [pscustomobject] @{ Id = "$($resource.Id)"; Name = $resource.Name; State = "$($resource.State)"; OwnerNode = "$($resource.OwnerNode)" }
    }
}

# A disk that an administrator took offline has the health Unknown, like one that failed drives have detached.
function Get-UnhealthyDisk {
    foreach ($disk in Get-VirtualDisk -ErrorAction Stop) {
        $health = "$($disk.HealthStatus)"
        if ($health -eq 'Healthy' -or ($health -eq 'Unknown' -and "$($disk.DetachedReason)" -eq 'By Policy')) { continue }
        [pscustomobject] @{ Name = $disk.FriendlyName; Health = $health }
    }
}

# A repair job is suspended while it waits for its turn.
function Test-StorageRepair {
    $jobs = @(Get-StorageJob -ErrorAction Stop | Where-Object { $_.Name -match 'Repair|Regeneration' })
    @($jobs | Where-Object { "$($_.JobState)" -in 'New', 'Starting', 'Running', 'Suspended' }).Count -gt 0
}

# "Failover cluster maintenance procedures": before Server 2022, a drain leaves the drives of Storage Spaces Direct in use.
function Test-StorageNeedsMaintenance {
    [int] (Get-WindowsBuild).Split('.')[0] -lt $Server2022Build -and (Get-Cluster -ErrorAction Stop).S2DEnabled -eq 1
}

function Get-NodeStorage([string] $Name) {
    $unit = Get-StorageFaultDomain -Type StorageScaleUnit -ErrorAction Stop | Where-Object { $_.FriendlyName.Split('.')[0] -eq $Name } | Select-Object -First 1
    if (-not $unit) { throw "Storage Spaces Direct lists no scale unit for $Name." }
    $unit
}

function Suspend-Storage([object] $Unit) {
    $null = Enable-StorageMaintenanceMode -InputObject $Unit -ErrorAction Stop
}

function Resume-Storage([object] $Unit) {
    $null = Disable-StorageMaintenanceMode -InputObject $Unit -ErrorAction Stop
}

function Suspend-Node([string] $Name) {
    $null = Suspend-ClusterNode -Name $Name -Drain -Wait -ErrorAction Stop
}

# The cluster does not know whether a replica is synchronised, so it must never move an availability group.
function Resume-Node([string] $Name) {
    $failback = if (Get-AvailabilityGroup) { 'NoFailback' } else { 'Immediate' }
    $null = Resume-ClusterNode -Name $Name -Failback $failback -ErrorAction Stop
}

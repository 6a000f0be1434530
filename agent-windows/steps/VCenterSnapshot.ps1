#Requires -Version 5.1

<#
.SYNOPSIS
    A handler for Invoke-HotfleetStep.ps1. Takes a snapshot without memory in vCenter before an update, and deletes it afterwards.
.DESCRIPTION
    It needs exactly one running virtual machine with the server's hardware ID. It skips domain controllers, cluster nodes and
    Exchange servers, because returning one of them to a snapshot can damage its partners.

    It recognises its own snapshot by the name and the description, which contain the item's ID, so it can be ended and
    repeated at any moment. It deletes no other snapshot, and never reverts one. After a restore of Hotfleet's database,
    it deletes the earlier snapshots of this fleet and step, which Hotfleet may no longer know.
.PARAMETER Server
    The address of vCenter, such as https://vcenter.contoso.example.
.PARAMETER Credential
    An account that may create and remove snapshots of the virtual machines.
.PARAMETER Issuer
    A PEM file with the issuer of vCenter's certificate, if Windows does not trust it.
.PARAMETER Quiesce
    Lets VMware Tools quiesce the file systems. Otherwise the disks are saved as a loss of power would leave them.
.PARAMETER WaitSeconds
    How long it waits for vCenter's tasks before it answers not-yet. Keep it below the runner's -TimeoutSeconds.
#>
[CmdletBinding(PositionalBinding = $false)]
param(
    [Parameter(Mandatory)] [pscustomobject] $Item,
    [Parameter(Mandatory)] [uri] $Server,
    [Parameter(Mandatory)] [pscredential] $Credential,
    [string] $Issuer,
    [switch] $Quiesce,
    [ValidateRange(0, 86400)] [int] $WaitSeconds = 600
)

$ErrorActionPreference = 'Stop'
foreach ($part in 'Http', 'VSphere') { . (Join-Path $PSScriptRoot "lib/$part.ps1") }

$Deadline = [DateTimeOffset]::UtcNow.AddSeconds($WaitSeconds)

function Get-Marker([string] $Id) {
    "Hotfleet: fleet $($Item.fleet), step $($Item.step), item $Id."
}

$Label = @{ Name = "hotfleet-$($Item.id)"; Description = "$(Get-Marker $Item.id) Hotfleet deletes this snapshot. To keep it, rename it." }

function Get-SkippedKind {
    if ($Item.roles -contains 'domain-controller') { return 'a domain controller' }
    if ($Item.roles -contains 'exchange') { return 'an Exchange server' }
    if ($Item.cluster) { "a node of the cluster $($Item.cluster)" }
}

# Windows may report the first three fields in the opposite byte order to vCenter (VMware's article 344089).
function Get-BiosUuid([string] $HardwareId) {
    $uuid = $HardwareId.Trim().Trim('{}'.ToCharArray()).ToLowerInvariant()
    if ($uuid -notmatch '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\z') { return }
    $uuid, ($uuid -replace '^(..)(..)(..)(..)-(..)(..)-(..)(..)', '$4$3$2$1-$6$5-$8$7') | Sort-Object -Unique
}

# After a restore of Hotfleet's database, an item stands for all earlier ones. The second part of an ID is its minute.
function Test-OwnId([string] $Id) {
    if ($Item.restored) { [long] $Id.Split('-')[1] -lt [long] $Item.id.Split('-')[1] } else { $Id -eq $Item.id }
}

function Get-OwnSnapshot([hashtable] $Session, [hashtable] $Machine) {
    foreach ($snapshot in Get-VimSnapshot $Session $Machine) {
        if ($snapshot.Name -cnotmatch '^hotfleet-([0-9]{1,18}-[0-9]{1,10})\z') { continue }
        $id = $Matches[1]
        if ((Test-OwnId $id) -and $snapshot.Description.Contains((Get-Marker $id))) { $snapshot }
    }
}

# The task of a handler that was ended continues in vCenter, and its snapshot is listed only when it is complete.
function Wait-Idle([hashtable] $Session, [hashtable] $Machine) {
    Wait-Vim $Deadline { -not (Test-VimBusy $Session $Machine) }
}

function Wait-Task([hashtable] $Session, [hashtable] $Task) {
    Wait-Vim $Deadline { Test-VimTaskDone $Session $Task }
}

function New-BusyAnswer([hashtable] $Machine) {
    @{ Result = 'not-yet'; Note = "A task of the VM $($Machine.Name) is still running in vCenter." }
}

function New-Snapshot([hashtable] $Session, [hashtable[]] $Machines) {
    $running = @($Machines | Where-Object { $_.IsRunning })
    if (-not $running.Count) { throw "No running VM in vCenter has the hardware ID $($Item.hardwareId)." }
    if ($running.Count -gt 1) { throw "$($running.Count) running VMs have the hardware ID $($Item.hardwareId): $(($running.Name | Sort-Object) -join ', ')." }
    $machine = $running[0]
    if (-not (Wait-Idle $Session $machine)) { return New-BusyAnswer $machine }
    if (-not (Get-OwnSnapshot $Session $machine)) {
        if (-not (Wait-Task $Session (Start-VimSnapshot $Session $machine $Label $Quiesce.IsPresent))) { return New-BusyAnswer $machine }
    }
    @{ Result = 'done'; Note = "Snapshot $($Label.Name) of the VM $($machine.Name)." }
}

# Also from a machine that has been switched off since.
function Remove-Snapshot([hashtable] $Session, [hashtable[]] $Machines) {
    if (-not $Machines -and $Item.before.result -eq 'done') {
        throw "No VM in vCenter has the hardware ID $($Item.hardwareId) any more. Make sure that the snapshot $($Label.Name) is gone, and skip the step."
    }
    $notes = @()
    foreach ($machine in $Machines) {
        if (-not (Wait-Idle $Session $machine)) { return New-BusyAnswer $machine }
        foreach ($snapshot in Get-OwnSnapshot $Session $machine) {
            if (-not (Wait-Task $Session (Start-VimSnapshotRemoval $Session $snapshot))) { return New-BusyAnswer $machine }
            $notes += "Deleted the snapshot $($snapshot.Name) of the VM $($machine.Name)."
        }
    }
    if (-not $notes) { $notes = if ($Item.restored) { 'No snapshot is left from before the restore.' } else { "There is no snapshot $($Label.Name)." } }
    @{ Result = 'done'; Note = "$notes" }
}

$skippedKind = Get-SkippedKind
if ($skippedKind) { return @{ Result = 'done'; Note = "Skipped, because $($Item.machine) is $skippedKind." } }

$uuids = @(Get-BiosUuid $Item.hardwareId)
if (-not $uuids.Count) {
    if ($Item.phase -ne 'before') { return @{ Result = 'done'; Note = 'No snapshot was taken.' } }
    if (-not $Item.hardwareId) { throw "The hardware ID of $($Item.machine) is unknown. Its agent reports it." }
    throw "The hardware ID of $($Item.machine) is not a UUID: $($Item.hardwareId)"
}

$session = Connect-Vim $Server $Credential $Issuer
try {
    $machines = @($uuids | ForEach-Object { Find-VimMachine $session $_ })
    if ($Item.phase -eq 'before') { New-Snapshot $session $machines } else { Remove-Snapshot $session $machines }
} finally {
    Disconnect-Vim $session
}

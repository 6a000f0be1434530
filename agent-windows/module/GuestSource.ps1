# Reads the virtual machines of a Hyper-V host. The collector sends this file to each server, so it may depend only on
# Windows.ps1.

$HyperVNamespace = 'root\virtualization\v2'
# Get-VM's names for the numbers of CIM. Microsoft documents two numbers each for a saved and a paused VM.
$VmStates = @{ 2 = 'Running'; 3 = 'Off'; 6 = 'Saved'; 9 = 'Paused'; 32768 = 'Paused'; 32769 = 'Saved'; 32779 = 'FastSaved'; 32783 = 'Hibernated' }
$VmReplicationModes = @{ 0 = 'None'; 1 = 'Primary'; 2 = 'Replica'; 3 = 'TestReplica'; 4 = 'ExtendedReplica' }
$VmStartActions = @{ 2 = 'Nothing'; 3 = 'StartIfRunning'; 4 = 'Start' }

# The management tools alone do not install this service.
function Test-HyperVHost {
    "$(Get-StartMode vmms)" -notin '', 'Disabled'
}

# A state in between, such as Starting or Saving, counts as running.
function Test-VmRunning([string] $State) {
    $State -notmatch '^(Off|Saved|FastSaved|Paused|Hibernated)(Critical)?$'
}

# By the VM's ID. Checkpoints have settings of their own.
function Get-VmSetting {
    $all = @{}
    $filter = "VirtualSystemType='Microsoft:Hyper-V:System:Realized'"
    foreach ($settings in Get-CimInstance Msvm_VirtualSystemSettingData -Namespace $HyperVNamespace -Filter $filter -ErrorAction Stop) {
        $all["$($settings.VirtualSystemIdentifier)"] = $settings
    }
    $all
}

function Get-ClusteredVmId {
    if (-not (Test-Clustered)) { return }
    foreach ($resource in Get-CimInstance MSCluster_Resource -Namespace 'root\MSCluster' -Filter "Type='Virtual Machine'" -ErrorAction Stop) {
        "$($resource.PrivateProperties.VmId)"
    }
}

# What Get-VM would return. The class lists the host too, and its captions are translated; only a VM's name is a GUID.
function Get-CimVm([hashtable] $Settings) {
    $systems = @(Get-CimInstance Msvm_ComputerSystem -Namespace $HyperVNamespace -ErrorAction Stop)
    if (-not $systems.Count) { throw 'Hyper-V does not even list its host.' }
    $clustered = @(Get-ClusteredVmId)
    foreach ($system in $systems | Where-Object { $_.Name -match '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' }) {
        $state = $VmStates[[int] $system.EnabledState]
        [pscustomobject] @{
            Name = $system.ElementName; VMId = $system.Name; ComputerName = $env:COMPUTERNAME
            State = $(if ($state) { $state } else { 'Other' }); IsClustered = $system.Name -in $clustered
            ReplicationMode = $VmReplicationModes[[int] $system.ReplicationMode]
            AutomaticStartAction = $VmStartActions[[int] $Settings["$($system.Name)"].AutomaticStartupAction]
        }
    }
}

# Installing the role does not install its module, and Get-VM can fail where CIM works.
function Get-HostedVm([hashtable] $Settings) {
    # With the module's name, because VMware's PowerCLI and Virtual Machine Manager have a Get-VM too. It may fail halfway.
    try { $vms = @(Hyper-V\Get-VM -ErrorAction Stop) } catch { $vms = @(Get-CimVm $Settings) }
    $vms
}

# By the VM's ID, for running guests with the Data Exchange service. A guest writes these values itself, so nothing in
# them may spoil the host's list.
function Get-VmGuestName {
    $names = @{}
    foreach ($component in Get-CimInstance Msvm_KvpExchangeComponent -Namespace $HyperVNamespace -ErrorAction Stop) {
        foreach ($item in @($component.GuestIntrinsicExchangeItems) -like '*<VALUE>FullyQualifiedDomainName</VALUE>*') {
            if ($item -match '<PROPERTY NAME="Data"[^>]*>\s*<VALUE>([\w.-]{1,253})</VALUE>') { $names["$($component.SystemName)"] = $Matches[1] }
        }
    }
    $names
}

# A replica has the identity of its original. It can run only after a failover, and is then the machine itself.
function Test-VmCopy([object] $Vm) {
    $mode = "$($Vm.ReplicationMode)"
    $mode -eq 'TestReplica' -or ($mode -in 'Replica', 'ExtendedReplica' -and -not (Test-VmRunning $Vm.State))
}

# Throws unless the list is complete, because a VM that is missing from it counts as gone. If the guests' names cannot be
# read, those of $LastVms, the last report, stay: a name may be all that identifies a guest.
function Get-VmRow([object[]] $LastVms) {
    $settings = Get-VmSetting
    $vms = @(Get-HostedVm $settings | Where-Object { -not (Test-VmCopy $_) } | Sort-Object Name, VMId)
    try { $names = Get-VmGuestName } catch { $names = $null }
    foreach ($vm in $vms) {
        $row = [ordered] @{ Name = "$($vm.Name)"; ComputerName = "$($vm.ComputerName)"; State = "$($vm.State)"; IsClustered = [bool] $vm.IsClustered }
        if ($vm.AutomaticStartAction) { $row.AutomaticStartAction = "$($vm.AutomaticStartAction)" }
        # The guest sees this GUID as its hardware ID.
        $guid = "$($settings["$($vm.VMId)"].BIOSGUID)" -replace '[{}]'
        $name = if ($null -ne $names) { $names["$($vm.VMId)"] } else {
            ($LastVms | Where-Object { $_.name -eq $row.Name -and "$($_.hardwareId)" -eq $guid } | Select-Object -First 1).computerName
        }
        if ($name) { $row.GuestName = $name }
        if ($guid) { $row.BIOSGUID = $guid }
        $row
    }
}

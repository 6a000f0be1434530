# Reads the virtual machines of a Hyper-V host. The collector sends this file to each server, so it may depend only on
# Windows.ps1.

$HyperVNamespace = 'root\virtualization\v2'

# The management tools alone do not install this service.
function Test-HyperVHost {
    "$(Get-StartMode vmms)" -notin '', 'Disabled'
}

# A state in between, such as Starting or Saving, counts as running.
function Test-VmRunning([string] $State) {
    $State -notmatch '^(Off|Saved|FastSaved|Paused|Hibernated)(Critical)?$'
}

# By the VM's ID. The guest sees this GUID as its hardware ID. Checkpoints have settings of their own.
function Get-VmBiosGuid {
    $guids = @{}
    $filter = "VirtualSystemType='Microsoft:Hyper-V:System:Realized'"
    foreach ($settings in Get-CimInstance Msvm_VirtualSystemSettingData -Namespace $HyperVNamespace -Filter $filter -ErrorAction Stop) {
        if ($settings.BIOSGUID) { $guids["$($settings.VirtualSystemIdentifier)"] = $settings.BIOSGUID -replace '[{}]' }
    }
    $guids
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

# Throws unless the list is complete, because a VM that is missing from it counts as gone.
function Get-VmRow {
    if (-not (Get-Command Get-VM -ErrorAction SilentlyContinue)) { throw 'The feature Hyper-V-PowerShell is not installed.' }
    # With the module's name, because VMware's PowerCLI and Virtual Machine Manager have a Get-VM too.
    $vms = @(Hyper-V\Get-VM -ErrorAction Stop | Where-Object { -not (Test-VmCopy $_) } | Sort-Object Name, VMId)
    $guids, $names = (Get-VmBiosGuid), (Get-VmGuestName)
    foreach ($vm in $vms) {
        $row = [ordered] @{ Name = "$($vm.Name)"; ComputerName = "$($vm.ComputerName)"; State = "$($vm.State)"; IsClustered = [bool] $vm.IsClustered }
        if ($vm.AutomaticStartAction) { $row.AutomaticStartAction = "$($vm.AutomaticStartAction)" }
        $id = "$($vm.VMId)"
        if ($names[$id]) { $row.GuestName = $names[$id] }
        if ($guids[$id]) { $row.BIOSGUID = $guids[$id] }
        $row
    }
}

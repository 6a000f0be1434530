# Hyper-V. A machine is a host if $Fake.vms is a list, even an empty one.
#
# $Fake.vms          each has a name, and optionally state, clustered, replicationMode, startAction, guest (the name from Data Exchange) and biosGuid
# $Fake.vmsLoadMs    how long after a start the host lists no VM
# $Fake.stopped      with vmms in it, nothing can be read
# $Fake.getVm        'missing' without the feature Hyper-V-PowerShell, or 'fails' after the first VM

function Get-FakeVm {
    if ('vmms' -in $Fake.stopped) { throw 'Der Hyper-V-Verwaltungsdienst wird nicht ausgefuehrt.' }
    if ($Fake.nowMs -lt $Fake.bootMs + $Fake.vmsLoadMs) { return }
    $number = 0
    foreach ($vm in $Fake.vms) { $vm + @{ id = 'ABCDEF00-0000-0000-0000-{0:D12}' -f ++$number } }
}

# "Get-VM": ComputerName is the host's. Replicas are listed like other VMs.
function Get-VM {
    foreach ($vm in Get-FakeVm) {
        [pscustomobject] @{
            Name = $vm.name; VMId = [guid] $vm.id; ComputerName = $env:COMPUTERNAME; State = $vm.state ?? 'Running'
            IsClustered = [bool] $vm.clustered; ReplicationMode = $vm.replicationMode ?? 'None'
            AutomaticStartAction = $vm.startAction ?? ($vm.clustered ? 'Nothing' : 'StartIfRunning')
        }
    }
}
function Hyper-V\Get-VM {
    if ($Fake.getVm -eq 'missing') { throw [Management.Automation.CommandNotFoundException] "The module 'Hyper-V' could not be loaded." }
    if ($Fake.getVm -ne 'fails') { return Get-VM }
    Get-VM | Select-Object -First 1
    throw 'Hyper-V encountered an error trying to access an object.'
}

# "Msvm_ComputerSystem": the host is an instance too, and the texts are translated (the class has the qualifier AMENDMENT).
# EnabledState is 2 for running, 3 for off and 10 for starting. The same page gives 32768 for paused and 32769 for saved,
# beside its table's 9 (quiesce) and 6 (enabled but offline), which `enabledState` can choose.
function Get-FakeComputerSystem {
    $vms = @(Get-FakeVm)
    @{ Caption = 'Hostcomputersystem'; Name = $env:COMPUTERNAME; ElementName = $env:COMPUTERNAME; EnabledState = [uint16] 2 }
    foreach ($vm in $vms) {
        @{
            Caption = 'Virtueller Computer'; Name = $vm.id; ElementName = $vm.name
            EnabledState = [uint16] ($vm.enabledState ?? @{ Running = 2; Off = 3; Starting = 10; Paused = 32768; Saved = 32769 }[$vm.state ?? 'Running'])
            ReplicationMode = [uint16] ('None', 'Primary', 'Replica', 'TestReplica', 'ExtendedReplica').IndexOf($vm.replicationMode ?? 'None')
        }
    }
}

# "Virtual Machine" in the Failover Cluster reference: the resource has the private property VmId. Other types lack it.
function Get-FakeVmResource {
    if ($Fake.nodes[$Fake.name] -eq 'Down') { throw 'The cluster service is not running.' }
    @{ Type = 'IP Address'; PrivateProperties = @{ Address = '192.0.2.1' } }
    foreach ($vm in Get-FakeVm | Where-Object { $_.clustered }) { @{ Type = 'Virtual Machine'; PrivateProperties = @{ VmId = $vm.id.ToLowerInvariant() } } }
}

# "Msvm_VirtualSystemSettingData": a checkpoint has an instance too, with the same identifier. AutomaticStartupAction is 2
# for none, 3 for a restart if it was active, and 4 for always.
function Get-FakeVmSetting {
    foreach ($vm in Get-FakeVm) {
        @{
            VirtualSystemIdentifier = $vm.id; VirtualSystemType = 'Microsoft:Hyper-V:System:Realized'; BIOSGUID = "{$($vm.biosGuid ?? $vm.id.Replace('A', 'B'))}"
            AutomaticStartupAction = [uint16] @{ Nothing = 2; StartIfRunning = 3; Start = 4 }[$vm.startAction ?? ($vm.clustered ? 'Nothing' : 'StartIfRunning')]
        }
        @{ VirtualSystemIdentifier = $vm.id; VirtualSystemType = 'Microsoft:Hyper-V:Snapshot:Realized'; BIOSGUID = "{$([guid]::Empty)}" }
    }
}

# "Msvm_KvpExchangeComponent": the items are embedded instances of Msvm_KvpExchangeDataItem, which a running guest supplies.
function Get-FakeVmExchange {
    $item = '<INSTANCE CLASSNAME="Msvm_KvpExchangeDataItem"><PROPERTY NAME="Caption" TYPE="string"></PROPERTY>' +
        '<PROPERTY NAME="Data" TYPE="string"><VALUE>{1}</VALUE></PROPERTY><PROPERTY NAME="Name" TYPE="string"><VALUE>{0}</VALUE></PROPERTY></INSTANCE>'
    foreach ($vm in Get-FakeVm | Where-Object { ($_.state ?? 'Running') -eq 'Running' }) {
        $items = if ($vm.guest) { ($item -f 'FullyQualifiedDomainName', $vm.guest), ($item -f 'OSVersion', '10.0.26100') }
        @{ SystemName = $vm.id; GuestIntrinsicExchangeItems = $items }
    }
}

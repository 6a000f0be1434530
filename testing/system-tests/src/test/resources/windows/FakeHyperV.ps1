# Hyper-V. A machine is a host if $Fake.vms is a list, even an empty one.
#
# $Fake.vms          each has a name, and optionally state, clustered, replicationMode, startAction, guest (the name from Data Exchange) and biosGuid
# $Fake.vmsLoadMs    how long after a start the host lists no VM
# $Fake.stopped      with vmms in it, nothing can be read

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
function Hyper-V\Get-VM { Get-VM }

# "Msvm_VirtualSystemSettingData": a checkpoint has an instance too, with the same identifier.
function Get-FakeVmSetting {
    foreach ($vm in Get-FakeVm) {
        @{ VirtualSystemIdentifier = $vm.id; VirtualSystemType = 'Microsoft:Hyper-V:System:Realized'; BIOSGUID = "{$($vm.biosGuid ?? $vm.id.Replace('A', 'B'))}" }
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

# The CIM classes that the agent observes, with the properties and units of their reference pages.
#
# $Fake.stopped       names of services that are not running
# $Fake.listeners     more TCP listeners, with LocalAddress, LocalPort and OwningProcess
# $Fake.dynamicStart  the first dynamic port
# $Fake.brokenClass   a class that is missing, as when the performance counters are damaged

function Get-FakeService {
    # W32Time has a start trigger, and CDPUserSvc_4a1f3 is the instance of a per-user service.
    foreach ($name in @('DNS', 'Kdc', 'W32Time', 'CDPUserSvc_4a1f3') + @($Fake.services ?? @()) + @(if ($Fake.nodes.Count) { 'ClusSvc' }; if ($null -ne $Fake.vms) { 'vmms' })) {
        @{ Name = $name; StartMode = 'Auto'; State = $name -in $Fake.stopped ? 'Stopped' : 'Running'; ProcessId = $name -eq 'W32Time' ? 900 : 700; PathName = "C:\Services\$name.exe" }
    }
    @{ Name = 'wuauserv'; StartMode = $Fake.updateService ?? 'Manual'; State = 'Running'; ProcessId = 800 }
}

# Raw counters are totals since the start. PERF_100NSEC_TIMER_INV counts the idle time: here 87.5 percent.
function Get-FakeClass([string] $Class) {
    $upMs = [uint64] [Math]::Max(0L, $Fake.nowMs - $Fake.bootMs)
    switch -Wildcard ($Class) {
        root\cimv2:Win32_Service { Get-FakeService }
        root\cimv2:Win32_Process {
            @{ Name = 'lsass.exe'; ProcessId = 700; SessionId = 0; PrivatePageCount = 90000000ul }
            @{ Name = 'worker.exe'; ProcessId = 1000; SessionId = 0 }, @{ Name = 'editor.exe'; ProcessId = 2000; SessionId = 2 }
        }
        root\cimv2:Win32_PerfRawData_Tcpip_TCPv4 { @{ ConnectionsEstablished = 42u } }
        root\cimv2:Win32_LogicalDisk {
            @{ DeviceID = 'C:'; DriveType = 3; FileSystem = 'NTFS'; FreeSpace = $Fake.freeBytes ?? 50GB }, @{ DeviceID = 'D:'; DriveType = 5; FileSystem = 'UDF' }
            @{ DeviceID = 'E:'; DriveType = 3; FileSystem = $Fake.unreadableVolume ? $null : 'ReFS' }
        }
        root\virtualization\v2:Msvm_VirtualSystemSettingData { Get-FakeVmSetting }
        root\virtualization\v2:Msvm_ComputerSystem { Get-FakeComputerSystem }
        root\MSCluster:MSCluster_Resource { Get-FakeVmResource }
        root\virtualization\v2:Msvm_KvpExchangeComponent { Get-FakeVmExchange }
        root\MSCluster:MSCluster_DiskPartition { @{ Path = 'E:' } }
        root\StandardCimv2:MSFT_Net???Setting { @{ DynamicPortRangeStartPort = $null }, @{ DynamicPortRangeStartPort = [uint16] ($Fake.dynamicStart ?? 49152) } }
        root\StandardCimv2:MSFT_NetUDPEndpoint { @{ LocalAddress = '0.0.0.0'; LocalPort = 53 }, @{ LocalAddress = '0.0.0.0'; LocalPort = 50123 } }
        root\StandardCimv2:MSFT_NetTCPConnection {
            foreach ($pair in ('0.0.0.0', 88), ('::', 88), ('::', 9389), ('::', 49664), ('127.0.0.1', 40342), ('192.0.2.7', 1433)) {
                @{ State = 2; LocalAddress = $pair[0]; LocalPort = $pair[1] }
            }
            foreach ($listener in $Fake.listeners) { $listener + @{ State = 2 } }
            @{ State = 5; LocalAddress = '192.0.2.7'; LocalPort = 445 }
        }
        root\cimv2:Win32_PerfRawData_PerfOS_Processor { '0', '_Total' | ForEach-Object { @{ Name = $_; PercentProcessorTime = 8750ul * $upMs } } }
        root\cimv2:Win32_PerfRawData_PerfDisk_PhysicalDisk {
            '0 C:', '_Total' | ForEach-Object { @{ Name = $_; DiskReadBytesPersec = 40ul * $upMs; DiskWriteBytesPersec = 310ul * $upMs } }
        }
        root\cimv2:Win32_PerfRawData_Tcpip_NetworkInterface {
            'Ethernet', 'Ethernet _2' | ForEach-Object { @{ Name = $_; BytesReceivedPersec = 30ul * $upMs; BytesSentPersec = 60ul * $upMs } }
        }
        default { throw "Invalid class $Class" }
    }
}

$global:FakeFilters = @{}

# WQL, as far as the agent uses it.
function Get-FakeInstance([string] $Class, [string] $Filter) {
    if (-not $Filter) { return Get-FakeClass $Class }
    $condition = $Filter -replace '(\w+)=', '$$_.$1 -eq ' -replace '(\w+)<', '$$_.$1 -lt ' -replace ' AND ', ' -and '
    $FakeFilters[$condition] ??= [scriptblock]::Create($condition)
    @(Get-FakeClass $Class).Where($FakeFilters[$condition])
}

# The first value of Application Error 1000 is the name of the program, and the eleventh its path.
function Add-FakeError([string] $Log, [string] $Provider, [int] $Id, [string[]] $Data, [int] $Repeat = 1, [int] $Level = 2) {
    $Fake.events += @{ log = $Log; provider = $Provider; id = $Id; level = $Level; atMs = $Fake.nowMs; data = $Data; repeat = $Repeat; record = $Fake.events.Count + 1 }
}

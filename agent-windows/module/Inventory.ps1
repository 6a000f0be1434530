# Reads one machine's inventory, and exports it. The collector sends this file and Windows.ps1 to each server, so
# neither may depend on another part of the module.

$MachineFileKinds = 'registry.json', 'deviceguard.json', 'computerinfo.json', 'secureboot.txt', 'hotfix.json', 'azcmagent.json', 'hyperv.json'
$ClusterFileKinds = 'clusternode.json', 'clustergroup.json', 'clusterquorum.json', 'availabilitygroup.json'

# Returns the JSON text of each source that has rows. Errors and warnings are added to the inventory.
function Read-Source([hashtable] $Inventory, [Collections.IDictionary] $Sources) {
    $files = @{}
    foreach ($kind in $Sources.Keys) {
        try {
            $output = @(& $Sources[$kind] 3>&1)
            $Inventory.warnings += @($output | Where-Object { $_ -is [Management.Automation.WarningRecord] } | ForEach-Object { "$_" })
            $rows = @($output | Where-Object { $_ -isnot [Management.Automation.WarningRecord] })
            if ($rows.Count) { $files[$kind] = "$($rows | ConvertTo-Json -Depth 4)" }
        } catch {
            $Inventory.errors += "${kind}: $_"
        }
    }
    $files
}

function New-Inventory([string] $Machine) {
    @{ machine = $Machine; files = @{}; cluster = $null; clusterFiles = @{}; errors = @(); warnings = @() }
}

# The only node of a cluster restarts like a standalone server.
function Read-Cluster([hashtable] $Inventory) {
    $files = Read-Source $Inventory (Get-ClusterInventorySource)
    $nodes = if ($files['clusternode.json']) { ConvertFrom-Json $files['clusternode.json'] }
    if (@($nodes).Count -gt 1) { return $files }
    if ($nodes) { $Inventory.warnings += "The cluster $($Inventory.cluster) has only this node, which counts as a stand-alone server." }
    @{}
}

function Read-Inventory([string] $Machine, [switch] $SkipHistory) {
    $inventory = New-Inventory $Machine
    $sources = Get-InventorySource
    if (Test-RestartPending) {
        $sources['hotfix.json'] = { Write-Warning 'A restart is pending, so the installed updates may not be in effect yet. They are not exported.' }
    }
    $inventory.files = Read-Source $inventory $sources
    try {
        if (Test-Clustered) { $inventory.cluster = Get-ClusterName }
    } catch {
        $inventory.errors += "the cluster's files: $_"
    }
    if ($inventory.cluster) { $inventory.clusterFiles = Read-Cluster $inventory }
    $inventory
}

# What a server returns to the collector. It is one text, because remoting would replace objects with deserialised
# copies and add PSComputerName and RunspaceId to them. The history is skipped: newer Windows denies it to remote
# sessions, and confirming its entries would start an update scan on every server.
function Read-RemoteInventory {
    $identity = Get-HostIdentity
    $inventory = Read-Inventory $identity.Name -SkipHistory
    $inventory.hardwareId = $identity.HardwareId
    ConvertTo-Json -InputObject $inventory -Depth 4 -Compress
}

function Get-InventoryPath([string] $Folder, [string] $Name, [string] $Kind) {
    # Windows takes PRN.registry.json for a device. Hotfleet also reads the form registry-PRN.json.
    if ($Name -match '^(CON|PRN|AUX|NUL|COM\d|LPT\d)(\.|$)') { return Join-Path $Folder $Kind.Replace('.', "-$Name.") }
    Join-Path $Folder "$Name.$Kind"
}

# The file of a kind that was not read is deleted, so that its facts are unknown rather than outdated.
function Export-File([string] $Folder, [string] $Name, [string[]] $Kinds, [hashtable] $Files) {
    $null = [IO.Directory]::CreateDirectory($Folder)
    foreach ($kind in $Kinds) {
        $path = Get-InventoryPath $Folder $Name $kind
        [IO.File]::Delete($path)
        if ($Files[$kind]) { [IO.File]::WriteAllText($path, $Files[$kind]) }
    }
}

function Export-HotfleetHistory([string] $Folder) {
    $inventory = New-Inventory (Get-HostName)
    Export-File $Folder $inventory.machine 'history.json' (Read-Source $inventory @{ 'history.json' = { Get-HistoryRow } })
    if ($inventory.errors) { throw "Cannot write $($inventory.errors)" }
}

function Export-HotfleetInventory([string] $Folder) {
    $inventory = Read-Inventory (Get-HostName)
    $inventory.warnings | ForEach-Object { Write-Warning $_ }
    Export-File $Folder $inventory.machine $MachineFileKinds $inventory.files
    if ($inventory.cluster) { Export-File $Folder $inventory.cluster $ClusterFileKinds $inventory.clusterFiles }
    if ($inventory.errors) { throw "The other files were written, but these could not be read: $($inventory.errors -join '; ')" }
}

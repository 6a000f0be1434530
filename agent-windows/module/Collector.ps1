# Collects the inventory of many servers, with one remote job for each.
#
# A run replaces the files of the servers that it reads, and leaves all others, so that several runs add up. Before a
# server is contacted, it is listed as not collected. So however a run ends, hotfleet check sees every server.
# Names from the list and from the servers' replies become file names only after validation.

$CollectionFolder = 'collected'
$FailureFile = 'not-collected.csv'
$ReplyCharactersMax = 4MB

# Without the files' signatures, because PowerShell rejects code that follows a signature block.
function Get-RemoteScript {
    $parts = foreach ($file in 'Windows.ps1', 'GuestSource.ps1', 'InventorySource.ps1', 'Inventory.ps1') {
        [IO.File]::ReadAllText((Join-Path $PSScriptRoot $file)) -replace '(?ms)^# SIG # Begin.*'
    }
    $preferences = '$ErrorActionPreference = "Stop"; $ProgressPreference = "SilentlyContinue"'
    [scriptblock]::Create((@($preferences) + $parts + 'Read-RemoteInventory' -join "`n"))
}

function Get-InventoryFile([string] $Folder) {
    $kinds = ($MachineFileKinds + $ClusterFileKinds) -replace '\..*' -join '|'
    Get-ChildItem -LiteralPath $Folder -File | Where-Object { $_.Name -match "^(.+\.($kinds)|($kinds)-.+)\.(json|txt)$" }
}

# A spreadsheet must not take the text for a formula.
function Format-Cell([string] $Text) {
    '"' + ($Text -replace '\p{Cc}+', ' ' -replace '^(?=[=+@-])', "'").Replace('"', '""') + '"'
}

# The servers that earlier runs could not read, and that this one does not try.
function Get-EarlierFailure([string] $Folder, [string[]] $Names) {
    $path = Join-Path $Folder $FailureFile
    if (-not (Test-Path -LiteralPath $path)) { return }
    Import-Csv -LiteralPath $path | Where-Object { $_.name -notin $Names } |
        ForEach-Object { [pscustomobject] @{ ComputerName = $_.name; Status = 'Failed'; Detail = $_.error } }
}

# A table that has only names makes hotfleet check list these machines with unknown facts.
function Write-FailureFile([string] $Folder, [object[]] $Results) {
    $path = Join-Path $Folder $FailureFile
    $rows = @($Results | Where-Object { $_.Status -eq 'Failed' } | ForEach-Object { "$(Format-Cell $_.ComputerName),$(Format-Cell $_.Detail)" })
    if (-not $rows.Count) { return [IO.File]::Delete($path) }
    [IO.File]::WriteAllText($path, (@('name,error') + $rows + '' -join "`r`n"), [Text.Encoding]::UTF8)
}

function Receive-Inventory([object] $Job) {
    $output = @(Receive-Job -Job $Job -ErrorAction Stop -WarningAction SilentlyContinue)
    if ($Job.State -ne 'Completed' -or -not $output.Count) { throw "The remote job returned no inventory; its state is $($Job.State)." }
    $text = "$($output[-1])"
    if ($text.Length -gt $ReplyCharactersMax) { throw "The reply is longer than $ReplyCharactersMax characters." }
    $inventory = ConvertFrom-Json $text
    if (-not (Test-HostName $inventory.machine)) { throw "The server reports the invalid name '$($inventory.machine)'." }
    $inventory
}

# Never deletes: another node may have read what this one could not.
function Save-File([string] $Folder, [string] $Name, [string[]] $Kinds, [object] $Files) {
    foreach ($kind in $Kinds | Where-Object { $Files.$_ }) {
        [IO.File]::WriteAllText((Get-InventoryPath $Folder $Name $kind), $Files.$kind)
    }
}

function Save-Cluster([hashtable] $Run, [pscustomobject] $Inventory) {
    $name = $Inventory.cluster
    $domain = $Inventory.machine -replace '^[^.]*'
    # Two domains may each have a cluster of this name.
    if (-not $Run.clusterDomains.ContainsKey($name)) { $Run.clusterDomains[$name] = $domain }
    if ($Run.clusterDomains[$name] -ne $domain) { $name += $domain }
    Save-File $Run.folder $name $ClusterFileKinds $Inventory.clusterFiles
}

function Save-Inventory([hashtable] $Run, [pscustomobject] $Result, [pscustomobject] $Inventory) {
    $first = $Run.machines[$Inventory.machine]
    if (-not $first) {
        $Run.machines[$Inventory.machine] = @{ listedAs = $Result.ComputerName; hardwareId = $Inventory.hardwareId }
        foreach ($kind in $MachineFileKinds) { [IO.File]::Delete((Get-InventoryPath $Run.folder $Inventory.machine $kind)) }
    } elseif ($first.hardwareId -ne $Inventory.hardwareId) {
        throw "The server reports the name $($Inventory.machine), but so does the different machine $($first.listedAs)."
    }
    Save-File $Run.folder $Inventory.machine $MachineFileKinds $Inventory.files
    $errors = @($Inventory.errors)
    if (Test-HostName $Inventory.cluster) {
        Save-Cluster $Run $Inventory
    } elseif ($Inventory.cluster) {
        $errors += "The server reports the invalid cluster name '$($Inventory.cluster)'."
    }
    $Result.Machine = $Inventory.machine
    $status = if ($errors.Count) { 'Partial' } else { 'Collected' }
    Set-Result $Result $status ($errors + @($Inventory.warnings) -join '; ')
}

# Exports beside the subfolder belong to the user, and hotfleet check reads them too.
function Write-OtherExportWarning([string] $Folder) {
    $others = @(Get-InventoryFile $Folder)
    if ($others.Count) {
        Write-Warning ("$Folder also contains exports that this run did not write, such as $($others[0].Name). " +
            'hotfleet check reads them as current; delete those that are outdated.')
    }
}

function Invoke-HotfleetCollection([string] $Folder, [string[]] $Names, [hashtable] $Connection, [int] $ThrottleLimit, [int] $TimeoutSeconds) {
    $run = @{
        folder = [IO.Directory]::CreateDirectory((Join-Path $Folder $CollectionFolder)).FullName
        script = Get-RemoteScript; connection = $Connection; timeoutSeconds = $TimeoutSeconds; machines = @{}; clusterDomains = @{}
        activity = 'Collecting the inventory'
        receive = { param([pscustomobject] $Result, [object] $Job) Save-Inventory $run $Result (Receive-Inventory $Job) }
    }
    $results = @($Names | ForEach-Object {
        [pscustomobject] @{ ComputerName = $_; Status = 'Failed'; Machine = $null; Detail = 'The collection was interrupted.' }
    })
    $earlier = @(Get-EarlierFailure $run.folder $Names)
    Write-FailureFile $run.folder ($earlier + $results)
    Write-OtherExportWarning $Folder
    try { Invoke-OnEachServer $run $results $ThrottleLimit } finally { Write-FailureFile $run.folder ($earlier + $results) }
    $results
}

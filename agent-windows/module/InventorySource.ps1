# The calls of Windows that only the export and the collector make.

function Get-RegistryRow([string] $Machine) {
    $keys = [ordered] @{
        'SOFTWARE\Microsoft\Windows NT\CurrentVersion' = 'CurrentBuild', 'UBR', 'EditionID', 'InstallationType'
        'SYSTEM\CurrentControlSet\Control\Session Manager\Environment' = 'PROCESSOR_ARCHITECTURE'
        'SYSTEM\CurrentControlSet\Control\Session Manager\Memory Management' = 'HotPatchTableSize', 'HotPatchRestrictions'
        'SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate\AU' = 'UseWUServer', 'UseUpdateClassPolicySource'
        'SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate' = 'SetPolicyDrivenUpdateSourceForQualityUpdates'
        'SOFTWARE\Microsoft\PolicyManager\current\device\Update' = 'AllowRebootlessUpdates'
    }
    $row = [ordered] @{ ComputerName = $Machine }
    foreach ($key in $keys.Keys) {
        foreach ($name in $keys[$key]) { $row[$name] = Get-RegistryValue "HKLM:\$key" $name }
    }
    $row
}

function Get-HotFixRow([switch] $SkipHistory) {
    try {
        $updates = @(Get-InstalledUpdate -SkipHistory:$SkipHistory)
    } catch {
        $updates = @(Get-InstalledUpdate -SkipHistory)
        Write-Warning "The update history cannot be read, so only the updates of Get-HotFix are listed: $_"
    }
    foreach ($update in Select-ConfirmedUpdate $updates) {
        $row = [ordered] @{ HotFixID = $update.Kb; InstalledOn = $null }
        if ($update.Date) { $row.InstalledOn = $update.Date.ToString('s') }
        $row
    }
}

# Azure and Hyper-V have the same manufacturer; the asset tag tells them apart.
function Get-ComputerInfoRow {
    $assetTag = @{ Name = 'SMBIOSAssetTag'; Expression = { "$((Get-CimInstance Win32_SystemEnclosure).SMBIOSAssetTag)" } }
    Get-ComputerInfo | Select-Object CsDNSHostName, CsDomain, CsDomainRole, CsProcessors, BiosFirmwareType, CsManufacturer, $assetTag
}

# In a remote session a program's standard error becomes PowerShell errors, which must not end the script.
function Get-ArcAgentRow {
    $text = & { $ErrorActionPreference = 'Continue'; azcmagent show -j 2>$null } | Out-String
    if (-not $text.Trim()) { throw 'azcmagent show -j returned nothing.' }
    ConvertFrom-Json $text
}

# The files of docs/evidence.md, each with what reads it. Values are passed on as measured; the reader judges them.
# The blocks run within Read-Inventory, and use its parameters.
function Get-InventorySource {
    $sources = [ordered] @{
        'registry.json'     = { Get-RegistryRow $Machine }
        'deviceguard.json'  = { Get-DeviceGuard }
        'computerinfo.json' = { Get-ComputerInfoRow }
        'secureboot.txt'    = { try { Confirm-SecureBootUEFI -ErrorAction Stop } catch [PlatformNotSupportedException] { } }
        'hotfix.json'       = { Get-HotFixRow -SkipHistory:$SkipHistory }
        'hyperv.json'       = { if (Test-HyperVHost) { Get-VmRow } }
    }
    if (Get-Command azcmagent -ErrorAction SilentlyContinue) {
        $sources['azcmagent.json'] = { Get-ArcAgentRow }
    } elseif (-not [IO.Directory]::Exists("$env:ProgramFiles\AzureConnectedMachineAgent")) {
        $sources['azcmagent.json'] = { @{ agentVersion = $null; status = 'NotInstalled' } }
    }
    $sources
}

# Windows Update tells UTC without saying so.
function Get-HistoryRow {
    $date = @{ Name = 'Date'; Expression = { $_.Date.ToString('s') + 'Z' } }
    Get-UpdateHistory | Select-Object Title, Operation, ResultCode, HResult, $date
}

function Get-QuorumRow {
    $quorum = Get-ClusterQuorum -ErrorAction Stop
    $cluster = Get-Cluster -ErrorAction Stop
    $row = [ordered] @{ QuorumType = $quorum.QuorumType; QuorumResource = $null; DynamicQuorum = $cluster.DynamicQuorum; S2DEnabled = $cluster.S2DEnabled }
    $witness = $quorum.QuorumResource
    if ($witness) { $row.QuorumResource = @{ Name = $witness.Name; State = $witness.State; ResourceType = "$($witness.ResourceType)" } }
    # The resource's name is translated and can be changed, unlike the name of its type.
    if ($row.QuorumResource.ResourceType -eq 'File Share Witness') {
        try {
            $row.SharePath = "$((Get-ClusterParameter -InputObject $witness -Name SharePath -ErrorAction Stop).Value)"
        } catch {
            Write-Warning "The path of the file-share witness cannot be read, so its host is unknown: $_"
        }
    }
    $row
}

# From the cluster, which needs no access to SQL Server. SQL Server makes only the primary and its partners for
# automatic failover possible owners, so other replicas are missing. The reader allows for that.
function Get-AvailabilityGroupRow {
    foreach ($resource in Get-ClusterResource -ErrorAction Stop) {
        if ("$($resource.ResourceType)" -ne 'SQL Server Availability Group') { continue }
        $owners = (Get-ClusterOwnerNode -InputObject $resource -ErrorAction Stop).OwnerNodes
        [ordered] @{ AvailabilityGroup = $resource.Name; Replicas = @($owners | ForEach-Object { $_.Name } | Where-Object { $_ }) }
    }
}

function Get-ClusterInventorySource {
    [ordered] @{
        'clusternode.json'   = { Get-ClusterNode -ErrorAction Stop | Select-Object Name, State, NodeWeight, DynamicWeight }
        'clustergroup.json'  = { Get-ClusterGroup -ErrorAction Stop | Select-Object Name, IsCoreGroup, GroupType }
        'clusterquorum.json' = { Get-QuorumRow }
        'availabilitygroup.json' = { Get-AvailabilityGroupRow }
    }
}

function Get-ClusterName {
    (Get-Cluster -ErrorAction Stop).Name
}

# Without a machine profile, the session leaves no user profile on the server.
function Start-RemoteJob([string] $Name, [scriptblock] $Script, [hashtable] $Connection, [int] $TimeoutSeconds) {
    $option = New-PSSessionOption -NoMachineProfile -OpenTimeout ($TimeoutSeconds * 1000) -CancelTimeout 5000
    Invoke-Command -ComputerName $Name -ScriptBlock $Script -SessionOption $option -AsJob -ErrorAction Stop @Connection
}

# Through ADSI, which needs no ActiveDirectory module. The filter omits disabled accounts (flag 2) and the accounts of
# clusters and their roles, which are not machines. Without paging, a search silently ends after 1,000 results.
function Find-DirectoryComputer([string] $SearchBase, [pscredential] $Credential) {
    if ($SearchBase -notmatch '(?:^|(?<!\\),)\s*DC=([\w-]+(?:,\s*DC=[\w-]+)*)$') {
        throw "-SearchBase must be a distinguished name such as OU=Servers,DC=contoso,DC=example, not '$SearchBase'."
    }
    $path = "LDAP://$($Matches[1] -replace ',\s*DC=', '.')/$($SearchBase -replace '(?<!\\)/', '\/')"
    $searcher = New-Object -TypeName System.DirectoryServices.DirectorySearcher
    try {
        $root = New-Object -TypeName System.DirectoryServices.DirectoryEntry -ArgumentList $path
        # Module logging records a command's arguments, but not an assignment. Without psbase, PowerShell would connect
        # to the directory first, to look for attributes with these names.
        if ($Credential) {
            $root.psbase.Username = $Credential.UserName
            $root.psbase.Password = $Credential.GetNetworkCredential().Password
        }
        $searcher.SearchRoot = $root
        $searcher.Filter = '(&(objectCategory=computer)(operatingSystem=Windows*)' +
            '(!(userAccountControl:1.2.840.113556.1.4.803:=2))(!(servicePrincipalName=MSClusterVirtualServer/*)))'
        $searcher.PageSize = 500
        $searcher.PropertiesToLoad.AddRange([string[]] ('dnshostname', 'name'))
        foreach ($entry in $searcher.FindAll()) {
            @($entry.Properties['dnshostname']) + @($entry.Properties['name']) | Where-Object { $_ } | Select-Object -First 1
        }
    } catch {
        throw "Cannot search $SearchBase in Active Directory: $_"
    } finally {
        $searcher.Dispose()
    }
}

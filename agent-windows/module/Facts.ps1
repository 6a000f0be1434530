# Reads the prerequisites for hotpatching. The onboarding script includes this file and sends the function to other
# machines, so it may not depend on another part of the module.
function Read-MachineReport {
    $ErrorActionPreference = 'Stop'

    function Get-RegistryValue([string] $path, [string] $name) {
        (Get-ItemProperty -Path $path -Name $name -ErrorAction SilentlyContinue).$name
    }

    # Only a read-only controller has the capability LDAP_CAP_ACTIVE_DIRECTORY_PARTIAL_SECRETS_OID ([MS-ADTS] 3.1.1.3.4.3).
    function Test-ReadOnlyController {
        $capabilities = @((New-Object DirectoryServices.DirectoryEntry 'LDAP://localhost/RootDSE').Properties['supportedCapabilities'])
        if ('1.2.840.113556.1.4.800' -notin $capabilities) { throw 'Active Directory does not answer on this controller.' }
        '1.2.840.113556.1.4.1920' -in $capabilities
    }

    # Only the machine's identity and its version of Windows are essential. A fact that is omitted stays unknown.
    function Add-OptionalFact([string] $fact, [scriptblock] $query) {
        try { $facts[$fact] = & $query } catch { Write-Warning "${env:COMPUTERNAME}: the fact '$fact' cannot be read, and stays unknown: $_" }
    }

    $windows = Get-ItemProperty 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion'
    $computer = Get-CimInstance Win32_ComputerSystem
    $identity = Get-CimInstance Win32_ComputerSystemProduct
    $memory = 'HKLM:\SYSTEM\CurrentControlSet\Control\Session Manager\Memory Management'
    # Multi-session is a client edition, despite its ID.
    $isClient = $windows.InstallationType -eq 'Client' -or $windows.EditionID -like 'ServerRdsh*'
    $build = [int] $windows.CurrentBuild
    $facts = @{}

    $facts.edition = switch -Wildcard ($windows.EditionID) {
        'ServerStandard*'   { 'standard' }
        'ServerDatacenter*' { 'datacenter' }
        'ServerTurbine*'    { 'datacenter-azure-edition' }
        'ServerSolution*'   { 'essentials' }
        'ServerEssential*'  { 'essentials' }
        'ServerRdsh*'       { 'enterprise' }
        'Enterprise*'       { 'enterprise' }
        'IoTEnterprise*'    { 'enterprise' }
        'Education*'        { 'education' }
        'Professional*'     { 'pro' }
        'Core*'             { 'home' }
        default             { 'unknown' }
    }
    # the builds of Windows that Hotfleet knows
    $builds = @(
        @{ build = 14393; server = $true; name = 'Windows Server 2016'; product = 'windows-server-2016' }
        @{ build = 17763; server = $true; name = 'Windows Server 2019'; product = 'windows-server-2019' }
        @{ build = 20348; server = $true; name = 'Windows Server 2022'; product = 'windows-server-2022' }
        @{ build = 26100; server = $true; name = 'Windows Server 2025'; product = 'windows-server-2025' }
        @{ build = 26100; server = $false; name = 'Windows 11 24H2'; product = 'windows-11-24h2' }
        @{ build = 26200; server = $false; name = 'Windows 11 25H2'; product = 'windows-11-24h2' }
        @{ build = 26300; server = $false; name = 'Windows 11 26H2'; product = 'windows-11-24h2' }
        @{ build = 28000; server = $false; name = 'Windows 11 26H1'; product = $null }
    )
    $known = $builds | Where-Object { $_.build -eq $build -and $_.server -ne $isClient } | Select-Object -First 1
    $isNext = -not $known -and -not $isClient -and -not ($builds | Where-Object { $_.server -and $_.build -gt $build })
    if ($windows.EditionID -like 'ServerAzureStackHCI*') { throw "${env:COMPUTERNAME} is an Azure Local host, which does not support hotpatching." }
    if (-not $isNext -and -not $known.product) {
        $name = if ($known) { $known.name } else { $windows.ProductName }
        throw "${env:COMPUTERNAME}: $name (build $build) does not support hotpatching."
    }
    $facts.product =
        if ($isNext) { 'windows-server-2025' }
        elseif ($known.product -eq 'windows-server-2022' -and $facts.edition -eq 'datacenter-azure-edition') { 'windows-server-2022-azure-edition' }
        else { $known.product }

    # The service decides whether the build is new enough.
    $facts.build = "$build.$($windows.UBR)"
    $machineWide = 'HKLM:\SYSTEM\CurrentControlSet\Control\Session Manager\Environment'
    $facts.architecture = if ((Get-RegistryValue $machineWide 'PROCESSOR_ARCHITECTURE') -eq 'ARM64') { 'arm64' } else { 'x64' }
    $insider = Get-RegistryValue 'HKLM:\SOFTWARE\Microsoft\WindowsSelfHost\Applicability' 'BranchName'
    $facts.osBuild = if ($insider) { 'preview' } else { 'released' }
    if (-not $isClient) {
        $facts.installOption = if ($windows.InstallationType -eq 'Server Core') { 'core' } else { 'desktop' }
    }

    Add-OptionalFact platform {
        # the tag that every virtual machine on Azure carries
        $onAzure = (Get-CimInstance Win32_SystemEnclosure).SMBIOSAssetTag -contains '7783-7084-3265-9085-8269-3286-77'
        if ($onAzure) { 'azure' }
        elseif ($computer.Manufacturer -match 'Amazon|Google|Alibaba|OpenStack') { 'other-cloud' }
        elseif ($facts.edition -eq 'datacenter-azure-edition') { 'azure-local' }
        else { 'on-premises' }
    }

    try {
        $facts.firmware = if (Confirm-SecureBootUEFI) { 'uefi-secure-boot' } else { 'uefi' }
    } catch [System.PlatformNotSupportedException] {
        $facts.firmware = 'bios'
    } catch {
        $facts.firmware = 'unknown'
    }
    try { $guard = Get-CimInstance -Namespace root\Microsoft\Windows\DeviceGuard -ClassName Win32_DeviceGuard } catch { $guard = $null }
    if ($null -ne $guard.VirtualizationBasedSecurityStatus) {
        $facts.vbs = @('off', 'configured', 'running')[[int] $guard.VirtualizationBasedSecurityStatus]
    }
    if ([int] (Get-RegistryValue $memory 'HotPatchTableSize') -gt 0) { $facts.hotPatchTable = 'on' }

    if (Get-Command azcmagent -ErrorAction SilentlyContinue) {
        # In a remote session a program's standard error becomes PowerShell errors, which must not end the script.
        try {
            $text = & { $ErrorActionPreference = 'Continue'; azcmagent show -j 2>$null } | Out-String
            $shown = ConvertFrom-Json $text
        } catch {
            $shown = $null
        }
        $facts.arc =
            if ($shown.status -eq 'Connected') { 'connected' }
            elseif ($shown.resourceName) { 'disconnected' }
            elseif ($shown) { 'none' }
            else { 'unknown' }
        if ($shown.subscriptionId) { $facts.subscription = 'active' }
    } else {
        $facts.arc = 'none'
    }

    $policies = 'HKLM:\SOFTWARE\Policies\Microsoft\Windows\WindowsUpdate'
    $wsus = (Get-RegistryValue "$policies\AU" 'UseWUServer') -eq 1
    # A scan source policy can send quality updates to Windows Update although a WSUS server is configured.
    $redirected = (Get-RegistryValue "$policies\AU" 'UseUpdateClassPolicySource') -eq 1 -and
        (Get-RegistryValue $policies 'SetPolicyDrivenUpdateSourceForQualityUpdates') -eq 0
    $facts.updateSource = if ($wsus -and -not $redirected) { 'wsus' } else { 'windows-update' }
    if ($isClient) {
        $allowed = Get-RegistryValue 'HKLM:\SOFTWARE\Microsoft\PolicyManager\current\device\Update' 'AllowRebootlessUpdates'
        # Without a policy the tenant's default applies, which the machine does not store.
        if ($null -ne $allowed) { $facts.policy = if ($allowed -eq 1) { 'allow' } else { 'off' } }
        $restricted = (Get-RegistryValue $memory 'HotPatchRestrictions') -eq 1
        $facts.chpe = if ($facts.architecture -ne 'arm64' -or $restricted) { 'off' } else { 'on' }
    }

    Add-OptionalFact cores {
        $cores = [int] (Get-CimInstance Win32_Processor | Measure-Object -Property NumberOfCores -Sum).Sum
        if ($cores) { $cores } else { throw 'Windows lists no processor cores.' }
    }
    # All or none, because a part of the list would replace the roles that Hotfleet knows.
    Add-OptionalFact roles {
        $roles = @()
        # RSAT installs Get-WindowsFeature on clients, where it fails.
        if (-not $isClient -and (Get-Command Get-WindowsFeature -ErrorAction SilentlyContinue)) {
            $roleOfFeature = [ordered] @{
                'UpdateServices' = 'wsus'; 'Hyper-V' = 'hyper-v'; 'RDS-RD-Server' = 'rds'; 'Web-Server' = 'web-server'
            }
            foreach ($feature in $roleOfFeature.Keys) {
                if ((Get-WindowsFeature $feature -ErrorAction Stop).Installed) { $roles += $roleOfFeature[$feature] }
            }
        }
        # The feature AD-Domain-Services is also installed before a promotion and after a demotion.
        if ($computer.DomainRole -in 4, 5) {
            $roles += 'domain-controller'
            if (Test-ReadOnlyController) { $roles += 'read-only-controller' }
        }
        # Many applications bring the Express edition with them, which cannot stand for a database server.
        $sql = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server'
        $editions = foreach ($instance in Get-RegistryValue $sql 'InstalledInstances') {
            "$(Get-RegistryValue "$sql\$(Get-RegistryValue "$sql\Instance Names\SQL" $instance)\Setup" 'Edition')"
        }
        if (-not $isClient -and @(@($editions) -notlike 'Express*').Count) { $roles += 'sql-server' }
        # The management tools alone do not install the transport service.
        if (Get-RegistryValue 'HKLM:\SYSTEM\CurrentControlSet\Services\MSExchangeTransport' 'ImagePath') { $roles += 'exchange' }
        $roles -join ' '
    }
    # Split only here, because PowerShell 5.1 writes an array that a script block has returned to JSON as an object.
    if ($facts.ContainsKey('roles')) { $facts.roles = @($facts.roles -split ' ' -ne '') }
    # Only controllers of the same domain back each other up. The service would refuse a name in another script.
    if ($facts['roles'] -contains 'domain-controller' -and $computer.Domain -match '^[a-z0-9][a-z0-9_-]*(\.[a-z0-9_-]+)+$') {
        $facts.domain = $computer.Domain.ToLowerInvariant()
    }
    $cluster = Get-RegistryValue 'HKLM:\Cluster' 'ClusterName'

    # The NetBIOS name would be truncated to 15 characters.
    $hostName = $computer.DNSHostName

    # Returned as JSON, because remoting would change the types of nested objects.
    @{ hardwareId = $identity.UUID; machine = $hostName; cluster = $cluster; facts = $facts } |
        ConvertTo-Json -Depth 4
}

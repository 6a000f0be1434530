# The commands and COM objects of Windows, in their published shapes, over one file. Functions hide cmdlets of the same
# name, so the scripts run unchanged, the seam included.
#
# With `remote` set, the machine behaves as it does in a remote session:
# - Microsoft.Update.SystemInfo, the downloader and the installer are denied ("Using WUA From a Remote Computer", in the
#   Windows Update Agent's documentation).
# - On build 26100 the searcher is denied too, and with it the history (mgajda83/PSWindowsUpdate, issues 60 and 65).
# The scheduled task always runs locally. Every other quirk names its source where it is implemented.

. "$PSScriptRoot/FakeJson.ps1"
function Read-Fake([string] $Json = [IO.File]::ReadAllText($env:FAKE_WINDOWS)) { $global:Fake = Microsoft.PowerShell.Utility\ConvertFrom-Json $Json -AsHashtable }
function Format-Fake { Microsoft.PowerShell.Utility\ConvertTo-Json $Fake -Depth 8 }

Read-Fake
$env:SystemDrive = 'C:'
$global:FakeFolder = $PSScriptRoot
$env:COMPUTERNAME = $Fake.name.ToUpperInvariant()
$env:SystemRoot = Join-Path (Split-Path $env:FAKE_WINDOWS) 'Windows'
# Nothing may depend on how a machine writes dates and numbers.
[cultureinfo]::CurrentCulture = 'fi-FI'

# Releases of Windows Server 2025, and updates that are none. Titles are translated, and have had two forms.
$global:FakeReleases = @{
    KB5048667 = @{ Month = '2024-12'; Revision = 2605 }
    KB5050009 = @{ Month = '2025-01'; Revision = 2894 }
    KB5052105 = @{ Month = '2025-02'; Revision = 3107; IsHotpatch = $true }
    KB5051987 = @{ Month = '2025-02'; Revision = 3194 }
    KB5053636 = @{ Month = '2025-03'; Revision = 3403; IsHotpatch = $true; Title = '2025-03 Sicherheitsupdate (KB5053636) (26100.3403)' }
    KB5053598 = @{ Month = '2025-03'; Revision = 3476 }
}
$global:FakeOthers = @{
    KB5049622 = @{ Title = '2025-01 Kumulatives Update fuer .NET Framework 3.5 und 4.8.1 fuer Microsoft server operating system version 24H2' }
    KB890830 = @{ Title = 'Windows-Tool zum Entfernen boesartiger Software x64 - v5.132'; Category = '28bc880e-0592-4cbf-8f95-c79b17911d5f' }
    KB5049624 = @{ Title = '2025-01 .NET Framework-Sicherheitsupdate (KB5049624)' }
    KB5050525 = @{ Title = '2025-01 .NET 8.0.12 Sicherheitsupdate fuer x64 Server (KB5050525)'; Family = 'other' }
    KB5046862 = @{ Title = 'Sicherheitsupdate fuer SQL Server 2022 RTM CU (KB5046862)'; Family = 'other' }
    KB5050577 = @{ Title = '2025-01 Kumulative Updatevorschau fuer .NET Framework 4.8.1'; Category = 'cd5ffd1e-e932-4e3a-bf74-18bf0b1bbd83' }
    KB5050109 = @{ Title = '2025-01 Wartungsstapelupdate fuer Windows Server 2016 (KB5050109)'; RebootBehavior = 0; Impact = 2 }
    # KB5044284 upgraded Server 2022 to Server 2025, because the upgrade carried the KB of a cumulative update.
    upgrade = @{ Title = 'Funktionsupdate fuer Windows Server 2025'; Category = '3689bdc8-b205-4af4-8d4a-a63924c5e9d5'; Kb = 'KB5049983' }
    misfiled = @{ Title = 'Windows Server 2025'; Kb = 'KB5049983' }
    driver = @{ Title = 'Contoso - Net - 1.2.3.4'; Type = 2; Category = 'ebfc1fc5-71a4-4f7b-9aca-3b9a503104a0' }
}

function Save-Fake { [IO.File]::WriteAllText($env:FAKE_WINDOWS, (Format-Fake)) }

function Stop-Abruptly { [Diagnostics.Process]::GetCurrentProcess().Kill() }

# A change of the machine. A test may have a script run once after it.
function Invoke-Change([string] $Call, [scriptblock] $Change) {
    $Fake.calls += $Call
    & $Change
    $after = $Fake.after[$Call]
    $Fake.after.Remove($Call)
    Save-Fake
    if ($after) { $null = Invoke-Expression $after; Save-Fake }
}

function Add-FakeHistory([string] $Kb, [int] $Result) {
    $Fake.history += @{ kb = $Kb; result = $Result; atMs = $Fake.nowMs++; client = $Fake.historyClient }
    if ($Result -eq 2) { $Fake.offers.Remove($Kb) }
}

function Install-Fake([string] $Kb) {
    # The history calls an update a success before its restart, and Get-HotFix lists no hotpatch: the worst of each.
    $kind = $Fake.offers[$Kb]
    Add-FakeHistory $Kb 2
    if ($kind -eq 'no-restart') { $Fake.hotfixes += $Kb }
    elseif ($kind -ne 'hotpatch') { $Fake.staged += $Kb; $Fake.offers[$Kb] = $kind } else { Add-FakeHotpatch $Kb }
    Save-Fake
}

# With `offersAgain`, as in Microsoft's known issue of KB5068966, the installed hotpatch is still offered.
function Add-FakeHotpatch([string] $Kb) {
    foreach ($earlier in @($Fake.packages.Keys)) { $Fake.packages[$earlier] = 'Superseded' }
    $Fake.packages[$Kb] = 'Installed'
    if ($Fake.offersAgain) { $Fake.offers[$Kb] = 'hotpatch' }
    Update-FakeBuild
}

function Update-FakeBuild {
    $revisions = foreach ($kb in @($Fake.hotfixes) + @($Fake.packages.Keys)) { $FakeReleases[$kb].Revision }
    $Fake.registry['HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion'].UBR = $revisions | Sort-Object -Bottom 1
}

function Add-FakeEvent([string] $Provider, [int] $Id, [long] $AtMs = $Fake.nowMs, [int] $Bugcheck) {
    $Fake.events += @{ provider = "Microsoft-Windows-$Provider"; id = $Id; atMs = $AtMs; bugcheck = $Bugcheck; record = $Fake.events.Count + 1 }
}

# "Get-WinEvent": the newest event comes first, and a query without a result is an error.
# "Consuming Events": unlike plain XPath 1.0, a query can compare times. `repeat` makes an entry several events.
function Get-WinEvent {
    param([Parameter(Mandatory)] [ValidateSet('System', 'Application')] $LogName, $FilterXPath, $MaxEvents)
    if ($Fake.eventLogAway) { throw 'Der RPC-Server ist nicht verfuegbar.' }
    $query = $FilterXPath -replace "'([\d-]+T\d\d:\d\d:\d\d\.\d{3}Z)'", { ([DateTimeOffset] $_.Groups[1].Value).ToUnixTimeMilliseconds() }
    $found = foreach ($entry in $Fake.events | Where-Object { ($_.log ?? 'System') -eq $LogName }) {
        $xml = "<Event><System><Provider Name='$($entry.provider)'/><EventID>$($entry.id)</EventID>" +
            "<Level>$($entry.level ?? ($entry.id -eq 41 ? 1 : 4))</Level><TimeCreated SystemTime='$($entry.atMs)'/></System>" +
            "<EventData><Data Name='BugcheckCode'>$($entry.bugcheck)</Data></EventData></Event>"
        if (-not ([xml] $xml).SelectSingleNode($query)) { continue }
        $record = New-FakeObject @{
            Id = $entry.id; RecordId = $entry.record; TimeCreated = ConvertTo-FakeDate $entry.atMs; Xml = $xml; ToXml = { $this.Xml }
            ProviderName = $entry.provider; Message = "$($entry.data)"; Properties = @($entry.data | ForEach-Object { @{ Value = $_ } })
        }
        @($record) * ($entry.repeat ?? 1)
    }
    # PowerShell/PowerShell, issue 7664: an event whose message cannot be formatted is returned after an error.
    if ($found.Id -contains 7023) { Write-Error 'The description string for parameter reference (%1) could not be found' }
    if (-not $found) { Write-Error 'Es wurden keine Ereignisse gefunden.' -ErrorId NoMatchingEventsFound }
    $found | Sort-Object RecordId -Descending -Top $MaxEvents
}

# "Troubleshoot unexpected reboots using system event logs": 13 is a clean shutdown, 12 a start, and 41 follows a start
# without a clean shutdown. Its BugcheckCode is decimal, and 0 after a loss of power. Wininit has an event 12, too.
function Start-Fake([ValidateSet('shutdown', 'power-loss', 'stop-error')] [string] $After = 'shutdown') {
    $Fake.bootMs = $Fake.nowMs + 60000
    if ($After -eq 'shutdown') { Add-FakeEvent Kernel-General 13 ($Fake.nowMs + 1000) }
    Add-FakeEvent Kernel-General 12 $Fake.bootMs
    if ($After -ne 'shutdown') { Add-FakeEvent Kernel-Power 41 $Fake.bootMs ($After -eq 'stop-error' ? 209 : 0) }
    Add-FakeEvent Wininit 12 $Fake.bootMs
    $Fake.nowMs += 120000
    foreach ($kb in $Fake.staged | Where-Object { $Fake.offers[$_] -ne 'rolls-back' }) {
        $Fake.hotfixes += $kb
        $Fake.offers.Remove($kb)
    }
    foreach ($kb in $Fake.staged | Where-Object { $Fake.offers[$_] -and $Fake.rollbackCode }) { Add-FakeHistory $kb 4 }
    $Fake.staged = @()
    if (-not $Fake.removalRollsBack) { $Fake.hotfixes = @($Fake.hotfixes | Where-Object { $_ -ne $Fake.removing }) }
    $Fake.removing = $null
    $Fake.restartFirst = [bool] $Fake.restartFirstSticks
    # ansible.windows, win_updates.py and _reboot.py: after a boot both restart flags may be clear while Windows has not
    # reached the sign-in screen ('logon') or ServicingInProgress is 2 ('servicing'), and it may restart once more.
    $Fake.servicing = $Fake.secondRestart
    $Fake.secondRestart = $null
    foreach ($kb in @($Fake.packages.Keys | Where-Object { $Fake.packages[$_] -eq 'UninstallPending' })) {
        if ($Fake.removalRollsBack) { $Fake.packages[$kb] = 'Installed' } else { $Fake.packages.Remove($kb) }
    }
    Update-FakeBuild
    Save-Fake
}

function ConvertTo-FakeDate([long] $Ms) { [DateTimeOffset]::FromUnixTimeMilliseconds($Ms).LocalDateTime }
function Get-Date { ConvertTo-FakeDate $Fake.nowMs }
if ($Fake['serverFeatures']) { function Get-WindowsFeature([string] $Name) { @{ Installed = $Name -in $Fake.serverFeatures } } }
function Confirm-SecureBootUEFI { $true }
function Get-HotFix { $Fake.hotfixes | ForEach-Object { @{ HotFixID = $_; InstalledOn = (Get-Date).Date } } }
function Get-ComputerInfo { @{ CsDNSHostName = $Fake.name; CsDomain = $Fake.domain; BiosFirmwareType = 2; CsProcessors = @(@{ NumberOfCores = 8 }) } }
function taskkill.exe { [Diagnostics.Process]::GetProcessById($args[1]).Kill('/T' -in $args) }

# Error 1190 is ERROR_SHUTDOWN_IS_SCHEDULED.
function Restart-Computer {
    if ($Fake.shutdownScheduled) { throw [ComponentModel.Win32Exception]::new(1190, 'A system shutdown has already been scheduled.') }
    if (Test-FakeStorageExposed) { $Fake.calls += 'storage-outage' }
    Invoke-Change restart { }
}

# "query user" and "msg" in the Windows commands reference. Without a session, quser.exe writes only to standard error.
function quser.exe {
    [CmdletBinding()] param()
    # A program obeys its caller's preference, which a function outside the module does not inherit.
    $ErrorActionPreference = $PSCmdlet.GetVariableValue('ErrorActionPreference')
    if (-not $Fake.users) { return Write-Error 'Kein Benutzer vorhanden fuer *' }
    ' BENUTZERNAME  SITZUNGSNAME  ID  STATUS  LEERLAUF  ANMELDEZEIT'
    $Fake.users | ForEach-Object { " $_  rdp-tcp#0  2  Aktiv  .  14.01.2025 18:00" }
}
function msg.exe {
    $Fake.message = "$args"
    Invoke-Change warn { }
}

# A wait of whole seconds only moves the clock.
function Start-Sleep([int] $Seconds, [int] $Milliseconds) {
    if (-not $Seconds) { return [Threading.Thread]::Sleep($Milliseconds) }
    $Fake.nowMs += 1000L * $Seconds * ($Fake.sleepFactor ?? 1)
    Save-Fake
}

# Without inherited entries, and with grants to SYSTEM and Administrators only, a folder is closed to other users.
function icacls.exe {
    if ('/inheritance:r' -in $args -and -not ($args -like '`*S-*' -notmatch '^\*S-1-5-(18|32-544):')) { chmod 700 $args[0] }
    $global:LASTEXITCODE = 0
}

function Get-ItemProperty {
    param([Parameter()] $Path, $Name)
    if ($Path -like '*\Component Based Servicing\Interface') { return @{ ServicingInProgress = $Fake.servicing -eq 'servicing' ? 2 : 0 } }
    if ($Fake.registry[$Path]) { return $Fake.registry[$Path] }
    if ($Path -like '*\Services\*') { return @{ Type = $Path -like '*UserSvc_*' ? 0xE0 : 0x20 } }
    if ($Path -like '*\Microsoft SQL Server*') { return Get-FakeSqlRegistry $Path }
}

# "Taking a Storage Spaces Direct server offline for maintenance": volumes are in Warning while a node is paused, and
# after its return until the repair jobs have finished.
# "Storage Spaces health and operational states": a detached disk is Unknown, with a DetachedReason.
function Get-VirtualDisk {
    $isDegraded = $Fake.storageMaintenance -or $Fake.repairUntilMs -gt $Fake.nowMs -or ($Fake.repairMs -and $Fake.nodes.Values -contains 'Paused')
    @{ FriendlyName = 'csv-1'; HealthStatus = $isDegraded ? 'Warning' : $Fake.disk; DetachedReason = $Fake.detachedReason ?? 'None' }
}

function Get-StorageJob {
    @{ Name = 'Repair'; JobState = $Fake.repairUntilMs -gt $Fake.nowMs ? 'Running' : 'Completed' }
}

# Windows PowerShell turns a program's standard error into error records, which obey $ErrorActionPreference
# (PowerShell/PowerShell, issue 3996).
function azcmagent {
    if ($Fake.arcError) { Write-Error $Fake.arcError }
    if (-not $Fake.arcBroken) { ConvertTo-Json @{ resourceName = $Fake.name; status = 'Connected'; subscriptionId = 's'; agentVersion = '1.48' } }
}

function Test-FakeRestartPending { $Fake.staged.Count -gt 0 -or $Fake.removing -or $Fake.packages.Values -contains 'UninstallPending' }

function Test-Path([string] $Path, [string] $LiteralPath) {
    if ($Path -like 'HKLM:*\WindowsUpdate\Auto Update\RebootRequired') { return Test-FakeRestartPending }
    if ($Path -like 'HKLM:*\Winlogon\AutoLogonChecked') { return $Fake.servicing -ne 'logon' }
    if ($Path -like 'HKLM:*\TriggerInfo') { return $Path -like '*\Services\W32Time\*' }
    Microsoft.PowerShell.Management\Test-Path @PSBoundParameters
}

function Assert-FakeLocal {
    if ($Fake.remote) { throw [UnauthorizedAccessException] 'Access is denied. (Exception from HRESULT: 0x80070005 (E_ACCESSDENIED))' }
}

function Get-CimInstance {
    param([Parameter()] $ClassName, $Namespace = 'root\cimv2', $Filter, $OperationTimeoutSec)
    if ($ClassName -eq $Fake.brokenClass) { throw "Invalid class ${Namespace}:$ClassName" }
    switch ($ClassName) {
        Win32_ComputerSystem { @{ DNSHostName = $Fake.name; Domain = $Fake.domain; DomainRole = $Fake['domainRole'] ?? 3; Manufacturer = 'Contoso' } }
        Win32_ComputerSystemProduct { @{ UUID = $Fake['biosGuid'] ?? "hw-$($Fake.name)$($Fake['clone'])" } }
        Win32_SystemEnclosure { @{ SMBIOSAssetTag = $Fake.assetTag ?? 'none' } }
        Win32_Processor { @{ NumberOfCores = 8 } }
        Win32_OperatingSystem { @{ LastBootUpTime = ConvertTo-FakeDate $Fake.bootMs; TotalVisibleMemorySize = 16000000ul; FreePhysicalMemory = 6000000ul } }
        Win32_DeviceGuard { @{ VirtualizationBasedSecurityStatus = $Fake.vbs } }
        default { Get-FakeInstance "${Namespace}:$ClassName" $Filter }
    }
}

function Invoke-Command($ComputerName, $ScriptBlock) {
    if ($ComputerName -ne $Fake.name) { throw 'WinRM cannot complete the operation.' }
    & $ScriptBlock
}

# "Configure and manage quorum": dynamic quorum can be switched off, and a node's vote removed.
function Get-Cluster { @{ Name = $Fake.cluster ?? 'sql'; DynamicQuorum = $Fake.dynamicQuorum ?? 1; S2DEnabled = [int] $Fake.s2d } }

function Get-ClusterGroup {
    @{ Name = 'SQL Server (A)'; IsCoreGroup = $false; GroupType = 9999; State = $Fake.movingUntilMs -gt $Fake.nowMs ? 'Pending' : ($Fake.role ?? 'Online') }
}

function Get-ClusterQuorum {
    @{ QuorumType = 1; QuorumResource = $Fake.witness ? @{ Name = 'Witness'; State = $Fake.witness; ResourceType = 'Cloud Witness' } : $null }
}

# "Failover Clustering and Always On Availability Groups": the cluster moves a group without knowing its synchronisation.
function Suspend-ClusterNode($Name) {
    if (Get-FakeGroup | Where-Object { (Get-FakeSqlHost $_.Value.primary) -eq $Name }) { $Fake.calls += 'group-outage' }
    Invoke-Change drain { $Fake.nodes[$Name] = 'Paused' }
}

# "Resume-ClusterNode" has no -Wait, so the failback outlasts the call.
function Resume-ClusterNode($Name, $Failback) {
    if ($Fake.resumeFails) { throw 'An error occurred resuming the node.' }
    Invoke-Change resume {
        $Fake.nodes[$Name] = 'Up'
        $Fake.failback = $Failback
        $Fake.repairUntilMs = $Fake.nowMs + $Fake.repairMs
        if ($Failback -eq 'Immediate') { $Fake.movingUntilMs = $Fake.nowMs + $Fake.failbackMs }
    }
}

function Get-ClusterNode {
    if ($Fake.nodes[$Fake.name] -eq 'Down') { throw 'The cluster service is not running.' }
    foreach ($node in $Fake.nodes.GetEnumerator()) {
        $drain = if ($node.Value -ne 'Paused') { 'NotInitiated' } elseif ($Fake.roleStays) { 'Failed' } else { 'Completed' }
        @{ Name = $node.Key; State = $node.Value; DrainStatus = $drain; NodeWeight = $Fake.weights.($node.Key) ?? 1; DynamicWeight = 1 }
    }
}

# DISM lists packages by names that do not contain the KB; their manifests do. Hotpatches are in `packages`, by KB.
function Get-WindowsPackage {
    param([Parameter(Mandatory)] [switch] $Online)
    $folder = [IO.Directory]::CreateDirectory((Join-Path $env:SystemRoot 'servicing/Packages')).FullName
    foreach ($kb in @($Fake.hotfixes) + @($Fake.staged) + @($Fake.packages.Keys)) {
        $state =
            if ($kb -in $Fake.staged) { 'InstallPending' }
            elseif ($kb -eq $Fake.removing) { 'UninstallPending' }
            elseif ($Fake.packages[$kb]) { $Fake.packages[$kb] }
            elseif ($FakeReleases[$kb] -and @($FakeReleases[@($Fake.hotfixes)].Revision) -gt $FakeReleases[$kb].Revision) { 'Superseded' }
        $permanence = $kb -in $Fake.permanent ? 'permanent' : 'removable'
        $kind = if ($Fake.packages[$kb]) { 'HotpatchFix_1' } elseif ($FakeOthers[$kb]) { 'DotNetRollup' } else { 'RollupFix' }
        $name = "Package_for_$kind~31bf3856ad364e35~amd64~~$(Get-FakeBuild).$($FakeReleases[$kb].Revision ?? $kb.Substring(5)).1.1"
        [IO.File]::WriteAllText("$folder/$name.mum", "<assembly><package identifier=""$kb"" releaseType=""Security Update"" permanence=""$permanence""/></assembly>")
        if ($kb -eq $Fake.lostManifest) { [IO.File]::Delete("$folder/$name.mum") }
        [pscustomobject] @{ PackageName = $name; PackageState = $(if ($state) { $state } else { 'Installed' }); FakeKb = $kb }
    }
}

# The removal takes effect with the restart, which DISM starts by itself unless told not to. It writes no history, and
# the update is not offered again, as if Microsoft had pulled it: the worst case for whoever reads those.
function Remove-WindowsPackage {
    param([Parameter(Mandatory)] [switch] $Online, [string] $PackageName, [switch] $NoRestart)
    $package = Get-WindowsPackage -Online | Where-Object { $_.PackageName -eq $PackageName }
    if (-not $package) { throw 'The specified package is not valid Windows package.' }
    if ($Fake.resetBase) { throw [Runtime.InteropServices.COMException]::new('Remove-WindowsPackage failed.', 0x800F0825) }
    Invoke-Change uninstall { if ($Fake.packages[$package.FakeKb]) { $Fake.packages[$package.FakeKb] = 'UninstallPending' } else { $Fake.removing = $package.FakeKb } }
    if (-not $NoRestart) { Restart-Computer }
    @{ Online = $true; RestartNeeded = $true }
}

function New-ScheduledTaskAction($Execute, $Argument) { "$Execute $Argument" }
function New-ScheduledTaskTrigger($At, [switch] $AtStartup, $RepetitionInterval) { $AtStartup ? 'at startup' : "every $RepetitionInterval" }
function New-ScheduledTaskSettingsSet($Priority, $ExecutionTimeLimit) { "priority $Priority, limit $ExecutionTimeLimit" }
function New-ScheduledTaskPrincipal { }
function Get-FakeTaskKey([string] $TaskName) { $TaskName -eq 'Hotfleet proof' ? 'proofTask' : 'task' }
function Get-ScheduledTask($TaskName) { if ($Fake[(Get-FakeTaskKey $TaskName)]) { @{ State = $Fake.taskDisabled ? 'Disabled' : 'Ready' } } }
function Register-ScheduledTask($TaskName, $Action, $Trigger, $Settings) { $Fake[(Get-FakeTaskKey $TaskName)] = $Action; $Fake.schedule = @($Trigger) + $Settings -join ', '; Save-Fake }
function Unregister-ScheduledTask($TaskName) { $Fake[(Get-FakeTaskKey $TaskName)] = $null; Save-Fake }

# The task is another process: it is not remote, and has none of the session's proxy variables. The session waits for it here,
# so it runs only once.
function Start-ScheduledTask($TaskName) {
    $action = $Fake[(Get-FakeTaskKey $TaskName)]
    if ($Fake.taskDisabled -or -not $action) { throw 'The task is disabled.' }
    if ($Fake.taskStalls) { return }
    $remote, $proxy, $env:HTTPS_PROXY = $Fake.remote, $env:HTTPS_PROXY, $null
    $Fake.remote = $false
    Save-Fake
    $command = $action -replace '.* -File ', '& ' -replace '.* -Command "(.*)"$', '$1' -replace ' -Repeat;', ';'
    $task = [powershell]::Create().AddScript(". '$FakeFolder/FakeWindows.ps1'; `$global:FakeAccount = 'S-1-5-18'; $command")
    try { $null = $task.Invoke() } catch { Write-Verbose "The run failed: $_" } finally { $task.Dispose() }
    Read-Fake
    $Fake.remote, $env:HTTPS_PROXY = $remote, $proxy
    Save-Fake
}

function New-FakeObject([hashtable] $Members) {
    $object = [pscustomobject] @{}
    foreach ($member in $Members.GetEnumerator()) {
        $type = if ($member.Value -is [scriptblock]) { [psscriptmethod] } else { [psnoteproperty] }
        $object.PSObject.Members.Add($type::new($member.Key, $member.Value))
    }
    $object
}

function New-FakeResult([int] $Code, [int] $HResult = ($Code -eq 2 ? 0 : $Fake.hresult ?? 0x80004005)) {
    New-FakeObject @{ ResultCode = $Code; HResult = $HResult; RebootRequired = [bool] $Fake.staged.Count; GetUpdateResult = { @{ HResult = $Fake.failsAsAWhole ? 0 : $this.HResult } } }
}

# "IUpdate": the categories are a classification and a product, whose parent is its family. A driver has no KB.
# "InstallationRebootBehavior": with 2, it is known only after the installation whether a restart is needed.
function New-FakeUpdate([string] $Kb) {
    $known = $FakeReleases[$Kb] ?? $FakeOthers[$Kb]
    New-FakeObject @{
        Title = $known.Title ?? "Kumulatives Update fuer $($FakeVersions[[int] ($Fake.year ?? 2025)].Product) ($Kb)"
        Categories = @(@{ CategoryID = $known.Category ?? '0fa1201d-4330-4fa8-8ae9-b877473b6441' },
            @{ CategoryID = 'product'; Parent = @{ CategoryID = $known.Family ?? '6964aab4-c5b5-43bd-a17d-ffb4346a8e1d' } })
        Type = $known.Type ?? 1; IsHidden = $Kb -in $Fake.hidden; MaxDownloadSize = $FakeReleases[$Kb] ? 500MB : 50MB
        InstallationBehavior = @{ RebootBehavior = $known.RebootBehavior ?? 2; Impact = [int] $known.Impact }
        Kb = $Kb; KBArticleIDs = @(@($known.Kb ?? $Kb) -like 'KB*' -replace 'KB'); RebootRequired = $Kb -in $Fake.staged
        EulaAccepted = -not $Fake.eula; AcceptEula = { Invoke-Change accept { $Fake.eula = $false } }
        ExtendedStaticProperty = { if ((Get-FakeBuild) -lt 26100) { throw 'No such method.' }; $Fake.offers[$this.Kb] -notin 'restart-untold', 'no-restart' }
        EvaluateExtendedDynamicProperty = {
            if ($Fake.predictionError) { throw [Runtime.InteropServices.COMException]::new('Nicht unterstuetzt.', [int] $Fake.predictionError) }
            $Fake.offers[$this.Kb] -notin 'hotpatch', 'restart-denied'
        }
    }
}

# A later month's release contains the earlier ones, but a hotpatch needs its baseline.
function Test-FakeSuperseded([string] $Kb) {
    $old = $FakeReleases[$Kb]
    $old -and ($FakeReleases[@($Fake.offers.Keys)] | Where-Object { $_.Month -gt $old.Month -and ($old.IsHotpatch -or -not $_.IsHotpatch) })
}

# "IUpdateSearcher::Search": a group of criteria implies DeploymentAction='Installation', which omits optional updates.
# "IncludePotentiallySupersededUpdates" is unsupported from Windows 10 1709 on, so only the newest update is offered.
# With `wsus` set, the source still has the older updates, and the property decides.
# "OperationResultCode": with 3, succeeded with errors, the result may be incomplete; here it lacks `overlooked`.
# "ServerSelection": 2 is Windows Update, which also has the updates of `notOnWsus`.
# Server 2016's support articles: the cumulative update is not offered before the servicing stack update is installed.
# "IUpdateSearcher::Online": an offline search does not contact the source. With `cacheLost`, it finds nothing.
function Search-Fake([string] $Criteria, [bool] $WithSuperseded, [int] $Server, [bool] $Online = $true) {
    Assert-FakeCriteria $Criteria
    if (-not $Online -and $Fake.cacheLost) { return @{ ResultCode = 2; Updates = @() } }
    if ($Online -and $Fake.searchError) { throw [Runtime.InteropServices.COMException]::new('Die Suche ist fehlgeschlagen.', [int] $Fake.searchError) }
    $found = if ($Criteria -match 'IsInstalled=1') {
        @($Fake.hotfixes) + @($Fake.silentlyInstalled) | Where-Object { $_ }
    } else {
        $Fake.offers.Keys | Where-Object { $_ -notin $Fake.optional -or $Criteria -match "DeploymentAction='OptionalInstallation'" } |
            Where-Object { ($Fake.wsus -and $WithSuperseded) -or -not (Test-FakeSuperseded $_) } |
            Where-Object { -not ($FakeReleases[$_] -and $Fake.offers.KB5050109) -and -not ($_ -in $Fake.hidden -and $Criteria -match 'IsHidden=0') } |
            Where-Object { $FakeOthers[$_].Type -ne 2 -or $Criteria -notmatch "Type='Software'" }
    }
    $found = $found | Where-Object { $_ -notin $Fake.overlooked -and ($Server -eq 2 -or $_ -notin $Fake.notOnWsus) }
    @{ ResultCode = $Online -and $Fake.sourceAway ? 4 : ($Fake.searchResult ?? 2); Updates = @($found | ForEach-Object { New-FakeUpdate $_ }) }
}

function New-FakeSearcher {
    New-FakeObject @{
        IncludePotentiallySupersededUpdates = $false; ServerSelection = 0; Online = $true
        Search = { Search-Fake $args[0] $this.IncludePotentiallySupersededUpdates $this.ServerSelection $this.Online }
        GetTotalHistoryCount = { $Fake.history.Count }
        QueryHistory = { Get-FakeHistory }
    }
}

function Get-FakeHistory {
    foreach ($entry in $Fake.history) {
        @{
            Title = "Update ($($entry.kb))"; Operation = 1; ResultCode = $entry.result; HResult = $entry.result -eq 4 ? [int] $Fake.rollbackCode : 0
            Date = [DateTimeOffset]::FromUnixTimeMilliseconds($entry.atMs).DateTime; ClientApplicationID = "$($entry.client)"
        }
    }
}

function Invoke-FakeDownload([string] $Kb) {
    $Fake.nowMs += $Fake.downloadMs
    if ($Fake.duringDownload) { $null = Invoke-Expression $Fake.duringDownload }
    if ($Fake.downloadsNeeded) { $Fake.downloadsNeeded-- }
    New-FakeResult ($Fake.offers[$Kb] -eq 'no-download' ? 4 : 2)
}

# WU_E_UH_NEEDANOTHERDOWNLOAD of wuerror.h: the update is not installed, because it has to be downloaded again.
function Invoke-FakeInstaller([string] $Kb) {
    if ($Fake.downloadsNeeded) { return Invoke-Change install { New-FakeResult 4 0x8024200D } }
    if ($Fake.offers[$Kb] -eq 'fails') { return Invoke-Change install { New-FakeResult 4 } }
    Invoke-Change install { Install-Fake $Kb; New-FakeResult 2 }
}

# "IUpdateInstaller::Install" and WU_E_INSTALL_NOT_ALLOWED: not during another installation or before a mandatory restart.
# ansible.windows, win_updates.ps1: licence terms are accepted first.
function New-FakeInstaller {
    New-FakeObject @{
        Updates = $null; IsBusy = [bool] $Fake.installerBusy; RebootRequiredBeforeInstallation = [bool] $Fake.restartFirst
        Install = {
            if ($this.IsBusy -or $this.RebootRequiredBeforeInstallation) { throw 'Exception from HRESULT: 0x80240016' }
            if ($Fake.eula) { throw 'Exception from HRESULT: 0x80240023' }
            Invoke-FakeInstaller $this.Updates[0].Kb
        }
    }
}

# [MS-ADTS] 3.1.1.3.4.3: every controller has the first capability, and a read-only one also has the second.
function New-FakeRootDse {
    $capabilities = @('1.2.840.113556.1.4.800') + @(if ($Fake['isReadOnlyController']) { '1.2.840.113556.1.4.1920' })
    @{ Properties = @{ supportedCapabilities = $Fake['directoryDown'] ? @() : $capabilities } }
}

function New-Object($ComObject, $TypeName, $ArgumentList) {
    if ($TypeName -eq 'System.Data.SqlClient.SqlConnection') { return New-FakeSqlConnection $ArgumentList }
    if ($ComObject -eq 'DirectoryServices.DirectoryEntry') { return New-FakeRootDse }
    if ($ComObject -and $ComObject -eq $Fake.blockedClass) { throw 'Cannot create type. Only core types are supported in this language mode.' }
    if ($Fake.updateService -eq 'Disabled') { throw [Runtime.InteropServices.COMException]::new('Der Dienst ist deaktiviert.', 0x80070422) }
    switch ($ComObject) {
        Microsoft.Update.SystemInfo { Assert-FakeLocal; @{ RebootRequired = Test-FakeRestartPending } }
        Microsoft.Update.UpdateColl { , [Collections.ArrayList]::new() }
        Microsoft.Update.Session {
            New-FakeObject @{
                ClientApplicationID = $null
                CreateUpdateSearcher = { if ((Get-FakeBuild) -ge 26100) { Assert-FakeLocal }; New-FakeSearcher }
                CreateUpdateInstaller = { Assert-FakeLocal; New-FakeInstaller }
                CreateUpdateDownloader = { Assert-FakeLocal; New-FakeObject @{ Updates = $null; Download = { Invoke-FakeDownload $this.Updates[0].Kb }; Download2 = { New-FakeResult 2 } } }
            }
        }
        default { throw "No COM class $ComObject" }
    }
}

. "$PSScriptRoot/FakeVersions.ps1"
. "$PSScriptRoot/FakeLoad.ps1"
. "$PSScriptRoot/FakeSql.ps1"
. "$PSScriptRoot/FakeHyperV.ps1"
if ([IO.File]::Exists("$PSScriptRoot/FakeTopology.ps1")) { . "$PSScriptRoot/FakeTopology.ps1" }

# The seam: what only Windows has is called from this file, Cluster.ps1, Sql.ps1, Facts.ps1 and the *Source.ps1 files.
# Commands of other modules do not inherit $ErrorActionPreference, so each is given -ErrorAction.

$TaskName = 'Hotfleet agent'
# Task Scheduler's default of 7 is below normal, where a busy server starves the heartbeat.
$TaskPriority = 5
$HistoryEntriesMax = 5000
# OperationResultCode, UpdateOperation and DownloadType of wuapi.h
$Succeeded = 2
$SucceededWithErrors = 3
$Failed = 4
$Installation = 1
$BootstrapperOnly = 1
# InstallationRebootBehavior and InstallationImpact of wuapi.h
$NeverReboots = 0
$Exclusive = 2
$BuildInTitle = '\(\d{5}\.\d+\)'
$OtherProducts = 'SQL\sServer|Exchange|SharePoint|Visual\sStudio'
# Of DismPackageFeatureState
$PresentStates = 'Installed', 'InstallPending', 'UninstallPending', 'Superseded', 'PartiallyInstalled'
$ActiveStates = 'Installed', 'UninstallPending'
# The classifications Security Updates and Updates
$ReleaseCategories = '0fa1201d-4330-4fa8-8ae9-b877473b6441', 'cd5ffd1e-e932-4e3a-bf74-18bf0b1bbd83'
$UpgradesCategory = '3689bdc8-b205-4af4-8d4a-a63924c5e9d5'
$RestartEventsMax = 500
$InvalidCriteria = '0x80240032'
$ServiceDisabled = '0x80070422'
# The release number of .NET Framework 4.7.1
$DotNetReleaseMin = 461308
# Set only inside a run of the agent.
$CurrentRun = $null
# Set only inside a proof, which records the results of downloads and installations.
$OnResult = $null

# Gives a slow call a deadline of its own; see Deadlines.ps1.
function Invoke-Operation([string] $Operation, [scriptblock] $SlowCall) {
    if (-not $CurrentRun) { return & $SlowCall }
    $outer = $CurrentRun.operation
    try {
        Set-Operation $Operation
        & $SlowCall
    } finally {
        Set-Operation $outer
    }
}

# The HRESULT of an error or in a text, such as 0x80070070, or $null. Those of .NET itself (0x8013) explain nothing.
function Get-ErrorCode([object] $Failure) {
    $text = "$Failure"
    if ($Failure -is [Management.Automation.ErrorRecord]) {
        $cause = $Failure.Exception.GetBaseException()
        $text += if ($cause -is [ComponentModel.Win32Exception]) { ' 0x8007{0:X4}' -f $cause.NativeErrorCode } else { ' 0x{0:X8}' -f $cause.HResult }
    }
    if ($text -match '0x(?!8013)([8C][0-9A-F]{7})\b') { "0x$($Matches[1].ToUpperInvariant())" } else { $null }
}

function Format-Failure([Management.Automation.ErrorRecord] $Failure) {
    $code = Get-ErrorCode $Failure
    if ($code -and "$Failure" -notmatch $code) { "$Failure ($code)" } else { "$Failure" }
}

function Get-RegistryValue([string] $Path, [string] $Name) {
    (Get-ItemProperty -Path $Path -Name $Name -ErrorAction SilentlyContinue).$Name
}

function Get-HostName {
    (Get-CimInstance Win32_ComputerSystem -ErrorAction Stop).DNSHostName
}

# The name includes the domain, if there is one: two domains may each have a server of this name.
function Get-HostIdentity {
    $computer = Get-CimInstance Win32_ComputerSystem -ErrorAction Stop
    $name = $computer.DNSHostName
    if ($computer.Domain -like '*.*') { $name += ".$($computer.Domain)" }
    @{ Name = $name; HardwareId = (Get-CimInstance Win32_ComputerSystemProduct -ErrorAction SilentlyContinue).UUID }
}

function Get-HardwareId {
    "$((Get-CimInstance Win32_ComputerSystemProduct -ErrorAction Stop).UUID)"
}

# Server 2016 comes with 4.6.2, which can run the inventory export but has no types for the agent's key.
function Assert-DotNet {
    $release = Get-RegistryValue 'HKLM:\SOFTWARE\Microsoft\NET Framework Setup\NDP\v4\Full' 'Release'
    if ($release -and $release -lt $DotNetReleaseMin) { throw 'The agent needs .NET Framework 4.7.1 or later. Install .NET Framework 4.8, and restart the machine.' }
}

# On the drive of Windows.
function Get-FreeByte {
    $free = (Get-CimInstance Win32_LogicalDisk -Filter "DeviceID='$env:SystemDrive'" -ErrorAction Stop).FreeSpace
    if ($null -eq $free) { throw "Windows does not report the free space of $env:SystemDrive." }
    [long] $free
}

# $null if there is no such service.
function Get-StartMode([string] $Service) {
    (Get-CimInstance Win32_Service -Filter "Name='$Service'" -ErrorAction Stop).StartMode
}

function Get-BootMs {
    ([DateTimeOffset] (Get-CimInstance Win32_OperatingSystem -ErrorAction Stop).LastBootUpTime).ToUnixTimeMilliseconds()
}

# Newest first. Get-WinEvent writes an error for a message that it cannot format, but returns the event all the same.
function Get-LogEvent([string] $Log, [string] $Query, [int] $Max) {
    $records = @(Get-WinEvent -LogName $Log -FilterXPath $Query -MaxEvents $Max -ErrorAction SilentlyContinue -ErrorVariable failures)
    if ($records.Count) { return $records }
    foreach ($failure in $failures) {
        if ($failure.FullyQualifiedErrorId -notlike 'NoMatchingEventsFound*') { throw $failure }
    }
}

function Test-Bugcheck([object] $Record) {
    $Record.ToXml() -match 'Name=.BugcheckCode.>[1-9]'
}

# Newest first, with Key, AtMs and Kind. The events are those of Microsoft's "Troubleshoot unexpected reboots using
# system event logs". Other providers use the same numbers, and the messages are translated.
function Get-RestartEvent {
    $query = "*[System[(Provider[@Name='Microsoft-Windows-Kernel-General'] and (EventID=12 or EventID=13))" +
        " or (Provider[@Name='Microsoft-Windows-Kernel-Power'] and EventID=41)" +
        " or (Provider[@Name='Microsoft-Windows-WER-SystemErrorReporting'] and EventID=1001)]]"
    foreach ($record in Get-LogEvent System $query $RestartEventsMax) {
        $kind = switch ($record.Id) {
            12 { 'start' }
            13 { 'shutdown' }
            41 { if (Test-Bugcheck $record) { 'bugcheck' } else { 'unclean' } }
            1001 { 'dump' }
        }
        $atMs = ([DateTimeOffset] $record.TimeCreated).ToUnixTimeMilliseconds()
        [pscustomobject] @{ Key = "$($record.RecordId) at $atMs"; AtMs = $atMs; Kind = $kind }
    }
}

# Remote sessions are denied Microsoft.Update.SystemInfo, and read Windows Update's registry key instead.
function Test-RestartPending {
    $key = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion'
    try { $required = (New-Object -ComObject Microsoft.Update.SystemInfo).RebootRequired } catch { $required = $null }
    if ($null -eq $required) { $required = Test-Path "$key\WindowsUpdate\Auto Update\RebootRequired" }
    $required -or (Test-Path "$key\Component Based Servicing\RebootPending")
}

# ServicingInProgress is 0 when idle and 1 when an update only waits for a restart. Microsoft does not document it.
function Test-Servicing {
    $key = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\Interface'
    [int] (Get-RegistryValue $key 'ServicingInProgress') -notin 0, 1
}

# Winlogon creates this key when it reaches the sign-in screen, which comes after the updates' own screen.
function Test-StartupFinished {
    Test-Path 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion\Winlogon\AutoLogonChecked'
}

# The output of quser.exe is translated, but it is a heading and one line for each session, or nothing.
function Test-UserSignedIn {
    $null = Get-Command quser.exe, msg.exe -ErrorAction Stop
    @(& { $ErrorActionPreference = 'Continue'; quser.exe 2>$null }).Count -gt 1
}

# Its exit code is ignored, because a disconnected session cannot show the message although the others do.
function Send-UserMessage([string] $Text, [int] $Seconds) {
    $null = & { $ErrorActionPreference = 'Continue'; msg.exe '*' "/time:$Seconds" $Text 2>$null }
}

function Restart-Windows {
    Restart-Computer -Force -ErrorAction Stop
}

function Get-DeviceGuard {
    Get-CimInstance Win32_DeviceGuard -Namespace root\Microsoft\Windows\DeviceGuard -ErrorAction SilentlyContinue |
        Select-Object VirtualizationBasedSecurityStatus
}

# $null where Windows does not say.
function Get-VbsState {
    $status = (Get-DeviceGuard).VirtualizationBasedSecurityStatus
    if ($null -eq $status) { return $null }
    @('off', 'configured', 'running')[[int] $status]
}

function New-UpdateSession {
    $session = New-Object -ComObject Microsoft.Update.Session
    $session.ClientApplicationID = $TaskName
    $session
}

# Newest first.
function Get-UpdateHistory {
    $searcher = (New-UpdateSession).CreateUpdateSearcher()
    $count = [Math]::Min($searcher.GetTotalHistoryCount(), $HistoryEntriesMax)
    if ($count -gt 0) { $searcher.QueryHistory(0, $count) | Sort-Object Date -Descending }
}

# By KB.
function Get-LastEntry {
    $last = @{}
    foreach ($entry in Get-UpdateHistory) {
        if ($entry.Title -match 'KB\d{6,8}' -and -not $last.ContainsKey($Matches[0])) { $last[$Matches[0]] = $entry }
    }
    $last
}

# Oldest first. No source says that Get-HotFix lists hotpatches, so an update's last entry in the history counts, too.
function Get-InstalledUpdate([switch] $SkipHistory) {
    $dates = @{}
    foreach ($fix in Get-HotFix -ErrorAction Stop) {
        if ($fix.HotFixID -match '^KB\d+$') { $dates[$fix.HotFixID] = $fix.InstalledOn }
    }
    $hotFixes = @($dates.Keys)
    $last = if ($SkipHistory) { @{} } else { Get-LastEntry }
    foreach ($kb in $last.Keys) {
        $entry = $last[$kb]
        if ($entry.Operation -eq $Installation -and $entry.ResultCode -eq $Succeeded) { $dates[$kb] = $entry.Date }
    }
    $dates.Keys | ForEach-Object { [pscustomobject] @{ Kb = $_; Date = $dates[$_]; IsHotFix = $_ -in $hotFixes } } |
        Sort-Object Date, Kb
}

# The KBs whose last entry in the history is a failed installation since a time, unless another one was in its way.
function Get-FailedUpdate([long] $SinceMs) {
    $since = [DateTimeOffset]::FromUnixTimeMilliseconds($SinceMs).UtcDateTime
    $last = Get-LastEntry
    $last.Keys | Where-Object { $last[$_].Operation -eq $Installation -and $last[$_].ResultCode -eq $Failed -and $last[$_].Date -ge $since } |
        Where-Object { (Get-DeferralCode ('0x{0:X8}' -f $last[$_].HResult)) -ne 'INSTALLER_BUSY' } | Sort-Object
}

# Older versions of Windows Update have no optional installations, and reject criteria that name them.
function Invoke-Searcher([object] $Searcher, [string] $Criteria) {
    try { $Searcher.Search($Criteria) } catch {
        if ((Get-ErrorCode $_) -ne $InvalidCriteria -or $Criteria -notmatch 'OptionalInstallation') { throw }
        $Searcher.Search(($Criteria -split ' or ' -notmatch 'OptionalInstallation') -join ' or ')
    }
}

# Searches the machine's own source: Windows Update or WSUS. What an incomplete search returns is valid, but an
# update's absence from it proves nothing.
function Search-Update([string] $Criteria, [switch] $IncludeSuperseded, [int] $Server, [switch] $Offline) {
    $searcher = (New-UpdateSession).CreateUpdateSearcher()
    if ($Server) { $searcher.ServerSelection = $Server }
    if ($Offline) { $searcher.Online = $false }
    $searcher.IncludePotentiallySupersededUpdates = $IncludeSuperseded.IsPresent
    $result = Invoke-Operation 'search' { Invoke-Searcher $searcher $Criteria }
    if ($result.ResultCode -notin $Succeeded, $SucceededWithErrors) { throw [Net.WebException] "The search for updates failed with result $($result.ResultCode)." }
    [pscustomobject] @{ Updates = @($result.Updates | ForEach-Object { $_ }); IsComplete = $result.ResultCode -eq $Succeeded }
}

# A command may name last month's update, or an optional out-of-band one. The default search omits both.
# Windows Update offers only the newest update whatever is requested; a WSUS server may still offer an older one.
function Search-MissingUpdate([switch] $Offline) {
    $criteria = 'Installation', 'OptionalInstallation' |
        ForEach-Object { "IsInstalled=0 and IsHidden=0 and Type='Software' and DeploymentAction='$_'" }
    Search-Update ($criteria -join ' or ') -IncludeSuperseded -Offline:$Offline
}

function Search-InstalledUpdate {
    Search-Update "IsInstalled=1 and Type='Software'" -IncludeSuperseded
}

# What Windows would install by itself. Throws unless the list is complete.
function Get-OfferedUpdate([string] $Criteria = "IsInstalled=0 and IsHidden=0 and Type='Software'") {
    $search = Search-Update $Criteria
    if (-not $search.IsComplete) { throw 'The search for updates ended with errors, so its result may be incomplete.' }
    $search.Updates
}

# Also drivers, and optional and hidden updates.
function Get-AvailableUpdate {
    Get-OfferedUpdate "IsInstalled=0 and DeploymentAction='Installation' or IsInstalled=0 and DeploymentAction='OptionalInstallation'"
}

function Test-MayRestart([object] $Update) {
    $Update.InstallationBehavior.RebootBehavior -ne $NeverReboots
}

# Its title is translated, but unlike a cumulative update it is installed alone and never restarts. From Server 2022
# on it is part of the cumulative update, and a hotpatch might look the same.
function Test-ServicingStack([object] $Update) {
    $Update.InstallationBehavior.Impact -eq $Exclusive -and -not (Test-MayRestart $Update) -and $Update.Title -match 'Windows\sServer\s201[69]'
}

# An upgrade to another version of Windows carries the KB of the cumulative update that it includes. In case it is
# classified wrongly, a title that names only a version counts too.
function Test-FeatureUpgrade([object] $Update) {
    $Update.Title -match '^(Microsoft\s)?Windows\s(Server\s\d{4}|1\d,?\sversion\s\w+)(\s\(KB\d+\))?$' -or
        [bool] ($Update.Categories | Where-Object { $_.CategoryID -eq $UpgradesCategory })
}

# Whether it is a cumulative update or hotpatch of Windows. No property says so, and .NET's updates have the same
# categories, so this reads the parts of the title that are not translated: the build, or the product's name.
function Test-WindowsRelease([object] $Update) {
    if ($Update.Title -match "\.NET|$OtherProducts" -or (Test-ServicingStack $Update) -or (Test-FeatureUpgrade $Update)) { return $false }
    if ($Update.Title -match $BuildInTitle) { return $true }
    $Update.Title -match '\d\dH[12]|Windows\s(Server|1\d)|Hotpatch' -and
        [bool] ($Update.Categories | Where-Object { $_.CategoryID -in $ReleaseCategories })
}

# Everything that the agent installs is selected here, so it never installs a feature upgrade.
function Select-Update([string] $Kb, [object[]] $Offered) {
    $Offered | Where-Object { @($_.KBArticleIDs) -contains $Kb.Substring(2) -and -not (Test-FeatureUpgrade $_) }
}

function Find-Update([string] $Kb, [object[]] $Offered = (Search-MissingUpdate).Updates) {
    Select-Update $Kb $Offered | Select-Object -First 1
}

# The history may still call an update a success that was rolled back or removed. Windows offers such a one again,
# or a newer one in its place. Then only its package shows that it is installed.
function Select-ConfirmedUpdate([object[]] $Updates) {
    try {
        $offered = @(if ($Updates.IsHotFix -contains $false) { Get-OfferedUpdate })
        $offersRelease = [bool] ($offered | Where-Object { Test-WindowsRelease $_ })
        $packages = @(if ($offersRelease) { Get-UpdatePackage | Where-Object { $_.State -in $ActiveStates + 'Superseded' } })
        $Updates | Where-Object { $_.IsHotFix -or $_.Kb -in $packages.Kb -or -not ($offersRelease -or (Find-Update $_.Kb $offered)) }
    } catch {
        Write-Warning "Updates that are listed only in the history are omitted, because they could not be confirmed: $_"
        $Updates | Where-Object { $_.IsHotFix }
    }
}

function Add-Update($Worker, $Update) {
    $updates = New-Object -ComObject Microsoft.Update.UpdateColl
    $null = $updates.Add($Update)
    $Worker.Updates = $updates
}

# The update has no error of its own if the whole operation failed before its turn.
function Assert-Succeeded($Result, [string] $What) {
    if ($OnResult) { & $OnResult $What $Result }
    if ($Result.ResultCode -eq $Succeeded) { return }
    $code = $Result.GetUpdateResult(0).HResult
    if (-not $code) { $code = $Result.HResult }
    throw ('The {0} failed with result {1} and error 0x{2:X8}.' -f $What, $Result.ResultCode, $code)
}

# Whether Windows says beforehand that the update needs a restart. $null if it cannot be asked, as before build 26100.
function Get-RestartPrediction([object] $Update) {
    try { $canTell = $Update.ExtendedStaticProperty('ContainsUpdateBootstrapper') } catch { $canTell = $false }
    if (-not $canTell) { return $null }
    $downloader = (New-UpdateSession).CreateUpdateDownloader()
    Add-Update $downloader $Update
    Invoke-Operation 'download' { Assert-Succeeded $downloader.Download2($BootstrapperOnly) 'download of the bootstrapper' }
    [bool] $Update.EvaluateExtendedDynamicProperty('DoesUpdateRequireReboot')
}

function Approve-License([object] $Update) {
    if (-not $Update.EulaAccepted) { $null = $Update.AcceptEula() }
}

# In either state, an installation fails with 0x80240016.
function Get-InstallerState {
    $installer = (New-UpdateSession).CreateUpdateInstaller()
    [pscustomobject] @{ IsBusy = [bool] $installer.IsBusy; NeedsRestart = [bool] $installer.RebootRequiredBeforeInstallation }
}

function Save-Update($Update) {
    $downloader = (New-UpdateSession).CreateUpdateDownloader()
    Add-Update $downloader $Update
    Invoke-Operation 'download' { Assert-Succeeded $downloader.Download() 'download' }
}

function Install-Update($Update) {
    $installer = (New-UpdateSession).CreateUpdateInstaller()
    Add-Update $installer $Update
    Invoke-Operation 'installation' { Assert-Succeeded $installer.Install() 'installation' }
}

# The servicing packages of cumulative updates and hotpatches that are on the machine, with Kb, Name, State and Revision.
# The KB is not part of a package's name; it is the identifier in the package's manifest.
function Get-UpdatePackage([switch] $SkipMissing) {
    foreach ($package in Invoke-Operation 'package list' { Get-WindowsPackage -Online -ErrorAction Stop }) {
        $state = "$($package.PackageState)"
        if ($package.PackageName -notmatch '^Package_for_(RollupFix|HotpatchFix)' -or $state -notin $PresentStates) { continue }
        try { $manifest = [IO.File]::ReadAllText((Join-Path $env:SystemRoot "servicing/Packages/$($package.PackageName).mum")) } catch {
            # Omitting a package that is in effect would suggest that its update was removed.
            if ($state -eq 'Superseded' -or ($SkipMissing -and $_.Exception.GetBaseException() -is [IO.FileNotFoundException])) { continue }
            throw
        }
        if ($manifest -match '<package\s[^>]*identifier="(KB\d+)"') {
            $revision = $package.PackageName.Split('~')[-1].Split('.')[1] -as [int]
            [pscustomobject] @{
                Kb = $Matches[1]; Name = $package.PackageName; State = $state; Revision = $revision
                IsPermanent = $manifest -match '<package\s[^>]*permanence="permanent"'
            }
        }
    }
}

# Through DISM: wusa.exe cannot uninstall an update that was delivered together with the servicing stack.
function Remove-UpdatePackage([string] $Name) {
    $null = Invoke-Operation 'removal' { Remove-WindowsPackage -Online -PackageName $Name -NoRestart -ErrorAction Stop }
}

# Such as 26100.2894.
function Get-WindowsBuild {
    $key = 'HKLM:\SOFTWARE\Microsoft\Windows NT\CurrentVersion'
    $windows = Get-ItemProperty -Path $key -ErrorAction Stop
    '{0}.{1}' -f $windows.CurrentBuild, $windows.UBR
}

# ClusSvc is disabled until a machine joins a cluster. HKLM:\Cluster alone would hide a node whose service is stopped.
function Test-Clustered {
    "$(Get-StartMode ClusSvc)" -notin '', 'Disabled'
}

# For SYSTEM and Administrators alone; by SID, since their names are translated.
function Protect-Folder([string] $Path) {
    $said = icacls.exe $Path /inheritance:r /grant:r '*S-1-5-18:(OI)(CI)F' '*S-1-5-32-544:(OI)(CI)F'
    if ($LASTEXITCODE -ne 0) { throw "The permissions of $Path could not be set: $said" }
}

function Stop-ProcessTree([int] $Id) {
    $null = & { $ErrorActionPreference = 'Continue'; taskkill.exe /PID $Id /T /F 2>$null }
}

function Get-TaskProgram {
    "$env:SystemRoot\System32\WindowsPowerShell\v1.0\powershell.exe"
}

function Get-TaskPolicy {
    if ('AllSigned' -in (Get-ExecutionPolicy), (Get-ExecutionPolicy -Scope LocalMachine)) { 'AllSigned' } else { 'RemoteSigned' }
}

# Group Policy overrides the policy on the task's command line.
function Get-EffectivePolicy {
    $policy = "$(Get-ExecutionPolicy -Scope MachinePolicy)"
    if ($policy -eq 'Undefined') { Get-TaskPolicy } else { $policy }
}

function Test-Signed([string] $Path) {
    "$((Get-AuthenticodeSignature -LiteralPath $Path -ErrorAction Stop).Status)" -eq 'Valid'
}

function Format-Literal([string] $Text) {
    "'" + $Text.Replace("'", "''") + "'"
}

# Not -File, which App Control refuses for a trusted script with [CmdletBinding()]. -Command needs help with the exit code.
function Format-PowerShellArgument([string] $Script, [string] $Option) {
    $exit = 'if ($?) { exit 0 }; if ($LASTEXITCODE) { exit $LASTEXITCODE }; exit 1'
    $call = "& $(Format-Literal $Script) $Option".TrimEnd()
    "-NoProfile -NonInteractive -ExecutionPolicy $(Get-TaskPolicy) -Command `"$call; $exit`""
}

# Runs may overlap: while one installs, the following ones send the heartbeats. The task has no time limit, because Task
# Scheduler would also end an installer.
function Register-Task([string] $Script, [switch] $OnDemand) {
    $action = New-ScheduledTaskAction -Execute (Get-TaskProgram) -Argument (Format-PowerShellArgument $Script $(if (-not $OnDemand) { '-Repeat' }))
    $schedule = @{}
    if (-not $OnDemand) { $schedule.Trigger = (New-ScheduledTaskTrigger -Once -At (Get-Date) -RepetitionInterval (New-TimeSpan -Minutes 1)), (New-ScheduledTaskTrigger -AtStartup) }
    $settings = New-ScheduledTaskSettingsSet -MultipleInstances Parallel -StartWhenAvailable -AllowStartIfOnBatteries `
        -DontStopIfGoingOnBatteries -ExecutionTimeLimit (New-TimeSpan -Seconds 0) -Priority $TaskPriority
    $principal = New-ScheduledTaskPrincipal -UserId 'S-1-5-18' -LogonType ServiceAccount -RunLevel Highest
    $null = Register-ScheduledTask -TaskName $TaskName -Action $action @schedule -Settings $settings `
        -Principal $principal -Force -ErrorAction Stop
}

function Test-TaskDisabled {
    "$((Get-ScheduledTask -TaskName $TaskName -ErrorAction SilentlyContinue).State)" -eq 'Disabled'
}

function Test-TaskRunning {
    "$((Get-ScheduledTask -TaskName $TaskName -ErrorAction SilentlyContinue).State)" -in 'Running', 'Queued'
}

function Start-Task {
    try { Start-ScheduledTask -TaskName $TaskName -ErrorAction Stop } catch { throw "The task '$TaskName' could not be started: $_" }
}

function Unregister-Task {
    if (Get-ScheduledTask -TaskName $TaskName -ErrorAction SilentlyContinue) {
        Unregister-ScheduledTask -TaskName $TaskName -Confirm:$false -ErrorAction Stop
    }
}

# Carries out one command without a fault, and records each call to Windows, the disk and the services. Then it repeats
# the command with a fault at one call at a time. It prints what went wrong, and finally the number of cases.
#
#   fail     the call fails; a file stays locked until the run ends
#   hang     the call blocks while later runs go on, until one ends its process; a request takes effect, but times out
#   end      the process ends after the call
#   fails, hangs   from this call on, every call of its kind does so for hours
#
# A call that one function repeats within a step counts once. Between two calls that change something, it makes no
# difference where a process hangs or ends, so one case covers those.
#
# All processes are simulated in this one: each call of a
# process that has ended leaves the run and has no effect. Dot-source this file inside the agent's module.
param([ValidateSet('hotpatch', 'cumulative', 'undo', 'scripts')] [string] $Scenario, [int] $Every = 1, [string] $Only)

. "$PSScriptRoot/FakeService.ps1"
. "$PSScriptRoot/FakeScripts.ps1"

$global:Trial = @{ Originals = @{}; Recovered = [Collections.Generic.HashSet[string]]::new() }
$FaultInstallers = 'Invoke-FakeInstaller', 'Remove-WindowsPackage'
$FaultChanges = $FaultInstallers + -split 'Suspend-ClusterNode Resume-ClusterNode Enable-StorageMaintenanceMode Disable-StorageMaintenanceMode Restart-Computer Start-LocalScript'
$FaultQueries = -split @'
Get-CimInstance Get-ItemProperty Test-Path Get-WinEvent Get-HotFix Get-WindowsPackage New-Object Search-Fake Get-FakeHistory Invoke-FakeDownload
Get-Cluster Get-ClusterNode Get-ClusterGroup Get-ClusterQuorum Get-ClusterResource Get-VirtualDisk Get-StorageJob Get-StorageFaultDomain quser.exe
'@
$FaultFileCalls = 'Read-File', 'Write-File', 'Move-File', 'Remove-File'

function Get-Process([int] $Id) {
    if ($Id -eq $PID) { $Id = $Trial.Process }
    if ($Trial.Alive[$Id]) { @{ Id = $Id; StartTime = [datetime] '2025-01-01' } }
}

function Stop-Process([int] $Id) {
    if ($Fake.installerBusy -and $Id -eq $Trial.Installer) { $Trial.Problems += 'an installer was ended' }
    $Trial.Alive.Remove($Id)
}

# These follow the command and cannot change it. Their errors are only logged.
function Watch-Machine { }
function Sync-Status { }

function Invoke-TrialRun([int] $AfterMinutes) {
    $outer = $Trial.Process
    $Trial.Process = $own = $PID + ++$Trial.Runs
    $Trial.Alive[$own] = $true
    $Memory.Clear()
    $null = Invoke-FakeRun $AfterMinutes
    $Trial.Alive.Remove($own)
    $Trial.Process = $outer
    if ($Trial.BusyRuns -and -not --$Trial.BusyRuns) { $Fake.installerBusy = $false }
    if (Test-TroubleShown) { $Trial.WasShown = $true }
}

function Test-TroubleShown {
    $service = $Fake.service
    $Fake.nowMs - $service.heartbeatMs -gt 10 * $MinuteMs -or $service.condition -match '"failingSeconds"|"overdue":true' -or
        $service.reports -match '^(FAILED|DEFERRED|PROGRESS HEALTH_CHECK_FAILED)'
}

function Suspend-Call([bool] $IsInstaller) {
    $Trial.Depth++
    if ($IsInstaller) { $Fake.installerBusy = $true; $Trial.Installer = $Trial.Process }
    foreach ($minutes in 31, 31, 125, 125) { if ($Trial.Alive[$Trial.Process]) { Invoke-TrialRun $minutes } }
    $Trial.Depth--
    if (-not $IsInstaller) { return }
    if (-not (Test-TroubleShown) -or $Fake.service.slotUntilMs -lt $Fake.nowMs) { $Trial.Problems += 'the installer hung unnoticed, or lost its slot' }
    $Fake.installerBusy = $false
}

function Get-CallKind([string] $Name, [object[]] $Given) {
    if ($Name -eq 'Invoke-Service') { "$Name $($Given[0]) $($Given[1] -replace '.*/v1/(fleets/fleet/)?|\?.*')" }
    elseif ($Name -in $FaultFileCalls) { "$Name $([IO.Path]::GetFileName($Given[0]) -replace '[-\d]+\.', '.')" }
    elseif ($Name -eq 'Get-CimInstance') { "$Name $($Given[0])" }
    else { $Name }
}

function Add-TrialPoint([string] $Name, [string] $Kind) {
    $stack = (Get-PSCallStack).FunctionName
    $caller = $stack -notmatch "Trial|Fake|<|-File|Document|Service$|^(Save-State|Invoke-Operation|Get-RegistryValue|$Name)$" | Select-Object -First 1
    $step = (Get-Content "$StateFolder/state.json" -Raw | ConvertFrom-Json).work.step
    $changes = $Name -in $FaultChanges -or $Kind -match '^(Move|Remove)-File|^Invoke-Service [^G]'
    $Trial.Points["$Kind in $caller at step '$step'"] ??= @{ Name = $Name; Kind = $Kind; Number = $Trial.Calls[$Name]; Start = $Trial.Start; Changes = $changes; Span = $Trial.Span }
    if ($changes) { $Trial.Span++ }
}

function Invoke-TrialCall([string] $CallName, [object[]] $Given) {
    $original = $Trial.Originals[$CallName]
    if (-not $Trial.Process -or $Trial.IsInside) { return & $original @Given }
    if (-not $Trial.Alive[$Trial.Process]) { break process }
    $fault = $null
    $Trial.Calls[$CallName]++
    if (-not $Trial.Point) { Add-TrialPoint $CallName (Get-CallKind $CallName $Given) }
    elseif ($CallName -eq $Trial.Point.Name -and $Trial.Calls[$CallName] -ge $Trial.Point.Number -and (Get-CallKind $CallName $Given) -eq $Trial.Point.Kind) {
        $isLocked = $Trial.Fault -eq 'fail' -and $CallName -in $FaultFileCalls -and $Trial.Struck -eq $Trial.Process
        if (-not $Trial.Struck -or $Trial.Lasts -or $isLocked) { $fault = $Trial.Fault.TrimEnd('s'); $Trial.Struck = $Trial.Process }
    }
    $unanswered = @{ Status = 0; Detail = 'The request got no response.' }
    if ($fault -eq 'fail') {
        if ($CallName -eq 'Invoke-Service') { return $unanswered }
        if ($CallName -ne 'Get-WinEvent' -and $Given -contains 'SilentlyContinue') { return }
        throw [IO.IOException] 'The call failed.'
    }
    if ($fault -eq 'hang' -and $CallName -ne 'Invoke-Service') {
        # A second run that hangs does nothing more.
        if ($Trial.Depth) { $Trial.Alive.Remove($Trial.Process) } else { Suspend-Call ($CallName -in $FaultInstallers) }
        if (-not $Trial.Alive[$Trial.Process]) { break process }
        # Without the disk, a run cannot record its deadline.
        if ($CallName -notin $FaultInstallers + $FaultFileCalls) { $Trial.Problems += 'the call has no deadline' }
    }
    if ($Fake.installerBusy -and $CallName -in $FaultChanges) { $Trial.Problems += "$CallName while Windows was installing" }
    if ($CallName -eq 'Restart-Computer' -and ($Fake.nodes[$Fake.name] -ne 'Paused' -or $Fake.service.slotUntilMs -lt $Fake.nowMs)) { $Trial.Problems += 'a restart without drain or slot' }
    if ($fault -eq 'hang' -and $CallName -eq 'Invoke-Service') { $null = & $original @Given; return $unanswered }
    $Trial.IsInside = $true
    try { & $original @Given } finally { $Trial.IsInside = $false }
    if ($fault -ne 'end') { return }
    if ($CallName -in $FaultInstallers) { $Fake.installerBusy = $true; $Trial.BusyRuns = 3 }
    $Trial.Alive.Remove($Trial.Process)
    break process
}

function Save-TrialStart {
    $files = @{}
    foreach ($file in [IO.Directory]::GetFiles($StateFolder)) { $files[$file] = [IO.File]::ReadAllBytes($file) }
    $Trial.Start = @{ Fake = Format-Fake; Files = $files }
    $Trial.Calls = @{}
}

function Test-TrialDone {
    -not $Fake.service.command -and $Fake.service.slotUntilMs -lt $Fake.nowMs -and $Fake.nodes[$Fake.name] -eq 'Up' -and -not $Fake.storageMaintenance
}

function Get-TrialProblem {
    $Trial.Problems
    if (-not (Test-TrialDone)) { 'the work did not finish' }
    if ($Fake.calls -contains 'storage-outage') { 'the drives were in use at the restart' }
    $calls = "$($Fake.calls)"
    if ($calls -match 'pre((?!post).)*(pre|$)') { 'no post-script followed the pre-script' }
    if ($Scenario -eq 'scripts' -and $calls -match '(^|post)((?!pre).)*(drain|install|restart)') { 'a change without the pre-script' }
    # Only an installer that keeps failing, or a node that does not come back, counts against the update.
    $mayFail = $Trial.Fault -in 'fails', 'hangs' -and ($Trial.Point.Name -in $FaultInstallers -or $Fake.service.reports -match '^FAILED the node ')
    $restarts = @($Fake.calls -eq 'restart').Count
    if ($restarts -gt $Trial.Restarts) { "$restarts restarts" }
    if ($Fake.service.outcome -eq 'FAILED') { if (-not $mayFail) { 'the update was blamed' } }
    elseif ((Get-WindowsBuild) -ne $Trial.Build) { "the build is $(Get-WindowsBuild)" }
}

# Many faults lead to the same situation, from which the agent has to recover only once. Texts for people are omitted.
function Get-TrialSituation {
    $documents = foreach ($name in 'state', 'paused', 'roles', 'overdue', 'pre-script', 'post-script') { foreach ($file in @(Get-DocumentFile $name)[0]) { [IO.File]::ReadAllText($file) } }
    $lines = [regex]::Replace("$(Format-Fake) $documents", '(?m)^ *"(condition"|runError"|reason"|DEFERRED ).*\n|,$', '')
    "$($Trial.BusyRuns) $lines"
}

function Invoke-Trial([hashtable] $Point, [string] $Fault) {
    Read-Fake $Point.Start.Fake
    foreach ($file in [IO.Directory]::GetFiles($StateFolder)) { [IO.File]::Delete($file) }
    foreach ($file in $Point.Start.Files.GetEnumerator()) { [IO.File]::WriteAllBytes($file.Key, $file.Value) }
    $Trial.Point, $Trial.Fault, $Trial.Lasts, $Trial.Problems = $Point, $Fault, $Fault.EndsWith('s'), @()
    $Trial.Calls = @{}
    $Trial.Struck = $Trial.WasShown = $Trial.BusyRuns = 0
    Invoke-TrialRun 1
    if (-not $Trial.Struck) { 'the fault did not occur' }
    if ($Trial.Lasts) {
        foreach ($minutes in $Fault -eq 'fails' ? (1, 1, 61, 1) : 1) {
            if (-not (Test-TrialDone) -and -not $Fake.service.outcome) { Invoke-TrialRun $minutes }
        }
        if (-not (Test-TrialDone) -and -not $Trial.WasShown) { 'the lasting fault is invisible' }
        $Trial.Lasts = $false
    }
    $situations = @()
    foreach ($minutes in 1, 2, 2, 2, 2, 61, 2, 2, 2, 360, 2, 2) {
        # Only the pre-script's limit justifies a wait of six hours.
        if ((Test-TrialDone) -or ($minutes -eq 360 -and -not @(Get-RecentPreScriptStart)[1])) { break }
        $situations += Get-TrialSituation
        if ($Trial.Recovered.Contains($situations[-1])) { return $Trial.Problems }
        Invoke-TrialRun $minutes
    }
    $problems = Get-TrialProblem
    if (-not $problems -and $Fake.service.outcome -ne 'FAILED') { $Trial.Recovered.UnionWith([string[]] $situations) }
    $problems
}

switch ($Scenario) {
    hotpatch { Initialize-FakeAgent INSTALL KB5052105 -InCluster; $Trial.Restarts, $Trial.Build = 0, '26100.3107' }
    cumulative { Set-FakeVersion 2019; $Fake.s2d = $true; Initialize-FakeAgent INSTALL KB5050008 -InCluster; $Trial.Restarts, $Trial.Build = 1, '17763.6775' }
    scripts {
        Set-FakeVersion 2025; Initialize-FakeAgent INSTALL KB5050009 -InCluster; $Trial.Restarts, $Trial.Build = 1, '26100.2894'
        Set-FakeOption @{ PreScript = 'stop'; PostScript = 'start' }
    }
    undo { Set-FakeVersion 2022; Install-Fake KB5049983; Start-Fake; Initialize-FakeAgent UNINSTALL KB5049983 -InCluster; $Trial.Restarts, $Trial.Build = 1, '20348.2966' }
}
$ReserveBytes = 1
$Trial.Call = ${function:Invoke-TrialCall}
foreach ($wrapped in $FaultChanges + $FaultQueries + $FaultFileCalls + 'Invoke-Service') {
    $Trial.Originals[$wrapped] = (Get-Item "function:$wrapped").ScriptBlock
    $scope = $wrapped -like '*Fake*' ? 'global:' : ''
    $isPlain = "`$Trial.Point -and `$Trial.Point.Name -ne '$wrapped' -and `$Trial.Alive[[int] `$Trial.Process] -and `$$($wrapped -notin $FaultChanges)"
    Invoke-Expression "function $scope$wrapped { if ($isPlain) { & `$Trial.Originals['$wrapped'] @args } else { & `$Trial.Call $wrapped `$args } }"
}

$Trial.Points, $Trial.Alive, $Trial.Problems = [ordered] @{}, @{}, @()
foreach ($turn in 0..$Trial.Restarts) { Save-TrialStart; Invoke-TrialRun 1 }
if (Get-TrialProblem) { return "Without a fault: $(Get-TrialProblem) $($Fake.runError) $($Fake.service.reports)" }

$covered = [Collections.Generic.HashSet[string]]::new()
$cases = foreach ($entry in $Trial.Points.GetEnumerator()) {
    $faults = @(
        'fail'
        if ($entry.Value.Name -in $FaultChanges + 'Invoke-Service' -or $covered.Add("$($entry.Value.Span)")) { 'hang' }
        if ($entry.Value.Changes) { 'end' }
        if ($covered.Add("$($entry.Value.Kind) $($entry.Value.Start.Fake)")) { 'fails', 'hangs' }
    )
    foreach ($kind in $faults) { @{ Title = "${kind}: $($entry.Key)"; Point = $entry.Value; Fault = $kind } }
}
$cases = @($cases | Where-Object { $_.Title -match $Only })
$sample = @(for ($index = $cases.Count - 1; $index -ge 0; $index -= $Every) { $cases[$index] })
foreach ($case in $sample) {
    $wrong = @(Invoke-Trial $case.Point $case.Fault | Select-Object -Unique)
    if ($wrong) { "$($case.Title): $($wrong -join '; ') [$($Fake.calls)] [$($Fake.service.reports -join '; ')] $($Fake.runError)" }
}
"$($sample.Count) of $($cases.Count) cases"

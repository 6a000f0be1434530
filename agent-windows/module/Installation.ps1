# The steps of an INSTALL command that involve Windows Update. Each returns the next step.

# A patch-service that does not know the code NOT_OFFERED reads this prefix.
$NotOfferedPrefix = 'not offered by the update source'
$OfferedMax = 20
$InstallBytesMin = 2GB
$MissingAfterInstallation = 'the update is missing after its installation; Windows may have rolled it back'

# The history alone proves nothing. It keeps calling an update a success after a rollback or a removal, and Windows
# Update does not offer that update again once there is a newer one.
function Get-EffectiveUpdate([object[]] $Packages) {
    $active = @($Packages | Where-Object { $_.State -in $ActiveStates } | ForEach-Object { $_.Kb })
    Get-InstalledUpdate | Where-Object { $_.IsHotFix -or $_.Kb -in $active }
}

function Test-Package([string] $Kb, [string[]] $States) {
    [bool] (Get-ListedPackage | Where-Object { $_.Kb -eq $Kb -and $_.State -in $States })
}

# The package wins over the search: Windows Update has offered a hotpatch again after installing it (KB5068966).
function Find-NeededUpdate([string] $Kb, [pscustomobject] $Search) {
    Find-Update $Kb $Search.Updates | Where-Object { -not (Test-Package $Kb 'Installed') }
}

# Returns $null if the answer is unknown.
function Test-Installed([string] $Kb, [pscustomobject] $Search) {
    if (Test-Package $Kb 'Installed') { return $true }
    if (Find-Update $Kb $Search.Updates) { return $false }
    if ($Kb -in @(Get-InstalledUpdate -SkipHistory).Kb -or (Find-Update $Kb (Search-InstalledUpdate).Updates)) { return $true }
    if (Test-Package $Kb 'Superseded') { return $true }
    if ($Search.IsComplete) { $false } else { $null }
}

function Test-InstalledOrPending([string] $Kb, [pscustomobject] $Search) {
    (Test-Installed $Kb $Search) -or (Test-Package $Kb 'InstallPending')
}

# Newest first.
function Get-UpdateKb([object[]] $Updates) {
    $Updates | ForEach-Object { $_.KBArticleIDs } | Sort-Object { [long] $_ } -Descending -Unique | ForEach-Object { "KB$_" }
}

# Windows chooses between hotpatch and cumulative update by its own enrolment, so the offered KBs show the cause.
function Stop-NotOffered([pscustomobject] $Work, [pscustomobject] $Search) {
    if ($Search.IsComplete) {
        $releases = Get-UpdateKb @($Search.Updates | Where-Object { Test-WindowsRelease $_ }) | Select-Object -First $OfferedMax
        Set-StateValue $Work offered (@($releases) -join ' ')
    }
    $offered = @(Get-UpdateKb @($Search.Updates | Where-Object { -not (Test-FeatureUpgrade $_) }))
    $list = if ($offered.Count) { $offered -join ', ' } else { 'nothing' }
    $doubt = if (-not $Search.IsComplete) { ' (the search ended with errors)' }
    $stack = Get-UpdateKb @($Search.Updates | Where-Object { Test-ServicingStack $_ }) | Select-Object -First 1
    if ($stack) { $doubt += " (the servicing stack update $stack may be needed first)" }
    if ($Work.kb -in @(Get-UpdateKb $Search.Updates) -and $Work.kb -notin $offered) { $doubt += ' (a feature upgrade has this KB, but the agent never installs one)' }
    Stop-Work $Work DEFERRED "$NotOfferedPrefix$doubt; it offers $list" NOT_OFFERED
}

# Returns the next step if Windows cannot install or remove anything now. A pending restart that has to come first is
# cleared with the command's restart, but only once for each KB, so that a stuck flag causes no series of restarts.
function Resolve-BlockedInstaller([pscustomobject] $State, [pscustomobject] $Work) {
    $installer = Get-InstallerState
    if ($installer.IsBusy) { return Stop-Work $Work DEFERRED $InstallerIsBusy INSTALLER_BUSY }
    if (-not $installer.NeedsRestart) { return }
    if (-not $Work.restart) { return Stop-Work $Work DEFERRED 'a restart is pending' RESTART_PENDING }
    if ($State.clearedFor -eq $Work.kb) { return Stop-Work $Work DEFERRED 'Windows still requires a restart first, although the agent has restarted it once; restart it manually' RESTART_PENDING }
    Set-StateValue $Work clears $true
    if ($Work.step -eq 'download') { 'drain' } else { 'restart' }
}

function Resolve-Installation([pscustomobject] $State, [pscustomobject] $Work) {
    $pending = Test-RestartPending
    if ($pending -and -not $Work.restart) { return Stop-Work $Work DEFERRED 'a restart is pending' RESTART_PENDING }
    $receipt = if ($Work.restart -and -not $Work.isProof) { Invoke-Optional 'Sending the offered updates' { Send-Offer (Read-Offer) } }
    if ($receipt.commandOutdated) { return Stop-Work $Work DEFERRED 'a newly offered update can share this restart' COMMAND_OUTDATED }
    $search = Search-MissingUpdate
    $beginMs = Get-NowMs
    $stack = if ($receipt -and -not $Work.isForOthers) { Find-ServicingStack $search $receipt.withheld }
    if ($stack) {
        $next = Install-ServicingStack $Work $stack
        if ($next) { return $next }
        $search = Search-MissingUpdate
    }
    $refusal = if ($Work.isForOthers) { Get-OtherRefusal $Work @(Select-Update $Work.kb $search.Updates) }
    if ($refusal) { return Stop-Work $Work FAILED $refusal }
    $update = Find-NeededUpdate $Work.kb $search
    if (-not $update) {
        if (-not (Test-InstalledOrPending $Work.kb $search)) { return Stop-NotOffered $Work $search }
        # Other updates only share the restart of a Windows update, so they do not justify one.
        $hasMore = $Work.isForOthers -and ($Work.others | Where-Object { Find-Update $_.kb $search.Updates })
        if (-not $pending -and -not $hasMore) { return 'verify' }
    } else {
        $next = if (-not $update.RebootRequired) { Resolve-BlockedInstaller $State $Work }
        if ($next) { return $next }
        $shortage = if (-not $update.RebootRequired) { Invoke-Optional 'Reading the free space' { Get-SpaceProblem $InstallBytesMin } }
        if ($shortage) { return Stop-Work $Work DEFERRED $shortage DISK_FULL }
        Approve-License $update
        # Without a prediction, a restart that is needed shows after the installation.
        if (-not $Work.restart -and (Invoke-Optional 'Predicting the restart' { Get-RestartPrediction $update })) {
            return Stop-Work $Work FAILED 'the update would need a restart, which the command does not allow' NEEDS_RESTART
        }
        Save-Update $update
    }
    Save-OtherUpdate $Work $search
    $next = if ((Get-NowMs) - $beginMs -gt $LateMinutesMax * $MinuteMs -and -not $Work.isProof) { Resolve-SlowDownload $Work }
    if ($next) { $next } else { 'drain' }
}

# Searches what Windows has kept from the download. The application is stopped by now, and may be the update source
# itself. The source is contacted only if Windows no longer knows the command's updates.
function Search-DownloadedUpdate([pscustomobject] $Work, [switch] $MayBeInstalled) {
    $search = Invoke-Optional 'The offline search' { Search-MissingUpdate -Offline }
    if (-not $search.IsComplete) { return Search-MissingUpdate }
    $kbs = @($Work.kb; if ($Work.isForOthers) { $Work.others.kb })
    $isKnown = $MayBeInstalled -or ($kbs | Where-Object { Find-Update $_ $search.Updates }) -or (Test-Package $Work.kb 'Installed', 'InstallPending')
    if ($isKnown) { $search } else { Search-MissingUpdate }
}

function Invoke-Installation([pscustomobject] $State, [pscustomobject] $Work) {
    $search = Search-DownloadedUpdate $Work
    $update = Find-NeededUpdate $Work.kb $search
    if (-not $update -and -not (Test-InstalledOrPending $Work.kb $search)) { return Stop-NotOffered $Work $search }
    # An update that waits for its restart is still offered.
    $needsInstaller = $update -and -not $update.RebootRequired
    $next = if ($needsInstaller) { Resolve-BlockedInstaller $State $Work }
    if (-not $next) { $next = Resolve-FirstChange $Work }
    if ($next) { return $next }
    if ($needsInstaller) { Invoke-Installer $State { Install-Update $update } }
    if ($Work.isForOthers) { $search = Search-DownloadedUpdate $Work -MayBeInstalled }
    Install-OtherUpdate $State $search
    $Work.installSeconds = Get-SecondsSince $Work.stepMs
    if ($Work.restart -and $Work.isForOthers -and -not (Test-RestartPending)) { return 'resume' }
    if ($Work.restart) { return 'restart' }
    if (Test-RestartPending) { return Stop-Work $Work FAILED 'the update is waiting for a restart, which the command does not allow' NEEDS_RESTART }
    'verify'
}

# Only the history has the error of an installation that failed while Windows started.
function Get-RollbackReason([string] $Kb) {
    $entry = Invoke-Optional 'Reading the update history' { (Get-LastEntry)[$Kb] }
    if ($entry.ResultCode -eq $Failed -and $entry.HResult) { '{0} (0x{1:X8})' -f $MissingAfterInstallation, $entry.HResult } else { $MissingAfterInstallation }
}

# The installer's result is not enough: Windows may roll an update back while it starts. DISM is asked first, because it
# does not need the update source.
function Confirm-Installation([pscustomobject] $Work) {
    $hasPackage = Test-Package $Work.kb 'Installed'
    if ($hasPackage -and -not (Get-OpenOther $Work)) { return Complete-Change $Work }
    try {
        $search = Search-MissingUpdate
        $installed = Test-Installed $Work.kb $search
        if ($null -eq $installed) { throw 'The search for updates ended with errors, and Windows does not list the update as installed.' }
        # If DISM failed, the absence of a package proves nothing.
        if (-not $installed -and -not $Work.isForOthers) { $installed = [bool] (Get-UpdatePackage | Where-Object { $_.Kb -eq $Work.kb -and $_.State -eq 'Installed' }) }
        Confirm-OtherUpdate $Work $search
    } catch {
        # The update source may be restarting in the same night.
        if (-not (Test-WaitOver $Work)) {
            Write-AgentLog WARN "The installation cannot be verified yet: $_"
            return 'verify'
        }
        foreach ($other in Get-OpenOther $Work) { $other.outcome = 'DEFERRED' }
        $installed = $hasPackage
        # Only a cumulative update is certain to have a package. Any other is verified with the next command.
        $isRolledBack = $Work.restartMs -and -not $Work.isForOthers -and (Get-ListedPackage)
        if (-not $installed -and -not $isRolledBack) { return Stop-Work $Work DEFERRED "the installation could not be verified: $(Format-Failure $_)" SOURCE_UNREACHABLE }
    }
    if (-not $installed) { return Stop-Work $Work FAILED (Get-RollbackReason $Work.kb) NOT_IN_EFFECT }
    Complete-Change $Work
}

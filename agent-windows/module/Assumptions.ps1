# What the agent assumes about Windows, judged by the answers that a proof has recorded.

# $Tried says whether the proof came across the assumption, and $Holds whether it was true then. $Found explains a
# contradiction. Trouble that the agent expects, such as a full disk, leaves an assumption untried.
function New-Assumption([string] $Claim, [object] $Tried, [object] $Holds, [string] $Found) {
    $verdict = if (-not $Tried) { 'UNTRIED' } elseif ($Holds) { 'CONFIRMED' } else { 'CONTRADICTED' }
    [pscustomobject] @{ Verdict = $verdict; Claim = $Claim; Found = "$(if ($verdict -eq 'CONTRADICTED') { $Found })" }
}

function Test-Assumption([pscustomobject] $Answers) {
    $task, $before, $after, $last, $start = $Answers.task, $Answers.before, $Answers.after, $Answers.last, $Answers.start
    $prediction, $download, $result = $Answers.prediction, $Answers.download, $Answers.installation
    $offer, $package, $history = $before.search.value, $last.package.value, $last.history.value
    $isInstalled = $result.ResultCode -eq $Succeeded -and $after
    $needsRestart = $isInstalled -and $result.RebootRequired
    $isPredicted = $null -ne $prediction.value
    $isVerified = $Answers.verification -in 'INSTALLED', 'RESTARTED'
    $hadTrouble = $Answers.failure.trouble
    $wasClean = $start -and "$($start.events.value)" -notmatch 'unclean|bugcheck'
    $wasRolledBack = $start -and -not $package -and ($history.ResultCode -eq $Failed -or $last.search.value.isOffered)
    # A definition keeps its KB, and some are offered again at once, so that offer says nothing about the verification.
    $hasReturned = $offer.isDefinition -and $last.search.value.isOffered
    $queries = @($before, $after, $last | Where-Object { $_ } | ForEach-Object { $_.build, $_.pending, $_.servicing, $_.package, $_.isHotFix, $_.history })

    New-Assumption 'A scheduled task runs the scripts as SYSTEM, in a 64-bit process.' $task ($task.isSystem -and $task.is64Bit)
    New-Assumption 'The steps run in Windows PowerShell 5.1.' ($task.powerShell -like '5.1*' -and $isVerified) $true
    New-Assumption 'SYSTEM can read the build, the restart flags, the update history, Get-HotFix and the packages of DISM.' `
        ($before -and -not ($queries | Where-Object { $_.failure.trouble })) (-not ($queries | Where-Object { $_.failure }))
    New-Assumption 'The search for superseded and optional updates completes.' ($before -and -not $before.search.failure.trouble) $offer.isComplete
    New-Assumption 'The search finds an update by its KB.' $offer.isOffered $true
    New-Assumption 'An update with a bootstrapper can be asked whether it needs a restart.' ($isPredicted -or ($prediction.failure -and -not $prediction.failure.trouble)) $isPredicted
    New-Assumption 'That prediction is right for a hotpatch or cumulative update.' ($isPredicted -and $isInstalled -and $offer.isRelease) `
        ($prediction.value -eq $result.RebootRequired) "Restart predicted: $($prediction.value); required: $($result.RebootRequired)."
    $isDownloaded = $download.ResultCode -eq $Succeeded
    New-Assumption 'SYSTEM can download an update.' ($isDownloaded -or ($offer.isOffered -and $Answers.failure -and -not $hadTrouble)) $isDownloaded
    New-Assumption 'SYSTEM can install an update without a signed-in user.' `
        ($result.ResultCode -eq $Succeeded -or ($isDownloaded -and $Answers.failure -and -not $hadTrouble)) ($result.ResultCode -eq $Succeeded)
    New-Assumption 'ServicingInProgress shows no installation once the installer has returned.' $isInstalled ($after.servicing.value -eq $false)
    New-Assumption 'The restart flags are set if, and only if, the installer requires a restart.' ($isInstalled -and $before.pending.value -eq $false) ($after.pending.value -eq $result.RebootRequired)
    New-Assumption 'An update that waits for its restart is offered with RebootRequired, or its package is InstallPending.' $needsRestart `
        ($after.search.value.RebootRequired -or $after.package.value.State -eq 'InstallPending')
    New-Assumption 'The System log shows a clean shutdown and a start.' $wasClean ("$($start.events.value)" -match 'start.*shutdown')
    New-Assumption 'After the restart, AutoLogonChecked exists and no restart or servicing is pending.' $start $start.isFinished.value
    New-Assumption "The agent's verification finds the installed update." ($isVerified -or ($isInstalled -and $Answers.verification -and -not $wasRolledBack -and -not $hasReturned)) $isVerified
    New-Assumption 'The update history lists the installation, with the KB in its title.' $isVerified ($history.Operation -eq $Installation -and $history.ResultCode -eq $Succeeded)
    New-Assumption 'Title and category show whether an update is a cumulative update or hotpatch, whose package has the KB in its manifest.' `
        ($isVerified -and $offer -and -not $last.package.failure) ($offer.isRelease -eq [bool] $package)
    New-Assumption "The build in the registry has the revision of the update's package." ($isVerified -and $package) ("$($last.build.value)" -like "*.$($package.Revision)")
    New-Assumption 'A hotpatch takes effect without a restart, in a package named Package_for_HotpatchFix.' ($isVerified -and $offer.isRelease -and -not $start) `
        ($package.Name -like 'Package_for_HotpatchFix*' -and $package.State -eq 'Installed')
    New-Assumption 'DISM removes a hotpatch or cumulative update.' $false
    New-Assumption 'The task can warn users and restart Windows.' $false
    New-Assumption 'A cluster node can be drained and resumed, with its storage and availability groups.' $false
}

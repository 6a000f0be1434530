# Removing a hotpatch or cumulative update on command, and noticing that somebody else has removed an update.
# The update history still calls a removed update a success, so the servicing packages decide here.

# CBS_E_CANNOT_UNINSTALL
$CannotUninstall = '0x800F0825'

function Test-BuildIncludes([pscustomobject] $Work) {
    $Work.removedBuild -and [version] (Get-WindowsBuild) -ge [version] $Work.removedBuild
}

# Why Windows cannot remove the update, as far as its packages show; nothing if it can.
function Get-RemovalRefusal([object[]] $Packages, [string] $Kb) {
    foreach ($package in $Packages | Where-Object { $_.Kb -eq $Kb }) {
        $later = $Packages | Where-Object { $_.Kb -ne $Kb -and $_.Revision -gt $package.Revision -and $_.State -in 'Installed', 'InstallPending' }
        if ($later) { return "the later update $(@($later)[0].Kb) builds on it" }
        if ($package.State -eq 'Superseded') { return 'a newer update has superseded the update, so it cannot be removed' }
        if ($package.IsPermanent) { return 'Windows marks its package as permanent' }
    }
}

# The first step of an UNINSTALL command. Returns the next one.
function Resolve-Removal([pscustomobject] $State, [pscustomobject] $Work) {
    $all = @(Get-UpdatePackage)
    $refusal = Get-RemovalRefusal $all $Work.kb
    if ($refusal) { return Stop-Work $Work FAILED $refusal NOT_REMOVABLE }
    $packages = @($all | Where-Object { $_.Kb -eq $Work.kb })
    $next = if ($packages | Where-Object { $_.State -ne 'UninstallPending' }) { Resolve-BlockedInstaller $State $Work }
    if ($next) { return $next }
    if ($packages.Count) { return 'drain' }
    # The history still lists a removed update, so the build decides where the command names one.
    $isIncluded = if ($Work.removedBuild) { Test-BuildIncludes $Work } else { Select-ConfirmedUpdate @(Get-InstalledUpdate | Where-Object { $_.Kb -eq $Work.kb }) }
    if ($isIncluded) { return Stop-Work $Work FAILED 'Windows includes the update, but has no servicing package for it' NOT_REMOVABLE }
    'verify'
}

# A package that only waits for the restart is not removed again.
function Invoke-Removal([pscustomobject] $State, [pscustomobject] $Work) {
    $packages = @(Get-UpdatePackage | Where-Object { $_.Kb -eq $Work.kb -and $_.State -ne 'UninstallPending' })
    $next = Resolve-FirstChange $Work
    if ($next) { return $next }
    try {
        if ($packages.Count) { Invoke-Installer $State { foreach ($package in $packages) { Remove-UpdatePackage $package.Name } } }
    } catch {
        if ((Get-ErrorCode $_) -ne $CannotUninstall) { throw }
        return Stop-Work $Work FAILED "Windows refuses to remove its package ($CannotUninstall), as it does after a cleanup with /ResetBase" NOT_REMOVABLE
    }
    $Work.installSeconds = Get-SecondsSince $Work.stepMs
    'restart'
}

# The removal brings back a superseded package, whose manifest may be missing.
function Confirm-Removal([pscustomobject] $Work) {
    if (@(Get-UpdatePackage -SkipMissing | Where-Object { $_.Kb -eq $Work.kb }).Count -or (Test-BuildIncludes $Work)) {
        return Stop-Work $Work FAILED 'the update is still installed after its removal'
    }
    $removal = Get-RemovalField
    $Work.reason = $removal.state
    foreach ($name in 'code', 'build') { Set-StateValue $Work $name $removal[$name] }
    Complete-Change $Work
}

# The fields of a report of a removal. From the build, patch-service learns which update is left.
function Get-RemovalField {
    $build = Get-WindowsBuild
    @{ code = 'UNINSTALLED'; build = $build; state = "uninstalled; build $build" }
}

# None if DISM cannot be asked.
function Get-ListedPackage {
    try {
        $packages = @(Get-UpdatePackage)
        $packages
    } catch {
        Write-AgentLog WARN "The servicing packages cannot be listed: $_"
    }
}

function Set-SeenPackage([pscustomobject] $State, [object[]] $Packages) {
    Set-StateValue $State packages @($Packages | Sort-Object Revision -Descending | ForEach-Object { $_.Kb })
    $active = @($Packages | Where-Object { $_.State -in $ActiveStates } | ForEach-Object { $_.Kb })
    Set-StateValue $State inactive @($State.packages | Where-Object { $_ -notin $active })
}

# The updates that were in effect at the last look and are gone, newest first. Windows deletes superseded packages by
# itself, and a package that has gone with the arrival of a new one was only replaced.
function Get-RemovedKb([pscustomobject] $State, [object[]] $Packages) {
    if (-not $Packages -or ($Packages | Where-Object { $_.Kb -notin $State.known -and $_.Kb -notin $State.packages })) { return }
    $State.packages | Where-Object { $_ -and $_ -notin $Packages.Kb -and $_ -notin $State.inactive }
}

# The update stays known, because its entry in the history must not be taken for a new installation.
function Add-RemovedUpdate([pscustomobject] $State, [string] $Kb) {
    Add-KnownUpdate $State $Kb
    Set-StateValue $State removed @(@($State.removed) + $Kb | Where-Object { $_ } | Select-Object -Last $KnownUpdatesMax)
    Set-StateValue $State commanded $null
}

# Reports the updates that were removed since the last look, and removed ones that are back. Returns whether there were
# any. Call it before new updates become known. $Found has the fields that the reports share.
function Add-RemovalReport([pscustomobject] $State, [object[]] $Packages, [hashtable] $Found, [long] $NowMs) {
    if (-not $Packages) { return $false }
    $gone = @(Get-RemovedKb $State $Packages)
    $back = @($Packages.Kb | Where-Object { $_ -in $State.removed })
    foreach ($kb in $gone) {
        Add-Report $State ($Found + @{ kb = $kb } + (Get-RemovalField)) $NowMs
        Add-RemovedUpdate $State $kb
    }
    foreach ($kb in $back) { Add-Report $State ($Found + (Get-InstallationField $kb $State.surveyedMs)) $NowMs }
    Set-StateValue $State removed @($State.removed | Where-Object { $_ -and $_ -notin $back })
    Set-SeenPackage $State $Packages
    $gone.Count + $back.Count -gt 0
}

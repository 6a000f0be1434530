# Waiting for an installation that is running, whoever started it. A restart would interrupt it.

$InstallerIsBusy = 'Windows Update is busy with another installation'

# Windows Update goes on installing after the process that started it has ended.
function Test-WindowsWorking {
    if (Test-Servicing) { return $true }
    try { (Get-InstallerState).IsBusy } catch {
        # A disabled service installs nothing. After any other error the answer is unknown.
        if ((Get-ErrorCode $_) -ne $ServiceDisabled) { throw "It is unknown whether Windows is installing updates: $(Format-Failure $_)" }
        $false
    }
}

function Wait-Windows([pscustomobject] $State, [pscustomobject] $Work) {
    if ((Test-HealthOverride) -or -not (Test-WindowsWorking)) { return $false }
    if (Test-WaitOver $Work) { Add-HealthReport $State $StillInstalling $Work }
    $true
}

# Returns the next step if Windows is installing. A deferral costs nothing before the drain. After it, the work is worth
# a wait. busyMs is when the last run found Windows busy, and waitedMs adds up the waits of all steps.
function Resolve-BusyInstaller([pscustomobject] $Work) {
    $mayBeInstalling = $Work.inInstaller -or $Work.others.tried -contains $true
    $isOverridden = (Test-HealthOverride) -and -not (Read-Document 'override').forPostScript
    $isBusy = ($Work.restart -or $mayBeInstalling) -and -not $isOverridden -and (Test-WindowsWorking)
    if ($Work.busyMs) { Set-StateValue $Work waitedMs ([long] $Work.waitedMs + (Get-NowMs) - $Work.busyMs) }
    Set-StateValue $Work busyMs $(if ($isBusy) { Get-NowMs })
    if (-not $isBusy) { return }
    if ($Work.step -in 'download', 'drain' -and -not $Work.paused) { return Stop-Work $Work DEFERRED $InstallerIsBusy INSTALLER_BUSY }
    if ($Work.waitedMs -ge $WaitMinutesMax * $MinuteMs -or (Test-WaitOver $Work)) {
        return Stop-Work $Work DEFERRED "$StillInstalling after $WaitMinutesMax minutes, so it was not restarted" INSTALLER_BUSY
    }
    if ($null -eq $Work.waitedMs) { Write-AgentLog INFO "$StillInstalling; waiting for up to $WaitMinutesMax minutes" }
    # The time that users were told has passed by then, so they are warned again.
    Set-StateValue $Work warnedMs $null
    $Work.step
}

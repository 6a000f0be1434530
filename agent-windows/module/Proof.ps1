# Test-Hotfleet.ps1 -Install: one installation by the agent's own steps, without the services and without a restart.
#
# The administrator's session copies the scripts to a protected folder, and starts a task of its own that runs them as
# SYSTEM. The proof is that folder's state document. Its stage is 'install' until the task begins, then 'verify' or, if
# Windows needs one, 'restart', and finally 'done'. Only the stage 'install' changes Windows, and only a confirmation leads to it.
#
# The functions that a proof calls see its $StateFolder, $AgentFolder and $TaskName in place of the agent's.

$ProofFolder = Join-Path $env:ProgramFiles 'Hotfleet-proof'
$ProofStateFolder = Join-Path $ProofFolder 'state'
$ProofTaskName = 'Hotfleet proof'
$ProofHoursMax = 8
# By the code with which the agent would defer a command.
$ProofTroubles = @{
    DISK_FULL = 'A disk is full.'; SOURCE_UNREACHABLE = 'The update source cannot be reached, or the download failed.'
    INSTALLER_BUSY = 'Windows Update is busy.'; PREPARATION_FAILED = 'Windows Update is disabled or not ready.'
}

function Assert-SpareServer {
    if (-not [Environment]::Is64BitProcess -or -not (Test-Elevated)) { throw 'Start the 64-bit PowerShell with "Run as administrator".' }
    if (Test-Clustered) { throw 'This is a cluster node, and the proof neither drains it nor takes a slot. Use a stand-alone server that you can spare.' }
    $settings = Read-Document 'settings'
    if ($settings -and -not $settings.reportOnly) { throw 'The agent installs updates on this machine. Use another server, or install the agent with -ReportOnly.' }
}

function New-ProofState([string] $Kb) {
    [pscustomobject] @{
        kb = $Kb; stage = 'install'; runs = 0; installedMs = 0; reason = $null; resultPath = $null
        work = New-Work ([pscustomobject] @{ action = 'INSTALL'; kb = $Kb; at = Format-Time (Get-NowMs) })
        answers = [pscustomobject] @{ kb = $Kb; agent = $AgentVersion }
    }
}

# Also waits for a run whose session was closed. The task is never ended, because it may be installing.
function Invoke-ProofRun([pscustomobject] $Proof) {
    if (-not (Test-TaskRunning)) {
        $null = Copy-Agent
        Register-Task (Join-Path $AgentFolder 'module/ProofTask.ps1') -OnDemand
        Start-Task
    }
    $beginMs = Get-NowMs
    while ($true) {
        $hasEnded = (Test-Elapsed $beginMs $MinuteMs) -and -not (Test-TaskRunning)
        $now = Read-OptionalDocument 'state'
        if ($now.runs -gt $Proof.runs) { return $now }
        if ($hasEnded) { throw "The task '$TaskName' ended without a result. See its history in Task Scheduler, and run Test-Hotfleet.ps1 without -Install." }
        if (Test-Elapsed $beginMs ($ProofHoursMax * $HourMs)) { throw "The task '$TaskName' is still running. Run the same command again to go on waiting." }
        Write-Progress -Activity "Proof with $($Proof.kb)" -Status "Step $($now.work.step), $(Get-SecondsSince $beginMs) s"
        Start-Sleep -Seconds $ResponsePollSeconds
    }
}

# The result of another proof is never overwritten.
function Get-FreeResultPath([string] $Path, [string] $OwnPath) {
    $stem = Join-Path (Split-Path $Path) ([IO.Path]::GetFileNameWithoutExtension($Path))
    $free = $Path
    for ($number = 2; $free -ne $OwnPath -and [IO.File]::Exists($free); $number++) { $free = "$stem-$number$([IO.Path]::GetExtension($Path))" }
    $free
}

# Returns nothing if $Confirm returns $false. Otherwise the Stage, the Reason of a failure, the Assumptions and the Path.
function Invoke-HotfleetProof([string] $Kb, [string] $ResultPath, [scriptblock] $Confirm) {
    Assert-SpareServer
    $AgentFolder, $StateFolder, $TaskName = $ProofFolder, $ProofStateFolder, $ProofTaskName
    $proof = Read-Document 'state'
    if ($proof.stage -eq 'install' -and -not (Test-TaskRunning)) { $proof = $null }
    if ($proof -and $proof.kb -ne $Kb) { throw "The proof with $($proof.kb) is not complete. Run -Install $($proof.kb) first, or abandon it: delete $AgentFolder and the scheduled task '$TaskName'." }
    if (-not [IO.Directory]::Exists((Split-Path $ResultPath))) { throw "The folder of $ResultPath does not exist." }
    if ([IO.Directory]::Exists($ResultPath)) { throw "-ResultPath must name a file, but $ResultPath is a folder." }
    if (-not $proof) {
        if (-not (& $Confirm)) { return }
        Initialize-StateFolder
        Protect-Folder $AgentFolder
        $proof = New-ProofState $Kb
        Save-State $proof
    }
    if ($proof.stage -ne 'done' -and ($proof.stage -ne 'restart' -or (Test-RestartedSince $proof.installedMs))) {
        try { $proof = Invoke-ProofRun $proof } finally { Write-Progress -Activity "Proof with $Kb" -Completed }
    }
    Unregister-Task
    $assumptions = @(Test-Assumption $proof.answers)
    $saved = [ordered] @{ answers = $proof.answers; assumptions = $assumptions }
    $proof.resultPath = Get-FreeResultPath $ResultPath $proof.resultPath
    Save-State $proof
    [IO.File]::WriteAllText($proof.resultPath, (ConvertTo-Json -InputObject $saved -Depth 8))
    if ($proof.stage -eq 'done') {
        try { Invoke-FileCall { Remove-Item -LiteralPath $AgentFolder -Recurse -Force } } catch { Write-Warning "Delete $AgentFolder before the next proof: $_" }
    }
    [pscustomobject] @{ Stage = $proof.stage; Reason = $proof.reason; Assumptions = $assumptions; Path = $proof.resultPath }
}

# Saved at once, in case the next call ends the process.
function Set-Answer([pscustomobject] $Proof, [string] $Name, [object] $Value) {
    Set-StateValue $Proof.answers $Name $Value
    Save-State $Proof
}

# Only the code is saved with the answers, because a reason can contain names.
function Stop-Proof([pscustomobject] $Proof, [string] $Reason, [string] $Code) {
    $Proof.reason = $Reason
    Set-StateValue $Proof.answers stopped $Code
    'done'
}

# As the command for a hotpatch would be, unless Windows does not rule out a restart. Returns the next stage.
function Install-ProofUpdate([pscustomobject] $Proof) {
    $work = $Proof.work
    $OnResult = { param([string] $What, [object] $Result) Set-Answer $Proof $What (Read-ResultAnswer $Result) }
    Set-Answer $Proof task (Read-TaskAnswer)
    Set-Answer $Proof before (Read-MachineAnswer $work.kb)
    # Windows' answers would be about two updates.
    if ($Proof.answers.before.pending.value) { return Stop-Proof $Proof 'a restart is pending; restart Windows first' RESTART_PENDING }
    $update = Find-NeededUpdate $work.kb (Search-MissingUpdate)
    if ($update) { Set-Answer $Proof prediction (Read-Answer { Get-RestartPrediction $update }) }
    $work.restart = $Proof.answers.prediction.value -ne $false
    Set-StateValue $work isProof $true
    $next = Resolve-Installation $Proof $work
    if ($next -eq 'drain' -and -not $work.clears) {
        Set-Step $Proof 'install'
        $null = Invoke-Installation $Proof $work
    }
    $installed = $Proof.answers.installation
    if (-not $installed -and $work.outcome) { return Stop-Proof $Proof $work.reason $work.code }
    if (-not $installed -and $work.clears) { return Stop-Proof $Proof 'Windows requires a restart first' RESTART_PENDING }
    if (-not $installed) { return Stop-Proof $Proof 'the update is already installed' ALREADY_INSTALLED }
    $Proof.installedMs = Get-NowMs
    Set-Answer $Proof after (Read-MachineAnswer $work.kb)
    if ($installed.RebootRequired -or $Proof.answers.after.pending.value) { 'restart' } else { 'verify' }
}

# The task ended before it had recorded the installation's end, so Windows has to show how far that got.
function Resume-ProofUpdate([pscustomobject] $Proof) {
    $work = $Proof.work
    if (-not $work.installerRuns) { return Stop-Proof $Proof 'it was interrupted before the installation; run it again' INTERRUPTED }
    Set-Answer $Proof wasInterrupted $true
    if (Test-RestartedSince $work.stepMs) {
        $Proof.installedMs = $work.stepMs
        return 'restart'
    }
    if ((Test-Servicing) -or (Get-InstallerState).IsBusy) {
        $Proof.reason = 'Windows is still installing'
        return 'verify'
    }
    if (-not (Test-RestartPending) -and -not (Test-Package $work.kb 'InstallPending')) { return 'verify' }
    $Proof.installedMs = Get-NowMs
    'restart'
}

function Confirm-ProofUpdate([pscustomobject] $Proof) {
    $work = $Proof.work
    $work.outcome, $work.step, $work.stepMs = $null, 'verify', (Get-NowMs)
    if ($Proof.stage -eq 'restart') {
        # As the agent does, for up to an hour after the start.
        $isStarting = (Test-Servicing) -or (Test-RestartPending) -or -not (Test-StartupFinished)
        if ($isStarting -and -not (Test-Elapsed (Get-BootMs) ($WaitMinutesMax * $MinuteMs))) {
            $Proof.reason = 'Windows is still starting or installing, or needs another restart'
            return 'restart'
        }
        $work.restartMs = $Proof.installedMs
        Set-Answer $Proof start (Read-StartAnswer $Proof.installedMs)
    }
    if ((Confirm-Installation $work) -eq 'verify') {
        $Proof.reason = 'the search for updates failed'
        return $Proof.stage
    }
    if ($work.outcome -eq 'FAILED') {
        $Proof.reason = if ($Proof.installedMs) { $work.reason } else { 'the installation was interrupted, and the update is not installed' }
    }
    Set-Answer $Proof verification $work.outcome
    Set-Answer $Proof last (Read-MachineAnswer $work.kb)
    'done'
}

function Invoke-HotfleetProofTask {
    $StateFolder = $ProofStateFolder
    $proof = Read-State
    $proof.reason = $null
    try {
        if ($proof.stage -eq 'install') {
            $proof.stage = 'verify'
            $proof.stage = Install-ProofUpdate $proof
            if ($proof.stage -ne 'verify') { return }
        } elseif (-not $proof.installedMs) {
            $proof.stage = Resume-ProofUpdate $proof
            if ($proof.reason -or ($proof.stage -eq 'restart' -and -not (Test-RestartedSince $proof.installedMs))) { return }
        }
        $proof.stage = Confirm-ProofUpdate $proof
    } catch {
        $proof.stage, $proof.reason = 'done', (Format-Failure $_)
        Set-StateValue $proof.answers failure (ConvertTo-FailureAnswer $_)
        $trouble = $proof.answers.failure.trouble
        if ($trouble) { $proof.reason = "$($ProofTroubles[$trouble]) $($proof.reason)" }
    } finally {
        if ($proof.reason) { $proof.reason = Hide-Secret $proof.reason }
        $proof.runs += 1
        Save-State $proof
    }
}

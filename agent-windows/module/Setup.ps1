# Installing, enrolling, uninstalling.

$InstallerOptions = 'OnboardingScript', 'PatchUrl', 'ReportOnly', 'NoObservations', 'AllowHttp', 'HealthScript', 'HealthTimeoutSeconds',
    'Proxy', 'ProxyCredential', 'NoProxy', 'RestartWarningMinutes', 'PreScript', 'PreTimeoutSeconds', 'PostScript', 'PostTimeoutSeconds', 'ScriptsForHotpatches',
    'ReconnectScript', 'ReconnectTimeoutSeconds'
$SettingOfOption = @{ ReportOnly = 'reportOnly'; NoObservations = 'noObservations'; RestartWarningMinutes = 'warningMinutes'; ScriptsForHotpatches = 'scriptsForHotpatches' }
# Windows Installer's codes. Configuration Manager retries after 1618.
$ExitRetry = 1618
$ExitFailed = 1603

# Only the options that were specified: the others keep their stored values.
function Get-HotfleetOption([hashtable] $Parameters) {
    $options = @{}
    foreach ($name in $InstallerOptions | Where-Object { $Parameters.ContainsKey($_) }) {
        $value = $Parameters[$name]
        if ($value -is [switch]) { $value = $value.IsPresent }
        if ($value -and $name -like '*Script') { $value = $ExecutionContext.SessionState.Path.GetUnresolvedProviderPathFromPSPath($value) }
        $options[$name] = $value
    }
    $options
}

# Whoever can forge an answer can restart the machine.
function Assert-Encrypted([uri] $Url) {
    if ($Url.Scheme -ne 'https' -and -not ($Url.Scheme -eq 'http' -and $Url.IsLoopback)) {
        throw "$Url is not an https address. Use https, or add -AllowHttp in a lab."
    }
}

# By content: signatures stay valid, and the mark of a download stays behind. New files come first, because a run may be
# loading the others. Returns whether a file has changed.
function Copy-Agent {
    $hasChanged = $false
    foreach ($name in Get-AgentFile | Sort-Object { [IO.File]::Exists((Join-Path $AgentFolder $_)) }) {
        $from, $to = (Join-Path $SourceFolder $name), (Join-Path $AgentFolder $name)
        if ([IO.File]::Exists($to) -and [IO.File]::ReadAllText($to).Equals([IO.File]::ReadAllText($from))) { continue }
        $null = [IO.Directory]::CreateDirectory((Split-Path $to))
        $bytes = [IO.File]::ReadAllBytes($from)
        try { [IO.File]::WriteAllBytes($to, $bytes) } catch [IO.IOException] { Start-Sleep -Seconds 2; [IO.File]::WriteAllBytes($to, $bytes) }
        $hasChanged = $true
    }
    $hasChanged
}

function Set-StoredRoute([object] $Proxy, [string] $Issuer) {
    if ($Proxy) { Write-Document 'proxy' $Proxy } else { Remove-Document 'proxy' }
    if ($Issuer) { Write-Document 'issuer' @{ pem = $Issuer } } else { Remove-Document 'issuer' }
}

function Initialize-StateFolder {
    if (-not [Environment]::Is64BitProcess) { throw 'This is a 32-bit PowerShell. Start the 64-bit one, or use Install-HotfleetAgent.cmd.' }
    $null = [IO.Directory]::CreateDirectory($StateFolder)
    Protect-Folder $StateFolder
}

function Save-Setting([hashtable] $Source, [pscustomobject] $Enrolment, [hashtable] $Options) {
    $settings = Read-Document 'settings'
    if (-not $settings) { $settings = [pscustomobject] @{ reportOnly = $false } }
    $values = @{
        version = $AgentVersion; fleet = $Enrolment.fleet; machine = $Enrolment.machine; hostName = Get-HostName; hardwareId = Get-HardwareId
        licensingUrl = $Source.LicensingUrl; patchUrl = $Source.PatchUrl
    }
    foreach ($option in $LocalScripts.Keys) {
        $seconds = Install-LocalScript $option $Options
        if ($seconds -or $Options.ContainsKey($option)) { $values[$LocalScripts[$option].Setting] = $seconds }
    }
    foreach ($name in $SettingOfOption.Keys | Where-Object { $Options.ContainsKey($_) }) { $values[$SettingOfOption[$name]] = $Options[$name] }
    foreach ($name in $values.Keys) { Set-StateValue $settings $name $values[$name] }
    Write-Document 'settings' $settings
    if ($settings.noObservations) { Remove-Document 'signals' }
}

function Install-HotfleetAgent([hashtable] $Options) {
    Assert-DotNet
    Assert-ScriptOption $Options
    $proxy = Resolve-ProxyOption $Options
    $installed = Read-Document 'settings'
    $source = Resolve-Source $Options $installed
    if (-not $Options.AllowHttp) {
        $source.LicensingUrl, $source.PatchUrl | Where-Object { $_ -notin $installed.licensingUrl, $installed.patchUrl } | ForEach-Object { Assert-Encrypted $_ }
    }
    # An upgrade of the whole fleet must not start an agent that somebody has stopped.
    if (-not $Options.OnboardingScript -and (Test-TaskDisabled)) { throw "The task '$TaskName' is disabled. Enable it, and run the installer again." }
    Initialize-StateFolder
    $lock = Wait-Lock
    try {
        Assert-PostScriptKept $Options
        Assert-ScriptStart $Options
        # A proxy or issuer that does not work must not replace one that does.
        $previous = @{ Proxy = Read-Document 'proxy'; Issuer = (Read-Document 'issuer').pem }
        Set-StoredRoute $proxy $source.Issuer
        try { $answer = Connect-Machine $source $installed } catch { Set-StoredRoute @previous; throw }
        if (-not $installed -and -not (Read-Document 'state')) { Save-State (New-State) } elseif ($installed) { Save-State (Open-State) }
        try { Initialize-KnownUpdate (Read-State) } catch { Write-AgentLog INFO "This session cannot list the installed updates, so the task will: $_" }
        $hasChanged = Copy-Agent
        Save-Setting $source $answer $Options
        Complete-Enrolment
        Remove-File $RepeatPath
        Reset-SelfTest
        'status', 'condition', 'daily-checks', 'guests-read', 'quorum' | ForEach-Object { Remove-Document $_ }
        Register-Task (Join-Path $AgentFolder 'Invoke-HotfleetAgent.ps1')
    } finally {
        $lock.Dispose()
    }
    Write-AgentLog INFO "Enrolled as $($answer.machine) of $($answer.fleet), with agent $AgentVersion in mode $(Get-AgentMode)"
    # Through the task, because SYSTEM may not have this session's network access.
    try { $problem = (Invoke-InTask 'heartbeat').problem } catch { $problem = "$_" }
    if ($problem) { throw "The agent is installed and will keep retrying, but its first heartbeat failed: $problem" }
    [pscustomobject] @{
        Fleet = $answer.fleet; Machine = $answer.machine; Status = $answer.eligibility.status; Version = $AgentVersion; Mode = Get-AgentMode
        Result = $(if (-not $installed) { 'Installed' } elseif ($hasChanged) { 'Upgraded' } else { 'Current' })
        Note = 'Status says only whether the machine can be hotpatched. A BLOCKED one gets cumulative updates.'
    }
}

# Returns the exit code. A forgotten startup script must not downgrade the agent at each restart.
function Install-HotfleetUnattended([hashtable] $Options) {
    try {
        Initialize-StateFolder
        $version = (Read-Document 'settings').version
        if ($version -and [version] $version -gt [version] $AgentVersion) {
            Write-AgentLog INFO "The package of $AgentVersion was not installed over $version"
        } else {
            $null = Install-HotfleetAgent $Options
        }
        0
    } catch {
        Write-Warning "The installation failed: $_"
        Write-AgentLog ERROR "The installation failed: $_"
        if ($_.Exception -is [TimeoutException]) { $ExitRetry } else { $ExitFailed }
    }
}

function Assert-Idle {
    $state = Read-Document 'state'
    $busy =
        if ($state.work) { "is carrying out $(Format-Work $state.work)" }
        elseif (Read-Document 'paused') { 'has not resumed its node yet' }
        elseif (Read-Document 'post-script') { 'has not run its post-script successfully yet' }
        elseif ($state.keepsSlot) { 'holds a slot until the health checks pass' }
        elseif ($state.cau) { 'holds a slot for Cluster-Aware Updating' }
        elseif (@($state.outbox | Where-Object { $_ -and -not $_.dueMs }).Count) { 'has unsent reports' }
    if ($busy) { throw "The agent $busy. Wait, or use -Force, which leaves a paused node paused and a slot taken, and skips the post-script." }
}

function Uninstall-HotfleetAgent([bool] $Force) {
    $lock = if (Test-Path -LiteralPath $StateFolder) { Wait-Lock }
    try {
        if (-not $Force) { Assert-Idle }
        # Windows cannot delete a folder with an open file.
        if ($lock) { (Wait-Lock 'status-lock').Dispose() }
        Unregister-Task
        if ($lock) { Remove-File $RepeatPath }
        # A run that has started already finds nothing to work with.
        if ($lock) { 'settings', 'state' | ForEach-Object { Remove-Document $_ } }
    } finally {
        if ($lock) { $lock.Dispose() }
    }
    if (Test-Path -LiteralPath $AgentFolder) { Remove-Item -LiteralPath $AgentFolder -Recurse -Force }
}

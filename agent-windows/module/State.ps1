# What outlives a run. It lies below Program Files, where no ordinary user can create the folder before we do.

$AgentFolder = Join-Path $env:ProgramFiles 'Hotfleet'
$StateFolder = Join-Path $AgentFolder 'state'
$LogBytesMax = 1MB
$LockWaitSecondsMax = 120
$MinuteMs = 60000L
$HourMs = 60 * $MinuteMs

# Times are stored as numbers, since PowerShell 5.1 and 7 read dates in JSON differently.
function Get-NowMs {
    ([DateTimeOffset] (Get-Date)).ToUnixTimeMilliseconds()
}

function Get-SecondsSince([long] $TimeMs) {
    [int] ([Math]::Max(0L, (Get-NowMs) - $TimeMs) / 1000)
}

function Format-Time([long] $TimeMs) {
    [DateTimeOffset]::FromUnixTimeMilliseconds($TimeMs).UtcDateTime.ToString('s') + 'Z'
}

function Write-AgentLog([string] $Level, [string] $Text) {
    $line = '{0} {1,-5} {2}' -f (Format-Time (Get-NowMs)), $Level, ($Text -replace '\p{Cc}+', ' ')
    $log = [IO.FileInfo] (Join-Path $StateFolder 'agent.log')
    try {
        if ($log.Exists -and $log.Length -gt $LogBytesMax) {
            Move-Item -LiteralPath $log.FullName -Destination "$($log.FullName).1" -Force
        }
        [IO.File]::AppendAllText($log.FullName, $line + [Environment]::NewLine)
    } catch {
        Write-Warning "Writing to agent.log failed. The message was: $line"
    }
}

# For work whose failure must not stop patching.
function Invoke-Optional([string] $Activity, [scriptblock] $Action) {
    try { & $Action } catch { Write-AgentLog WARN "$Activity failed: $_" }
}

function Get-Setting {
    $settings = Read-Document 'settings'
    if (-not $settings) { throw 'This machine is not enrolled. Run Install-HotfleetAgent.ps1.' }
    $settings
}

function New-State {
    $state = [pscustomobject] @{
        seq        = 0       # of the last report that was given a number
        outbox     = @()     # reports that are not acknowledged yet
        work       = $null   # the command under way
        reconnect  = $null   # the command RECONNECT under way
        cau        = $null   # the update by Cluster-Aware Updating under way
        commanded  = $null   # the last update that a command installed, and when
        vbs        = $null   # as last reported
        stated     = $null   # the capabilities that were last reported
        fixed      = $false  # whether a FIX command was carried out
        restore    = $null   # the restore of patch-service after which the state was last reported
        refused    = $null   # when the state was refused, and after which restore
        unhealthy  = $null   # the failed health check that was last reported, and when
        keepsSlot  = $false  # whether a command has ended whose slot waits for the health checks
        brokenChecks = $null # the results of the policy's checks, if the last command broke one
        clearedFor = $null   # the KB for which the agent has cleared a pending restart
        mustProbe  = $true   # whether the machine may have returned to a snapshot
        mustState  = $true   # whether patch-service has yet to learn what the machine has
        ranMs      = Get-NowMs # when the last run began
        boot       = $null   # the last start of Windows, its cause, and how far the event log has been read
        build      = Get-WindowsBuild # at the last look
        packages   = @()     # at the last look
        inactive   = @()     # those of them that were not in effect
        removed    = @()     # updates whose removal was reported
        known      = @()     # updates that need no report
        unlisted   = $true   # whether the updates from before the agent have yet to be added to those
        surveyedMs = Get-NowMs
        failuresMs = Get-NowMs # until when failures of other installers are reported
    }
    Set-SeenPackage $state @(Get-ListedPackage)
    $state
}

# The installer calls this, but a remote session may be denied the update history. The task's first run does it then.
function Initialize-KnownUpdate([pscustomobject] $State) {
    if (-not $State.unlisted) { return }
    $State.known = @(Get-EffectiveUpdate @(Get-ListedPackage) | ForEach-Object { $_.Kb })
    $State.unlisted = $false
    Save-State $State
}

# Also for a property that the state of an earlier agent lacks. A command's empty output equals $null, but PowerShell 5.1
# writes it to JSON as {}.
function Set-StateValue([pscustomobject] $State, [string] $Name, [object] $Value) {
    if ($null -eq $Value) { $Value = $null }
    $State | Add-Member -Force -NotePropertyName $Name -NotePropertyValue $Value
}

function Read-State {
    $state = Read-Document 'state'
    if (-not $state) { throw "The agent's state is missing or damaged. The task's next run creates it again." }
    $state
}

# Starts afresh if the state and its copy are both lost. patch-service still has the command, and Windows the updates.
function Open-State {
    $state = Read-Document 'state'
    if ($state) { return $state }
    # The uninstaller removes the settings first.
    $null = Get-Setting
    Write-AgentLog WARN 'The state was missing or damaged, and is created again'
    $state = New-State
    $state.keepsSlot = (Read-Document 'roles') -or (Read-Document 'post-script')
    $state
}

function Save-State($State) {
    Write-Document 'state' $State
}

# The lock to dispose of, or $null if another run has it. It ends with its process, however that ends.
function Open-Lock([string] $Name = 'lock') {
    try {
        [IO.File]::Open((Join-Path $StateFolder $Name), 'OpenOrCreate', 'ReadWrite', 'None')
    } catch [IO.IOException] {
        $null
    }
}

function Wait-Lock([string] $Name = 'lock') {
    foreach ($second in 1..$LockWaitSecondsMax) {
        $lock = Open-Lock $Name
        if ($lock) { return $lock }
        Start-Sleep -Seconds 1
    }
    throw [TimeoutException] "The agent has been busy for $LockWaitSecondsMax seconds. See agent.log in $StateFolder."
}

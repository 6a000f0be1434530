# The deadlines of operations. A call to Windows cannot be interrupted, so each run writes down what it is doing and
# until when, and a later run ends its process once that time has passed. The work then continues from the saved step.
#
# A process that has called an installer is never ended. It keeps the lock, its node stays drained, and the later runs
# report it and renew its slot.

$OperationMinutesMax = @{
    'heartbeat' = 10; 'run' = 30; 'package list' = 30; 'search' = 60; 'download' = 180; 'drain' = 180; 'resumption' = 60
    'installation' = 240; 'removal' = 240; 'script' = 70
}
$InstallerOperations = 'installation', 'removal'

# Windows reuses process IDs. $null if there is no such process.
function Get-ProcessMark([int] $Id) {
    $process = Get-Process -Id $Id -ErrorAction SilentlyContinue
    if ($process.StartTime) { "$($process.Id)-$($process.StartTime.ToFileTimeUtc())" } else { $null }
}

function Set-Operation([string] $Name) {
    $CurrentRun.operation = $Name
    $CurrentRun.sinceMs = Get-NowMs
    try { Write-Document "run-$($CurrentRun.process)" $CurrentRun } catch {
        # Without the record, a later run could end the installer.
        if ($Name -in $InstallerOperations) { throw [OperationCanceledException] "The $Name was not started: $(Format-Failure $_)" }
    }
}

# The functions that $Task calls see this $CurrentRun.
function Invoke-WithDeadline([scriptblock] $Task) {
    $CurrentRun = @{ process = Get-ProcessMark $PID; hasLock = $false; hasFailed = $false }
    try {
        Set-Operation 'heartbeat'
        & $Task
    } finally {
        Invoke-Optional 'Ending the run' { Remove-Document "run-$($CurrentRun.process)" }
    }
}

function Test-Overdue([pscustomobject] $Run) {
    (Get-NowMs) - $Run.sinceMs -gt $OperationMinutesMax[$Run.operation] * $MinuteMs
}

function Format-Overdue([pscustomobject] $Run) {
    "the $($Run.operation) did not finish within $($OperationMinutesMax[$Run.operation]) minutes"
}

# Ends the runs that are overdue, and returns the other one that has the lock.
function Watch-OtherRun {
    foreach ($file in [IO.Directory]::GetFiles($StateFolder, 'run-*.json')) {
        $name = [IO.Path]::GetFileNameWithoutExtension($file)
        if ($name -notmatch '^run-((\d+)-\d+)$' -or $Matches[1] -eq $CurrentRun.process) { continue }
        $mark, $id = $Matches[1], $Matches[2]
        if ((Get-ProcessMark $id) -ne $mark) { Remove-Document $name; continue }
        $other = Read-OptionalDocument $name
        if (-not $other) { continue }
        if ($other.operation -in $InstallerOperations -or -not (Test-Overdue $other)) {
            if ($other.hasLock) { $other }
            continue
        }
        $text = Format-Overdue $other
        try { Stop-Process -Id $id -Force -ErrorAction Stop } catch { $text += ", and its process cannot be ended: $_" }
        Write-AgentLog WARN "Ending process $id, because $text"
        Save-LastError $text
        if ($other.hasLock) { Write-Document 'overdue' @{ text = $text; atMs = Get-NowMs } }
    }
}

# The runner's loop: answer what has finished, fetch, start what is new, and wait.
#
# Hotfleet lists an item until it is answered, so $Runner.Jobs keeps each job, by machine, until its answer has arrived and
# its handler has ended. The clean-up of a withdrawn command therefore never overtakes the work that it has to undo.

function Write-StepLog([string] $Text) {
    "$([DateTimeOffset]::UtcNow.UtcDateTime.ToString('s'))Z $Text"
}

function Complete-StepJob([hashtable] $Runner) {
    foreach ($job in @($Runner.Jobs.Values)) {
        if (-not $job.Answer) { $job.Answer = Receive-StepJob $job $Runner.TimeoutSeconds }
        if ($job.Answer -and -not $job.IsAnswered) {
            Send-StepAnswer $Runner.Service $job.Item $job.Answer
            $job.IsAnswered = $true
            Write-StepLog "$($job.Item.machine) $($job.Item.phase) $($job.Item.id) $($job.Answer.Result): $($job.Answer.Note)".TrimEnd(': '.ToCharArray())
        }
        if ($job.IsAnswered -and $job.Run.IsCompleted) {
            $job.Shell.Dispose()
            $Runner.Jobs.Remove($job.Item.machine)
        }
    }
}

# Each phase has its own limit, so that slow clean-ups delay no update.
function Start-DueItem([hashtable] $Runner) {
    foreach ($item in Request-StepItem $Runner.Service (2 * $Runner.ThrottleLimit)) {
        $running = @($Runner.Jobs.Values | Where-Object { $_.Item.phase -eq $item.phase }).Count
        if ($Runner.Jobs[$item.machine] -or $running -ge $Runner.ThrottleLimit) { continue }
        $item | Add-Member -Force -NotePropertyName fleet -NotePropertyValue $Runner.Fleet
        $Runner.Jobs[$item.machine] = Start-StepJob $Runner.Handler $Runner.Arguments $item
    }
}

# Until a handler ends, or it is time to fetch again.
function Wait-StepJob([hashtable] $Runner) {
    $handles = [Threading.WaitHandle[]] @($Runner.Jobs.Values | Where-Object { -not $_.Answer } | ForEach-Object { $_.Run.AsyncWaitHandle })
    if ($handles.Count) { $null = [Threading.WaitHandle]::WaitAny($handles, 1000 * $Runner.PollSeconds) } else { Start-Sleep -Seconds $Runner.PollSeconds }
}

function Invoke-StepLoop([hashtable] $Runner) {
    $outage = $null
    while ($true) {
        try {
            Complete-StepJob $Runner
            Start-DueItem $Runner
        } catch [TimeoutException] {
            if ($Runner.UntilIdle) { throw }
            if (-not $outage) { Write-StepLog "The request failed and will be retried: $_" }
            $outage = $_
            Start-Sleep -Seconds $Runner.PollSeconds
            continue
        }
        if ($outage) { Write-StepLog 'Hotfleet responds again.' }
        $outage = $null
        if ($Runner.UntilIdle -and -not $Runner.Jobs.Count) { return }
        Wait-StepJob $Runner
    }
}

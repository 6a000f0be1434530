# The runner's loop. In an exchange, it sends the answers that it has collected and fetches the items that are due. It
# starts those as handlers become free, until the next exchange replaces them.
#
# Hotfleet lists an item until it is answered, so $Runner.Jobs keeps each job, by machine, until its answer has arrived and
# its handler has ended. The clean-up of a withdrawn command therefore never overtakes the work that it has to undo, and
# an answer that is lost with the runner only makes the next runner repeat the item.
#
# The benchmark's NightScripts imitates these requests.

# The longest that an answer waits for others, and that a fetched item waits for a free handler.
$CollectSeconds = 5

function Write-StepLog([string] $Text) {
    "$([DateTimeOffset]::UtcNow.UtcDateTime.ToString('s'))Z $Text"
}

function Get-RunningJob([hashtable] $Runner) {
    $Runner.Jobs.PSBase.Values | Where-Object { -not $_.Answer }
}

function Get-UnsentJob([hashtable] $Runner) {
    $Runner.Jobs.PSBase.Values | Where-Object { $_.Answer -and -not $_.IsAnswered }
}

function Receive-RunningJob([hashtable] $Runner) {
    foreach ($job in Get-RunningJob $Runner) { $job.Answer = Receive-StepJob $job $Runner.TimeoutSeconds }
}

function Remove-EndedJob([hashtable] $Runner) {
    foreach ($job in @($Runner.Jobs.PSBase.Values | Where-Object { $_.IsAnswered -and $_.Run.IsCompleted })) {
        $job.Shell.Dispose()
        $Runner.Jobs.Remove($job.Item.machine)
    }
}

# Every fetched item is owed its "afterwards", so it fetches only a few more than it has just answered.
function Invoke-StepExchange([hashtable] $Runner) {
    Receive-RunningJob $Runner
    $limit = 2 * $Runner.ThrottleLimit
    while ($batch = @(Get-UnsentJob $Runner | Select-Object -First $RequestItemsMax)) {
        Send-StepAnswer $Runner.Service $batch
        foreach ($job in $batch) {
            $job.IsAnswered = $true
            Write-StepLog "$($job.Item.machine) $($job.Item.phase) $($job.Item.id) $($job.Answer.Result): $($job.Answer.Note)".TrimEnd(': '.ToCharArray())
        }
        $limit += $batch.Count
    }
    Remove-EndedJob $Runner
    $Runner.Fetched = @(Request-StepItem $Runner.Service ([Math]::Min($limit, $RequestItemsMax)))
    $Runner.SinceExchange = [Diagnostics.Stopwatch]::StartNew()
}

# Each phase has its own limit, so that slow clean-ups delay no update. A handler that was stopped counts until it has ended.
function Start-FetchedItem([hashtable] $Runner) {
    $running = @{ before = 0; afterwards = 0 }
    foreach ($job in $Runner.Jobs.PSBase.Values) {
        if (-not $job.Answer -or -not $job.Run.IsCompleted) { $running[$job.Item.phase]++ }
    }
    foreach ($item in $Runner.Fetched) {
        if ($Runner.SinceExchange.Elapsed.TotalSeconds -ge $CollectSeconds) { return }
        if ($Runner.Jobs[$item.machine] -or $running[$item.phase] -ge $Runner.ThrottleLimit) { continue }
        $item | Add-Member -Force -NotePropertyName fleet -NotePropertyValue $Runner.Fleet
        $Runner.Jobs[$item.machine] = Start-StepJob $Runner.Handler $Runner.Arguments $item
        $running[$item.phase]++
    }
}

# Answers are sent at once if no handler is left to wait for.
function Get-SecondsToExchange([hashtable] $Runner) {
    $hasAnswers = [bool] (Get-UnsentJob $Runner)
    if ($hasAnswers -and -not (Get-RunningJob $Runner)) { return 0 }
    $hasUnstarted = [bool] ($Runner.Fetched | Where-Object { -not $Runner.Jobs[$_.machine] })
    $pause = if ($hasAnswers -or $hasUnstarted) { [Math]::Min($Runner.PollSeconds, $CollectSeconds) } else { $Runner.PollSeconds }
    $pause - $Runner.SinceExchange.Elapsed.TotalSeconds
}

# Keeps the handlers busy until the next exchange is due.
function Invoke-FetchedItem([hashtable] $Runner) {
    while ($true) {
        Receive-RunningJob $Runner
        Start-FetchedItem $Runner
        $waitMs = [int] [Math]::Ceiling(1000 * (Get-SecondsToExchange $Runner))
        if ($waitMs -le 0) { return }
        $handles = [Threading.WaitHandle[]] @(Get-RunningJob $Runner | ForEach-Object { $_.Run.AsyncWaitHandle })
        if ($handles.Count) { $null = [Threading.WaitHandle]::WaitAny($handles, $waitMs) } else { Start-Sleep -Milliseconds $waitMs }
    }
}

function Invoke-StepLoop([hashtable] $Runner) {
    $outage = $null
    while ($true) {
        try {
            Invoke-StepExchange $Runner
        } catch [TimeoutException] {
            if ($Runner.UntilIdle) { throw }
            if (-not $outage) { Write-StepLog "The request failed and will be retried: $_" }
            $outage = $_
            Start-Sleep -Seconds $Runner.PollSeconds
            continue
        }
        if ($outage) { Write-StepLog 'Hotfleet responds again.' }
        $outage = $null
        if ($Runner.UntilIdle -and -not $Runner.Jobs.PSBase.Count -and -not $Runner.Fetched.Count) { return }
        Invoke-FetchedItem $Runner
    }
}

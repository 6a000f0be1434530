# What patch-service needs to judge an update: names, counts and hourly means, and never the text of an event.
#
# The first run of an hour sends the means and events of the hour before, and the present services, ports, volumes and
# check results. A part that cannot be read is omitted, which means "not observed". An empty part would mean "none".
#
# A released part never gains or loses a kind of name, because an upgrade of the agent would then look like a symptom.
# Whatever is collected in addition gets a part or metric of its own.

$SampleEveryMs = 10 * $MinuteMs
$SampledMsMin = 25 * $MinuteMs
# Delayed services start, and the load of the start fades.
$SettleMs = 10 * $MinuteMs
$NameCharactersMax = 160
$ListSources = @(
    @{ Part = 'services'; Max = 300; Read = { Get-AutomaticService } }
    @{ Part = 'ports'; Max = 200; Read = { Get-ListeningPort | ForEach-Object { $_.Name } } }
    @{ Part = 'volumes'; Max = 64; Read = { Get-FixedVolume } }
)
$EventNamesMax = 100
$CrashNamesMax = 50
$IncidentalNamesMax = 80
# About two days
$UnsentSignalsMax = 100
$SignalsPerCallMax = 10

function Get-HourStart([long] $TimeMs) {
    $TimeMs - $TimeMs % $HourMs
}

function Format-SignalName([string] $Name) {
    ($Name -replace '[\p{Cc}\p{Cs}]+', ' ' -replace "(?<=^.{$NameCharactersMax}).+").Trim()
}

# A shortened list would look like a stopped service.
function Read-SignalList([hashtable] $Source) {
    [string[]] $names = @(& $Source.Read | ForEach-Object { Format-SignalName $_ } | Sort-Object -Unique)
    if ($names.Count -gt $Source.Max) { throw "There are more than $($Source.Max) $($Source.Part)." }
    @{ $Source.Part = $names }
}

function Measure-Name([string[]] $Names, [int] $Max) {
    $counts = @{}
    $groups = $Names | ForEach-Object { Format-SignalName $_ } | Where-Object { $_ } | Group-Object
    foreach ($group in $groups | Sort-Object Count, Name -Descending | Select-Object -First $Max) { $counts[$group.Name] = $group.Count }
    $counts
}

function Read-EventCount([long] $HourStartMs) {
    $events = @(Get-ErrorEvent $HourStartMs)
    @{ events = Measure-Name $events.Name $EventNamesMax; crashes = Measure-Name $events.Program $CrashNamesMax }
    Invoke-Optional 'Reading the warnings' {
        @{ furtherEvents = Measure-Name @($events.NameWithService; Get-WatchedWarning $HourStartMs) $EventNamesMax }
    }
    Invoke-Optional 'Classifying the crashes' { ConvertTo-IncidentalPart @(Get-IncidentalProgram $events) }
}

function ConvertTo-IncidentalPart([string[]] $Names) {
    [string[]] $valid = @($Names | ForEach-Object { Format-SignalName $_ } | Where-Object { $_ } | Select-Object -First $IncidentalNamesMax)
    if ($valid.Count) { @{ incidental = $valid } }
}

# Adds the rates since the last sample. Totals cannot be compared across a restart, a gap or a change of the adapters.
function Add-Sample([pscustomobject] $Watch) {
    $totals = @(foreach ($source in $CounterSources) { Invoke-Optional "Reading $($source.Class)" { Get-CounterTotal $source } })
    $elapsedMs = (Get-NowMs) - $Watch.sampledMs
    if ($elapsedMs -gt 0 -and $elapsedMs -le 2 * $SampleEveryMs -and -not (Test-RestartedSince $Watch.sampledMs)) {
        foreach ($now in $totals) {
            $last = $Watch.totals | Where-Object { $_.name -eq $now.name -and $_.instances -eq $now.instances -and $_.total -le $now.total -and $_.atMs -lt $now.atMs }
            if (-not $last) { continue }
            # Bytes per millisecond are kB/s, and 100 units of idle time per millisecond are one percent.
            $rate = [double] ($now.total - $last.total) / ($now.atMs - $last.atMs)
            if ($now.name -eq 'cpu') { $rate = [Math]::Max(0.0, 100 - $rate / 100) }
            $Watch.samples += [pscustomobject] @{ name = $now.name; value = $rate; ms = $elapsedMs }
        }
        foreach ($level in $LevelSources.Keys) {
            $Watch.samples += @(Invoke-Optional "Reading $level" { [pscustomobject] @{ name = $level; value = Get-Level $level; ms = $elapsedMs } })
        }
    }
    $Watch.totals = $totals
    $Watch.sampledMs = Get-NowMs
}

function Get-HourlyMean([object[]] $Samples) {
    $means = @{}
    foreach ($group in $Samples | Group-Object name) {
        $sum = $ms = 0.0
        foreach ($sample in $group.Group) { $sum += [double] $sample.value * $sample.ms; $ms += $sample.ms }
        if ($ms -ge $SampledMsMin) { $means[$group.Name] = [Math]::Round($sum / $ms, 2) }
    }
    if ($means.Count) { @{ metrics = $means } }
}

# Stored as text, because PowerShell cannot read every name back as a property.
function Add-Signal([long] $TimeMs, [hashtable[]] $Parts) {
    if (-not $Parts) { return }
    $signal = @{ machine = (Get-Setting).machine; hour = Format-Time (Get-HourStart $TimeMs) }
    foreach ($part in $Parts) { foreach ($key in $part.Keys) { $signal[$key] = $part[$key] } }
    Save-UnsentSignal (@(Get-UnsentSignal) + (ConvertTo-Json -InputObject $signal -Depth 3 -Compress) | Select-Object -Last $UnsentSignalsMax)
}

function Get-UnsentSignal {
    (Read-OptionalDocument 'signals').unsent | Where-Object { $_ }
}

function Save-UnsentSignal([string[]] $Signals) {
    if ($Signals) { Write-Document 'signals' @{ unsent = $Signals } } else { Remove-Document 'signals' }
}

function Send-Signal {
    $unsent = @(Get-UnsentSignal)
    while ($unsent.Count) {
        $batch = "[$(($unsent | Select-Object -First $SignalsPerCallMax) -join ',')]"
        $answer = Invoke-PatchService POST 'signals' $batch
        if ($answer.Status -in 400, 413, 422) { Write-AgentLog WARN "Observations were rejected and are dropped: $($answer.Detail)" } else { Assert-Accepted $answer }
        $unsent = @($unsent | Select-Object -Skip $SignalsPerCallMax)
        Save-UnsentSignal $unsent
    }
}

function Test-Settled([pscustomobject] $State) {
    -not $State.cau -and -not $State.work -and -not (Test-RestartedSince ((Get-NowMs) - $SettleMs))
}

function Read-PresentSignal([bool] $Observes) {
    if ($Observes) {
        foreach ($source in $ListSources) { Invoke-Optional "Reading the $($source.Part)" { Read-SignalList $source } }
        Invoke-Optional 'Classifying the ports' { ConvertTo-IncidentalPart @(Get-IncidentalPort) }
    }
    Invoke-Optional "Running the policy's checks" { ConvertTo-CheckSignal @(Invoke-PolicyCheck @(Get-PolicyCheck)) }
}

# Does nothing in nine of ten runs. A drained or starting machine is not sampled, but its events are counted, so that a
# restart loop shows.
function Watch-Machine([pscustomobject] $State) {
    $nowMs = Get-NowMs
    $watch = Read-OptionalDocument 'observation'
    if (-not $watch) { $watch = [pscustomobject] @{ lookedMs = $nowMs; sampledMs = 0; totals = @(); samples = @(); listed = $null } }
    elseif ($nowMs - $nowMs % $SampleEveryMs -eq $watch.lookedMs - $watch.lookedMs % $SampleEveryMs) { return }
    $observes = -not (Get-Setting).noObservations
    $isSettled = Test-Settled $State
    if ($observes -and $isSettled) { Add-Sample $watch } else { $watch.sampledMs = 0 }

    $lastHourMs = Get-HourStart $watch.lookedMs
    if ($lastHourMs -ne (Get-HourStart $nowMs)) {
        if ($observes) { Add-Signal $lastHourMs @(Get-HourlyMean $watch.samples; Invoke-Optional 'Reading the event logs' { Read-EventCount $lastHourMs }) }
        $watch.samples = @()
    }
    $occasion = "$(Get-HourStart $nowMs) $(Get-WindowsBuild)"
    if ($isSettled -and $watch.listed -ne $occasion) {
        Add-Signal $nowMs @(Read-PresentSignal $observes)
        $watch.listed = $occasion
    }
    $watch.lookedMs = $nowMs
    Write-Document 'observation' $watch
    Send-Signal
}

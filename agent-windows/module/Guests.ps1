# Reports the virtual machines of a Hyper-V host, so that patch-service knows what the host's restart takes down.
#
# The document 'guests' has the last list that was sent, and 'guests-read' the time of the last regular look.

$GuestsMax = 2048
# For this time after a start of the host, each run looks whether its guests are back.
$GuestStartupMs = 30 * $MinuteMs
# How long the last list stands in for one that cannot be read.
$GuestListValidMs = $DayMs

# Returns the request's body; nothing unless this is a host, or was one when it last listed a VM.
function Read-GuestReport {
    $isHost = Test-HyperVHost
    $sent = (Read-OptionalDocument 'guests').sent
    $lastVms = @(if ($sent) { (ConvertFrom-Json $sent).vms })
    if (-not $isHost -and -not $lastVms.Count) { return }
    $rows = @(if ($isHost) { Get-VmRow $lastVms })
    if ($rows.Count -gt $GuestsMax) { throw "The host has more than $GuestsMax virtual machines." }
    $vms = foreach ($row in $rows) {
        $vm = [ordered] @{ name = Limit-Reason $row.Name; running = Test-VmRunning $row.State; clustered = $row.IsClustered }
        if ($row.GuestName) { $vm.computerName = $row.GuestName }
        if ($row.BIOSGUID) { $vm.hardwareId = $row.BIOSGUID }
        # A clustered role has the action Nothing too, but its cluster starts it.
        if ($row.AutomaticStartAction -and -not $row.IsClustered) { $vm.autoStart = $row.AutomaticStartAction -ne 'Nothing' }
        $vm
    }
    ConvertTo-Json -InputObject @{ vms = @($vms) } -Depth 3 -Compress
}

function Send-GuestReport([string] $Json) {
    $answer = Invoke-PatchService PUT 'machines/{machine}/agent/guests' $Json
    Assert-Accepted $answer
    Invoke-Optional 'Recording the virtual machines' { Write-Document 'guests' @{ sent = $Json; atMs = Get-NowMs } }
}

# Before each request for a slot that can lead to a restart. Returns a problem if the slot would be judged without the guests.
function Send-CurrentGuest {
    try { $json = Read-GuestReport } catch {
        $problem = "the virtual machines cannot be listed: $(Format-Failure $_)"
        if ((Test-Elapsed (Read-OptionalDocument 'guests').atMs $GuestListValidMs) -and -not (Test-HealthOverride)) { return $problem }
        return Write-AgentLog WARN "The slot is requested although $problem"
    }
    if ($json) { Send-GuestReport $json }
}

# Hourly even if nothing has changed, because patch-service ignores a VM's absence around the host's restart.
function Sync-Guest([string] $Restore) {
    $last = Read-OptionalDocument 'guests-read'
    $isDue = (Test-Elapsed $last.atMs $last.pauseMs) -or $last.restore -cne "after $Restore"
    if (-not $isDue -and (Test-Elapsed (Get-BootMs) $GuestStartupMs)) { return }
    $attempt = @{ atMs = Get-NowMs; restore = "after $Restore" }
    if ($isDue) { Write-Document 'guests-read' ($attempt + @{ pauseMs = $RetryMs }) }
    $json = Read-GuestReport
    if ($json -and ($isDue -or $json -cne (Read-OptionalDocument 'guests').sent)) { Send-GuestReport $json }
    if ($isDue) { Write-Document 'guests-read' ($attempt + @{ pauseMs = $HourMs }) }
}

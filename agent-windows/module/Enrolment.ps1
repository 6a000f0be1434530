# Which machine the key belongs to. A clone has its original's key, but another name or hardware ID.

$ResetAdvice = "If this server replaces the enrolled one, run 'hotfleet machine reset' first."

# Why this is not the machine that was enrolled; nothing if it is.
function Get-IdentityProblem([pscustomobject] $Settings) {
    if (-not $Settings.hostName) { return }
    $name, $hardwareId = (Get-HostName), (Get-HardwareId)
    if ($name -eq $Settings.hostName -and $hardwareId -eq $Settings.hardwareId) { return }
    "This is $name with the hardware ID $hardwareId, but the agent was enrolled on $($Settings.hostName) with $($Settings.hardwareId)."
}

# A TimeoutException means that the installation may succeed later.
function Assert-SetupAnswer([hashtable] $Answer) {
    if ($Answer.Status -in $TransientStatuses) { throw [TimeoutException] $Answer.Detail }
    Assert-Accepted $Answer
}

# The response is 401 if the key is unknown, and 409 if it is another machine's. Earlier agents stored no identity.
function Request-KeyCheck([string] $Url, [pscustomobject] $Installed) {
    if ($Installed.hostName -and -not (Get-IdentityProblem $Installed)) { return Invoke-Service POST "$Url/api/v1/node-tokens" }
    $report = ConvertFrom-Json (Read-MachineReport)
    $report.facts = @{ product = $report.facts.product }
    Invoke-Service PUT "$Url/api/v1/node-facts" (ConvertTo-Json -InputObject $report -Depth 3 -Compress)
}

# Returns the fleet and the machine's name in it. An enrolled machine needs a token only if its key is no longer valid.
# It then gets a new key, because a clone or a backup may have the old one. Complete-Enrolment puts that into use.
function Connect-Machine([hashtable] $Source, [pscustomobject] $Installed) {
    $keyName = if (Read-Document 'key') { 'key' } else { 'next-key' }
    $check = $null
    if ($Installed -and $keyName -eq 'key') {
        $check = Request-KeyCheck $Source.LicensingUrl $Installed
        if ($check.Status -in 401, 409 -and $Source.Token) { $keyName = 'next-key' } else { Assert-SetupAnswer $check }
        if ($keyName -eq 'key' -and -not $Source.Report) { return $Installed }
    }
    # The key is on disk before it is shown: the service accepts no second one, even if its answer is lost.
    if (-not (Read-Document $keyName)) { Write-Document $keyName (New-Key) }
    $report = if ($Source.Report) { $Source.Report } else { Read-MachineReport }
    $answer = Invoke-Service POST "$($Source.LicensingUrl)/api/v1/connect" $report @{ Scheme = 'Bearer'; Token = $Source.Token; Key = $keyName }
    if ($answer.Status -eq 401) { throw "The enrolment was refused. Create a new package with 'hotfleet agent package'. $($answer.Detail)" }
    # A second reset would invalidate the package that was created after the first.
    if ($answer.Status -eq 409 -and $answer.Body.detail -notmatch '\breset\b') { throw "$($answer.Detail) $ResetAdvice" }
    Assert-SetupAnswer $answer
    $enrolment = Get-Body $answer
    # The original's command and reports are not the clone's.
    if ($Installed -and $Installed.machine -ne $enrolment.machine) { 'state', 'paused', 'roles', 'pre-script', 'forced-removal', 'post-script', 'signals', 'offers', 'guests' | ForEach-Object { Remove-Document $_ } }
    if ($keyName -ne 'key') { 'key', 'token', 'error' | ForEach-Object { Remove-Document $_ } }
    Save-SentFact (ConvertFrom-Json $report)
    $enrolment
}

# After the settings, so that no run has the key of one machine and the name of another.
function Complete-Enrolment {
    if (-not (Read-Document 'key')) { Write-Document 'key' (Read-Document 'next-key') }
    Remove-Document 'next-key'
}

# A clone sends no heartbeat, which would make its original look alive.
function Assert-Original([pscustomobject] $Settings) {
    try { $problem = Get-IdentityProblem $Settings } catch {
        Save-Failure $_
        Sync-Condition
        throw
    }
    if (-not $problem) { return }
    $null = Invoke-Optional 'Reporting the clone' { Send-Condition @{ cloned = $problem } }
    $message = "$problem It takes no commands until it is installed again from a new package. $ResetAdvice"
    Write-AgentLog ERROR $message
    throw $message
}

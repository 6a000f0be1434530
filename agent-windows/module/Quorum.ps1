# Reports the witness and the quorum settings of a node's cluster. patch-service does not restart a node while the place
# of a witness that the restart needs is unknown.
#
# The document 'quorum' has the time of the last look.

$WitnessKinds = @{ 'File Share Witness' = 'file-share'; 'Cloud Witness' = 'cloud' }

# Returns the request's body.
function Read-QuorumReport {
    $row = Get-QuorumRow
    $witness = 'none'
    if ($row.QuorumResource) { $witness = $WitnessKinds[$row.QuorumResource.ResourceType] }
    # Any other resource type is that of a disk, which its vendor may have named.
    if (-not $witness) { $witness = 'disk' }
    $report = [ordered] @{ witness = $witness; storageSpacesDirect = [bool] $row.S2DEnabled; dynamicQuorum = $row.DynamicQuorum -ne 0 }
    if ($row.SharePath -match '^\\\\([A-Za-z0-9][A-Za-z0-9._-]*)\\') { $report.witnessHost = $Matches[1] }
    ConvertTo-Json -InputObject $report -Compress
}

# Hourly, because an administrator can move the witness at any time.
function Sync-Quorum([string] $Restore) {
    $last = Read-OptionalDocument 'quorum'
    if (-not (Test-Elapsed $last.atMs $last.pauseMs) -and $last.restore -ceq "after $Restore") { return }
    if (-not (Test-Clustered)) { return }
    $attempt = @{ atMs = Get-NowMs; restore = "after $Restore" }
    Write-Document 'quorum' ($attempt + @{ pauseMs = $RetryMs })
    Assert-Accepted (Invoke-PatchService PUT 'machines/{machine}/agent/quorum' (Read-QuorumReport))
    Write-Document 'quorum' ($attempt + @{ pauseMs = $HourMs })
}

# Chooses and judges the update that the tests on a real Windows install.

$MaliciousSoftwareRemovalTool = 'KB890830'

# The smallest offer. Definitions come last, because they can return after their installation.
function Find-SmallUpdate([string] $Agent, [switch] $WithoutRestart) {
    & (Import-Module "$Agent/module/Hotfleet.psm1" -PassThru -Force) {
        Get-OfferedUpdate | Sort-Object { (Get-UpdateClassification $_) -eq 'DEFINITION' }, { $_.MaxDownloadSize } | ForEach-Object { ConvertTo-Offer $_ }
    } | Where-Object { $_.kb -and $_.classification -ne 'FEATURE' } |
        Where-Object { -not $WithoutRestart -or -not $_.mayRestart -or $_.kb -eq $MaliciousSoftwareRemovalTool } | Select-Object -First 1
}

# A definition keeps its KB, so a newer one, or the same one again, may be offered while the agent verifies the first.
function Test-ReturnedDefinition([object] $Offer, [bool] $IsUnverified) {
    $IsUnverified -and $Offer.classification -eq 'DEFINITION'
}

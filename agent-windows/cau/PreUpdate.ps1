#Requires -Version 5.1

<#
.SYNOPSIS
    PreUpdateScript of Cluster-Aware Updating: runs the health checks and requests this node's slot.
.DESCRIPTION
    If the node must not be updated now, the script throws a terminating error. The agent must be installed on the
    node, and its scheduled task does the work. The script contains no settings or secrets and can be stored anywhere.
    Cluster-Aware Updating passes no arguments, so change the defaults in a copy.
.PARAMETER WaitSeconds
    How long the script retries, not counting a storage repair. It must be longer than the policy's clusterSoak.
.PARAMETER RepairHours
    How long the script waits for a running storage repair.
#>
[CmdletBinding()]
param([ValidateRange(0, 86400)] [int] $WaitSeconds = 2400, [ValidateRange(0, 168)] [int] $RepairHours = 8)

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $env:ProgramFiles 'Hotfleet/module/Hotfleet.psm1') -Force
Enter-HotfleetCauUpdate $WaitSeconds $RepairHours

#Requires -Version 5.1
<#
.SYNOPSIS
    PreUpdateScript of Cluster-Aware Updating: asks Hotfleet whether this node may go down now.
.DESCRIPTION
    Anything but a yes is a terminating error, and the node is not updated. Needs the agent on the node.
    The script may lie anywhere, and has no setting or secret of its own.
.PARAMETER WaitSeconds
    For how long it keeps asking. Cluster-Aware Updating passes no arguments.
#>
[CmdletBinding()]
param([ValidateRange(0, 86400)] [int] $WaitSeconds = 300)

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $env:ProgramFiles 'Hotfleet/module/Hotfleet.psm1') -Force
Enter-HotfleetCauUpdate $WaitSeconds

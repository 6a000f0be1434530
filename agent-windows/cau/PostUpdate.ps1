#Requires -Version 5.1
<#
.SYNOPSIS
    PostUpdateScript of Cluster-Aware Updating: tells Hotfleet what was installed, and gives the slot back.
.DESCRIPTION
    Fails if Hotfleet cannot be reached; the agent's scheduled task then does both as soon as it can.
#>
[CmdletBinding()]
param()

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $env:ProgramFiles 'Hotfleet/module/Hotfleet.psm1') -Force
Exit-HotfleetCauUpdate

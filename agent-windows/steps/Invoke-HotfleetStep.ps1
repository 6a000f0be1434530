#Requires -Version 5.1

<#
.SYNOPSIS
    Serves one step of a fleet's policy: fetches its items, runs a handler for each, and sends the answers.
.DESCRIPTION
    Run it on a management server, not on the patched machines, and only once for each step. It keeps no state, so it can
    be ended at any moment: Hotfleet offers an item again until it is answered. It writes one line for each answer.

    It retries while Hotfleet does not respond. If Hotfleet refuses the token, the fleet or the step, it ends with an error.
.PARAMETER Url
    The address of patch-service, such as https://hotfleet.contoso.example/patch.
.PARAMETER Token
    From 'hotfleet token --role step'.
.PARAMETER Handler
    A .ps1 file with the parameter -Item. Its last value must be a hashtable such as @{ Result = 'done'; Note = 'text' },
    whose Result is done, failed or not-yet. Any other value, an error or a timeout counts as failed.
    It can get the same item more than once.
.PARAMETER Arguments
    Further parameters of the handler.
.PARAMETER Issuer
    A PEM file with the issuer of Hotfleet's certificate, if Windows does not trust it.
.PARAMETER ThrottleLimit
    How many items of each phase are handled at the same time. One machine's items are always handled one after another.
.PARAMETER TimeoutSeconds
    The time after which a handler is stopped and counts as failed.
.PARAMETER PollSeconds
    The pause between two requests for items. While handlers are running, answers are collected for five seconds at most.
.PARAMETER UntilIdle
    Ends as soon as no item is due, and fails if Hotfleet does not respond.
.EXAMPLE
    .\Invoke-HotfleetStep.ps1 -Url https://hotfleet.contoso.example/patch -Fleet contoso -Step backup -Token (Read-Host -AsSecureString) -Handler .\Wait-Backup.ps1
#>
[CmdletBinding(PositionalBinding = $false)]
param(
    [Parameter(Mandatory)] [uri] $Url,
    [Parameter(Mandatory)] [ValidatePattern('^[\w.-]+$')] [string] $Fleet,
    [Parameter(Mandatory)] [ValidatePattern('^[a-z][a-z0-9-]*$')] [string] $Step,
    [Parameter(Mandatory)] [securestring] $Token,
    [Parameter(Mandatory)] [string] $Handler,
    [hashtable] $Arguments = @{},
    [string] $Issuer,
    [ValidateRange(1, 32)] [int] $ThrottleLimit = 8,
    [ValidateRange(1, 86400)] [int] $TimeoutSeconds = 900,
    [ValidateRange(1, 60)] [int] $PollSeconds = 5,
    [switch] $UntilIdle
)

$ErrorActionPreference = 'Stop'
foreach ($part in 'Http', 'StepClient', 'StepJob', 'StepLoop') { . (Join-Path $PSScriptRoot "lib/$part.ps1") }

$runner = @{
    Handler = Resolve-Handler $Handler $Arguments; Arguments = $Arguments; Fleet = $Fleet; Jobs = @{}
    ThrottleLimit = $ThrottleLimit; TimeoutSeconds = $TimeoutSeconds; PollSeconds = $PollSeconds; UntilIdle = $UntilIdle.IsPresent
    Service = Connect-Step $Url $Fleet $Step @{ Token = $Token; Issuer = $Issuer }
}
try { Invoke-StepLoop $runner } finally {
    foreach ($job in $runner.Jobs.PSBase.Values) { Stop-StepJob $job }
    $runner.Service.Http.Dispose()
}

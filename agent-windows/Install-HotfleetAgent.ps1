#Requires -Version 5.1
#Requires -RunAsAdministrator

<#
.SYNOPSIS
    Enrols this machine in a Hotfleet fleet, and installs the agent as a scheduled task.
.DESCRIPTION
    In a package from 'hotfleet agent package', it needs no parameters. Run it again to upgrade the agent or to change an
    option. That needs no token, and keeps the key, the state and every option that you do not specify.

    The agent is installed in %ProgramFiles%\Hotfleet. Only SYSTEM and Administrators can access its subfolder "state",
    which holds the key, the proxy password, your scripts and agent.log (renamed to agent.log.1 at 1 MiB).
    The scripts contain no settings and are copied unchanged, so you can sign them. They need full language mode.
.PARAMETER OnboardingScript
    Instead of a package: the fleet's onboarding script, with a token and the address of licensing-service. It is not copied.
.PARAMETER PatchUrl
    The address of patch-service, for an onboarding script of services that do not share one address.
.PARAMETER ReportOnly
    The agent reports updates but carries out no commands. Use it where another tool, such as Cluster-Aware Updating,
    installs the updates. -ReportOnly:$false ends this mode.
.PARAMETER NoObservations
    The agent does not observe services, ports, volumes, events or load. -NoObservations:$false turns that on again.
.PARAMETER RestartWarningMinutes
    How long signed-in users are warned before a restart. The default is 5, and 0 turns the warning off.
.PARAMETER Unattended
    Writes a failure to agent.log, and exits with 0, 1618 (retry later) or 1603 (failed). A newer agent is left unchanged.
.PARAMETER AllowHttp
    Accepts addresses without TLS. Use it only in a lab.
.PARAMETER HealthScript
    Your own health check, a .ps1 file. The agent runs a protected copy as SYSTEM before each update and before it
    releases the slot; $env:HOTFLEET_PHASE is BeforeDrain or BeforeRelease. The check fails if the script exits with a
    code other than 0, writes a PowerShell error, returns $false or times out, or if its last program exits with a code
    other than 0 and writes to standard error. The beginning of a failed script's output is reported to patch-service.
    A script that PowerShell cannot start is refused. An empty string removes the script.
.PARAMETER HealthTimeoutSeconds
    The time after which the health script is ended and counts as failed. The default is 120.
.PARAMETER PreScript
    A .ps1 file that prepares the machine for work with a restart, for example by stopping an application. It is installed
    and judged like the health script, and its failure defers the work. It runs at most twice in six hours without
    an installation, removal or restart, and gets $env:HOTFLEET_ACTION, HOTFLEET_KB and HOTFLEET_RESTART.
.PARAMETER PreTimeoutSeconds
    The time after which the pre-script is ended and counts as failed. The default is 600.
.PARAMETER PostScript
    A .ps1 file that runs at least once after that work, however it ends. It also gets $env:HOTFLEET_OUTCOME: SUCCEEDED,
    FAILED, DEFERRED or UNKNOWN. The machine keeps its slot until the script succeeds.
.PARAMETER PostTimeoutSeconds
    The same limit for the post-script. The default is 600.
.PARAMETER ScriptsForHotpatches
    Also runs both scripts around updates without a restart. -ScriptsForHotpatches:$false ends this.
.PARAMETER ReconnectScript
    A .ps1 file that makes this machine's application work again after a server that it needs has restarted, for example
    by restarting a service. It is installed and judged like the health script. It can run at any time of day, and again
    after a crash.
.PARAMETER ReconnectTimeoutSeconds
    The time after which the reconnect script is ended and counts as failed. The default is 300.
.PARAMETER Proxy
    The proxy for both services, as http://host:port. Without it, the installer keeps the stored proxy, or stores this
    session's HTTPS_PROXY and NO_PROXY. An empty string removes the stored proxy.
.PARAMETER ProxyCredential
    The proxy's user name and password. Without them, the task authenticates as the computer account.
.PARAMETER NoProxy
    Hosts to connect to directly. Each name includes its subdomains.
.EXAMPLE
    .\Install-HotfleetAgent.ps1 -ReportOnly
#>
[CmdletBinding(SupportsShouldProcess)]
param(
    [string] $OnboardingScript,
    [ValidatePattern('^https?://')] [string] $PatchUrl,
    [switch] $ReportOnly,
    [switch] $AllowHttp,
    [string] $HealthScript,
    [ValidateRange(1, 600)] [int] $HealthTimeoutSeconds,
    [string] $Proxy,
    [pscredential] $ProxyCredential,
    [string[]] $NoProxy,
    [ValidateRange(0, 30)] [int] $RestartWarningMinutes,
    [switch] $NoObservations,
    [switch] $Unattended,
    [string] $PreScript,
    [ValidateRange(1, 3600)] [int] $PreTimeoutSeconds,
    [string] $PostScript,
    [ValidateRange(1, 3600)] [int] $PostTimeoutSeconds,
    [switch] $ScriptsForHotpatches,
    [string] $ReconnectScript,
    [ValidateRange(1, 600)] [int] $ReconnectTimeoutSeconds
)

$ErrorActionPreference = 'Stop'
Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
$options = Get-HotfleetOption $PSBoundParameters
if ($PSCmdlet.ShouldProcess($env:COMPUTERNAME, 'Enrol, copy the agent to Program Files, and run it every minute as SYSTEM')) {
    if ($Unattended) { exit (Install-HotfleetUnattended $options) }
    Install-HotfleetAgent $options
}

#Requires -Version 5.1

<#
.SYNOPSIS
    Installs or upgrades the agent of this package on many servers.
.DESCRIPTION
    Runs Install-HotfleetAgent.ps1 on each server through PowerShell remoting, and returns one result per server:
    Installed, Upgraded, Current or Failed. A failure does not stop the others, and makes the exit code 2.

    The parameters from -ReportOnly on are those of Install-HotfleetAgent.ps1. Each server keeps the options that
    you do not specify.
.PARAMETER ComputerName
    Server names, or objects with the property DNSHostName, ComputerName or Name. Accepts pipeline input.
.PARAMETER ListPath
    A text file with one name per line. Text after # is ignored.
.PARAMETER SearchBase
    The distinguished name of an Active Directory OU. Selects the enabled Windows computers in and below it.
.PARAMETER Credential
    An administrator of the servers; also used to search Active Directory. The default is the current user.
.PARAMETER ThrottleLimit
    How many servers are installed at the same time.
.PARAMETER TimeoutSeconds
    How long one server may take, including the connection.
.PARAMETER UseSSL
    Connects to WinRM over HTTPS.
.EXAMPLE
    .\Deploy-HotfleetAgent.ps1 -SearchBase 'OU=Servers,DC=contoso,DC=example' -ReportOnly
.EXAMPLE
    .\Deploy-HotfleetAgent.ps1 web-01, web-02 -ReportOnly:$false
#>
[CmdletBinding(SupportsShouldProcess, PositionalBinding = $false)]
param(
    [Parameter(ValueFromPipeline, Position = 0)] [object[]] $ComputerName,
    [string] $ListPath,
    [string] $SearchBase,
    [pscredential] [Management.Automation.Credential()] $Credential,
    [ValidateRange(1, 256)] [int] $ThrottleLimit = 32,
    [ValidateRange(1, 3600)] [int] $TimeoutSeconds = 600,
    [switch] $UseSSL,
    [switch] $ReportOnly,
    [switch] $NoObservations,
    [switch] $AllowHttp,
    [string] $HealthScript,
    [ValidateRange(1, 600)] [int] $HealthTimeoutSeconds,
    [string] $Proxy,
    [pscredential] $ProxyCredential,
    [string[]] $NoProxy,
    [ValidateRange(0, 30)] [int] $RestartWarningMinutes,
    [string] $PreScript,
    [ValidateRange(1, 3600)] [int] $PreTimeoutSeconds,
    [string] $PostScript,
    [ValidateRange(1, 3600)] [int] $PostTimeoutSeconds,
    [switch] $ScriptsForHotpatches,
    [string] $ReconnectScript,
    [ValidateRange(1, 600)] [int] $ReconnectTimeoutSeconds
)

begin {
    $ErrorActionPreference = 'Stop'
    Import-Module (Join-Path $PSScriptRoot 'module/Hotfleet.psm1') -Force
    $computers = @()
}

process { $computers += $ComputerName }

end {
    if ($ListPath) { $computers += [IO.File]::ReadAllLines((Convert-Path -LiteralPath $ListPath)) }
    $names = @(Get-HotfleetServerName $computers $SearchBase $Credential)
    if (-not $PSCmdlet.ShouldProcess($names -join ', ', 'Install or upgrade the agent')) { return }

    $connection = @{ UseSSL = $UseSSL.IsPresent }
    if ($Credential) { $connection.Credential = $Credential }
    $results = @(Invoke-HotfleetDeployment $names (Get-HotfleetOption $PSBoundParameters) $connection $ThrottleLimit $TimeoutSeconds)
    $results
    $failed = @($results | Where-Object { $_.Status -eq 'Failed' }).Count
    if (-not $failed) { exit 0 }
    Write-Warning "The installation failed on $failed of $($names.Count) servers. Correct the causes, and run the same command again."
    exit 2
}

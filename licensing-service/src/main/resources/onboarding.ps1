#Requires -Version 5.1
#Requires -RunAsAdministrator
<#
.SYNOPSIS
    Connects Windows machines to the Hotfleet fleet '{{fleet}}'.
.DESCRIPTION
    Reads the prerequisites for hotpatching and reports them to Hotfleet. It changes nothing on the machine, and you can
    run it again at any time. It contains a token that is valid until {{expires}}, so protect it like a password.
.PARAMETER ComputerName
    The machines to connect through PowerShell remoting. The default is this machine.
.PARAMETER ForAgent
    Returns the request instead of sending it. Install-HotfleetAgent.ps1 uses this to connect with its own key.
.EXAMPLE
    .\onboarding.ps1 -ComputerName (Get-Content .\servers.txt)
#>
[CmdletBinding()]
param([string[]] $ComputerName = @(), [switch] $ForAgent)

$ErrorActionPreference = 'Stop'
$url = '{{url}}'
$token = '{{token}}'

# Windows PowerShell on Server 2016 offers only SSL 3 and TLS 1.0. The value 0 leaves the choice to Windows.
if ([int] [Net.ServicePointManager]::SecurityProtocol) {
    [Net.ServicePointManager]::SecurityProtocol = [Net.ServicePointManager]::SecurityProtocol -bor [Net.SecurityProtocolType]::Tls12
}

{{facts}}
$read = ${function:Read-MachineReport}

function Send-Report([string] $report) {
    $answer = Invoke-RestMethod -Method Post -Uri "$url/api/v1/connect" -Headers @{ Authorization = "Bearer $token" } `
        -ContentType 'application/json; charset=utf-8' -Body ([Text.Encoding]::UTF8.GetBytes($report))
    [pscustomobject] @{
        Machine = $answer.machine
        Status  = $answer.eligibility.status
        Gates   = ($answer.eligibility.gates | ForEach-Object { $_.gate }) -join ', '
    }
}

if ($ForAgent) {
    return @{ Fleet = '{{fleet}}'; Url = $url; Token = $token; Report = & $read }
}
if ($ComputerName.Count -eq 0) {
    Send-Report (& $read)
    return
}
$failed = @()
foreach ($name in $ComputerName) {
    try {
        Send-Report (Invoke-Command -ComputerName $name -ScriptBlock $read)
    } catch {
        Write-Warning "${name}: $_"
        $failed += $name
    }
}
if ($failed.Count -gt 0) { throw "These machines could not be connected: $($failed -join ', ')." }

<#
.SYNOPSIS
Lets the scheduled task list a virtual machine and carry out commands. Use a machine that you can throw away.
.DESCRIPTION
Creates a VM without a disk, and installs the agent with a health script, a pre-script and a post-script. One command
names an update that does not exist, and one the smallest offered update that should need no restart. No command
allows a restart. Run it in an elevated Windows PowerShell 5.1; the loopback server needs PowerShell 7.
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Agent, [string] $Pwsh = 'pwsh', [int] $CommandMinutes = 20)

. "$PSScriptRoot/Checks.ps1"
. "$PSScriptRoot/SmallUpdate.ps1"
$vmName = "hotfleet-test-$(Get-Random)"

# Returns the installer's options. Each script appends its phase to one file.
function New-ScriptOption {
    $script = Join-Path $package 'phase.ps1'
    $log = (Join-Path $package 'phases.txt').Replace("'", "''")
    [IO.File]::WriteAllText($script, "[IO.File]::AppendAllText('$log', `"`$env:HOTFLEET_PHASE`$env:HOTFLEET_OUTCOME `")", [Text.Encoding]::UTF8)
    @{ HealthScript = $script; PreScript = $script; PostScript = $script; ScriptsForHotpatches = $true }
}

function Get-Result([int] $Id) {
    Get-Request "/reports .*`"command`":$Id\b" | ForEach-Object { ConvertFrom-Json ($_ -replace '^\S+ \S+ ') } | ForEach-Object { $_ } |
        Where-Object { $_.outcome -ne 'PROGRESS' } | Select-Object -First 1
}

function Invoke-AgentCommand([int] $Id, [string] $Kb) {
    $now = ([DateTimeOffset] (Get-Date)).UtcDateTime.ToString('s') + 'Z'
    $command = @{ id = $Id; machine = 'runner'; at = $now; action = 'INSTALL'; kb = $Kb; package = 'HOTPATCH'; restart = $false; reason = 'HOTPATCH' }
    [IO.File]::WriteAllText("$package/command.new", (ConvertTo-Json $command))
    [IO.File]::Move("$package/command.new", "$package/command.json")
    Start-ScheduledTask -TaskName 'Hotfleet agent'
    Wait-Until { Get-Result $Id } "the task answers the command for $Kb" $CommandMinutes
    Get-Request "/reports .*`"command`":$Id\b"
}

# Defender's definitions come last. They keep their KB, so a newer one may be offered while the agent verifies the first.
function Test-Refusal {
    Invoke-AgentCommand 1 'KB9999999'
    $result = Get-Result 1
    Assert-That ($result.outcome -eq 'DEFERRED' -and $result.code -in 'NOT_OFFERED', 'RESTART_PENDING') "an update that cannot be installed is deferred ($($result.code))"
    Assert-That ((Get-Request '^PUT \S+/slots/') -and (Get-Request '^DELETE \S+/slots/')) 'the slot is requested and released'
}

function Test-Installation {
    $offer = Find-SmallUpdate $package -WithoutRestart
    if (-not $offer) { return 'Skipped: the installation, because Windows offers no update that needs no restart' }
    Invoke-AgentCommand 2 $offer.kb
    $result = Get-Result 2
    $needsRestart = $result.code -in 'RESTART_PENDING', 'NEEDS_RESTART'
    $isReplaced = Test-ReturnedDefinition $offer ($result.code -in 'NOT_IN_EFFECT', 'NOT_OFFERED')
    if ($needsRestart -or $isReplaced) { return "Skipped: the installation of $($offer.kb), because $($result.state)" }
    Assert-That ($result.outcome -eq 'INSTALLED') "$($offer.kb) is installed and verified"
    if ($result.outcome -ne 'INSTALLED') { return }
    $phases = [IO.File]::ReadAllText("$package/phases.txt").Trim()
    Assert-That ($phases -like '*BeforeDrain PreScript PostScriptSUCCEEDED BeforeRelease') "the task runs the scripts in their order ($phases)"
}

function Test-VirtualMachine([bool] $IsRunning) {
    Start-ScheduledTask -TaskName 'Hotfleet agent'
    Wait-Until { Get-Request "/agent/guests .*$vmName" } 'the task reports the VM'
    $json = @(Get-Request '/agent/guests ')[-1] -replace '^\S+ \S+ '
    $json
    $vm = (ConvertFrom-Json $json).vms | Where-Object { $_.name -eq $vmName }
    Assert-That ($vm.running -eq $IsRunning -and $vm.clustered -eq $false -and ($vm.hardwareId -as [guid])) 'it has its state and its BIOS GUID'
    # The agent uses this list where Hyper-V's module is missing.
    $listed = & (Import-Module "$package/module/Hotfleet.psm1" -PassThru -Force) { Get-CimVm (Get-VmSetting) } | Where-Object { $_.Name -eq $vmName }
    Assert-That ($listed.State -eq $(if ($IsRunning) { 'Running' } else { 'Off' })) "CIM lists it too ($($listed.State))"
}

$hasVm = $isRunning = $false
try {
    $null = New-VM -Name $vmName -NoVHD -MemoryStartupBytes 64MB
    $hasVm = $true
    Start-VM -Name $vmName
    $isRunning = $true
} catch {
    "Skipped: $(if ($hasVm) { 'a running VM' } else { 'a VM' }), because Hyper-V cannot provide one: $_"
}
try {
    Invoke-WithPackage $Agent $Pwsh {
        $options = New-ScriptOption
        Assert-That ((& "$package/Install-HotfleetAgent.ps1" @options).Mode -eq 'PATCH') 'the agent is installed with three scripts'
        if ($hasVm) { Test-VirtualMachine $isRunning }
        Test-Refusal
        Test-Installation
    }
} finally {
    if ($isRunning) { Stop-VM -Name $vmName -TurnOff }
    if ($hasVm) { Remove-VM -Name $vmName -Force }
}
Assert-NoFailure
exit 0

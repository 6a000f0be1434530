<#
.SYNOPSIS
Checks how the agent judges an administrator's scripts, which depends on the internals of Windows PowerShell.
.DESCRIPTION
Runs one script for each rule of "How scripts are judged" in the manual. It installs nothing.
#>
[CmdletBinding()]
param([Parameter(Mandatory)] [string] $Agent)

. "$PSScriptRoot/Checks.ps1"

# The system tests run this script on Linux.
function Format-Program([string] $Complaint, [int] $ExitCode) {
    if ($env:OS -eq 'Windows_NT') {
        "cmd.exe /c '$(if ($Complaint) { "echo $Complaint 1>&2 & " })exit $ExitCode'"
    } else {
        "sh -c '$(if ($Complaint) { "echo $Complaint >&2; " })exit $ExitCode'"
    }
}

$cases = @(
    @{ Claim = 'a script with a message and a value passes'; Text = 'Write-Host fine; $true'; Problem = '' }
    @{ Claim = 'a caught or suppressed error passes'; Text = 'try { throw 1 } catch { }; Get-Item missing -ErrorAction SilentlyContinue; $true'; Problem = '' }
    @{ Claim = 'an exit code fails'; Text = 'exit 3'; Problem = 'exited with code 3*' }
    @{ Claim = 'an error fails, although the script goes on'; Text = 'Write-Error broken; $true'; Problem = 'wrote an error*broken*' }
    @{ Claim = 'a terminating error fails'; Text = 'throw "broken"'; Problem = '*broken*' }
    @{ Claim = 'False fails'; Text = 'return $false'; Problem = 'returned False*' }
    @{ Claim = "a program's standard error alone passes"; Text = "`$ErrorActionPreference = 'Stop'; $(Format-Program 'progress' 0)"; Problem = '' }
    @{ Claim = "a program's exit code alone passes"; Text = Format-Program '' 1; Problem = '' }
    @{ Claim = 'both together fail'; Text = Format-Program 'denied' 2; Problem = '*failed with code 2*denied*' }
    @{ Claim = 'a script that hangs is ended'; Text = 'Start-Sleep 600'; Problem = 'did not finish*'; Seconds = 3 }
    @{ Claim = 'the installer loads a script without running it'; Text = 'exit 3'; Problem = ''; LoadOnly = $true }
    @{ Claim = 'it refuses a mandatory parameter'; Text = 'param([Parameter(Mandatory)] $Site)'; Problem = '*-Site*'; LoadOnly = $true }
)

$module = Import-Module "$Agent/module/Hotfleet.psm1" -PassThru -Force
$folder = [IO.Directory]::CreateDirectory($package).FullName
try {
    foreach ($case in $cases) {
        [IO.File]::WriteAllText("$folder/case.ps1", $case.Text)
        $problem = & $module {
            param([string] $StateFolder, [hashtable] $Case)
            function Write-AgentLog { }
            $path = Join-Path $StateFolder 'case.ps1'
            if ($Case.LoadOnly) { return Get-LoadProblem $path }
            $process = Start-LocalScript $path @{}
            try { Wait-LocalScript $process $(if ($Case.Seconds) { $Case.Seconds } else { 120 }) 'script' } finally { $process.Dispose() }
        } $folder $case
        Assert-That ("$problem" -like $case.Problem) "$($case.Claim)$(if ($problem) { " ($problem)" })"
    }
} finally {
    Remove-Item -LiteralPath $folder -Recurse -Force -ErrorAction SilentlyContinue
}
Assert-NoFailure
exit 0

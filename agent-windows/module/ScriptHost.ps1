# The process of an administrator's script; see ScriptProcess.ps1. It is not part of the module. As a file, it is signed
# with the others, whereas App Control would constrain the same text on a command line.
#
# The script must behave as it does on its own, which rules out the obvious means:
# - Inside a try statement, an error that ends only its statement would end the script.
# - If standard error is redirected, Windows PowerShell turns a program's progress messages into errors, which end a
#   script that has set $ErrorActionPreference to Stop.
# - If standard output is redirected, PowerShell waits for whatever a program has left running in the background.
# PowerShell does not redirect a program whose pipeline leads to a command named Out-Default (IsDownstreamOutDefault in
# its NativeCommandProcessor.cs). So a function of that name sees the script's values and errors, and nothing else.
#
# The script inherits this file's variables, which is why there are so few, and with these names.
param([string] $HotfleetScript, [switch] $HotfleetLoadOnly)

$HotfleetRun = @{ Report = [Console]::Error; Mark = "$([char] 30)hotfleet"; FirstError = $null; IsFalse = $false; Succeeded = $true }

if ($HotfleetLoadOnly) {
    try {
        # This applies the execution policy, parses the file and checks its #Requires. Only Begin() would run it.
        $null = { & $HotfleetScript }.GetSteppablePipeline()
        $sets = @($ExecutionContext.InvokeCommand.GetCommand($HotfleetScript, 'ExternalScript').ParameterSets)
        if ($sets.IsDefault -contains $true) { $sets = @($sets | Where-Object { $_.IsDefault }) }
        if (@($sets | Where-Object { $_.Parameters.IsMandatory -notcontains $true }).Count -eq 1) { exit 0 }
        $names = $sets.Parameters | Where-Object { $_.IsMandatory } | ForEach-Object { "-$($_.Name)" }
        throw "it has a mandatory parameter, but the agent passes none: $names"
    } catch {
        $cause = $_.Exception
        if ($cause -is [Management.Automation.MethodInvocationException]) { $cause = $cause.InnerException }
        $HotfleetRun.Report.WriteLine($cause.Message)
        exit 1
    }
}

# Defined in a scope of its own, so that the script still finds the real Out-Default.
$HotfleetRun.Watch = & {
    function Out-Default([switch] $Errors) {
        process {
            $isRecord = $_ -is [Management.Automation.ErrorRecord]
            # Windows PowerShell marks an error that the script has merged into its output, but not one that it has caught.
            $isError = $Errors -or ($isRecord -and $_.PSObject.Properties['writeErrorStream'])
            $isFromProgram = $isRecord -and $_.FullyQualifiedErrorId -like 'NativeCommandError*'
            # The exit code of a program on another machine is unknown, so its message remains an error.
            if ($isError -and (-not $isFromProgram -or $_ -is [Management.Automation.Runspaces.RemotingErrorRecord])) {
                if ($null -eq $HotfleetRun.FirstError) { $HotfleetRun.FirstError = "$_" }
            }
            if ($isError -or $isFromProgram) { return $HotfleetRun.Report.WriteLine("$_") }
            $isBlank = $null -eq $_ -or ($_ -is [string] -and -not $_.Trim())
            if (-not $isBlank) { $HotfleetRun.IsFalse = "$_".Trim() -ceq 'False' }
            , $_
        }
    }
    Get-Command Out-Default
}

# All programs share standard error, so the start of each is marked there.
$ExecutionContext.InvokeCommand.PostCommandLookupAction = {
    if ($args[1].Command -is [Management.Automation.ApplicationInfo]) { $HotfleetRun.Report.WriteLine("$($HotfleetRun.Mark) program") }
}

& {
    & {
        # The loop catches a break or continue with which the script ends itself.
        do {
            & $HotfleetScript
            $HotfleetRun.Succeeded = $?
        } while ($false)
    } | & $HotfleetRun.Watch | Out-Host
} 2>&1 | & $HotfleetRun.Watch -Errors

# After "exit", this is the script's code, and otherwise that of its last program.
$code = [int] $global:LASTEXITCODE
$verdict =
    if (-not $HotfleetRun.Succeeded -and $code) { 'exit' }
    elseif (-not $HotfleetRun.Succeeded -or $null -ne $HotfleetRun.FirstError) { 'error' }
    elseif ($HotfleetRun.IsFalse) { 'false' }
    else { 'passed' }
$firstError = $HotfleetRun.FirstError -replace '\s+', ' ' -replace '^(.{1000}).+', '$1'
$HotfleetRun.Report.WriteLine("$($HotfleetRun.Mark) end $verdict $code $firstError")
exit [int] ($verdict -ne 'passed')

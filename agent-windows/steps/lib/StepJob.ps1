# One run of the handler, in a runspace of its own. Unlike a process, that takes a credential without serialising it.

$StepResults = 'done', 'failed', 'not-yet'

# Returns the handler's full path. Without these checks, the mistake would show only in the night, as a failure of every item.
function Resolve-Handler([string] $Path, [hashtable] $Arguments) {
    if ($Path -notlike '*.ps1' -or -not (Test-Path -LiteralPath $Path)) { throw "-Handler must be an existing .ps1 file, but $Path is not." }
    $file = Convert-Path -LiteralPath $Path
    $faults = $null
    $null = [Management.Automation.Language.Parser]::ParseFile($file, [ref] $null, [ref] $faults)
    if ($faults) { throw "The handler $Path has a syntax error in line $($faults[0].Extent.StartLineNumber): $($faults[0].Message)" }
    $parameters = $ExecutionContext.InvokeCommand.GetCommand($file, 'ExternalScript').Parameters
    $given = @($Arguments.Keys) + 'Item'
    foreach ($name in $given) {
        if (-not $parameters.ContainsKey($name)) { throw "The handler $Path has no parameter -$name." }
    }
    foreach ($parameter in $parameters.Values) {
        $isAlwaysRequired = $parameter.ParameterSets['__AllParameterSets'].IsMandatory
        if ($isAlwaysRequired -and $parameter.Name -notin $given) { throw "The handler $Path needs -$($parameter.Name). Add it to -Arguments." }
    }
    $file
}

function Start-StepJob([string] $Handler, [hashtable] $Arguments, [pscustomobject] $Item) {
    $shell = [powershell]::Create()
    # A new runspace would resolve relative paths in another folder.
    $null = $shell.Runspace.SessionStateProxy.Path.SetLocation([Management.Automation.WildcardPattern]::Escape($PWD.ProviderPath))
    $shell.Runspace.SessionStateProxy.SetVariable('ErrorActionPreference', 'Stop')
    $null = $shell.AddCommand($Handler).AddParameters($Arguments + @{ Item = $Item })
    @{ Item = $Item; Shell = $shell; Run = $shell.BeginInvoke(); Watch = [Diagnostics.Stopwatch]::StartNew(); Answer = $null; IsAnswered = $false }
}

# Does not wait, because a call of .NET or of a program cannot be interrupted.
function Stop-StepJob([hashtable] $Job) {
    $null = $Job.Shell.BeginStop($null, $null)
}

function New-StepAnswer([string] $Result, [string] $Note) {
    @{ Result = $Result.ToLowerInvariant(); Note = Limit-Note $Note }
}

# Returns the handler's answer, or nothing while it runs. Only an explicit answer counts as done.
function Receive-StepJob([hashtable] $Job, [int] $TimeoutSeconds) {
    if (-not $Job.Run.IsCompleted) {
        if ($Job.Watch.Elapsed.TotalSeconds -lt $TimeoutSeconds) { return }
        Stop-StepJob $Job
        return New-StepAnswer failed "The handler did not finish within $TimeoutSeconds seconds."
    }
    $cause = $Job.Shell.InvocationStateInfo.Reason
    if ($cause.ErrorRecord) { return New-StepAnswer failed "$($cause.ErrorRecord)" }
    if ($cause) { return New-StepAnswer failed $cause.Message }
    if ($Job.Shell.Streams.Error.Count) { return New-StepAnswer failed "$($Job.Shell.Streams.Error[0])" }
    $last = $Job.Shell.EndInvoke($Job.Run) | Select-Object -Last 1
    if ($last.Result -is [string] -and $last.Result -in $StepResults) { return New-StepAnswer $last.Result "$($last.Note)" }
    New-StepAnswer failed "The handler's last value must be a hashtable whose Result is done, failed or not-yet."
}

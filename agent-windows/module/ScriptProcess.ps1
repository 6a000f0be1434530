# Runs an administrator's script in a process of its own, which the agent can end. ScriptHost.ps1 judges the script in
# that process, and writes its verdict to standard error. The script's output only explains a failure.

$ScriptHostPath = Join-Path $PSScriptRoot 'ScriptHost.ps1'
$ScriptOutputCharactersMax = 4096
$ScriptLoadSecondsMax = 120
$ProgramMark = '\x1Ehotfleet program\r?\n'
$VerdictMark = '\x1Ehotfleet end (?<verdict>\w+) (?<code>-?\d+) (?<error>.*)\n'
# How long the pipes are read after the process has ended. A program that it left running may keep them open.
$LastOutputSeconds = 2

function Start-LocalScript([string] $Path, [hashtable] $Variables, [string] $HostPath = $ScriptHostPath, [switch] $LoadOnly) {
    # The task's PowerShell comes first, also if the installer runs in another.
    $program = (Get-TaskProgram), (Join-Path $PSHOME 'pwsh') | Where-Object { [IO.File]::Exists($_) } | Select-Object -First 1
    $options = "$(Format-Literal $Path)$(if ($LoadOnly) { ' -HotfleetLoadOnly' })"
    $start = [Diagnostics.ProcessStartInfo]::new($program, (Format-PowerShellArgument $HostPath $options))
    $start.UseShellExecute = $false
    $start.CreateNoWindow = $true
    $start.RedirectStandardOutput = $true
    $start.RedirectStandardError = $true
    $start.RedirectStandardInput = $true
    $start.WorkingDirectory = $StateFolder
    foreach ($name in $Variables.Keys) { $start.EnvironmentVariables["HOTFLEET_$name"] = $Variables[$name] }
    $start.EnvironmentVariables['NO_COLOR'] = '1'
    # Windows PowerShell cannot load the modules of PowerShell 7.
    if ($PSVersionTable.PSVersion.Major -gt 5) { $start.EnvironmentVariables.Remove('PSModulePath') }
    $process = [Diagnostics.Process]::Start($start)
    $process.StandardInput.Close()
    $process
}

# A script outlives an agent that crashes. $Mark is from Get-ProcessMark, or empty.
function Stop-OrphanedScript([string] $Mark) {
    $id = $Mark.Split('-')[0]
    if ($id -and (Get-ProcessMark $id) -eq $Mark) { Stop-ProcessTree $id }
}

# Returns the beginning of standard output, and the end of standard error up to the verdict; $null after the timeout.
# The rest is read and dropped, so that a full pipe does not block the script.
function Read-ProcessOutput([Diagnostics.Process] $Process, [int] $TimeoutSeconds) {
    $output, $errors = foreach ($reader in $Process.StandardOutput, $Process.StandardError) {
        $buffer = [char[]] (' ' * $ScriptOutputCharactersMax)
        @{ Reader = $reader; Buffer = $buffer; Text = ''; Read = $reader.ReadAsync($buffer, 0, $buffer.Length) }
    }
    $sinceStart, $sinceExit = [Diagnostics.Stopwatch]::StartNew(), $null
    while ($true) {
        if (-not $sinceExit -and $Process.HasExited) { $sinceExit = [Diagnostics.Stopwatch]::StartNew() }
        $reads = [Threading.Tasks.Task[]] @($output.Read, $errors.Read | Where-Object { $_ })
        if ($sinceExit -and (-not $reads.Count -or $sinceExit.Elapsed.TotalSeconds -ge $LastOutputSeconds)) { return $output.Text, $errors.Text }
        if (-not $sinceExit -and $sinceStart.Elapsed.TotalSeconds -ge $TimeoutSeconds) { return }
        $null = if ($reads.Count) { [Threading.Tasks.Task]::WaitAny($reads, 500) } else { $Process.WaitForExit(500) }
        $text = Receive-ProcessText $output
        $output.Text += $text.Substring(0, [Math]::Min($text.Length, $ScriptOutputCharactersMax - $output.Text.Length))
        $text = Receive-ProcessText $errors
        if ($text -and $errors.Text -notmatch $VerdictMark) {
            $errors.Text = $errors.Text.Substring([Math]::Max(0, $errors.Text.Length - $ScriptOutputCharactersMax)) + $text
        }
    }
}

# Returns what has arrived, without waiting.
function Receive-ProcessText([hashtable] $Stream) {
    if (-not $Stream.Read.IsCompleted) { return '' }
    $text = [string]::new($Stream.Buffer, 0, $Stream.Read.Result)
    $Stream.Read = if ($text) { $Stream.Reader.ReadAsync($Stream.Buffer, 0, $Stream.Buffer.Length) }
    $text
}

# Returns the script's problem, or nothing. $Name is for the log.
function Wait-LocalScript([object] $Process, [int] $Seconds, [string] $Name) {
    $text, $errors = Read-ProcessOutput $Process $Seconds
    if ($null -eq $text) {
        Stop-ProcessTree $Process.Id
        return "did not finish within $Seconds seconds"
    }
    $lastErrors = (($errors -split $VerdictMark)[0] -split $ProgramMark)[-1].Trim()
    # There is no verdict after a terminating error, or if the script has ended the whole process.
    $end =
        if ($errors -match $VerdictMark) { $Matches }
        elseif ($Process.ExitCode) { @{ verdict = 'exit'; code = $Process.ExitCode } }
        elseif (($errors -replace $ProgramMark).Trim()) { @{ verdict = 'error' } }
    $result = switch ($end.verdict) {
        'exit' { "exited with code $($end.code)" }
        'error' { 'wrote an error' }
        'false' { 'returned False' }
        'passed' { if ([int] $end.code -and $lastErrors) { "ended with a program that failed with code $($end.code)" } }
    }
    if ($result) {
        $cause = if ("$($end.error)".Trim()) { $end.error } else { $lastErrors }
        return ("${result}: $cause $text" -replace '\s+', ' ').TrimEnd(': '.ToCharArray())
    }
    if ([int] $end.code) {
        Write-AgentLog WARN "The $Name passed, but its last program exited with code $($end.code). If that is a failure, end the script with: exit `$LASTEXITCODE"
    }
}

# Why the task's PowerShell would refuse the script; nothing if it would run it. The script itself does not run.
function Get-LoadProblem([string] $Path, [string] $HostPath = $ScriptHostPath) {
    if ((Get-EffectivePolicy) -eq 'AllSigned' -and -not (Test-Signed $Path)) { return 'the execution policy is AllSigned, but it has no valid signature' }
    $process = Start-LocalScript $Path @{} $HostPath -LoadOnly
    try { $problem = Wait-LocalScript $process $ScriptLoadSecondsMax } finally { $process.Dispose() }
    if ($problem) { $problem -replace '^exited with code 1: ' }
}

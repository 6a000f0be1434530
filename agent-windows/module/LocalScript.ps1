# Installs and runs the administrator's own scripts. They run as SYSTEM, so the agent uses only their copies in the state
# folder, which ordinary users can neither read nor change. A process of its own lets the agent end a script.

# By the installer's option. A script is installed if its setting holds a time limit.
$LocalScripts = [ordered] @{
    HealthScript = @{ Name = 'health script'; File = 'health.ps1'; Setting = 'healthScriptSeconds'; TimeoutOption = 'HealthTimeoutSeconds'; Seconds = 120 }
    PreScript = @{ Name = 'pre-script'; File = 'pre.ps1'; Setting = 'preScriptSeconds'; TimeoutOption = 'PreTimeoutSeconds'; Seconds = 600 }
    PostScript = @{ Name = 'post-script'; File = 'post.ps1'; Setting = 'postScriptSeconds'; TimeoutOption = 'PostTimeoutSeconds'; Seconds = 600 }
}
$ScriptOutputCharactersMax = 4096

# Returns the first characters of standard output and of standard error, or $null after the timeout.
# The rest is read and dropped, so that a full pipe does not block the script.
function Read-ProcessOutput([Diagnostics.Process] $Process, [int] $TimeoutSeconds) {
    $streams = foreach ($reader in $Process.StandardOutput, $Process.StandardError) {
        $buffer = [char[]] (' ' * $ScriptOutputCharactersMax)
        @{ Reader = $reader; Buffer = $buffer; Text = ''; Read = $reader.ReadAsync($buffer, 0, $buffer.Length) }
    }
    $watch = [Diagnostics.Stopwatch]::StartNew()
    while ($watch.Elapsed.TotalSeconds -lt $TimeoutSeconds) {
        $hasExited = $Process.HasExited
        $open = @($streams | Where-Object { $_.Read })
        if (-not $open.Count -and $Process.WaitForExit(100)) { return $streams.Text }
        if (-not $open.Count) { continue }
        $ready = [Threading.Tasks.Task]::WaitAny([Threading.Tasks.Task[]] @($open.Read), 1000)
        # A program that the script left running may keep the pipes open.
        if ($ready -lt 0 -and $hasExited) { return $streams.Text }
        if ($ready -lt 0) { continue }
        $stream = $open[$ready]
        $count = $stream.Read.Result
        $stream.Text += [string]::new($stream.Buffer, 0, [Math]::Min($count, $ScriptOutputCharactersMax - $stream.Text.Length))
        $stream.Read = if ($count) { $stream.Reader.ReadAsync($stream.Buffer, 0, $stream.Buffer.Length) }
    }
}

function Start-LocalScript([string] $Path, [hashtable] $Variables) {
    $program = 'powershell.exe', 'pwsh.exe', 'pwsh' | ForEach-Object { Join-Path $PSHOME $_ } |
        Where-Object { Test-Path -LiteralPath $_ } | Select-Object -First 1
    $start = [Diagnostics.ProcessStartInfo]::new($program, (Format-PowerShellArgument $Path))
    $start.UseShellExecute = $false
    $start.CreateNoWindow = $true
    $start.RedirectStandardOutput = $true
    $start.RedirectStandardError = $true
    $start.RedirectStandardInput = $true
    $start.WorkingDirectory = $StateFolder
    foreach ($name in $Variables.Keys) { $start.EnvironmentVariables["HOTFLEET_$name"] = $Variables[$name] }
    $start.EnvironmentVariables['NO_COLOR'] = '1'
    $process = [Diagnostics.Process]::Start($start)
    $process.StandardInput.Close()
    $process
}

# PowerShell exits with 0 after a non-terminating error and after "return $false", so both count as failures here.
function Wait-LocalScript([object] $Process, [int] $Seconds) {
    $output = Read-ProcessOutput $Process $Seconds
    if ($null -eq $output) {
        Stop-ProcessTree $Process.Id
        return "did not finish within $Seconds seconds"
    }
    $text, $errors = $output | ForEach-Object { $_.Trim() }
    $result =
        if ($Process.ExitCode -ne 0) { "exited with code $($Process.ExitCode)" }
        elseif ($errors) { 'wrote an error' }
        elseif ($text -cmatch '(?m)^False\z') { 'returned False' }
    if ($result) { "${result}: $(($errors, $text -join ' ') -replace '\s+', ' ' -replace '^ ')".TrimEnd(': '.ToCharArray()) }
}

# Returns the script's problem; nothing if it succeeds or is not installed. $OnStart gets the ID of its process.
function Invoke-LocalScript([string] $Option, [hashtable] $Variables, [scriptblock] $OnStart = { }) {
    $kind = $LocalScripts[$Option]
    $seconds = (Read-Document 'settings').($kind.Setting)
    if (-not $seconds) { return }
    $path = Join-Path $StateFolder $kind.File
    if (-not [IO.File]::Exists($path)) { return "the $($kind.Name) is missing; run the installer again with -$Option" }
    try { $process = Start-LocalScript $path $Variables } catch { return "the $($kind.Name) cannot be started: $_" }
    try {
        & $OnStart $process.Id
        $problem = Wait-LocalScript $process $seconds
        if ($problem) { "the $($kind.Name) $problem" }
    } finally {
        $process.Dispose()
    }
}

# Returns the time limit to store, or $null for no script. An upgrade keeps a script unless its option is given.
function Install-LocalScript([string] $Option, [hashtable] $Options) {
    $kind = $LocalScripts[$Option]
    $path = Join-Path $StateFolder $kind.File
    $stored = $seconds = (Read-Document 'settings').($kind.Setting)
    $isChanged = $false
    if ($Options[$Option]) {
        $isChanged = -not [IO.File]::Exists($path) -or [IO.File]::ReadAllText($path) -cne [IO.File]::ReadAllText($Options[$Option])
        [IO.File]::WriteAllBytes($path, [IO.File]::ReadAllBytes($Options[$Option]))
        if (-not $seconds) { $seconds = $kind.Seconds }
    } elseif ($Options.ContainsKey($Option)) {
        [IO.File]::Delete($path)
        $seconds = $null
    }
    if ($seconds -and $Options[$kind.TimeoutOption]) { $seconds = $Options[$kind.TimeoutOption] }
    if ($isChanged -or $seconds -ne $stored) { Reset-ScriptLimit $Option }
    $seconds
}

function Assert-ScriptFile([string] $Option, [string] $Path) {
    $name = $LocalScripts[$Option].Name
    if ($Path -notlike '*.ps1' -or -not [IO.File]::Exists($Path)) { throw "-$Option must be an existing .ps1 file, but $Path is not." }
    $text = [IO.File]::ReadAllText($Path)
    if (-not $text.Trim()) { throw "The $name $Path is empty." }
    try { $null = [scriptblock]::Create($text) } catch { throw "The $name $Path has a syntax error: $($_.Exception.GetBaseException().Message)" }
}

function Assert-ScriptOption([hashtable] $Options) {
    foreach ($option in $LocalScripts.Keys) {
        $kind = $LocalScripts[$option]
        if ($Options[$option]) {
            Assert-ScriptFile $option $Options[$option]
        } elseif ($Options[$kind.TimeoutOption] -and -not [IO.File]::Exists((Join-Path $StateFolder $kind.File))) {
            throw "-$($kind.TimeoutOption) needs a script. Add -$option."
        }
    }
}

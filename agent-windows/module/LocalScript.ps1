# Installs and runs the administrator's own scripts. They run as SYSTEM, so the agent uses only their copies in the state
# folder, which ordinary users can neither read nor change.

# By the installer's option. A script is installed if its setting holds a time limit.
$LocalScripts = [ordered] @{
    HealthScript = @{ Name = 'health script'; File = 'health.ps1'; Setting = 'healthScriptSeconds'; TimeoutOption = 'HealthTimeoutSeconds'; Seconds = 120 }
    PreScript = @{ Name = 'pre-script'; File = 'pre.ps1'; Setting = 'preScriptSeconds'; TimeoutOption = 'PreTimeoutSeconds'; Seconds = 600 }
    PostScript = @{ Name = 'post-script'; File = 'post.ps1'; Setting = 'postScriptSeconds'; TimeoutOption = 'PostTimeoutSeconds'; Seconds = 600 }
    ReconnectScript = @{ Name = 'reconnect script'; File = 'reconnect.ps1'; Setting = 'reconnectScriptSeconds'; TimeoutOption = 'ReconnectTimeoutSeconds'; Seconds = 300 }
}

# Why an installed script cannot start; nothing if it can, or is not installed.
function Get-StartProblem([string] $Option) {
    $kind = $LocalScripts[$Option]
    if (-not (Read-Document 'settings').($kind.Setting)) { return }
    $path = Join-Path $StateFolder $kind.File
    if (-not [IO.File]::Exists($path)) { return "the $($kind.Name) is missing; run the installer again with -$Option" }
    try { $problem = Get-LoadProblem $path } catch { $problem = "$_" }
    if ($problem) { Hide-Secret "the $($kind.Name) cannot be started: $problem" }
}

# Returns the script's problem; nothing if it succeeds or is not installed. $OnStart gets the ID of its process.
function Invoke-LocalScript([string] $Option, [hashtable] $Variables, [scriptblock] $OnStart = { }) {
    $kind = $LocalScripts[$Option]
    $seconds = (Read-Document 'settings').($kind.Setting)
    if (-not $seconds) { return }
    $path = Join-Path $StateFolder $kind.File
    if (-not [IO.File]::Exists($path)) { return Get-StartProblem $Option }
    try { $process = Start-LocalScript $path $Variables } catch { return "the $($kind.Name) cannot be started: $_" }
    try {
        & $OnStart $process.Id
        $problem = Wait-LocalScript $process $seconds $kind.Name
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
        $bytes = [IO.File]::ReadAllBytes($Options[$Option])
        $isChanged = -not [IO.File]::Exists($path) -or [Convert]::ToBase64String([IO.File]::ReadAllBytes($path)) -cne [Convert]::ToBase64String($bytes)
        [IO.File]::WriteAllBytes($path, $bytes)
        if (-not $seconds) { $seconds = $kind.Seconds }
    } elseif ($Options.ContainsKey($Option)) {
        [IO.File]::Delete($path)
        $seconds = $null
    }
    if ($seconds -and $Options[$kind.TimeoutOption]) { $seconds = $Options[$kind.TimeoutOption] }
    if ($isChanged -or $seconds -ne $stored) { Reset-ScriptLimit $Option }
    $seconds
}

# Windows PowerShell reads a file without a byte-order mark in the machine's code page. The agent does not add the mark,
# because a signature or an App Control rule may depend on the file's bytes.
function Get-EncodingProblem([string] $Path) {
    $text = [Text.Encoding]::UTF8.GetString([IO.File]::ReadAllBytes($Path))
    $isMarkedOrNotUtf8 = $text -cmatch '^\uFEFF|\uFFFD'
    if ($isMarkedOrNotUtf8 -or $text -cnotmatch '^[\x00-\x7F]*[^\x00-\x7F]') { return }
    "is UTF-8 without a byte-order mark, so Windows PowerShell misreads line $($Matches[0].Split("`n").Count). Save it as 'UTF-8 with BOM'."
}

function Assert-ScriptFile([string] $Option, [string] $Path) {
    $name = $LocalScripts[$Option].Name
    if ($Path -notlike '*.ps1' -or -not [IO.File]::Exists($Path)) { throw "-$Option must be an existing .ps1 file, but $Path is not." }
    $text = [IO.File]::ReadAllText($Path)
    if (-not $text.Trim()) { throw "The $name $Path is empty." }
    $problem = Get-EncodingProblem $Path
    if ($problem) { throw "The $name $Path $problem" }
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

# Tries copies, because the originals may be on a share or marked as downloads, which the execution policy treats differently.
function Assert-ScriptStart([hashtable] $Options) {
    foreach ($option in $LocalScripts.Keys | Where-Object { $Options[$_] }) {
        $folder = [IO.Directory]::CreateDirectory((Join-Path $StateFolder 'trial')).FullName
        $copy, $hostCopy = (Join-Path $folder $LocalScripts[$option].File), (Join-Path $folder 'ScriptHost.ps1')
        try {
            [IO.File]::WriteAllBytes($copy, [IO.File]::ReadAllBytes($Options[$option]))
            [IO.File]::WriteAllBytes($hostCopy, [IO.File]::ReadAllBytes($ScriptHostPath))
            $problem = Get-LoadProblem $copy $hostCopy
        } finally {
            Remove-Item -LiteralPath $folder -Recurse -Force -ErrorAction SilentlyContinue
        }
        if ($problem) { throw "The $($LocalScripts[$option].Name) $($Options[$option]) cannot be started: $problem" }
    }
}

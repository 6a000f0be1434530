# The JSON files of the state folder.
#
# PowerShell's module logging writes the value of every parameter to an event log that users can read, but of a
# hashtable only its type. So a text that may hold a secret is always passed inside a hashtable.

# The agent cannot work without these, so each has a copy.
$KeptDocuments = 'settings', 'key', 'issuer', 'proxy', 'state', 'paused', 'roles', 'post-script'
$SecretDocuments = 'key', 'next-key', 'proxy', 'token'
$FileAttemptsMax = 3
$FilePauseMs = 200
# Deleted when the disk is full, so that the agent can still save its state and resume its node.
$ReservePath = Join-Path $StateFolder 'reserve'
$ReserveBytes = 1MB

function Read-File([string] $Path) {
    [IO.File]::ReadAllText($Path)
}

function Write-File([string] $Path, [hashtable] $Content) {
    $file = [IO.File]::Create($Path)
    try {
        $file.Write($Content.Bytes, 0, $Content.Bytes.Length)
        $file.Flush($true)
    } finally {
        $file.Dispose()
    }
}

function Move-File([string] $Path, [string] $Destination) {
    if ([IO.File]::Exists($Destination)) { [IO.File]::Replace($Path, $Destination, [NullString]::Value) } else { [IO.File]::Move($Path, $Destination) }
}

function Remove-File([string] $Path) {
    [IO.File]::Delete($Path)
}

# A virus scanner or another run may have the file open for a moment.
function Invoke-FileCall([scriptblock] $FileCall) {
    foreach ($attempt in 1..$FileAttemptsMax) {
        try { return & $FileCall } catch {
            if ($attempt -eq $FileAttemptsMax) { throw }
            if ((Get-TroubleCode $_) -eq 'DISK_FULL') { Remove-File $ReservePath }
        }
        Start-Sleep -Milliseconds $FilePauseMs
    }
}

# Reads $Json.Text, an object without nested values, as a hashtable. $null if it is not such an object.
function ConvertFrom-SecretJson([hashtable] $Json) {
    $pair = '"(\w+)"\s*:\s*(?:"((?:[^"\\]|\\["\\/bfnrt]|\\u[0-9a-f]{4})*)"|(true|false|null|-?\d+))'
    if ($Json.Text -notmatch "^\s*\{(\s*$pair\s*,)*\s*$pair\s*\}\s*\z") { return $null }
    $values = @{}
    foreach ($match in [regex]::Matches($Json.Text, "(?i)$pair")) {
        $literal = $match.Groups[3].Value
        $values[$match.Groups[1].Value] =
            if (-not $literal) { [regex]::Unescape($match.Groups[2].Value) }
            elseif ($literal -eq 'null') { $null }
            elseif ($literal -in 'true', 'false') { $literal -eq 'true' }
            else { [long] $literal }
    }
    $values
}

function Get-DocumentPath([string] $Name) {
    [IO.Path]::Combine($StateFolder, "$Name.json")
}

# The files that exist, best first. A failed replacement can leave only the new file (error 1176 of ReplaceFile).
function Get-DocumentFile([string] $Name) {
    $path = Get-DocumentPath $Name
    $files = if ($Name -in $KeptDocuments) { $path, "$path.new", "$path.copy" } else { $path }
    foreach ($file in $files) { if ([IO.File]::Exists($file)) { $file } }
}

# $null if the document is missing or damaged. Throws if it cannot be read.
function Read-Document([string] $Name) {
    foreach ($file in Get-DocumentFile $Name) {
        $text = Invoke-FileCall { Read-File $file }
        try { $document = if ($Name -in $SecretDocuments) { ConvertFrom-SecretJson @{ Text = $text } } else { ConvertFrom-Json $text } } catch { continue }
        if ($document) { return $document }
    }
    $null
}

# $null also if the file is unreadable.
function Read-OptionalDocument([string] $Name) {
    try { Read-Document $Name } catch { $null }
}

# Whole or not at all, even if the power fails. The copy is not the previous version, which would repeat a step.
function Write-Document([string] $Name, [object] $Value) {
    $path = Get-DocumentPath $Name
    $content = @{ Bytes = [Text.Encoding]::UTF8.GetBytes((ConvertTo-Json -InputObject $Value -Depth 6)) }
    Invoke-FileCall { Write-File "$path.new" $content }
    Invoke-FileCall { Move-File "$path.new" $path }
    if ($Name -in $KeptDocuments) { Invoke-FileCall { Write-File "$path.copy" $content } }
}

function Remove-Document([string] $Name) {
    foreach ($file in Get-DocumentFile $Name) { Invoke-FileCall { Remove-File $file } }
}

# Needs the lock.
function Repair-StateFolder {
    foreach ($name in $KeptDocuments) {
        $document = if (@(Get-DocumentFile $name).Count -eq 1) { Read-Document $name }
        if ($document) { Write-Document $name $document }
    }
    if ([IO.File]::Exists($ReservePath) -or (Get-FreeByte) -lt 100 * $ReserveBytes) { return }
    Write-File $ReservePath @{ Bytes = [byte[]]::new($ReserveBytes) }
}

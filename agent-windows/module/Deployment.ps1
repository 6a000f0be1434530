# Installs or upgrades the agent on many servers, with one remote job for each.

# Runs on the server. It uses only commands, because App Control constrains the language of a remote session. The files
# travel with the call, because such a session cannot sign in to a share. No ordinary user can create their folder.
$RemoteInstaller = {
    param([hashtable] $Files, [hashtable] $Options)
    $ErrorActionPreference = 'Stop'
    $folder = Join-Path $env:ProgramFiles "Hotfleet-setup-$(Get-Random)"
    $null = New-Item -Path $folder -ItemType Directory
    try {
        $said = icacls.exe $folder /inheritance:r /grant:r '*S-1-5-18:(OI)(CI)F' '*S-1-5-32-544:(OI)(CI)F'
        if ($LASTEXITCODE -ne 0) { throw "The permissions of $folder could not be set: $said" }
        $asBytes = if ($PSVersionTable.PSVersion.Major -gt 5) { @{ AsByteStream = $true } } else { @{ Encoding = 'Byte' } }
        foreach ($name in $Files.Keys) {
            $path = Join-Path $folder $name
            $null = New-Item -Path (Split-Path $path) -ItemType Directory -Force
            # Module logging records the elements of an array, here the token, but not those of a nested one.
            Set-Content -LiteralPath $path -Value (, [object[]] $Files[$name]) @asBytes
        }
        foreach ($option in @($Options.Keys)) {
            if ($Files["$option.ps1"]) { $Options[$option] = Join-Path $folder "$option.ps1" }
        }
        if ("$(Get-ExecutionPolicy)" -eq 'Restricted') { Set-ExecutionPolicy RemoteSigned -Scope Process -Force }
        & (Join-Path $folder 'Install-HotfleetAgent.ps1') @Options
    } finally {
        Remove-Item -LiteralPath $folder -Recurse -Force
    }
}

function Receive-Installation([pscustomobject] $Result, [object] $Job) {
    $installed = Receive-Job -Job $Job -ErrorAction Stop -WarningAction SilentlyContinue | Select-Object -Last 1
    if ($Job.State -ne 'Completed' -or -not $installed.Result) { throw "The installer returned no result; the state of its job is $($Job.State)." }
    $Result.Mode = "$($installed.Mode)"
    Set-Result $Result "$($installed.Result)" ''
}

# Mistakes that every server would report are found before the first is contacted.
function Invoke-HotfleetDeployment([string[]] $Names, [hashtable] $Options, [hashtable] $Connection, [int] $ThrottleLimit, [int] $TimeoutSeconds) {
    $files = @{}
    foreach ($name in @(Get-AgentFile; if (Read-Package) { $PackageFile })) { $files[$name] = [IO.File]::ReadAllBytes((Join-Path $SourceFolder $name)) }
    if ($Options.Proxy) { $null = ConvertTo-ProxySetting $Options '-Proxy' }
    foreach ($option in $LocalScripts.Keys | Where-Object { $Options[$_] }) {
        Assert-ScriptFile $option $Options[$option]
        $files["$option.ps1"] = [IO.File]::ReadAllBytes($Options[$option])
    }
    $results = @($Names | ForEach-Object { [pscustomobject] @{ ComputerName = $_; Status = 'Failed'; Mode = $null; Detail = $null } })
    $run = @{
        activity = 'Installing the agent'; script = $RemoteInstaller; connection = $Connection + @{ ArgumentList = $files, $Options }
        timeoutSeconds = $TimeoutSeconds; receive = ${function:Receive-Installation}
    }
    Invoke-OnEachServer $run $results $ThrottleLimit
    $results
}

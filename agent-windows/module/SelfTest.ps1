# The self-test: the order of its checks, their results, and the removal of secrets from them.
# The checks call the agent's own functions, so that they try what the agent will do. They only read.

$DetailCharactersMax = 600

function New-Pass([string] $Detail) { @{ Status = 'PASS'; Detail = $Detail } }
function New-Skip([string] $Detail) { @{ Status = 'SKIP'; Detail = $Detail } }
function New-Warning([string] $Detail) { @{ Status = 'WARN'; Detail = $Detail } }
# Without a fix of its own, the failure gets that of its check. A temporary one is normal while updates are installed.
function New-Failure([string] $Detail, [string] $Fix, [switch] $Temporary) { @{ Status = 'FAIL'; Detail = $Detail; Fix = $Fix; IsTemporary = $Temporary.IsPresent } }

function Get-KnownSecret {
    $variables = 'https_proxy', 'HTTPS_PROXY', 'http_proxy', 'HTTP_PROXY' | ForEach-Object { [Environment]::GetEnvironmentVariable($_) }
    $secrets = @((Read-OptionalDocument 'proxy').password, (Read-OptionalDocument 'key').d, (Read-OptionalDocument 'token').accessToken)
    foreach ($variable in $variables) {
        if ($variable -match '^(?:\w+://)?[^:/]*:(.+)@') { $secrets += $Matches[1], [uri]::UnescapeDataString($Matches[1]) }
    }
    $found = foreach ($secret in $secrets) { if ($secret) { @{ Text = $secret } } }
    $found | Sort-Object { $_.Text.Length } -Descending
}

# Messages of Windows, proxies and SQL Server may quote what they were given.
function Hide-Secret([string] $Text) {
    foreach ($secret in Get-KnownSecret) { $Text = $Text.Replace($secret.Text, '***') }
    $Text = $Text -replace '://\S*@', '://***@' -replace 'eyJ[\w-]+\.[\w.-]+', '***' -replace '\p{Cc}+', ' '
    $Text = ($Text -replace '\b(password|pwd|secret|token|sig|\w*key)\s*=\s*("[^"]*"|[^\s;&]+)', '$1=***').Trim()
    if ($Text.Length -gt $DetailCharactersMax) { $Text.Substring(0, $DetailCharactersMax) + '...' } else { $Text }
}

# A check that throws has failed.
function Invoke-SelfCheck([string] $Check, [string] $Fix, [scriptblock] $Test) {
    try { $result = & $Test 3>$null } catch { $result = New-Failure "$_" }
    [pscustomobject] @{
        Check = $Check; Status = $result.Status; Detail = Hide-Secret $result.Detail; IsTemporary = [bool] $result.IsTemporary
        Fix = $(if ($result.Fix) { $result.Fix } elseif ($result.Status -in 'FAIL', 'WARN') { $Fix })
    }
}

function Invoke-HotfleetSelfTest([string] $PatchUrl, [string] $LicensingUrl, [bool] $SkipUpdateSearch, [bool] $InTask) {
    $settings = Read-OptionalDocument 'settings'
    $source = if ($settings) { $settings } else { Read-Package }
    $issuer = if ($settings) { (Read-OptionalDocument 'issuer').pem } else { $source.Issuer }
    if (-not $PatchUrl) { $PatchUrl = $source.patchUrl }
    if (-not $LicensingUrl) { $LicensingUrl = $source.licensingUrl }
    Test-Session
    Test-WindowsUpdate $SkipUpdateSearch
    Test-OtherInstaller
    Test-RestartSign
    Test-Observation $settings
    Test-ClusterHealth $settings
    Test-GuestList
    Test-Network $PatchUrl $LicensingUrl $issuer
    Test-InstalledAgent $settings $InTask
    Test-LocalScript $settings
}

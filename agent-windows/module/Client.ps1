# Calls to the services, with proofs of the machine's key (DPoP, RFC 9449).
# HttpClient behaves alike in 5.1 and 7; Invoke-WebRequest differs in errors, encodings and redirects.

Add-Type -AssemblyName System.Net.Http

# Windows PowerShell on Server 2016 offers only SSL 3 and TLS 1.0. The value 0 leaves the choice to Windows.
if ([int] [Net.ServicePointManager]::SecurityProtocol) {
    [Net.ServicePointManager]::SecurityProtocol = [Net.ServicePointManager]::SecurityProtocol -bor [Net.SecurityProtocolType]::Tls12
}

$CallAttemptsMax = 3
$CallSecondsMax = 30
$PauseMsMax = 10000
$AnswerBytesMax = 1MB
$TransientStatuses = 0, 429, 502, 503, 504
$SlotHours = 4
# Stated with every call. patch-service sends UNINSTALL only to an agent that states it.
$Capabilities = 'uninstall'
$Curve = [Security.Cryptography.ECCurve+NamedCurves]::nistP256

function ConvertTo-Base64Url([byte[]] $Bytes) {
    [Convert]::ToBase64String($Bytes).TrimEnd('=').Replace('+', '-').Replace('/', '_')
}

function ConvertTo-JwtPart($Value) {
    ConvertTo-Base64Url ([Text.Encoding]::UTF8.GetBytes((ConvertTo-Json -InputObject $Value -Compress)))
}

function New-Key {
    $key = [Security.Cryptography.ECDsa]::Create($Curve)
    try { $parts = $key.ExportParameters($true) } finally { $key.Dispose() }
    @{
        x = [Convert]::ToBase64String($parts.Q.X)
        y = [Convert]::ToBase64String($parts.Q.Y)
        d = [Convert]::ToBase64String($parts.D)
    }
}

function New-Proof([string] $Method, [uri] $Url, [string] $AccessToken) {
    $stored = Read-Document 'key'
    $point = [Security.Cryptography.ECPoint]::new()
    $point.X = [Convert]::FromBase64String($stored.x)
    $point.Y = [Convert]::FromBase64String($stored.y)
    $parts = [Security.Cryptography.ECParameters]::new()
    $parts.Curve = $Curve
    $parts.Q = $point
    $parts.D = [Convert]::FromBase64String($stored.d)

    $jwk = @{ kty = 'EC'; crv = 'P-256'; x = ConvertTo-Base64Url $point.X; y = ConvertTo-Base64Url $point.Y }
    $claims = @{
        jti = [guid]::NewGuid().ToString()
        iat = [DateTimeOffset]::UtcNow.ToUnixTimeSeconds()
        htm = $Method
        htu = $Url.AbsoluteUri.Split('?')[0]
    }
    if ($AccessToken) {
        $hash = [Security.Cryptography.SHA256]::Create().ComputeHash([Text.Encoding]::UTF8.GetBytes($AccessToken))
        $claims.ath = ConvertTo-Base64Url $hash
    }
    $signed = (ConvertTo-JwtPart @{ typ = 'dpop+jwt'; alg = 'ES256'; jwk = $jwk }) + '.' + (ConvertTo-JwtPart $claims)
    $key = [Security.Cryptography.ECDsa]::Create($parts)
    try {
        $signature = $key.SignData([Text.Encoding]::UTF8.GetBytes($signed), [Security.Cryptography.HashAlgorithmName]::SHA256)
    } finally {
        $key.Dispose()
    }
    $signed + '.' + (ConvertTo-Base64Url $signature)
}

# Status is 0 where no answer came; Detail says for a person what went wrong.
function Send-Request($Request) {
    $answer = @{ Status = 0; Body = $null; Detail = $null; RetryAfterMs = 0 }
    $handler = [Net.Http.HttpClientHandler]::new()
    $handler.AllowAutoRedirect = $false
    Set-HandlerProxy $handler $Request.RequestUri
    Set-HandlerIssuer $handler (Read-Document 'issuer').pem
    $route = if ($handler.Proxy) { " through the proxy $($handler.Proxy.Address)" }
    $client = [Net.Http.HttpClient]::new($handler)
    $client.Timeout = New-TimeSpan -Seconds $CallSecondsMax
    $client.MaxResponseContentBufferSize = $AnswerBytesMax
    try {
        $response = $client.SendAsync($Request).GetAwaiter().GetResult()
        if ($response.Content.Headers.ContentType.MediaType -like '*json') {
            $answer.Body = ConvertFrom-Json $response.Content.ReadAsStringAsync().GetAwaiter().GetResult()
        }
        $answer.Status = [int] $response.StatusCode
        $answer.Detail = "$($Request.Method) $($Request.RequestUri)$route returned HTTP $($answer.Status). $($answer.Body.detail)".Trim()
        $answer.RetryAfterMs = [double] $response.Headers.RetryAfter.Delta.TotalMilliseconds
    } catch {
        $answer.Detail = "$($Request.Method) $($Request.RequestUri)$route got no response. $($_.Exception.GetBaseException().Message)"
    } finally {
        $client.Dispose()
    }
    $answer
}

# Every call of the contract may be repeated unchanged; only its proof has to be new.
function Invoke-Service([string] $Method, [uri] $Url, [string] $Json, [string] $Scheme, [string] $Token) {
    $bound = if ($Scheme -eq 'DPoP') { $Token } else { '' }
    foreach ($attempt in 1..$CallAttemptsMax) {
        $request = [Net.Http.HttpRequestMessage]::new([Net.Http.HttpMethod]::new($Method), $Url)
        $request.Headers.ExpectContinue = $false
        $request.Headers.Add('Accept', 'application/json')
        $request.Headers.Add('Hotfleet-Capabilities', $Capabilities)
        $request.Headers.Add('DPoP', [string] (New-Proof $Method $Url $bound))
        if ($Token) { $request.Headers.Authorization = [Net.Http.Headers.AuthenticationHeaderValue]::new($Scheme, $Token) }
        if ($Json) { $request.Content = [Net.Http.StringContent]::new($Json, [Text.Encoding]::UTF8, 'application/json') }
        $answer = Send-Request $request
        $answer.IsRetry = $attempt -gt 1
        if ($answer.Status -notin $TransientStatuses -or $attempt -eq $CallAttemptsMax) { return $answer }
        $pauseMs = $answer.RetryAfterMs + $attempt * (Get-Random -Minimum 100 -Maximum 400)
        Start-Sleep -Milliseconds ([int] [Math]::Min([double] $pauseMs, [double] $PauseMsMax))
    }
}

function Get-Body($Answer) {
    if ($Answer.Status -notin 200, 201 -or -not $Answer.Body) { throw $Answer.Detail }
    $Answer.Body
}

function Assert-Accepted([hashtable] $Answer) {
    if ($Answer.Status -notin 200..204) { throw $Answer.Detail }
}

# The file is only a cache, which overlapping runs share without a lock.
function Get-AccessToken([switch] $Renew) {
    try { $cached = Read-Document 'token' } catch { $cached = $null }
    if (-not $Renew -and $cached -and $cached.renewMs -gt (Get-NowMs)) { return $cached.accessToken }
    $token = Get-Body (Invoke-Service POST "$((Get-Setting).licensingUrl)/api/v1/node-tokens")
    $cached = @{ accessToken = $token.accessToken; renewMs = (Get-NowMs) + 1000 * $token.expiresInSeconds - $MinuteMs }
    try { Write-Document 'token' $cached } catch { Write-AgentLog WARN "The access token could not be cached: $_" }
    $token.accessToken
}

# $Path is below the fleet; {machine} in it stands for this machine.
function Invoke-PatchService([string] $Method, [string] $Path, $Body) {
    $settings = Get-Setting
    $url = "$($settings.patchUrl)/api/v1/fleets/$($settings.fleet)/" +
        $Path.Replace('{machine}', [uri]::EscapeDataString($settings.machine))
    $json = if ($Body -is [string]) { $Body } elseif ($Body) { ConvertTo-Json -InputObject $Body -Depth 3 -Compress } else { '' }
    $answer = Invoke-Service $Method $url $json DPoP (Get-AccessToken)
    if ($answer.Status -ne 401) { return $answer }
    Invoke-Service $Method $url $json DPoP (Get-AccessToken -Renew)
}

# Returns the mark of the latest restore of patch-service's database, if there was one.
function Send-Heartbeat {
    (Get-Body (Invoke-PatchService POST 'heartbeats' @(@{ machine = (Get-Setting).machine }))).restore
}

# The feed lists a command until it is answered, so there is no cursor to keep, or to lose.
function Get-OpenCommand {
    (Get-Body (Invoke-PatchService GET 'changes?machine={machine}&after=0')).items | Select-Object -First 1
}

# Takes or renews the slot. Returns nothing for a yes and the reason for a no; whatever is neither throws.
function Request-Slot([string] $Holder) {
    $answer = Invoke-PatchService PUT 'slots/{machine}' @{ holder = $Holder; seconds = 3600 * $SlotHours }
    if ($answer.Status -eq 409) { return "the slot was denied: $($answer.Body.detail)" }
    $slot = Get-Body $answer
    if ($slot.holder -ne $Holder -or -not $slot.until) { throw "patch-service returned an unexpected response to the slot request of $Holder." }
}

function Remove-Slot([string] $Holder) {
    $answer = Invoke-PatchService DELETE "slots/{machine}?holder=$Holder"
    $isGone = $answer.Body.type -match ':(machine-not-found|unknown-machine)$'
    if ($answer.Status -ne 204 -and -not $isGone) { throw $answer.Detail }
}

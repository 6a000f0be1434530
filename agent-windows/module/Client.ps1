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
$Capabilities = 'uninstall, uninstall-cumulative'
# How far this machine's clock is ahead of the services', by the Date of the last response that rejected a proof.
$Clock = @{ AheadMs = 0L }
$ClockToleranceMs = 20000
# The HttpClient of each server, which keeps its connection from run to run.
$Clients = @{}
# When a heartbeat's response said that no command is open. Any later call may change that, and resets it.
$NoCommand = @{ SinceMs = 0L }
$NoCommandValidMs = 5000

function Get-SystemMs {
    [DateTimeOffset]::UtcNow.ToUnixTimeMilliseconds()
}

function Get-ClockCorrection {
    if ([Math]::Abs($Clock.AheadMs) -gt $ClockToleranceMs) { $Clock.AheadMs } else { 0L }
}

# Not a constant, because the module must also load where .NET lacks this type.
function Get-Curve {
    [Security.Cryptography.ECCurve+NamedCurves]::nistP256
}

function ConvertTo-Base64Url([byte[]] $Bytes) {
    [Convert]::ToBase64String($Bytes).TrimEnd('=').Replace('+', '-').Replace('/', '_')
}

function ConvertTo-JwtPart($Value) {
    ConvertTo-Base64Url ([Text.Encoding]::UTF8.GetBytes((ConvertTo-Json -InputObject $Value -Compress)))
}

function New-Key {
    Assert-DotNet
    $key = [Security.Cryptography.ECDsa]::Create((Get-Curve))
    try { $parts = $key.ExportParameters($true) } finally { $key.Dispose() }
    @{
        x = [Convert]::ToBase64String($parts.Q.X)
        y = [Convert]::ToBase64String($parts.Q.Y)
        d = [Convert]::ToBase64String($parts.D)
    }
}

function New-Proof([string] $Method, [uri] $Url, [hashtable] $Access) {
    $stored = Read-Document $(if ($Access.Key) { $Access.Key } else { 'key' })
    if (-not $stored) { throw "The machine's key is missing or damaged. Run 'hotfleet machine reset', and install the agent from a new package." }
    $point = [Security.Cryptography.ECPoint]::new()
    $point.X = [Convert]::FromBase64String($stored.x)
    $point.Y = [Convert]::FromBase64String($stored.y)
    $parts = [Security.Cryptography.ECParameters]::new()
    $parts.Curve = Get-Curve
    $parts.Q = $point
    $parts.D = [Convert]::FromBase64String($stored.d)

    $jwk = @{ kty = 'EC'; crv = 'P-256'; x = ConvertTo-Base64Url $point.X; y = ConvertTo-Base64Url $point.Y }
    $claims = @{
        jti = [guid]::NewGuid().ToString()
        iat = [long] (((Get-SystemMs) - (Get-ClockCorrection)) / 1000)
        htm = $Method
        htu = $Url.AbsoluteUri.Split('?')[0]
    }
    if ($Access.Scheme -eq 'DPoP') {
        $hash = [Security.Cryptography.SHA256]::Create().ComputeHash([Text.Encoding]::UTF8.GetBytes($Access.Token))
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

# A client is replaced when the proxy or the issuer changes.
function Get-Client([uri] $Url) {
    $server = $Url.GetLeftPart('Authority')
    $pem = (Read-Document 'issuer').pem
    $proxy = Get-ProxySetting
    $basis = @($pem, $proxy.address, $proxy.user, $proxy.password, $proxy.exceptions, $proxy.httpsOnly) -join "`n"
    if ($Clients[$server].Basis -ceq $basis) { return $Clients[$server] }
    Close-Client $Url
    $handler = [Net.Http.HttpClientHandler]::new()
    $handler.AllowAutoRedirect = $false
    Set-HandlerProxy $handler $Url
    Set-HandlerIssuer $handler $pem
    $client = [Net.Http.HttpClient]::new($handler)
    $client.Timeout = New-TimeSpan -Seconds $CallSecondsMax
    $client.MaxResponseContentBufferSize = $AnswerBytesMax
    $Clients[$server] = @{ Http = $client; Basis = $basis; Route = if ($handler.Proxy) { " through the proxy $($handler.Proxy.Address)" } }
    $Clients[$server]
}

function Close-Client([uri] $Url) {
    $server = $Url.GetLeftPart('Authority')
    if ($Clients[$server]) { $Clients[$server].Http.Dispose() }
    $Clients.Remove($server)
}

# Status is 0 where no answer came; Detail says for a person what went wrong. $Call.Request has the token.
function Send-Request([hashtable] $Call) {
    $Request = $Call.Request
    $answer = @{ Status = 0; Body = $null; Detail = $null; RetryAfterMs = 0 }
    $client = Get-Client $Request.RequestUri
    $route = $client.Route
    try {
        $response = $client.Http.SendAsync($Request).GetAwaiter().GetResult()
        if ($response.Content.Headers.ContentType.MediaType -like '*json') {
            $text = $response.Content.ReadAsStringAsync().GetAwaiter().GetResult()
            # The token must not reach a parameter; see Documents.ps1.
            if ($text -match '"accessToken"\s*:\s*"([^"]+)"') { $answer.Token, $text = $Matches[1], $text.Replace($Matches[0], '"accessToken":null') }
            $answer.Body = ConvertFrom-Json $text
        }
        $answer.Status = [int] $response.StatusCode
        if ($answer.Status -eq 401 -and $response.Headers.Date) { $Clock.AheadMs = (Get-SystemMs) - $response.Headers.Date.ToUnixTimeMilliseconds() }
        $answer.Detail = "$($Request.Method) $($Request.RequestUri)$route returned HTTP $($answer.Status). $($answer.Body.detail)".Trim()
        $answer.RetryAfterMs = [double] $response.Headers.RetryAfter.Delta.TotalMilliseconds
    } catch {
        $answer.Detail = "$($Request.Method) $($Request.RequestUri)$route got no response. $($_.Exception.GetBaseException().Message)"
        Close-Client $Request.RequestUri
    }
    $answer
}

# Every call of the contract may be repeated unchanged; only its proof has to be new. $Access has Scheme and Token,
# and LastCommand for a heartbeat.
function Invoke-Service([string] $Method, [uri] $Url, [string] $Json, [hashtable] $Access) {
    foreach ($attempt in 1..$CallAttemptsMax) {
        $request = [Net.Http.HttpRequestMessage]::new([Net.Http.HttpMethod]::new($Method), $Url)
        $request.Headers.ExpectContinue = $false
        $request.Headers.Add('Accept', 'application/json')
        $request.Headers.Add('Hotfleet-Capabilities', $Capabilities)
        if ($Access.LastCommand) { $request.Headers.Add('Hotfleet-Last-Command', [string] $Access.LastCommand) }
        $request.Headers.Add('DPoP', [string] (New-Proof $Method $Url $Access))
        if ($Access.Token) { $request.Headers.Authorization = [Net.Http.Headers.AuthenticationHeaderValue]::new($Access.Scheme, $Access.Token) }
        if ($Json) { $request.Content = [Net.Http.StringContent]::new($Json, [Text.Encoding]::UTF8, 'application/json') }
        $correctionMs = Get-ClockCorrection
        $answer = Send-Request @{ Request = $request }
        $answer.IsRetry = $attempt -gt 1
        $hadWrongTime = $answer.Status -eq 401 -and [Math]::Abs((Get-ClockCorrection) - $correctionMs) -gt $ClockToleranceMs
        if (($answer.Status -notin $TransientStatuses -and -not $hadWrongTime) -or $attempt -eq $CallAttemptsMax) { return $answer }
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
    $answer = Invoke-Service POST "$((Get-Setting).licensingUrl)/api/v1/node-tokens"
    $cached = @{ accessToken = $answer.Token; renewMs = (Get-NowMs) + 1000 * (Get-Body $answer).expiresInSeconds - $MinuteMs }
    try { Write-Document 'token' $cached } catch { Write-AgentLog WARN "The access token could not be cached: $_" }
    $answer.Token
}

# $Path is below the fleet; {machine} in it stands for this machine.
function Invoke-PatchService([string] $Method, [string] $Path, $Body, [long] $LastCommand = 0) {
    $NoCommand.SinceMs = 0L
    $settings = Get-Setting
    $url = "$($settings.patchUrl)/api/v1/fleets/$($settings.fleet)/" +
        $Path.Replace('{machine}', [uri]::EscapeDataString($settings.machine))
    $json = if ($Body -is [string]) { $Body } elseif ($Body) { ConvertTo-Json -InputObject $Body -Depth 3 -Compress } else { '' }
    $answer = Invoke-Service $Method $url $json @{ Scheme = 'DPoP'; LastCommand = $LastCommand; Token = Get-AccessToken }
    if ($answer.Status -ne 401) { return $answer }
    # If a kept connection breaks before the response, .NET may send the request again by itself, with the same proof.
    $wasResent = $answer.Body.detail -like '*already been used*'
    $answer = Invoke-Service $Method $url $json @{ Scheme = 'DPoP'; LastCommand = $LastCommand; Token = Get-AccessToken -Renew }
    if ($wasResent) { $answer.IsRetry = $true }
    $answer
}

# Returns the mark of the latest restore of patch-service's database, if there was one.
# A database that does not know the last command was restored, even if nobody has said so.
function Send-Heartbeat {
    $settings = Get-Setting
    $last = Read-OptionalDocument 'last-command'
    $lastCommand = if ($last.fleet -eq $settings.fleet) { $last.id } else { 0 }
    $heard = Get-Body (Invoke-PatchService POST 'heartbeats' @(@{ machine = $settings.machine }) $lastCommand)
    if ($heard.idle) { $NoCommand.SinceMs = Get-SystemMs }
    $heard.restore
}

# Saves the poll of an idle run. patch-service 0.4 and earlier never report that a machine is idle.
function Get-NextCommand {
    if ([Math]::Abs((Get-SystemMs) - $NoCommand.SinceMs) -gt $NoCommandValidMs) { Get-OpenCommand }
}

# The feed lists a command until it is answered, so there is no cursor to keep, or to lose.
function Get-OpenCommand {
    (Get-Body (Invoke-PatchService GET 'changes?machine={machine}&after=0')).items | Select-Object -First 1
}

# Takes or renews the slot. A no has a Refusal, and perhaps the Code for its report; whatever is neither yes nor no throws.
# patch-service 0.7 and earlier ignore the step in the address, and return none. They would reject it in the body.
function Request-Slot([string] $Holder, [string] $Step) {
    $answer = Invoke-PatchService PUT "slots/{machine}$(if ($Step) { "?step=$Step" })" @{ holder = $Holder; seconds = 3600 * $SlotHours }
    if ($answer.Body.type -eq 'urn:hotfleet:problem:command-withdrawn') { return @{ Refusal = "the command was withdrawn: $($answer.Body.detail)"; Code = 'WITHDRAWN' } }
    if ($answer.Status -eq 409) {
        return @{ Refusal = "the slot was denied: $($answer.Body.detail)"; IsLate = $answer.Body.type -eq 'urn:hotfleet:problem:window-ended' }
    }
    $slot = Get-Body $answer
    if ($slot.holder -ne $Holder -or -not $slot.until) { throw "patch-service returned an unexpected response to the slot request of $Holder." }
    @{ Step = $slot.step }
}

function Remove-Slot([string] $Holder) {
    $answer = Invoke-PatchService DELETE "slots/{machine}?holder=$Holder"
    $isGone = $answer.Body.type -match ':(machine-not-found|unknown-machine)$'
    if ($answer.Status -ne 204 -and -not $isGone) { throw $answer.Detail }
}

# The HTTP client for Hotfleet and for vCenter. HttpClient behaves alike in 5.1 and 7; Invoke-WebRequest does not.

Add-Type -AssemblyName System.Net.Http
. (Join-Path $PSScriptRoot '../../module/Trust.ps1')

# Windows PowerShell on Server 2016 offers only SSL 3 and TLS 1.0. The value 0 leaves the choice to Windows.
if ([int] [Net.ServicePointManager]::SecurityProtocol) {
    [Net.ServicePointManager]::SecurityProtocol = [Net.ServicePointManager]::SecurityProtocol -bor [Net.SecurityProtocolType]::Tls12
}

$RequestSecondsMax = 60
$ResponseBytesMax = 16MB

# Trust.ps1 calls this if .NET cannot validate a certificate for one client.
function Assert-DotNet {
    throw 'The parameter -Issuer needs .NET Framework 4.7.1 or newer. Upgrade it, or let Windows trust the issuer.'
}

# $Issuer is the path of a PEM file, or empty. Every request carries a secret, so plain HTTP must not leave the computer.
function New-HttpClient([uri] $Url, [string] $Issuer) {
    if ($Url.Scheme -ne 'https' -and -not ($Url.Scheme -eq 'http' -and $Url.IsLoopback)) { throw "$Url is not an https address." }
    $handler = [Net.Http.HttpClientHandler]::new()
    $handler.AllowAutoRedirect = $false
    if ($Issuer) { Set-HandlerIssuer $handler ([IO.File]::ReadAllText((Convert-Path -LiteralPath $Issuer))) }
    $client = [Net.Http.HttpClient]::new($handler)
    $client.Timeout = New-TimeSpan -Seconds $RequestSecondsMax
    $client.MaxResponseContentBufferSize = $ResponseBytesMax
    $client.DefaultRequestHeaders.ExpectContinue = $false
    $client
}

# Returns Status, Text and, for a person, Problem. Status is 0 if no response came. $Call has Method, Url and optionally
# Body and MediaType. The body may hold a password, and module logging does not record the content of a hashtable.
function Send-HttpRequest([object] $Client, [hashtable] $Call) {
    $request = [Net.Http.HttpRequestMessage]::new([Net.Http.HttpMethod]::new($Call.Method), [uri] $Call.Url)
    if ($Call.Body) { $request.Content = [Net.Http.StringContent]::new([string] $Call.Body, [Text.Encoding]::UTF8, [string] $Call.MediaType) }
    try {
        $response = $Client.SendAsync($request).GetAwaiter().GetResult()
        $status = [int] $response.StatusCode
        @{ Status = $status; Text = $response.Content.ReadAsStringAsync().GetAwaiter().GetResult(); Problem = "$($Call.Url) returned HTTP $status." }
    } catch {
        @{ Status = 0; Text = ''; Problem = "$($Call.Url) did not respond. $($_.Exception.GetBaseException().Message)" }
    }
}

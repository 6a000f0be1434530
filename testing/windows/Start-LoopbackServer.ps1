#Requires -Version 7
<#
.SYNOPSIS
Stands in for the services, which do not run on Windows, on an HTTPS address of this machine.
.DESCRIPTION
Writes a package's hotfleet.json into the folder, and each request into its subfolder 'requests'. The certificate comes
from a new authority of the kind that 'hotfleet up' creates, with ECDSA and critical name constraints. The server verifies no token or proof, and ends when hotfleet.json is deleted.
It lists the folder's command.json as the machine's command until a report answers it, and grants every slot.
#>
using namespace System.Security.Cryptography
using namespace System.Security.Cryptography.X509Certificates
param([Parameter(Mandatory)] [string] $Folder)

$ErrorActionPreference = 'Stop'
$NoContent = '204 No Content'

function New-SigningRequest([string] $Subject, [ECDsa] $Key, [X509Extension[]] $Extensions) {
    $request = [CertificateRequest]::new($Subject, $Key, [HashAlgorithmName]::SHA256)
    foreach ($extension in $Extensions + [X509SubjectKeyIdentifierExtension]::new($request.PublicKey, $false)) { $request.CertificateExtensions.Add($extension) }
    $request
}

function Get-OpenCommand {
    if ([IO.File]::Exists("$Folder/command.json")) { ConvertFrom-Json ([IO.File]::ReadAllText("$Folder/command.json")) }
}

function Complete-Command([string] $Reports) {
    $id = (Get-OpenCommand).id
    if ($id -and (ConvertFrom-Json $Reports | Where-Object { $_.command -eq $id -and $_.outcome -ne 'PROGRESS' })) { [IO.File]::Delete("$Folder/command.json") }
}

# Returns a body, $NoContent, or nothing for an unknown route.
function Get-Response([string] $Call) {
    switch -Regex ($Call) {
        '^GET /patch/.*/changes\?' { @{ items = @(Get-OpenCommand) } }
        '^PUT /patch/.*/slots/runner(?:\?step=(\w+))?$' { @{ holder = 'agent'; until = [DateTimeOffset]::UtcNow.AddHours(4); step = $Matches[1] } }
        '^DELETE /patch/.*/slots/runner\?|^PUT /patch/.*/agent/(guests|quorum)$' { $NoContent }
        '^GET /(patch|licensing)/q/health/ready$' { @{ status = 'UP' } }
        '^POST /licensing/api/v1/connect$' { @{ fleet = 'loopback'; machine = 'runner' } }
        '^POST /licensing/api/v1/node-tokens$' { @{ accessToken = 'access-token'; expiresInSeconds = 3600 } }
        '^GET /patch/.*/checks$' { @{ checks = @{ name = 'port'; tcp = $port }, @{ name = 'page'; http = "https://shop.invalid:$port/patch/q/health/ready" } } }
        '^(POST|PUT) .*/(heartbeats|reports|signals|agent|condition|offered-updates|node-facts)$' { @{ received = 1; applied = 1 } }
    }
}

function Send-Response([IO.Stream] $Stream) {
    $reader = [IO.StreamReader]::new($Stream, [Text.Encoding]::Latin1)
    $call = $reader.ReadLine() -replace ' HTTP/.*'
    $body = [char[]]::new(0)
    while ($header = $reader.ReadLine()) { if ($header -match '^Content-Length: (\d+)') { $body = [char[]]::new([int] $Matches[1]) } }
    if ($body.Length) { $null = $reader.ReadBlock($body, 0, $body.Length) }
    # Before the test can see the report, and write the next command.
    if ($call -like 'POST */reports') { Complete-Command (-join $body) }
    [IO.File]::WriteAllText("$Folder/request.new", "$call $(-join $body)", [Text.Encoding]::Latin1)
    [IO.File]::Move("$Folder/request.new", "$Folder/requests/$(($script:count++))")
    $response = Get-Response $call
    $status, $json =
        if (-not $response) { '404 Not Found', '{"detail": "No such route."}' }
        elseif ($response -eq $NoContent) { $NoContent, '' }
        else { '200 OK', (ConvertTo-Json $response -Depth 3) }
    $lines = "HTTP/1.1 $status", 'Content-Type: application/json', "Content-Length: $($json.Length)", 'Connection: close', '', $json
    $Stream.Write([Text.Encoding]::ASCII.GetBytes($lines -join "`r`n"))
}

$from, $until = [DateTimeOffset]::UtcNow.AddHours(-1), [DateTimeOffset]::UtcNow.AddDays(1)
# In DER: only the address 127.0.0.1/32 and names below "invalid" are permitted.
$constraints = [X509Extension]::new('2.5.29.30', [Convert]::FromHexString('3019A017300A87087F000001FFFFFFFF30098207696E76616C6964'), $true)
$authority = (New-SigningRequest 'CN=Hotfleet loopback authority' ([ECDsa]::Create([ECCurve+NamedCurves]::nistP256)) @(
    [X509BasicConstraintsExtension]::new($true, $true, 0, $true), [X509KeyUsageExtension]::new('KeyCertSign', $true), $constraints
)).CreateSelfSigned($from, $until)
$names = [SubjectAlternativeNameBuilder]::new()
$names.AddIpAddress([ipaddress]::Loopback)
$purposes = [OidCollection]::new()
$null = $purposes.Add([Oid]::new('1.3.6.1.5.5.7.3.1'))
$key = [ECDsa]::Create([ECCurve+NamedCurves]::nistP256)
$issued = (New-SigningRequest 'O=Hotfleet server' $key @(
    $names.Build(), [X509KeyUsageExtension]::new('DigitalSignature', $true), [X509EnhancedKeyUsageExtension]::new($purposes, $false)
)).Create($authority, $from, $until, [byte[]] @(1))
# Windows cannot serve TLS with a key that exists only in memory.
$certificate = [X509Certificate2]::new([ECDsaCertificateExtensions]::CopyWithPrivateKey($issued, $key).Export('Pfx'))

$listener = [Net.Sockets.TcpListener]::new([ipaddress]::Loopback, 0)
$listener.Start()
$port = $listener.LocalEndpoint.Port
$script:count = 100000
$null = [IO.Directory]::CreateDirectory("$Folder/requests")
ConvertTo-Json @{ fleet = 'loopback'; url = "https://127.0.0.1:$port"; token = 'onboarding-token'; issuer = $authority.ExportCertificatePem() } |
    Set-Content -LiteralPath "$Folder/hotfleet.json"
while ([IO.File]::Exists("$Folder/hotfleet.json")) {
    if (-not $listener.Server.Poll(500000, 'SelectRead')) { continue }
    $stream = [Net.Security.SslStream]::new($listener.AcceptTcpClient().GetStream())
    $stream.ReadTimeout = 10000
    try {
        $stream.AuthenticateAsServer($certificate)
        Send-Response $stream
    } catch {
        # A TCP check closes the connection without a request.
        Write-Verbose "$_"
    } finally {
        $stream.Dispose()
    }
}

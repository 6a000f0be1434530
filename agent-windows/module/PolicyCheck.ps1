# The TCP and HTTP checks of the fleet's policy. They always connect to this machine, send no credentials and report
# only whether they passed, so that a policy cannot use the agent to reach or read anything else.

$PolicyChecksMax = 20
$CheckSecondsMax = 5

function Get-PolicyCheck {
    $answer = Invoke-PatchService GET 'machines/{machine}/checks'
    (Get-Body $answer).checks | Where-Object { $_.tcp -or $_.http -match '^https?://' } | Select-Object -First $PolicyChecksMax
}

function Test-TcpPort([ipaddress] $Address, [int] $Port) {
    $client = [Net.Sockets.TcpClient]::new($Address.AddressFamily)
    try { $client.ConnectAsync($Address, $Port).Wait(1000 * $CheckSecondsMax) } catch { $false } finally { $client.Dispose() }
}

# The URL's host is only the Host header and the TLS name. The certificate is not validated.
function Test-HttpPage([string] $Address, [uri] $Url, [int] $Status) {
    $handler = [Net.Http.HttpClientHandler]::new()
    $handler.AllowAutoRedirect = $false
    $handler.UseProxy = $false
    Set-CertificateRule $handler { [Linq.Expressions.Expression]::Constant($true) }
    $client = [Net.Http.HttpClient]::new($handler)
    $client.Timeout = New-TimeSpan -Seconds $CheckSecondsMax
    $request = [Net.Http.HttpRequestMessage]::new([Net.Http.HttpMethod]::new('GET'), [uri] "$($Url.Scheme)://${Address}:$($Url.Port)$($Url.PathAndQuery)")
    $request.Headers.Host = $Url.Authority
    try {
        $response = $client.SendAsync($request, [Net.Http.HttpCompletionOption] 'ResponseHeadersRead').GetAwaiter().GetResult()
        $code = [int] $response.StatusCode
        $response.Dispose()
        if ($Status) { $code -eq $Status } else { $code -ge 200 -and $code -lt 400 }
    } catch {
        $false
    } finally {
        $client.Dispose()
    }
}

function Test-PolicyCheck([pscustomobject] $Check) {
    if ($Check.tcp) { return Test-TcpPort (Get-ListeningAddress $Check.tcp) $Check.tcp }
    Test-HttpPage (Get-ListeningAddress ([uri] $Check.http).Port) $Check.http $Check.status
}

# Returns the checks, each with `passed`. A second attempt allows for a web application that starts on its first request.
function Invoke-PolicyCheck([object[]] $Checks) {
    foreach ($check in $Checks) {
        $passed = (Test-PolicyCheck $check) -or (Test-PolicyCheck $check)
        [pscustomobject] @{ name = $check.name; tcp = $check.tcp; http = $check.http; status = $check.status; passed = $passed }
    }
}

function ConvertTo-CheckSignal([object[]] $Results) {
    $checks = [hashtable]::new()
    foreach ($result in $Results) { $checks[$result.name] = $result.passed }
    if ($Results) { @{ checks = $checks } }
}

# A check that already fails does not prevent the update, which may be its fix.
function Invoke-CheckBeforeUpdate([pscustomobject] $Work) {
    if ($Work.action -eq 'FIX') { return }
    $results = @(Invoke-PolicyCheck @(Get-PolicyCheck))
    if (-not $results.Count) { return }
    Set-StateValue $Work checks $results
    Add-Signal (Get-NowMs) @(ConvertTo-CheckSignal $results)
    Send-Signal
}

# Returns $true while the command has to wait. Checks that passed before get time to pass again.
function Wait-CheckAfterUpdate([pscustomobject] $Work) {
    if (-not $Work.checks) { return }
    $passedBefore = @($Work.checks | Where-Object { $_.passed }).name
    $results = @(Invoke-PolicyCheck $Work.checks)
    $broken = @($results | Where-Object { -not $_.passed -and $_.name -cin $passedBefore })
    if (-not $broken.Count) { return Add-Signal (Get-NowMs) @(ConvertTo-CheckSignal $results) }
    if ((Get-NowMs) - $Work.stepMs -lt $SettleMs -and -not (Test-HealthOverride)) { return $true }
    Write-AgentLog WARN "These checks passed before the update and fail now: $($broken.name -join ', ')"
    Set-StateValue $Work brokenChecks ([pscustomobject] @{ results = $results; atMs = Get-NowMs })
}

# patch-service must know the update, and then the checks that it broke, before the slot lets the next node begin.
# A failure keeps the slot for at most an hour, so that it cannot prevent an undo.
function Send-BrokenCheck([pscustomobject] $State) {
    Send-Outbox $State
    Add-Signal (Get-NowMs) @(ConvertTo-CheckSignal $State.brokenChecks.results)
    try { Send-Signal } catch { if (-not (Test-Elapsed $State.brokenChecks.atMs $HourMs)) { throw } }
}

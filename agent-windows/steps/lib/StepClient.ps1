# The two calls of a step to patch-service. Both are idempotent. A TimeoutException means that a retry may succeed.

$NoteCharactersMax = 500

function Connect-Step([uri] $Url, [string] $Fleet, [string] $Step, [hashtable] $Access) {
    $http = New-HttpClient $Url $Access.Issuer
    $token = [Net.NetworkCredential]::new('', [securestring] $Access.Token).Password.Trim()
    # .NET's own error would quote the text.
    if ($token -notmatch '^[\w.~+/=-]+\z') { throw "-Token is not a token. Pass only the line that 'hotfleet token' has printed." }
    $http.DefaultRequestHeaders.Authorization = [Net.Http.Headers.AuthenticationHeaderValue]::new('Bearer', $token)
    @{ Http = $http; Url = "$($Url.AbsoluteUri.TrimEnd('/'))/api/v1/fleets/$Fleet/steps/$Step" }
}

function Assert-StepResponse([hashtable] $Response, [int[]] $Accepted) {
    if ($Response.Status -in $Accepted) { return }
    try { $detail = (ConvertFrom-Json $Response.Text).detail } catch { $detail = $null }
    $problem = "$($Response.Problem) $detail".Trim()
    if ($Response.Status -in 0, 408, 429 -or $Response.Status -ge 500) { throw [TimeoutException] $problem }
    throw $problem
}

function Request-StepItem([hashtable] $Service, [int] $Limit) {
    $response = Send-HttpRequest $Service.Http @{ Method = 'POST'; Url = "$($Service.Url)/fetch?limit=$Limit" }
    Assert-StepResponse $response 200
    (ConvertFrom-Json $response.Text).items
}

# A cut must not split a character that consists of two.
function Limit-Note([string] $Text) {
    $note = ($Text -replace '[\p{Cc}\s]+', ' ').Trim()
    $note.Substring(0, [Math]::Min($note.Length, $NoteCharactersMax)) -replace '[\uD800-\uDBFF]\z'
}

# With 404 or 409, Hotfleet no longer expects the answer, for example because its database was restored.
function Send-StepAnswer([hashtable] $Service, [pscustomobject] $Item, [hashtable] $Answer) {
    $body = @{ result = $Answer.Result }
    if ($Answer.Note) { $body.note = $Answer.Note }
    $call = @{
        Method = 'PUT'; Url = "$($Service.Url)/items/$([uri]::EscapeDataString($Item.id))/$([uri]::EscapeDataString($Item.phase))"
        Body = ConvertTo-Json -InputObject $body -Compress; MediaType = 'application/json'
    }
    Assert-StepResponse (Send-HttpRequest $Service.Http $call) 204, 404, 409
}

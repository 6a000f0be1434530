# The two calls of a step to patch-service. Both are idempotent. A TimeoutException means that a retry may succeed.

$NoteCharactersMax = 500
$RequestItemsMax = 100

function Connect-Step([uri] $Url, [string] $Fleet, [string] $Step, [hashtable] $Access) {
    $http = New-HttpClient $Url $Access.Issuer
    $token = [Net.NetworkCredential]::new('', [securestring] $Access.Token).Password.Trim()
    # .NET's own error would quote the text.
    if ($token -notmatch '^[\w.~+/=-]+\z') { throw "-Token is not a token. Pass only the line that 'hotfleet token' has printed." }
    $http.DefaultRequestHeaders.Authorization = [Net.Http.Headers.AuthenticationHeaderValue]::new('Bearer', $token)
    @{ Http = $http; Url = "$($Url.AbsoluteUri.TrimEnd('/'))/api/v1/fleets/$Fleet/steps/$Step" }
}

function Assert-StepResponse([hashtable] $Response) {
    if ($Response.Status -eq 200) { return }
    try { $detail = (ConvertFrom-Json $Response.Text).detail } catch { $detail = $null }
    $problem = "$($Response.Problem) $detail".Trim()
    if ($Response.Status -in 0, 408, 429 -or $Response.Status -ge 500) { throw [TimeoutException] $problem }
    throw $problem
}

function Request-StepItem([hashtable] $Service, [int] $Limit) {
    $response = Send-HttpRequest $Service.Http @{ Method = 'POST'; Url = "$($Service.Url)/fetch?limit=$Limit" }
    Assert-StepResponse $response
    (ConvertFrom-Json $response.Text).items
}

# A cut must not split a character that consists of two.
function Limit-Note([string] $Text) {
    $note = ($Text -replace '[\p{Cc}\s]+', ' ').Trim()
    $note.Substring(0, [Math]::Min($note.Length, $NoteCharactersMax)) -replace '[\uD800-\uDBFF]\z'
}

# Hotfleet refuses only an answer that it no longer expects, for example because its database was restored, and stores the others.
function Send-StepAnswer([hashtable] $Service, [hashtable[]] $Jobs) {
    $answers = @($Jobs | ForEach-Object { @{ id = $_.Item.id; phase = $_.Item.phase; result = $_.Answer.Result; note = $_.Answer.Note } })
    $call = @{
        Method = 'POST'; Url = "$($Service.Url)/answers"
        Body = ConvertTo-Json -InputObject @{ items = $answers } -Depth 3 -Compress; MediaType = 'application/json'
    }
    Assert-StepResponse (Send-HttpRequest $Service.Http $call)
}

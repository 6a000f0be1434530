# The few calls of the vSphere Web Services API (SOAP) that snapshots need. The names and the order of their elements are
# those of VMware's API reference. A reference to a managed object is a hashtable with Type and Id.

$VimVersion = 'urn:vim25/6.7'
$TaskPollMsMax = 5000

function Format-VimText([string] $Text) {
    [Security.SecurityElement]::Escape($Text)
}

function Format-VimReference([string] $Element, [hashtable] $Reference) {
    "<$Element type=""$(Format-VimText $Reference.Type)"">$(Format-VimText $Reference.Id)</$Element>"
}

function ConvertTo-VimReference([Xml.XmlElement] $Element) {
    @{ Type = $Element.GetAttribute('type'); Id = $Element.InnerText }
}

# Returns the response's elements "returnval". $Arguments.Xml may hold the password; see Send-HttpRequest.
function Invoke-Vim([hashtable] $Session, [string] $Method, [hashtable] $Target, [hashtable] $Arguments = @{}) {
    $response = Send-HttpRequest $Session.Http @{
        Method = 'POST'; Url = $Session.Url; MediaType = 'text/xml'
        Body = '<soapenv:Envelope xmlns:soapenv="http://schemas.xmlsoap.org/soap/envelope/" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">' +
            "<soapenv:Body><$Method xmlns=""urn:vim25"">$(Format-VimReference _this $Target)$($Arguments.Xml)</$Method></soapenv:Body></soapenv:Envelope>"
    }
    $document = if ($response.Status -in 200, 500) { $response.Text -as [xml] }
    if (-not $document) { throw "$Method failed in vCenter: $($response.Problem)" }
    foreach ($fault in $document.GetElementsByTagName('faultstring')) { throw "$Method failed in vCenter: $($fault.InnerText)" }
    # Without this check, another server's page would look like an empty result.
    if (-not $document.GetElementsByTagName("${Method}Response").Count) { throw "$($Session.Url) is not vCenter's API." }
    $document.GetElementsByTagName('returnval')
}

# The client keeps the session's cookie.
function Connect-Vim([uri] $Server, [pscredential] $Credential, [string] $Issuer) {
    $session = @{ Http = New-HttpClient $Server $Issuer; Url = "$($Server.GetLeftPart('Authority'))/sdk" }
    $null = $session.Http.DefaultRequestHeaders.Add('SOAPAction', """$VimVersion""")
    try {
        $content = Invoke-Vim $session RetrieveServiceContent @{ Type = 'ServiceInstance'; Id = 'ServiceInstance' }
        foreach ($name in 'sessionManager', 'searchIndex', 'propertyCollector') { $session[$name] = ConvertTo-VimReference $content[$name] }
        $password = [Security.SecurityElement]::Escape($Credential.GetNetworkCredential().Password)
        $null = Invoke-Vim $session Login $session.sessionManager @{ Xml = "<userName>$(Format-VimText $Credential.UserName)</userName><password>$password</password>" }
    } catch {
        $session.Http.Dispose()
        throw
    }
    $session
}

# A session that cannot be closed expires by itself, and does not undo the work.
function Disconnect-Vim([hashtable] $Session) {
    try { $null = Invoke-Vim $Session Logout $Session.sessionManager } catch { Write-Warning "$_" } finally { $Session.Http.Dispose() }
}

# Returns the elements "val" of each object that $Selection finds, by the property's name. vCenter omits a property that is
# not set, but lists one that it cannot or may not return.
function Read-VimProperty([hashtable] $Session, [string] $Type, [string[]] $Names, [string] $Selection) {
    $paths = $Names | ForEach-Object { "<pathSet>$_</pathSet>" }
    $filter = "<specSet><propSet><type>$Type</type>$(-join $paths)</propSet><objectSet>$Selection</objectSet></specSet><options></options>"
    foreach ($result in Invoke-Vim $Session RetrievePropertiesEx $Session.propertyCollector @{ Xml = $filter }) {
        foreach ($missing in $result.GetElementsByTagName('missingSet')) {
            throw "vCenter did not return the property $($missing['path'].InnerText) of a $Type. Check the account's permissions."
        }
        foreach ($object in $result.GetElementsByTagName('objects')) {
            $values = @{}
            foreach ($property in $object.GetElementsByTagName('propSet')) { $values[$property['name'].InnerText] = $property['val'] }
            $values
        }
    }
}

function Get-VimProperty([hashtable] $Session, [hashtable] $Object, [string[]] $Names) {
    Read-VimProperty $Session $Object.Type $Names (Format-VimReference obj $Object)
}

# Returns references, each with Name and IsRunning. A copy of a virtual machine can have the same BIOS UUID.
function Find-VimMachine([hashtable] $Session, [string] $BiosUuid) {
    $search = "<uuid>$(Format-VimText $BiosUuid)</uuid><vmSearch>true</vmSearch><instanceUuid>false</instanceUuid>"
    foreach ($found in Invoke-Vim $Session FindAllByUuid $Session.searchIndex @{ Xml = $search }) {
        $machine = ConvertTo-VimReference $found
        $values = Get-VimProperty $Session $machine 'name', 'runtime.powerState'
        $machine + @{ Name = $values['name'].InnerText; IsRunning = $values['runtime.powerState'].InnerText -eq 'poweredOn' }
    }
}

# Returns references, each with Name and Description, from the whole tree.
function Get-VimSnapshot([hashtable] $Session, [hashtable] $Machine) {
    $tree = (Get-VimProperty $Session $Machine 'snapshot')['snapshot']
    if (-not $tree) { return }
    foreach ($node in @($tree.GetElementsByTagName('rootSnapshotList')) + @($tree.GetElementsByTagName('childSnapshotList'))) {
        (ConvertTo-VimReference $node['snapshot']) + @{ Name = $node['name'].InnerText; Description = "$($node['description'].InnerText)" }
    }
}

# Whether a task of the machine is queued or running. One request follows "recentTask", so no task can expire in between.
function Test-VimBusy([hashtable] $Session, [hashtable] $Machine) {
    $tasks = "$(Format-VimReference obj $Machine)<skip>true</skip>" +
        '<selectSet xsi:type="TraversalSpec"><type>VirtualMachine</type><path>recentTask</path><skip>false</skip></selectSet>'
    [bool] (Read-VimProperty $Session Task 'info.state' $tasks | Where-Object { $_['info.state'].InnerText -in 'queued', 'running' })
}

# Throws if the task has failed.
function Test-VimTaskDone([hashtable] $Session, [hashtable] $Task) {
    $info = (Get-VimProperty $Session $Task 'info')['info']
    if ($info['state'].InnerText -eq 'error') { throw "vCenter's task $($info['descriptionId'].InnerText) failed: $($info['error']['localizedMessage'].InnerText)" }
    $info['state'].InnerText -eq 'success'
}

# Returns whether $Condition became true before $Deadline.
function Wait-Vim([DateTimeOffset] $Deadline, [scriptblock] $Condition) {
    $pauseMs = 100
    while (-not (& $Condition)) {
        if ([DateTimeOffset]::UtcNow -ge $Deadline) { return $false }
        Start-Sleep -Milliseconds $pauseMs
        $pauseMs = [Math]::Min(2 * $pauseMs, $TaskPollMsMax)
    }
    $true
}

# Returns the task. Names need not be unique, so a repeated call takes a second snapshot.
function Start-VimSnapshot([hashtable] $Session, [hashtable] $Machine, [hashtable] $Label, [bool] $Quiesce) {
    $arguments = "<name>$(Format-VimText $Label.Name)</name><description>$(Format-VimText $Label.Description)</description>" +
        "<memory>false</memory><quiesce>$("$Quiesce".ToLowerInvariant())</quiesce>"
    ConvertTo-VimReference (Invoke-Vim $Session CreateSnapshot_Task $Machine @{ Xml = $arguments })
}

# Returns the task. Later snapshots are children of this one, and stay.
function Start-VimSnapshotRemoval([hashtable] $Session, [hashtable] $Snapshot) {
    $arguments = '<removeChildren>false</removeChildren><consolidate>true</consolidate>'
    ConvertTo-VimReference (Invoke-Vim $Session RemoveSnapshot_Task $Snapshot @{ Xml = $arguments })
}

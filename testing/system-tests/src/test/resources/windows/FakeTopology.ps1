# What the inventory export and the self-test read beyond FakeWindows.ps1, which loads this file last.
#
# $Fake.share       the path of a file-share witness; `shareDenied` makes reading it fail
# $Fake.domainRole  DomainRole of Win32_ComputerSystem: 3 is a member server, 4 and 5 are domain controllers
# $Fake.cau         the parameters of the Cluster-Aware Updating role
# $Fake.notElevated, $Fake.machinePolicy, $Fake.taskResult, $Fake.taskIdleMs

$global:FakeBase = @{ Quorum = ${function:Get-ClusterQuorum}; Resource = ${function:Get-ClusterResource}; Info = ${function:Get-ComputerInfo} }

# "about_Automatic_Variables": this variable exists only in a remote session.
if ($Fake.remote) { $global:PSSenderInfo = @{ ConnectionString = 'http://localhost:5985/wsman' } }

function Get-ComputerInfo { (& $FakeBase.Info) + @{ CsDomainRole = $Fake.domainRole ?? 3 } }

# The witness's name is in the language of the server.
function Get-ClusterQuorum {
    if (-not $Fake.share) { return & $FakeBase.Quorum }
    @{ QuorumType = 1; QuorumResource = @{ Name = 'Dateifreigabenzeuge'; State = $Fake.witness; ResourceType = 'File Share Witness' } }
}

function Get-ClusterParameter($InputObject, $Name) {
    if ($Fake.shareDenied) { throw 'Access is denied.' }
    if ($InputObject.ResourceType -ne 'File Share Witness' -or $Name -ne 'SharePath') { throw "The resource has no parameter $Name." }
    @{ Name = $Name; Value = $Fake.share }
}

function Get-ClusterResource {
    & $FakeBase.Resource
    if ($Fake.cau) { @{ Name = 'CAUsqlResource'; Id = 'cau'; ResourceType = 'ClusterAwareUpdatingResource'; State = 'Online' } }
}

# "SQL Server manages Preferred and Possible Owner Properties for AlwaysOn Availability Group/Role" (Microsoft's SQL Server
# support blog): the possible owners are the primary and its partners for automatic failover.
function Get-ClusterOwnerNode($InputObject) {
    $group = $Fake.groups[$InputObject.Name]
    $owners = $group.replicas.GetEnumerator() | Where-Object { $_.Key -eq $group.primary -or $_.Value.failover -eq 'AUTOMATIC' }
    @{ ClusterObject = $InputObject; OwnerNodes = @($owners | ForEach-Object { @{ Name = Get-FakeSqlHost $_.Key } }) }
}

# "Get-CauClusterRole": one row for each parameter that is set.
function Get-CauClusterRole { $Fake.cau.GetEnumerator() | ForEach-Object { @{ Name = $_.Key; Value = $_.Value } } }

# "Well-known SIDs": the medium and the high integrity level.
function whoami.exe { "account $($global:FakeAccount ?? 'S-1-5-21-1-500')", 'BUILTIN\Administrators Alias S-1-5-32-544', "Mandatory Label Label S-1-16-$($Fake.notElevated ? 8192 : 12288)" }

# "about_Execution_Policies": servers default to RemoteSigned, and Group Policy overrides every other scope.
function Get-ExecutionPolicy($Scope) { $Scope -eq 'MachinePolicy' ? ($Fake.machinePolicy ?? 'Undefined') : ($Fake.machinePolicy ?? 'RemoteSigned') }
# "about_Signing": a signature is a block of comments at the end of the file. Here every one is valid.
function Get-AuthenticodeSignature($LiteralPath) { @{ Status = [IO.File]::ReadAllText($LiteralPath) -match '(?m)^# SIG # Begin' ? 'Valid' : 'NotSigned' } }
function Get-ScheduledTaskInfo { @{ LastRunTime = ConvertTo-FakeDate ($Fake.nowMs - $Fake.taskIdleMs); LastTaskResult = $Fake.taskResult ?? 0 } }

# Names the commands, parameters, types and static members that Windows PowerShell 5.1, one of the four server versions or
# .NET Framework 4.7.1 lacks. What runs while a script loads must exist in 4.6.2, the version of Server 2016.
#
# $Lists has commands.tsv (platform, command, parameters) and netfx-members.tsv (type, since, members).
# The type of a variable is unknown, so an instance method only has to exist on some type.
using namespace System.Management.Automation.Language
param([string[]] $Path, [string] $Lists)

$commands = @{}
foreach ($row in Import-Csv "$Lists/commands.tsv" -Delimiter "`t") { $commands["$($row.platform) $($row.command)"] = -split $row.parameters }
$types = @{}
$anyMember = [Collections.Generic.HashSet[string]]::new([StringComparer]::OrdinalIgnoreCase)
foreach ($row in Import-Csv "$Lists/netfx-members.tsv" -Delimiter "`t") {
    if ([version] $row.since -gt '4.7.1') { continue }
    $types[$row.type] += @($row)
    $anyMember.UnionWith($row.members.Split(' '))
}
$servers = 'server-2016', 'server-2019', 'server-2022', 'server-2025'
# Get-ChildItem and Set-Content get the last two from the file system provider.
$common = 'ErrorAction', 'ErrorVariable', 'WarningAction', 'File', 'Encoding'
# Methods of Windows Update's COM objects, of PowerShell's own types and of System.Xml, which the lists do not cover.
$otherMethods = -split @'
AcceptEula CreateUpdateDownloader CreateUpdateInstaller CreateUpdateSearcher Download Download2 EvaluateExtendedDynamicProperty
ExtendedStaticProperty GetTotalHistoryCount GetUpdateResult Install QueryHistory Search
GetCommand GetNetworkCredential GetSteppablePipeline GetUnresolvedProviderPathFromPSPath ShouldContinue ShouldProcess
AddParameters BeginInvoke BeginStop SetLocation SetVariable GetAttribute
'@

$trees = Get-ChildItem $Path -Recurse -Include *.ps1, *.psm1 | ForEach-Object { [Parser]::ParseFile($_.FullName, [ref] $null, [ref] $null) }
$own = $trees.FindAll({ $args[0] -is [FunctionDefinitionAst] }, $true).Name

function Find-InCommand([CommandAst] $Call) {
    $name = $Call.GetCommandName()
    # The lists do not cover Hyper-V's module.
    if (-not $name -or $name -in $own -or $name -match '\.exe$|^azcmagent$|^Hyper-V\\Get-VM$') { return }
    foreach ($platform in $commands.ContainsKey("powershell-5.1 $name") ? 'powershell-5.1' : $servers) {
        if (-not $commands.ContainsKey("$platform $name")) { return "$name on $platform" }
        foreach ($parameter in $Call.CommandElements.ParameterName) {
            if ($parameter -and $parameter -notin $commands["$platform $name"] + $common) { return "$name -$parameter on $platform" }
        }
    }
}

function Find-InType([Ast] $Use) {
    $type = $Use.TypeName.GetReflectionType()
    if ($type.IsArray -or $type.Namespace -match '^System\.(Management\.Automation|Xml$)' -or $Use.TypeName.Name -eq 'ordered') { return }
    $name = $type.FullName ?? "System.$($Use.TypeName.Name)"
    for ($owner = $Use; $owner -and $owner -isnot [FunctionDefinitionAst]) { $owner = $owner.Parent }
    $rows = $types[$name] | Where-Object { $owner -or $_.since -eq '4.6.2' }
    if (-not $rows) { return $name }
    $access = $Use.Parent
    if (-not $access.Static -or $access.Expression -ne $Use) { return }
    $member = $access -is [InvokeMemberExpressionAst] ? "$($access.Member)/$($access.Arguments.Count)" : "$($access.Member)"
    if ($member -notin -split "$($rows.members)" -and -not ($member -eq 'new/0' -and $type.IsValueType)) { "${name}::$member" }
}

function Find-InMethod([InvokeMemberExpressionAst] $Call) {
    $name = "$($Call.Member)"
    $count = $name -like 'Trim*' ? 1 : $Call.Arguments.Count
    if ($name -notin $otherMethods -and -not $anyMember.Contains("$name/$count")) { "$name/$count" }
}

foreach ($node in $trees.FindAll({ $true }, $true)) {
    $unknown =
        if ($node -is [CommandAst]) { Find-InCommand $node }
        elseif ($node -is [TypeExpressionAst] -or $node -is [TypeConstraintAst]) { Find-InType $node }
        elseif ($node -is [InvokeMemberExpressionAst] -and $node.Expression -isnot [TypeExpressionAst]) { Find-InMethod $node }
    if ($unknown) { "$(Split-Path $node.Extent.File -Leaf): $unknown" }
}

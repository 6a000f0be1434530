# Names what Windows PowerShell 5.1 would not understand, and calls of Windows outside the seam.
# Commands, their parameters and types are accepted by list: look a new one up for 5.1 and .NET Framework 4.8 first.
param([string] $Path)

$portable = @{
    'Add-Member' = 'Force NotePropertyName NotePropertyValue'
    'Add-Type' = 'AssemblyName'; 'Convert-Path' = 'LiteralPath'; 'ConvertFrom-Json' = ''
    'ConvertTo-Json' = 'InputObject Depth Compress'; 'Export-ModuleMember' = 'Function'; 'ForEach-Object' = ''
    'Get-ChildItem' = 'LiteralPath File'; 'Get-Command' = ''; 'Get-Date' = ''; 'Get-Random' = 'Minimum Maximum'
    'Import-Csv' = 'LiteralPath'; 'Import-Module' = 'Force'; 'Invoke-RestMethod' = 'Method Uri Headers ContentType Body'; 'Join-Path' = ''
    'Measure-Object' = 'Property Sum'; 'Move-Item' = 'LiteralPath Destination Force'; 'New-TimeSpan' = 'Hours Minutes Seconds'
    'Out-Host' = ''; 'Out-String' = ''; 'Remove-Item' = 'LiteralPath Recurse Force'; 'Select-Object' = 'First Last Skip'
    'Set-StrictMode' = 'Version'; 'Sort-Object' = 'Descending Unique'; 'Split-Path' = ''; 'Start-Sleep' = 'Seconds Milliseconds'
    'Test-Path' = 'LiteralPath'; 'Where-Object' = ''; 'Write-Warning' = ''
    'Group-Object' = ''; 'Get-UICulture' = ''; 'New-Item' = 'Path ItemType Force'; 'Set-Content' = 'LiteralPath Value'; 'Set-ExecutionPolicy' = 'Scope Force'
    'Get-Process' = 'Id'; 'Stop-Process' = 'Id Force'
    'Receive-Job' = 'Job WarningAction'; 'Remove-Job' = 'Job Force'; 'Write-Progress' = 'Activity Status Completed'
}
$ofWindows = '^Hyper-V\\|-Cluster|-ScheduledTask|-WindowsPackage|-StorageMaintenanceMode|-StorageFaultDomain|^(Get-(CimInstance|ItemProperty|HotFix|WinEvent|ComputerInfo|VirtualDisk|StorageJob|WindowsFeature|ExecutionPolicy)' +
    '|Confirm-SecureBootUEFI|Restart-Computer|Invoke-Command|New-Object|New-PSSessionOption|icacls.exe|taskkill.exe|quser.exe|msg.exe|azcmagent|Get-AuthenticodeSignature|Get-CauClusterRole|whoami.exe)$'
$statics = -split @'
AuthenticationHeaderValue::new Convert::FromBase64String Convert::ToBase64String DateTimeOffset::FromUnixTimeMilliseconds
SecurityProtocolType::Tls12 ServicePointManager::SecurityProtocol
DateTimeOffset::UtcNow Directory::CreateDirectory Directory::Exists ECCurve+NamedCurves::nistP256 ECDsa::Create ECParameters::new ECPoint::new
Encoding::UTF8 Environment::NewLine File::AppendAllText File::Create File::Delete File::Exists File::Move File::Open
File::ReadAllBytes File::ReadAllLines File::ReadAllText File::Replace File::WriteAllBytes File::WriteAllText guid::NewGuid
HashAlgorithmName::SHA256 HttpClient::new HttpClientHandler::new HttpMethod::new HttpRequestMessage::new Math::Abs Math::Max
Math::Min NullString::Value object::ReferenceEquals scriptblock::Create SHA256::Create Stopwatch::StartNew StringContent::new uri::EscapeDataString
Environment::GetEnvironmentVariable NetworkCredential::new Process::Start ProcessStartInfo::new SqlConnectionStringBuilder::new
Environment::Is64BitProcess Parser::ParseFile string::new Task::WaitAny uri::UnescapeDataString WebProxy::new
Expression::Call Expression::Constant Expression::Lambda Expression::Parameter Expression::Property ::AndAlso ::Block ::Call ::Constant ::Decrement ::Equal ::OrElse
byte[]::new Console::Error Directory::GetFiles Path::Combine Path::GetExtension Path::GetFileNameWithoutExtension regex::Unescape
hashtable::new long::MaxValue Math::Ceiling Math::Round Oid::new regex::Matches StringCollection::new TcpClient::new X509Certificate2::new X509Chain::new
powershell::Create SecurityElement::Escape WaitHandle::WaitAny WildcardPattern::Escape
'@
$seam = 'Windows.ps1', 'Cluster.ps1', 'Sql.ps1', 'InventorySource.ps1', 'SelfTestWindows.ps1', 'onboarding.ps1',
    'Facts.ps1', 'GuestSource.ps1', 'ObservationSource.ps1', 'SelfTestHotpatch.ps1', 'Deployment.ps1'
$newTokens = 'QuestionMark', 'QuestionQuestion', 'QuestionQuestionEquals', 'QuestionDot', 'QuestionLBracket', 'AndAnd', 'OrOr', 'Clean'

function Find-Node($Tree, [type] $Type) { $Tree.FindAll({ $args[0] -is $Type }, $true) }

$scripts = foreach ($file in Get-ChildItem $Path -Recurse -Include *.ps1, *.psm1) {
    $tokens = $faults = $null
    $tree = [Management.Automation.Language.Parser]::ParseFile($file.FullName, [ref] $tokens, [ref] $faults)
    @{ Name = $file.Name; Tree = $tree; Tokens = $tokens; Faults = $faults }
}
if (-not $scripts) { throw "No script in $Path" }
$own = $scripts | ForEach-Object { (Find-Node $_.Tree Management.Automation.Language.FunctionDefinitionAst).Name }

function Find-Token($Tokens) {
    foreach ($token in $Tokens) {
        if ("$($token.Kind)" -in $newTokens -or $token.Text -match '^\$(Is(Windows|Linux|CoreCLR)|PSStyle)$') { $token.Text }
        Find-Token $token.NestedTokens
    }
}

function Find-InScript($Script) {
    $Script.Faults.Message
    # 5.1 reads a file without byte-order mark in the machine's code page. Then: new escapes, a pipe that begins a line.
    [regex]::Matches($Script.Tree.Extent.Text, '(?m)[^\x00-\x7f]|`e|`u\{|^ *\|').Value
    Find-Token $Script.Tokens
    foreach ($member in Find-Node $Script.Tree Management.Automation.Language.MemberExpressionAst) {
        $name = "$($member.Expression.TypeName.Name -replace '.*\.')::$($member.Member)"
        if ($member.Static -and $name -notin $statics) { $name }
    }
    foreach ($command in Find-Node $Script.Tree Management.Automation.Language.CommandAst) {
        $name = $command.GetCommandName()
        if (-not $name -or $name -in $own) { continue }
        if ($name -match $ofWindows -and $Script.Name -in $seam) { continue }
        if (-not $portable.ContainsKey($name) -or ($name -eq 'Join-Path' -and $command.CommandElements.Count -gt 3)) { $name }
        $command.CommandElements.ParameterName | Where-Object { $_ -and $_ -notin -split "$($portable[$name]) ErrorAction" }
    }
}

foreach ($script in $scripts) { Find-InScript $script | Where-Object { $_ } | ForEach-Object { "$($script.Name): $_" } }

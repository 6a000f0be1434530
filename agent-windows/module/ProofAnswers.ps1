# What a proof records of Windows' answers. The record is meant for a public bug report, so it has only the fields that
# are listed here. It has no error message, because those can name machines, accounts and addresses.

function ConvertTo-FailureAnswer([Management.Automation.ErrorRecord] $Failure) {
    $script = [IO.Path]::GetFileNameWithoutExtension("$($Failure.InvocationInfo.ScriptName)")
    [pscustomobject] @{
        code = Get-ErrorCode $Failure; trouble = "$(Get-TroubleCode $Failure)"; type = $Failure.Exception.GetBaseException().GetType().Name
        place = "${script}:$($Failure.InvocationInfo.ScriptLineNumber)"
    }
}

# Either a value or a failure. The value is $null if there is none; see Set-StateValue.
function Read-Answer([scriptblock] $Query) {
    $answer = [pscustomobject] @{}
    try { Set-StateValue $answer value (& $Query) } catch { Set-StateValue $answer failure (ConvertTo-FailureAnswer $_) }
    $answer
}

function Read-TaskAnswer {
    [pscustomobject] @{ isSystem = Test-System; powerShell = "$($PSVersionTable.PSVersion)"; is64Bit = [Environment]::Is64BitProcess }
}

function Read-ResultAnswer([object] $Result) {
    [pscustomobject] @{
        ResultCode = $Result.ResultCode; HResult = '0x{0:X8}' -f $Result.HResult; RebootRequired = [bool] $Result.RebootRequired
        UpdateHResult = Read-Answer { '0x{0:X8}' -f $Result.GetUpdateResult(0).HResult }
    }
}

# Only this KB, and only the title of a Windows release: the titles of updates that a company publishes in WSUS can contain its name.
function Read-SearchAnswer([string] $Kb) {
    $search = Search-MissingUpdate
    $update = Find-Update $Kb $search.Updates
    $isRelease = $update -and (Test-WindowsRelease $update)
    [pscustomobject] @{
        isComplete = $search.IsComplete; isOffered = [bool] $update; isRelease = $isRelease
        isDefinition = $update -and (Get-UpdateClassification $update) -eq 'DEFINITION'
        Title = "$(if ($isRelease) { $update.Title })"; Categories = "$($update.Categories | ForEach-Object { $_.CategoryID })"; RebootRequired = [bool] $update.RebootRequired
        RebootBehavior = $update.InstallationBehavior.RebootBehavior; Impact = $update.InstallationBehavior.Impact
    }
}

function Read-MachineAnswer([string] $Kb) {
    [pscustomobject] @{
        build = Read-Answer { Get-WindowsBuild }
        pending = Read-Answer { [bool] (Test-RestartPending) }
        servicing = Read-Answer { Test-Servicing }
        search = Read-Answer { Read-SearchAnswer $Kb }
        package = Read-Answer { Get-UpdatePackage | Where-Object { $_.Kb -eq $Kb } | Select-Object -First 1 }
        isHotFix = Read-Answer { $Kb -in @(Get-InstalledUpdate -SkipHistory).Kb }
        history = Read-Answer {
            $entry = (Get-LastEntry)[$Kb]
            if ($entry) { [pscustomobject] @{ Operation = $entry.Operation; ResultCode = $entry.ResultCode; HResult = '0x{0:X8}' -f $entry.HResult } }
        }
    }
}

function Read-StartAnswer([long] $SinceMs) {
    [pscustomobject] @{
        events = Read-Answer { "$(Get-RestartEvent | Where-Object { $_.AtMs -gt $SinceMs } | ForEach-Object { $_.Kind })" }
        isFinished = Read-Answer { (Test-StartupFinished) -and -not (Test-RestartPending) -and -not (Test-Servicing) }
    }
}

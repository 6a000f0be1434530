# The security updates of Windows and .NET that a command installs after its own KB, and before its one restart.
# Each has its own result, and its failure does not fail the command.
#
# In a command for other updates alone, the command's KB is listed too, because several updates can have one KB.

$OtherRetrySeconds = 60

function New-OtherWork([pscustomobject] $Command) {
    $own = if ($Command.reason -eq 'OTHER_UPDATES') { $Command.kb }
    foreach ($kb in @($own) + @($Command.others)) {
        if ($kb) { [pscustomobject] @{ kb = $kb; tried = $false; outcome = $null; state = $null } }
    }
}

function Get-OpenOther([pscustomobject] $Work) {
    $Work.others | Where-Object { $_ -and -not $_.outcome }
}

function Stop-Other([pscustomobject] $Other, [string] $Reason, [switch] $IsOwnTrouble) {
    $Other.outcome = if ($IsOwnTrouble) { 'DEFERRED' } else { 'FAILED' }
    $Other.state = Limit-Reason $Reason
    Write-AgentLog ERROR "$($Other.kb) failed: $Reason"
}

# The agent judges again, whatever the command says. Only where a title leaves it open whether an update is a cumulative
# one does it rely on patch-service's catalogue.
function Get-OtherRefusal([pscustomobject] $Work, [object[]] $Updates) {
    foreach ($update in $Updates) {
        $offer = ConvertTo-Offer $update
        if ($offer.classification -ne 'SECURITY' -or $offer.product -eq 'OTHER') { return 'it is not a security update of Windows or .NET' }
        if ($offer.cumulative -and $update.Title -match "$BuildInTitle|[ck]umul|hotpatch") { return 'it is a cumulative update or hotpatch of Windows' }
        if ($offer.mayRestart -and -not $Work.restart) { return 'it may need a restart, which the command does not allow' }
    }
}

# The offered updates with this KB that may be installed and do not just wait for their restart.
function Get-OtherUpdate([pscustomobject] $Work, [pscustomobject] $Other, [pscustomobject] $Search) {
    $updates = @(Select-Update $Other.kb $Search.Updates)
    if ($updates | Where-Object { $_.RebootRequired }) { $Other.tried = $true }
    $refusal = Get-OtherRefusal $Work $updates
    if ($refusal) { Stop-Other $Other $refusal } else { $updates | Where-Object { -not $_.RebootRequired } }
}

# A failed download is retried with the step. The step's last attempt continues without the update.
function Save-OtherUpdate([pscustomobject] $Work, [pscustomobject] $Search) {
    foreach ($other in Get-OpenOther $Work) {
        try {
            foreach ($update in Get-OtherUpdate $Work $other $Search) {
                Approve-License $update
                Save-Update $update
            }
        } catch {
            if ($Work.attempts -lt $StepAttemptsMax) { throw }
            Stop-Other $other (Format-Failure $_) -IsOwnTrouble
        }
    }
}

# Also after a temporary error, because an update that misses this restart needs another.
function Install-UpdateWithRetry([object] $Update) {
    foreach ($attempt in 1..$StepAttemptsMax) {
        try { return Install-Update $Update } catch {
            if ($attempt -eq $StepAttemptsMax) { throw }
            Write-AgentLog WARN "Installing $($Update.Title) will be retried: $(Format-Failure $_)"
        }
        Start-Sleep -Seconds $OtherRetrySeconds
    }
}

# One at a time, because some updates must be installed alone. The attempt is saved first, so that an update that ends
# the process cannot keep the Windows update from its restart.
function Install-OtherUpdate([pscustomobject] $State, [pscustomobject] $Search) {
    foreach ($other in Get-OpenOther $State.work | Where-Object { -not $_.tried }) {
        try {
            foreach ($update in Get-OtherUpdate $State.work $other $Search) {
                $other.tried = $true
                Save-State $State
                Install-UpdateWithRetry $update
            }
        } catch {
            Stop-Other $other (Format-Failure $_) -IsOwnTrouble:([bool] (Get-TroubleCode $_))
        }
    }
}

# Server 2016 is offered its cumulative update only after the servicing stack update, which later versions include in
# the cumulative update. So it is installed under every policy, unless its KB is withheld.
function Find-ServicingStack([pscustomobject] $Search, [string[]] $Withheld) {
    $stacks = @($Search.Updates | Where-Object { (Test-ServicingStack $_) -and (ConvertTo-Offer $_).kb -notin $Withheld })
    if (-not $stacks.Count) { return }
    $installer = Get-InstallerState
    if ($installer.IsBusy -or $installer.NeedsRestart -or (Get-HealthScriptProblem BeforeDrain)) { return }
    Find-Update @(Get-UpdateKb $stacks)[0] $stacks
}

# Returns the next step if the command may not go on. Such an update cannot be removed, so the agent asks again after
# its download. It does so as DOWNLOAD, because the command itself can still be withdrawn afterwards.
function Install-ServicingStack([pscustomobject] $Work, [object] $Update) {
    Approve-License $Update
    Save-Update $Update
    $slot = Request-SlotStep DOWNLOAD
    if ($slot.Refusal) { return Stop-Work $Work DEFERRED $slot.Refusal $slot.Code }
    Write-AgentLog INFO "Installing the prerequisite $($Update.Title)"
    Install-Update $Update
}

# DEFERRED means that the update was not tried, or that its result is unknown.
function Confirm-OtherUpdate([pscustomobject] $Work, [pscustomobject] $Search) {
    foreach ($other in Get-OpenOther $Work) {
        $installed = Test-Installed $other.kb $Search
        if ($installed) { $other.outcome = 'INSTALLED' }
        elseif ($null -ne $installed -and $other.tried) { Stop-Other $other (Get-RollbackReason $other.kb) }
        elseif ($null -eq $installed -or (Find-Update $other.kb $Search.Updates)) { $other.outcome = 'DEFERRED' }
        else { $other.outcome = 'NOT_OFFERED' }
    }
}

# The results for the command's report. What was installed needs no report of its own.
function Complete-OtherUpdate([pscustomobject] $State, [pscustomobject] $Work) {
    foreach ($other in $Work.others | Where-Object { $_.outcome }) {
        if ($other.outcome -eq 'INSTALLED') { Add-KnownUpdate $State $other.kb }
        $result = @{ kb = $other.kb; outcome = $other.outcome; state = $other.state }
        $errorCode = Get-ErrorCode $other.state
        if ($errorCode) { $result.errorCode = $errorCode }
        if ($other.kb -ne $Work.kb) { [pscustomobject] $result }
    }
}

# The self-test's checks of PowerShell, Windows Update, the cluster and the scheduled task.

# Task Scheduler's results for a task that is running, and for one that has never run (SCHED_S_TASK_*).
$TaskRunning = 0x41301
$TaskNeverRan = 0x41303
$TaskSilenceMinutesMax = 10
$ReportBug = 'Report this as a bug, and attach this output.'

function Test-Elevated {
    # The high and system integrity levels. Unlike the groups' names, their SIDs are not translated.
    [bool] ((whoami.exe /groups) -match 'S-1-16-(12288|16384)')
}

function Test-System {
    [bool] ((whoami.exe /user) -match '\bS-1-5-18\b')
}

function Test-Remote {
    Test-Path 'variable:PSSenderInfo'
}

function Test-Session {
    Invoke-SelfCheck 'PowerShell' 'Start the 64-bit Windows PowerShell.' {
        if (-not [Environment]::Is64BitProcess) { return New-Failure 'This is a 32-bit process, which sees another registry and no cluster commands.' }
        $version = $PSVersionTable.PSVersion
        $remark = if ($version.Major -gt 5) { ' The task uses Windows PowerShell 5.1, so run the test there too.' }
        New-Pass "Version $version in FullLanguage mode, on Windows build $(Get-WindowsBuild).$remark"
    }
    Invoke-SelfCheck 'Elevation' 'Start PowerShell with "Run as administrator". Other checks may fail until then.' {
        if (Test-Elevated) { New-Pass 'This session has administrator rights.' } else { New-Failure 'This session is not elevated.' }
    }
    Invoke-SelfCheck 'Execution policy' 'Sign the scripts with a certificate that the machine trusts, or set the policy to RemoteSigned.' {
        $policy = Get-EffectivePolicy
        if ($policy -eq 'Restricted') { return New-Failure 'Group Policy forbids scripts.' 'Enable the policy "Turn on Script Execution".' }
        if ($policy -eq 'AllSigned') {
            $unsigned = @($SourceFolder, $PSScriptRoot, (Join-Path $SourceFolder 'cau') | ForEach-Object { Get-ChildItem -LiteralPath $_ -File } |
                Where-Object { $_.Name -match '\.psm?1$' -and $_.Name -ne 'onboarding.ps1' } |
                Where-Object { -not (Test-Signed $_.FullName) })
            if ($unsigned.Count) { return New-Failure "The policy is AllSigned, but $($unsigned[0].Name) has no valid signature." }
        }
        New-Pass "The task can run the scripts under $policy."
    }
    Invoke-SelfCheck 'Machine key' "Install .NET Framework 4.8. If it still fails: $ReportBug" {
        $null = New-Key
        New-Pass 'This .NET version can create the key with which the agent signs its requests.'
    }
    Invoke-SelfCheck 'Inventory' 'Run the test elevated. hotfleet check shows facts that cannot be read as unknown.' {
        $inventory = Read-Inventory (Get-HostName) -SkipHistory
        if ($inventory.errors) { return New-Failure "The export cannot read $($inventory.errors -join '; ')" }
        New-Pass "The export can read $((@($inventory.files.Keys) + @($inventory.clusterFiles.Keys) | Sort-Object) -replace '\..*' -join ', ')."
    }
}

# Where Windows lists the hotpatches that it has installed; the agent verifies an installation by these lists.
function Get-HotpatchResult([bool] $HasHistory) {
    $installed = @(Get-UpdatePackage | Where-Object { $_.State -eq 'Installed' })
    $packages = @($installed | Where-Object { $_.Name -like 'Package_for_HotpatchFix*' } | ForEach-Object { $_.Kb })
    $entries = if ($HasHistory) { Get-LastEntry } else { @{} }
    $history = @($entries.Keys | Where-Object { $entries[$_].Operation -eq $Installation -and $entries[$_].ResultCode -eq $Succeeded })
    $kb = $packages + @($history | Where-Object { $entries[$_].Title -match 'hotpatch' }) | Sort-Object | Select-Object -Last 1
    if (-not $kb) { return New-Skip 'No installed hotpatch was found. Run the test again after the first one.' }
    if ($kb -notin $packages -and ($installed | Where-Object { $_.Kb -gt $kb })) {
        return New-Skip "A later update has replaced the last hotpatch, $kb. Run the test again after the next one."
    }
    $lists = @(
        if ($kb -in @(Get-HotFix -ErrorAction Stop).HotFixID) { 'Get-HotFix' }
        if ($kb -in $history) { 'the update history' }
        if ($kb -in $packages) { 'DISM' }
    )
    $found = "$kb is listed by $($lists -join ' and ')"
    if ($kb -in $packages) { return New-Pass "$found." }
    New-Failure "$found, but not by DISM, so the agent could not remove it."
}

function Test-WindowsUpdate([bool] $SkipSearch) {
    $access = Invoke-SelfCheck 'Windows Update' 'Run the test elevated on the machine itself, and make sure that the service wuauserv is not disabled.' {
        try {
            $entries = @(Get-UpdateHistory).Count
            $installer = Get-InstallerState
        } catch {
            if (-not (Test-Remote) -or "$_" -notmatch '80070005') { throw }
            return New-Skip 'Windows denies it to this remote session. The agent is not affected, because its task runs locally.'
        }
        $busy = if ($installer.IsBusy) { ' Another installation is running.' }
        New-Pass "The installer is available, and the history can be read (entries: $entries).$busy"
    }
    $access
    $skip =
        if ($SkipSearch) { New-Skip '-SkipUpdateSearch is set.' }
        elseif ($access.Status -ne 'PASS') { New-Skip 'This session cannot use Windows Update.' }
    $sourceFix = 'Make sure that the machine can reach Windows Update or its WSUS server; netsh winhttp show proxy shows the proxy for that.'
    Invoke-SelfCheck 'Update search' $sourceFix {
        if ($skip) { $skip } else { New-Pass "Updates that Windows offers: $(@(Get-OfferedUpdate).Count)." }
    }
    $searches = @{}
    Invoke-SelfCheck 'Superseded and optional updates' "$sourceFix If only this search fails, report a bug." {
        if ($skip) { return $skip }
        $search = $searches.missing = Search-MissingUpdate
        if (-not $search.IsComplete) { return New-Failure 'The search ended with errors, so its result may be incomplete.' }
        New-Pass "Updates that the agent can find, including optional ones: $(@($search.Updates).Count). Windows Update offers no superseded ones; WSUS may."
    }
    Invoke-SelfCheck 'Installed hotpatches' "Run the test elevated. If it still fails: $ReportBug" { Get-HotpatchResult ($access.Status -eq 'PASS') }
    Test-HotpatchBehaviour $searches.missing $sourceFix
}

function Test-Observation([pscustomobject] $Settings) {
    Invoke-SelfCheck 'Observations' 'Run the test elevated. If counters are missing, run lodctr /R and winmgmt /resyncperf. The agent omits what it cannot read.' {
        if ($Settings.noObservations) { return New-Skip 'The agent is installed with -NoObservations.' }
        $lists = foreach ($source in $ListSources) { "$($source.Part): $((Read-SignalList $source)[$source.Part].Count)" }
        $null = Read-EventCount (Get-HourStart (Get-NowMs))
        $null = Get-WatchedWarning (Get-HourStart (Get-NowMs))
        $null = Get-IncidentalPort
        foreach ($level in $LevelSources.Keys) { $null = Get-Level $level }
        foreach ($source in $CounterSources) { $null = Get-CounterTotal $source }
        New-Pass "The agent can read the event logs, the performance counters and its lists ($($lists -join ', '))."
    }
}

function Test-RestartSign {
    Invoke-SelfCheck 'Pending restart' 'Restart the machine in a maintenance window; drain it first if it is a cluster node.' {
        if (Test-RestartPending) { New-Failure 'Windows is waiting for a restart.' -Temporary } else { New-Pass 'No restart is pending.' }
    }
    Invoke-SelfCheck 'Restart events' 'Run the test elevated, and make sure that the service EventLog is running.' {
        $starts = @(Get-RestartEvent | Where-Object { $_.Kind -eq 'start' }).Count
        if (-not $starts) { return New-Skip 'The System log no longer contains a start of Windows. Run the test again after the next restart.' }
        New-Pass "The System log shows why Windows restarted (starts: $starts)."
    }
    Invoke-SelfCheck 'Restart warning' 'Without quser.exe and msg.exe, users get no warning. To accept that, install the agent with -RestartWarningMinutes 0.' {
        if ((Read-OptionalDocument 'settings').warningMinutes -eq 0) { return New-Skip 'The warning is turned off.' }
        $null = Test-UserSignedIn
        New-Pass 'The programs that find and warn signed-in users are available.'
    }
    Invoke-SelfCheck 'Servicing' "Wait until Windows has finished starting and installing. If it still fails: $ReportBug" {
        if (Test-Servicing) { return New-Failure 'ServicingInProgress shows an installation, so the agent would not resume this machine.' -Temporary }
        if (-not (Test-StartupFinished)) { return New-Failure 'The key AutoLogonChecked is missing, so the agent would wait longer after each restart.' }
        New-Pass 'Windows has finished starting, and is not installing updates.'
    }
}

function Get-CauResult([pscustomobject] $Settings) {
    $roles = @(Get-ClusterResource -ErrorAction Stop | Where-Object { "$($_.ResourceType)" -eq 'ClusterAwareUpdatingResource' })
    if (-not $roles.Count) { return New-Skip 'The cluster has no Cluster-Aware Updating role.' }
    $role = @{}
    foreach ($row in Get-CauClusterRole -ErrorAction Stop) { $role[$row.Name] = "$($row.Value)" }
    if ($role.Status -eq 'Offline') { return New-Skip 'The role is disabled.' }
    if (-not $Settings) { return New-Skip 'The role is enabled. Install the agent with -ReportOnly, or disable the role.' }
    if (-not $Settings.reportOnly) {
        return New-Failure 'Both the role and the agent update this node.' 'Install the agent with -ReportOnly, or run Disable-CauClusterRole.'
    }
    foreach ($name in 'PreUpdate', 'PostUpdate') {
        $path = $role["${name}Script"]
        if (-not $path) { return New-Failure "The role has no ${name}Script, so it does not coordinate its restarts with Hotfleet." }
        if (-not (Test-Path -LiteralPath $path)) { return New-Failure "The role's ${name}Script $path does not exist." }
    }
    New-Pass "The role runs $($role.PreUpdateScript) and $($role.PostUpdateScript)."
}

function Test-ClusterHealth([pscustomobject] $Settings) {
    $found = @{}
    $cluster = Invoke-SelfCheck 'Cluster' 'Bring all nodes, the witness and the roles online. The agent needs the feature RSAT-Clustering-PowerShell.' {
        if (-not (Test-Clustered)) { return New-Skip 'This machine is not a cluster node.' }
        $node = Get-LocalNode
        foreach ($row in Get-HealthCheck) { $found[$row.Check] = $row.Problem }
        if (-not $found.cluster) { return New-Pass "$($node.Name) and all other nodes are up." }
        New-Failure "A restart would wait, because $($found.cluster)." -Temporary:([bool] ((Get-Node | Where-Object { $_.State -ne 'Up' }) -or (Get-MovingRole)))
    }
    $cluster
    $skip = if (-not $found.ContainsKey('quorum')) { New-Skip $(if ($cluster.Status -eq 'SKIP') { $cluster.Detail } else { 'The cluster cannot be queried.' }) }
    $judge = { param([string] $Check, [string] $Passed)
        if ($skip) { return $skip }
        if (-not $found[$Check]) { return New-Pass $Passed }
        # Disks and replicas are degraded while a node is away, and disks are repaired after its return.
        $isTemporary = $Check -ne 'quorum' -and ($cluster.IsTemporary -or $found[$Check] -like "*$RepairSuffix")
        New-Failure "A restart would wait, because $($found[$Check])." -Temporary:$isTemporary
    }
    Invoke-SelfCheck 'Quorum' 'Add a witness, give another node a vote, or set DynamicQuorum to 1.' {
        & $judge 'quorum' 'The votes do not prevent a restart of this node.'
    }
    Invoke-SelfCheck 'Storage' 'Wait for the repairs that Get-StorageJob lists, or repair the disks that Get-VirtualDisk shows as unhealthy.' {
        & $judge 'storage' 'No virtual disk prevents a restart.'
    }
    Invoke-SelfCheck 'SQL Server' 'Synchronise the replicas, or grant what is missing. This used your account; -InTask tests the access of SYSTEM.' {
        if (-not $skip -and -not (Get-AvailabilityGroup)) { return New-Skip 'The cluster has no availability groups.' }
        if ((Test-Remote) -and $found['availability groups'] -match 'ANONYMOUS') {
            return New-Skip 'A remote session cannot sign in to the other nodes. Add -InTask.'
        }
        & $judge 'availability groups' 'No replica prevents a restart. This used your account; -InTask tests the access of SYSTEM.'
    }
    Invoke-SelfCheck 'Cluster-Aware Updating' "Run Set-CauClusterRole with -PreUpdateScript and -PostUpdateScript set to the scripts in the agent's folder cau." {
        if ($skip) { $skip } else { Get-CauResult $Settings }
    }
}

function Test-GuestList {
    Invoke-SelfCheck 'Virtual machines' 'Start the service vmms, and on a cluster node ClusSvc. Without the list, the agent defers restarts.' {
        if (-not (Test-HyperVHost)) { return New-Skip 'This machine is not a Hyper-V host.' }
        New-Pass "The agent can list the host's virtual machines (without replicas: $(@(Get-VmRow).Count))."
    }
}

function Get-TaskResult {
    $task = Get-ScheduledTask -TaskName $TaskName -ErrorAction SilentlyContinue
    if (-not $task) { return New-Failure "The task '$TaskName' does not exist." 'Run Install-HotfleetAgent.ps1 again.' }
    if ("$($task.State)" -eq 'Disabled') { return New-Failure 'The task is disabled.' "Run Enable-ScheduledTask '$TaskName'." }
    $info = Get-ScheduledTaskInfo -TaskName $TaskName -ErrorAction Stop
    if ($info.LastTaskResult -eq $TaskNeverRan) { return New-Failure 'The task has never run.' }
    $minutes = [int] ((Get-Date) - $info.LastRunTime).TotalMinutes
    if ($minutes -gt $TaskSilenceMinutesMax) { return New-Failure "The task last ran $minutes minutes ago, but should run every minute." }
    if ($info.LastTaskResult -notin 0, $TaskRunning) { return New-Failure ('The last run ended with result 0x{0:X}.' -f $info.LastTaskResult) }
    New-Pass "The task runs, and its last run $(if ($info.LastTaskResult) { 'is still going' } else { 'succeeded' })."
}

function Test-LocalScript([pscustomobject] $Settings) {
    foreach ($option in $LocalScripts.Keys | Where-Object { $Settings.($LocalScripts[$_].Setting) }) {
        $kind = $LocalScripts[$option]
        $effect = if ($option -eq 'ReconnectScript') { 'The application would not be reconnected' } else { 'An update would wait' }
        Invoke-SelfCheck "Your $($kind.Name)" "Correct the script, and run the installer again with -$option." {
            $problem = Get-StartProblem $option
            if ($problem) { return New-Failure "$effect, because $problem" }
            $problem = Get-EncodingProblem (Join-Path $StateFolder $kind.File)
            if ($problem) { New-Warning "It $problem" } else { New-Pass 'PowerShell can start it. It was not run.' }
        }
    }
}

function Test-InstalledAgent([pscustomobject] $Settings, [bool] $InTask) {
    $agent = Invoke-SelfCheck 'Agent' 'Run the test elevated. If a file is damaged, uninstall the agent with -Force and install it again.' {
        if (-not (Test-Path -LiteralPath $StateFolder)) { return New-Skip 'The agent is not installed.' }
        $null = Get-Setting
        $null = Read-State
        New-Pass "Enrolled as $($Settings.machine) in the fleet $($Settings.fleet)."
    }
    $agent
    $skip = if ($agent.Status -ne 'PASS') { New-Skip 'This needs an installed agent.' }
    Invoke-SelfCheck 'Sign-in' 'Fix the failures of the network and the clock first. If the machine was removed from the fleet, install the agent again.' {
        if ($skip) { return $skip }
        # Not Get-AccessToken, which would write the token to its cache.
        $null = Get-Body (Invoke-Service POST "$($Settings.licensingUrl)/api/v1/node-tokens")
        New-Pass "licensing-service accepts this machine's key and time."
    }
    Invoke-SelfCheck 'Scheduled task' "Read agent.log in $StateFolder, and the task's history in Task Scheduler." {
        if ($skip) { $skip } else { Get-TaskResult }
    }
    $requests = @(
        @{ Kind = 'heartbeat'; Check = 'Heartbeat as SYSTEM'; Fix = 'If the services can be reached only through a proxy, run the installer again with -Proxy.' }
        @{ Kind = 'health'; Check = 'Health checks as SYSTEM'; Fix = 'Correct the cause. Until then, the agent defers the restarts of this machine.' }
    )
    foreach ($request in $requests) {
        Invoke-SelfCheck $request.Check $request.Fix {
            if ($skip) { return $skip }
            if (-not $InTask) { return New-Skip 'Add -InTask to run this.' }
            $problem = (Invoke-InTask $request.Kind).problem
            if ($problem) { New-Failure $problem } else { New-Pass 'The task reported no problem.' }
        }
    }
}

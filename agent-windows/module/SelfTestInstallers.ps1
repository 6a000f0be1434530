# The self-test's checks for other installers, which can restart the machine without a slot.

# The patch orchestration is a property of the Azure resource, and the machine cannot read it.
function Get-AzurePatchingResult {
    try { $facts = (ConvertFrom-Json (Read-MachineReport)).facts } catch { return New-Skip "The platform is unknown: $_" }
    if (-not $facts.platform) { return New-Skip 'The platform is unknown.' }
    if ($facts.platform -eq 'azure') {
        return New-Warning 'This is an Azure VM. In the patch mode AutomaticByPlatform, Azure updates and restarts it without a slot, unless its patch orchestration is Customer Managed Schedules. This test cannot read that setting.'
    }
    if ($facts.arc -eq 'none') { return New-Pass 'This machine is neither an Azure VM nor connected to Azure Arc.' }
    New-Pass 'Azure patches an Arc machine only on a schedule that you assign. Let any schedule pass the Update Manager gate.'
}

function Get-AutomaticUpdateResult {
    $option = Get-AutomaticUpdateOption
    if ($option -eq $AutomaticUpdatesOff) { return New-Pass 'Automatic updates are turned off.' }
    if ($option -eq $ScheduledInstallation) { return New-Warning 'Windows Update installs updates by itself, and restarts the machine without a slot.' }
    if ($option -in 2, 3, 7) { New-Pass 'Windows Update installs nothing by itself.' } else { New-Skip 'No policy decides whether Windows Update installs updates by itself.' }
}

function Test-OtherInstaller {
    $azureFix = "In Azure Update Manager, set the VM's patch orchestration to Customer Managed Schedules, and assign no schedule that bypasses Hotfleet's gate."
    Invoke-SelfCheck 'Azure patching' $azureFix { Get-AzurePatchingResult }
    Invoke-SelfCheck 'Automatic updates' 'Set the policy "Configure Automatic Updates" to 3 (download only), which keeps Defender current.' { Get-AutomaticUpdateResult }
}

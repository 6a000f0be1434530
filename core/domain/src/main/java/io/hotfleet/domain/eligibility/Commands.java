package io.hotfleet.domain.eligibility;

/// The command lines of the remedies. Those that `READ_` change nothing, whatever the machine is like.
final class Commands {
    private static final String MEMORY_MANAGEMENT =
            "SYSTEM\\CurrentControlSet\\Control\\Session Manager\\Memory Management";

    static final String ENABLE_VBS = "reg add HKLM\\SYSTEM\\CurrentControlSet\\Control\\DeviceGuard"
            + " /v EnableVirtualizationBasedSecurity /t REG_DWORD /d 1 /f; Restart-Computer";

    /// On hardware the firmware's own menu; for a virtual machine its host switches it on.
    static final String ENABLE_SECURE_BOOT = "shutdown /r /fw /t 0  # on a Hyper-V host: Stop-VM <MACHINE>;"
            + " Set-VMFirmware -VMName <MACHINE> -EnableSecureBoot On; Start-VM <MACHINE>";

    static final String ENABLE_SECURE_BOOT_ON_AZURE = "az vm deallocate --resource-group <GROUP> --name <MACHINE>;"
            + " az vm update --resource-group <GROUP> --name <MACHINE> --security-type TrustedLaunch"
            + " --enable-secure-boot true --enable-vtpm true; az vm start --resource-group <GROUP> --name <MACHINE>";

    static final String SET_TABLE_SIZE = memoryManagement("HotPatchTableSize", "0x1000");

    static final String DISABLE_CHPE = memoryManagement("HotPatchRestrictions", "1");

    static final String CONNECT_ARC = "azcmagent connect --subscription-id <SUBSCRIPTION> --resource-group <GROUP>"
            + " --tenant-id <TENANT> --location <LOCATION>";

    static final String ATTACH_SUBSCRIPTION =
            "az account subscription enable --id <SUBSCRIPTION>; az account set --subscription <SUBSCRIPTION>";

    static final String ENABLE_LICENCE = "az rest --method put --url \"" + arcMachine()
            + "/licenseProfiles/default?api-version=2023-10-03-preview\" --body '{\"location\": \"<LOCATION>\","
            + " \"properties\": {\"productProfile\": {\"productType\": \"WindowsServer\", \"productFeatures\":"
            + " [{\"name\": \"Hotpatch\", \"subscriptionStatus\": \"Enable\"}]}}}'";

    static final String ENABLE_CLIENT_LICENCE =
            "Set-MgUserLicense -UserId <USER> -AddLicenses @{SkuId = '<SKU>'} -RemoveLicenses @()";

    static final String OPT_IN = "az rest --method patch --url \"" + arcMachine()
            + "?api-version=2024-07-10\" --body '{\"properties\": {\"osProfile\": {\"windowsConfiguration\":"
            + " {\"patchSettings\": {\"enableHotpatching\": true}}}}}'";

    static final String OPT_IN_ON_AZURE = "az vm update --resource-group <GROUP> --name <MACHINE>"
            + " --set osProfile.windowsConfiguration.patchSettings.enableHotpatching=true";

    static final String SET_PATCH_MODE = "az vm update --resource-group <GROUP> --name <MACHINE>"
            + " --set osProfile.windowsConfiguration.provisionVMAgent=true"
            + " osProfile.windowsConfiguration.patchSettings.patchMode=AutomaticByPlatform";

    static final String REPAIR_EXTENSION =
            "az vm extension delete --resource-group <GROUP> --vm-name <MACHINE> --name WindowsHotpatch;"
                    + " az vm assess-patches --resource-group <GROUP> --name <MACHINE>";

    static final String CHANGE_UPDATE_SOURCE = "reg add HKLM\\SOFTWARE\\Policies\\Microsoft\\Windows\\WindowsUpdate\\AU"
            + " /v UseWUServer /t REG_DWORD /d 0 /f; Restart-Service wuauserv";

    static final String ALLOW_HOTPATCH_POLICY = "Invoke-MgGraphRequest -Method PATCH"
            + " -Uri https://graph.microsoft.com/beta/deviceManagement/windowsQualityUpdatePolicies/<POLICY>"
            + " -Body @{hotpatchEnabled = $true}";

    /// Which of them it may become the machine tells, which of them hotpatch it does not.
    static final String LIST_EDITIONS = "DISM /online /Get-TargetEditions  # these hotpatch: Windows Server 2025"
            + " Standard and Datacenter; Datacenter: Azure Edition (2022, 2025) in Azure; Windows 11 Pro, Enterprise,"
            + " Education";

    static final String READ_PLATFORM = "Get-CimInstance Win32_ComputerSystem | Select-Object Manufacturer, Model";

    static final String READ_BUILD = "Get-ItemProperty 'HKLM:\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion'"
            + " | Select-Object ProductName, CurrentBuild, UBR; $env:PROCESSOR_ARCHITECTURE";

    static final String READ_VBS = "Get-CimInstance -Namespace root\\Microsoft\\Windows\\DeviceGuard"
            + " -ClassName Win32_DeviceGuard | Select-Object VirtualizationBasedSecurityStatus";

    static final String READ_TABLE_SIZE = reading(MEMORY_MANAGEMENT, "HotPatchTableSize");

    static final String READ_SUBSCRIPTION = "az account show --subscription <SUBSCRIPTION> --query state";

    static final String READ_LICENCE = "az rest --method get --url \"" + arcMachine()
            + "/licenseProfiles/default?api-version=2023-10-03-preview\""
            + " --query properties.productProfile.productFeatures";

    static final String READ_CLIENT_LICENCE = "Get-MgUserLicenseDetail -UserId <USER> | Select-Object SkuPartNumber";

    static final String READ_OPT_IN = "az rest --method get --url \"" + arcMachine() + "?api-version=2024-07-10\""
            + " --query properties.osProfile.windowsConfiguration.patchSettings";

    static final String READ_OPT_IN_ON_AZURE =
            readingVirtualMachine("osProfile.windowsConfiguration.patchSettings.enableHotpatching");

    static final String READ_PATCH_MODE =
            readingVirtualMachine("osProfile.windowsConfiguration.patchSettings.patchMode");

    static final String READ_EXTENSION =
            "az vm extension list --resource-group <GROUP> --vm-name <MACHINE> --output table";

    static final String READ_UPDATE_SOURCE =
            reading("SOFTWARE\\Policies\\Microsoft\\Windows\\WindowsUpdate\\AU", "UseWUServer");

    static final String READ_POLICY =
            reading("SOFTWARE\\Microsoft\\PolicyManager\\current\\device\\Update", "AllowRebootlessUpdates");

    static final String READ_CHPE =
            reading(MEMORY_MANAGEMENT, "HotPatchRestrictions") + "; $env:PROCESSOR_ARCHITECTURE";

    static final String LIST_IMAGES = "az vm image list --all --publisher MicrosoftWindowsServer"
            + " --offer WindowsServer --query \"[?contains(sku, 'azure-edition')].sku\"";

    static final String READ_IMAGE = readingVirtualMachine("storageProfile.imageReference");

    private Commands() {}

    private static String memoryManagement(String value, String content) {
        return "reg add \"HKLM\\" + MEMORY_MANAGEMENT + "\" /v " + value + " /t REG_DWORD /d " + content
                + " /f; Restart-Computer";
    }

    /// A key or a value that is not there is no error: then nothing is set.
    private static String reading(String key, String value) {
        return "Get-ItemProperty 'HKLM:\\" + key + "' -ErrorAction SilentlyContinue | Select-Object " + value;
    }

    private static String readingVirtualMachine(String property) {
        return "az vm show --resource-group <GROUP> --name <MACHINE> --query " + property;
    }

    private static String arcMachine() {
        return "https://management.azure.com/subscriptions/<SUBSCRIPTION>/resourceGroups/<GROUP>"
                + "/providers/Microsoft.HybridCompute/machines/<MACHINE>";
    }
}

package io.hotfleet.inventory.fact;

import static io.hotfleet.inventory.fact.SourceField.Origin.AGENT;
import static io.hotfleet.inventory.fact.SourceField.Origin.ARC;
import static io.hotfleet.inventory.fact.SourceField.Origin.CLUSTER;
import static io.hotfleet.inventory.fact.SourceField.Origin.COMPUTER_INFO;
import static io.hotfleet.inventory.fact.SourceField.Origin.CONFIGURATION_MANAGER;
import static io.hotfleet.inventory.fact.SourceField.Origin.DEVICE_GUARD;
import static io.hotfleet.inventory.fact.SourceField.Origin.DIRECTORY;
import static io.hotfleet.inventory.fact.SourceField.Origin.HISTORY;
import static io.hotfleet.inventory.fact.SourceField.Origin.HOT_FIX;
import static io.hotfleet.inventory.fact.SourceField.Origin.INTUNE;
import static io.hotfleet.inventory.fact.SourceField.Origin.REGISTRY;
import static io.hotfleet.inventory.fact.SourceField.Origin.RVTOOLS;
import static io.hotfleet.inventory.fact.SourceField.Origin.SECURE_BOOT;
import static io.hotfleet.inventory.fact.SourceField.Origin.UPDATE_MANAGER;
import static io.hotfleet.inventory.fact.SourceField.Origin.VM;
import static io.hotfleet.inventory.fact.SourceField.Origin.WSUS;
import static io.hotfleet.inventory.fact.SourceField.Strength.PROVES;
import static io.hotfleet.inventory.fact.SourceField.Strength.SAYS_NOTHING;
import static io.hotfleet.inventory.fact.SourceField.Strength.SUGGESTS;

import io.hotfleet.domain.eligibility.Fact;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The evidence table: what each field of an export proves, only suggests, or says nothing about.
///
/// Readers record values through [#put], so the strength listed here is the one that the merge applies.
/// docs/export-fields.md is generated from it, and `SourceFieldTest` compares it with the fields that the readers use.
///
/// The strengths are model-labelled from these sources; `owner/name#1` is a GitHub thread.
///
/// - **Win32_DeviceGuard.** Documentation: Microsoft, "Enable virtualization-based protection of code integrity"
///   and "Enable Hotpatch for Azure Arc-enabled servers". Real outputs: osisoft/PI-Security-Audit-Tools#299,
///   MicrosoftDocs/windows-itpro-docs#8077; itm4n/PrivescCheck#49 for a service that runs without being configured.
///   Fewer than two outputs: status 1: one; status 0: none.
/// - **Get-ComputerInfo.** Documentation: PowerShell's `GetComputerInfoCommand.cs`, whose early version always
///   returns Off. Real outputs: d365collaborative/d365fo.tools#427, ChrisTitusTech/winutil#265,
///   PowerShell/PowerShell#20032, `computer-info.json` in mondoohq/cnquery. Fewer than two outputs: Off beside
///   running services: one, often copied. `WindowsUBR`: PowerShell/PowerShell#2995 only. Names, cores, firmware and
///   architecture were not compared.
/// - **systeminfo, Ansible.** Real outputs: wazuh/wazuh#33409 and #35808, three with the status of VBS, and two of
///   Ansible's `setup`. Fewer than two outputs: German `systeminfo`: none; its headings come from scripts that parse
///   it, and its words for VBS from `msinfo32`.
/// - **Confirm-SecureBootUEFI.** Documentation: the cmdlet's reference. Real outputs:
///   MicrosoftDocs/windows-powershell-docs#1051 and #4034, MicrosoftDocs/windows-itpro-docs#10867 (errors). Fewer
///   than two outputs: True and False: the reference only.
/// - **Get-HotFix.** Documentation: the reference of `Win32_QuickFixEngineering`; "Hotpatch for Windows Server".
///   Real outputs: zeffy/wufuc#92 and #107, `computer-info.json`. Fewer than two outputs: none from a hotpatched
///   machine.
/// - **Registry.** Documentation: "Use Windows Update for Business and WSUS together"; "Enable Hotpatch for Azure
///   Edition virtual machines built from ISO". Real outputs: three dumps of `CurrentVersion` on build 26100;
///   prometheus-community/windows_exporter#1923 (`ProductName`); MicrosoftDocs/memdocs#1599 (`UseWUServer`);
///   dotnet/install-scripts#283 and chocolatey/choco#1800 (architecture). Fewer than two outputs:
///   `HotPatchTableSize` and the scan source: one dump each. `AllowRebootlessUpdates`, `HotPatchRestrictions`:
///   none. WSUS set by MDM, and Dual Scan, are not read.
/// - **azcmagent.** Documentation: the reference of `azcmagent show`. Real outputs: two text outputs, connected and
///   never connected. Fewer than two outputs: none of `-j`; its keys come from Microsoft's scripts.
/// - **Arc machine.** Documentation: the models of Azure's HybridCompute SDKs; the Resource Graph queries of Update
///   Manager and of the Arc benefits. Real outputs: `Update-AzConnectedMachine.md` in Azure/azure-powershell, and
///   one output each of `Get-AzConnectedMachine` and `az connectedmachine`. Fewer than two outputs:
///   `firmwareProfile`, `softwareAssurance`: one. None of an enrolled machine (licence feature, status, error
///   codes) or from AWS, GCP or OCI.
/// - **Azure VM.** Documentation: the Compute specification (Azure/azure-rest-api-specs#11768); "Hotpatch for
///   Windows Server". Real outputs: one of the patch settings, one of the instance view. Fewer than two outputs:
///   all fields; none of the extension.
/// - **Update Manager.** Documentation: "Query logs" in its documentation. Real outputs: none. Fewer than two
///   outputs: all fields.
/// - **Failover cluster.** Documentation: the WMI classes `MSCluster_Node` and `MSCluster_ResourceGroup`. Real
///   outputs: examples in guides only. Fewer than two outputs: all fields.
/// - **RVTools, Configuration Manager, WSUS, Intune.** Documentation: none by the vendors. Real outputs: column
///   lists in sbroenne/RVToolsMerge and other parsers; one `Get-CMDevice` sample;
///   Borgquite/Update-WSUSComputerOperatingSystems#2 and proxb/PoshWSUS#65; one Intune header. Fewer than two
///   outputs: Configuration Manager and Intune: one each. The consoles' headings: none.
/// - **Get-ADComputer, Get-WUHistory, Update Manager's CSV.** Documentation: none. Real outputs: none. Fewer than
///   two outputs: all fields.
@NullMarked
public enum SourceField {
    GUARD_NAME(DEVICE_GUARD, "PSComputerName CimSystemProperties.ServerName __SERVER", PROVES, "the machine's name"),
    GUARD_STATUS(DEVICE_GUARD, "VirtualizationBasedSecurityStatus", PROVES, "`vbs`: 0 off, 1 configured, 2 running"),
    GUARD_SERVICES(DEVICE_GUARD, "SecurityServicesRunning", PROVES, Readings.RUNNING_SERVICES),
    GUARD_SETTINGS(
            DEVICE_GUARD,
            "SecurityServicesConfigured AvailableSecurityProperties",
            SAYS_NOTHING,
            "about `vbs` or Secure Boot: configured or available is not running"),

    INFO_NAME(COMPUTER_INFO, "CsDNSHostName CsDomain CsName CsCaption", PROVES, "the machine's name"),
    INFO_DOMAIN_ROLE(COMPUTER_INFO, "CsDomainRole", PROVES, "that the machine is a domain controller, if it is 4 or 5"),
    INFO_VERSION(
            COMPUTER_INFO,
            "WindowsEditionId OsOperatingSystemSKU OsName OsType WindowsInstallationType",
            PROVES,
            "`product`, `edition` and `installOption`"),
    INFO_PRODUCT_NAME(COMPUTER_INFO, "WindowsProductName", PROVES, Readings.PRODUCT_NAME),
    INFO_BUILD(
            COMPUTER_INFO,
            "OsBuildNumber OsVersion WindowsUBR",
            PROVES,
            "`build`; only PowerShell 6 and later report the revision"),
    INFO_LABELS(COMPUTER_INFO, "WindowsVersion WindowsBuildLabEx", SAYS_NOTHING, "about `build`: they lag behind"),
    INFO_SERVICES(COMPUTER_INFO, "DeviceGuardSecurityServicesRunning", PROVES, Readings.RUNNING_SERVICES),
    INFO_SMART_STATUS(
            COMPUTER_INFO, "DeviceGuardSmartStatus", SUGGESTS, "`vbs`; it shows Off on machines where VBS is running"),
    INFO_FIRMWARE(COMPUTER_INFO, "BiosFirmwareType", PROVES, "`firmware` bios; Uefi says nothing about Secure Boot"),
    INFO_ARCHITECTURE(COMPUTER_INFO, "OsArchitecture", PROVES, "`architecture`, and `chpe` off on x64"),
    INFO_PLATFORM(
            COMPUTER_INFO,
            "CsManufacturer SMBIOSAssetTag",
            SUGGESTS,
            "`platform`; on Microsoft's hypervisor only with the asset tag, which the collector adds"),
    INFO_CORES(COMPUTER_INFO, "CsProcessors.NumberOfCores", PROVES, "`cores`"),
    INFO_UPDATES(COMPUTER_INFO, "OsHotFixes", PROVES, "the same as `Get-HotFix`, unless the list is cut off"),
    SYSTEMINFO_FIELDS(
            Origin.SYSTEMINFO,
            "OS_Name OS_Version OS_Configuration System_Type Hotfix(s) Virtualization-based_security",
            PROVES,
            "the same as `Get-ComputerInfo`, and `vbs`. It shows neither the revision nor whether an update awaits a restart"),
    ANSIBLE_FACTS(
            Origin.ANSIBLE,
            "distribution architecture2",
            PROVES,
            "`product`, `edition` and `architecture`; the distribution's version is `build` without its revision"),

    SECURE_BOOT_RESULT(SECURE_BOOT, "True False", PROVES, "`firmware` uefi-secure-boot or uefi"),
    SECURE_BOOT_ERROR(
            SECURE_BOOT,
            "error",
            SAYS_NOTHING,
            "about `firmware`, nor does an empty file: the causes include missing rights"),

    FIX_NAME(HOT_FIX, "CSName PSComputerName __SERVER", PROVES, "the machine's name"),
    FIX_UPDATE(
            HOT_FIX,
            "HotFixID InstalledOn.DateTime",
            PROVES,
            "that the update is installed; without a date it may be waiting for a restart"),
    FIX_DESCRIPTION(HOT_FIX, "Description", SAYS_NOTHING, "about the kind of update: .NET and previews look alike"),

    REGISTRY_NAME(REGISTRY, "ComputerName PSComputerName CSName", PROVES, "the machine's name"),
    REGISTRY_VERSION(REGISTRY, "EditionID InstallationType", PROVES, "`product`, `edition` and `installOption`"),
    REGISTRY_PRODUCT_NAME(REGISTRY, "ProductName", PROVES, Readings.PRODUCT_NAME),
    REGISTRY_BUILD(REGISTRY, "CurrentBuild CurrentBuildNumber UBR", PROVES, "`build`"),
    REGISTRY_ARM(REGISTRY, "PROCESSOR_ARCHITECTURE", PROVES, "`architecture` arm64"),
    REGISTRY_X64(
            REGISTRY,
            "PROCESSOR_ARCHITECTURE",
            SUGGESTS,
            "`architecture` x64; an emulated process on Arm also sees AMD64"),
    REGISTRY_TABLE(REGISTRY, "HotPatchTableSize", PROVES, "`hotPatchTable`: on if above 0, off if 0 or not set"),
    REGISTRY_SCAN_SOURCE(
            REGISTRY,
            "UseWUServer UseUpdateClassPolicySource SetPolicyDrivenUpdateSourceForQualityUpdates",
            PROVES,
            "`updateSource`: wsus if the first is 1, unless the other two are 1 and 0"),
    REGISTRY_WSUS_ALONE(
            REGISTRY, "UseWUServer", SUGGESTS, "`updateSource` wsus, if it is 1 and the export lacks the scan source"),
    REGISTRY_POLICY(
            REGISTRY, "AllowRebootlessUpdates", PROVES, "`policy`; if it is not set, the tenant's default applies"),
    REGISTRY_CHPE(REGISTRY, "HotPatchRestrictions", PROVES, "`chpe`: off if 1; on if 0 or not set on Arm64"),

    AGENT_STATUS(AGENT, "status resourceName subscriptionId", PROVES, "`arc` and `subscription`"),
    AGENT_NAME(
            AGENT, "resourceName", SUGGESTS, "the machine's name, unless the row or the file name contains the host's"),

    ARC_NAME(
            ARC,
            "id type name osProfile.computerName dnsFqdn machineFqdn adFqdn vmUuid vmId lastStatusChange",
            PROVES,
            "which host a resource describes, and which of two resources is current"),
    ARC_VERSION(
            ARC,
            "osType osName osSku osEdition osVersion detectedProperties.productType",
            PROVES,
            "`product`, `edition` and `build`, as the agent last reported them"),
    ARC_STATUS(ARC, "status", PROVES, "`arc`; Error, Expired and AwaitingConnection are disconnected"),
    ARC_RESOURCE(ARC, "id", PROVES, "`subscription` active"),
    ARC_CLOUD(
            ARC,
            "kind detectedProperties.cloudprovider cloudMetadata.provider",
            PROVES,
            "`platform`: azure-local (HCI, AzSHCI), azure, or other-cloud (AWS, GCP, OCI)"),
    ARC_NO_CLOUD(
            ARC,
            "cloudprovider",
            SUGGESTS,
            "`platform` on-premises if N/A, which only means that the agent detected no cloud; other-cloud if unrecognised"),
    ARC_CORES(ARC, "detectedProperties.coreCount hardwareProfile.processors.numberOfCores", PROVES, "`cores`"),
    ARC_FIRMWARE(ARC, "firmwareProfile.type", PROVES, "`firmware` bios; UEFI says nothing about Secure Boot"),
    ARC_LICENCE(
            ARC,
            "licenseProfile.productProfile.productFeatures.subscriptionStatus licenseProfileStorage",
            PROVES,
            "`licence`; disabled if the profile lacks the feature Hotpatch, unknown while Enabling or Failed"),
    ARC_ACTIVATION(
            ARC,
            "licenseProfile.licenseStatus",
            SAYS_NOTHING,
            "about `licence`: it is Windows activation, and only shows that the profile was exported"),
    ARC_BENEFITS(
            ARC,
            "softwareAssurance.softwareAssuranceCustomer licenseChannel",
            PROVES,
            "`softwareAssurance`; the channel PGS:TB is pay-as-you-go, which has the same benefits"),
    ARC_OPT_IN(
            ARC,
            "windowsConfiguration.patchSettings.status.hotpatchEnablementStatus",
            PROVES,
            "`optIn` if Enabled or Disabled; otherwise Azure's state and error are shown"),
    ARC_OPT_IN_REQUEST(ARC, "enableHotpatching", PROVES, "`optIn` false; true is only the request, and proves nothing"),
    ARC_ERROR(ARC, "error.code error.message error.details", SUGGESTS, "`vbs` off, if the error code names VBS"),

    VM_NAME(
            VM,
            "id type name osProfile.computerName vmId extended.instanceView.powerState.code",
            PROVES,
            "which host a resource describes, `platform` azure and `subscription` active"),
    VM_VERSION(
            VM,
            "instanceView.osName instanceView.osVersion storageProfile.osDisk.osType",
            PROVES,
            "`product`, `edition` and `build`, as the guest agent last reported them"),
    VM_IMAGE(
            VM,
            "imageReference.publisher offer sku id sharedGalleryImageId communityGalleryImageId",
            PROVES,
            "`image` and `installOption`; also `product` and `edition` without an instance view, since Azure decides by the image"),
    VM_FIRMWARE(
            VM,
            "securityProfile.uefiSettings.secureBootEnabled hyperVGeneration",
            PROVES,
            "`firmware`; V1 is bios, and V2 says nothing about Secure Boot"),
    VM_PATCHING(
            VM,
            "windowsConfiguration.provisionVMAgent patchSettings.patchMode enableHotpatching",
            PROVES,
            "`patchMode` and `optIn`"),
    VM_BYPASS(
            VM,
            "automaticByPlatformSettings.bypassPlatformSafetyChecksOnUserSchedule",
            SAYS_NOTHING,
            "about a gate; with hotpatching it causes a warning"),
    VM_EXTENSION(
            VM,
            "publisher type provisioningState",
            PROVES,
            "`extension`, in the row of the extension WindowsHotpatch; a missing row says nothing"),

    PATCH_INSTALLED(
            UPDATE_MANAGER,
            "kbId installationState lastModifiedDateTime",
            PROVES,
            "that the update is installed; Azure keeps only its own runs of the last 30 days"),
    PATCH_TITLE(
            UPDATE_MANAGER,
            "patchName",
            PROVES,
            "that an update of .NET, Defender or SQL Server is not one of Windows"),

    CLUSTER_NODE(
            CLUSTER,
            "Cluster Name NodeName State NodeWeight DynamicWeight",
            PROVES,
            "the nodes, their states and their votes"),
    CLUSTER_WITNESS(
            CLUSTER, "QuorumResource.State QuorumType", PROVES, "whether there is a witness, and whether it is online"),
    CLUSTER_WITNESS_TYPE(
            CLUSTER, "QuorumResource.ResourceType", SUGGESTS, "the type of the witness; every type has one vote"),
    CLUSTER_WITNESS_HOST(CLUSTER, "SharePath", PROVES, "the host of a file-share witness"),
    CLUSTER_SETTINGS(CLUSTER, "S2DEnabled DynamicQuorum", PROVES, "`storageSpacesDirect` and `dynamicQuorum`"),
    CLUSTER_AVAILABILITY_GROUP(
            CLUSTER,
            "AvailabilityGroup Replicas",
            PROVES,
            "an availability group and its replicas; with fewer than two, every node counts as a replica"),
    CLUSTER_GROUP(CLUSTER, "GroupType IsCoreGroup", PROVES, "the roles: virtual machines, file servers and others"),
    CLUSTER_GROUP_NAME(CLUSTER, "Name", SUGGESTS, "the role `sql-fci`, if a group's name starts with SQL Server"),
    CLUSTER_GROUP_OWNER(CLUSTER, "OwnerNode", PROVES, "the host of a virtual machine, at the time of the export"),

    DIRECTORY_VERSION(
            DIRECTORY,
            "OperatingSystem OperatingSystemVersion",
            PROVES,
            "`product`, `edition` and `build` without its revision; the machine writes them"),
    RVTOOLS_FIRMWARE(RVTOOLS, "Firmware EFI_Secure_boot", PROVES, "`firmware`"),
    RVTOOLS_GUEST(
            RVTOOLS,
            "OS_according_to_the_VMware_Tools",
            PROVES,
            "`product` for Server 2016, 2019, 2025 and Windows 11; excludes Server 2012 R2 and older. Server 2022, Windows 10 and 'or later' may be newer systems"),
    RVTOOLS_CONFIGURED(
            RVTOOLS,
            "OS_according_to_the_configuration_file",
            SUGGESTS,
            "whether the guest is Windows; the version is only reported"),
    RVTOOLS_OPEN_ENDED(
            RVTOOLS,
            "OS_according_to_the_VMware_Tools",
            SUGGESTS,
            "Server 2016 for '2016 or later', once that guess is accepted; any other source replaces it"),
    RVTOOLS_HOSTS(RVTOOLS, "Cluster CPUs", SAYS_NOTHING, "about failover clusters or physical cores"),
    MANAGER_VERSION(
            CONFIGURATION_MANAGER,
            "DeviceOS DeviceOSBuild",
            PROVES,
            "`product` and `build` at the last discovery; Advanced Server is not an edition"),
    WSUS_SYSTEM(
            WSUS,
            "OSDescription",
            PROVES,
            "`product` and `edition` for Server 2025 and Windows 11; for older names only if the agent's build confirms them"),
    WSUS_AGENT(
            WSUS,
            "ClientVersion",
            SAYS_NOTHING,
            "about `build`: it is the version of the update agent. Nor does being listed prove `updateSource`"),
    INTUNE_VERSION(
            INTUNE,
            "OS_version SkuFamily ProcessorArchitecture",
            PROVES,
            "`product`, `build`, `edition` and `architecture` at the last check-in"),
    MACHINE_LIST_STATUS(
            UPDATE_MANAGER, "Resource_type Status", PROVES, "`arc` and `subscription`, or `platform` azure"),
    MACHINE_LIST_HOTPATCH(
            UPDATE_MANAGER,
            "Hotpatch_status",
            PROVES,
            "`licence` and `optIn` if Enabled, and `optIn` and `policy` off if Disabled; other states prove nothing"),
    HISTORY_UPDATE(
            HISTORY,
            "Title Result OperationName Date",
            PROVES,
            "that an update was installed; if it was also removed, that is unknown. The history may be incomplete");

    public enum Strength {
        PROVES,
        SUGGESTS,
        SAYS_NOTHING
    }

    /// The command or resource that a field comes from.
    public enum Origin {
        DEVICE_GUARD("Win32_DeviceGuard"),
        COMPUTER_INFO("Get-ComputerInfo"),
        SYSTEMINFO("systeminfo"),
        ANSIBLE("Ansible"),
        SECURE_BOOT("Confirm-SecureBootUEFI"),
        HOT_FIX("Get-HotFix"),
        REGISTRY("Registry"),
        AGENT("azcmagent"),
        ARC("Arc machine"),
        VM("Azure VM"),
        UPDATE_MANAGER("Update Manager"),
        CLUSTER("Failover cluster"),
        DIRECTORY("Get-ADComputer"),
        RVTOOLS("RVTools"),
        CONFIGURATION_MANAGER("Configuration Manager"),
        WSUS("WSUS"),
        INTUNE("Intune"),
        HISTORY("Get-WUHistory");

        private final String title;

        Origin(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    private static final class Readings {
        static final String RUNNING_SERVICES =
                "`vbs` running, if it lists a service that needs VBS; an empty list says nothing";
        static final String PRODUCT_NAME =
                "a server's `product` and `edition`; Windows 11 calls itself Windows 10 here";
    }

    private final Origin origin;
    private final String fields;
    private final Strength strength;
    private final String reading;

    /// @param fields separated by spaces; a dot leads into an object, and `_` within a heading stands for a space
    SourceField(Origin origin, String fields, Strength strength, String reading) {
        this.origin = origin;
        this.fields = fields;
        this.strength = strength;
        this.reading = reading;
    }

    /// The top-level fields of these commands, in lower case.
    public static Set<String> namesOf(Collection<Origin> origins) {
        return Stream.of(values())
                .filter(field -> origins.contains(field.origin))
                .flatMap(field -> field.fields().stream())
                .map(path -> path.replaceFirst("[.].*", "").toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    public Origin origin() {
        return origin;
    }

    public List<String> fields() {
        return List.of(fields.split(" "));
    }

    public Strength strength() {
        return strength;
    }

    /// What is proved or suggested, as Markdown that continues the strength's verb.
    public String reading() {
        return reading;
    }

    /// Records a value with the strength of this field. A hint never replaces a value, and null records nothing.
    public void put(Map<Fact, Object> facts, Fact fact, @Nullable Object value) {
        if (value == null) {
            return;
        }
        switch (strength) {
            case PROVES -> facts.put(fact, value);
            case SUGGESTS -> facts.putIfAbsent(fact, new Hint(value, this));
            case SAYS_NOTHING -> throw new IllegalStateException(this + " is no evidence for " + fact);
        }
    }
}

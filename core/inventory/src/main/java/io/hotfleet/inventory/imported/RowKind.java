package io.hotfleet.inventory.imported;

import io.hotfleet.inventory.azure.ResourceType;
import io.hotfleet.inventory.document.Row;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What a row is, told by its fields.
public enum RowKind {
    DEVICE_GUARD("virtualizationbasedsecuritystatus", "securityservicesrunning"),
    COMPUTER_INFO(
            "biosfirmwaretype",
            "windowseditionid",
            "csdnshostname",
            "oshotfixes",
            "deviceguardsmartstatus",
            "deviceguardsecurityservicesrunning",
            "windowsproductname",
            "csdomainrole",
            "csmanufacturer",
            "windowsinstallationtype",
            "windowsubr"),
    HOT_FIX("hotfixid"),
    CLUSTER_NODE("nodeweight", "dynamicweight", "drainstatus", "nodename"),
    CLUSTER_QUORUM("quorumresource", "quorumtype", "dynamicquorum", "s2denabled"),
    AVAILABILITY_GROUP("replicas"),
    CLUSTER_GROUP("grouptype", "iscoregroup", "ownernode"),
    REGISTRY(
            "ubr",
            "currentbuild",
            "currentbuildnumber",
            "editionid",
            "installationtype",
            "hotpatchtablesize",
            "usewuserver",
            "setpolicydrivenupdatesourceforqualityupdates",
            "hotpatchrestrictions",
            "allowrebootlessupdates"),
    AGENT("agentversion", "lastheartbeat", "resourcename"),
    /// A row of Azure, also one that was cut down to a few columns.
    RESOURCE("ossku", "osedition", "osprofile", "licenseprofile", "detectedproperties", "dnsfqdn", "machinefqdn");

    /// The output of commands that run on the machine. Its rows may leave the machine's name to the file name.
    public static final Set<RowKind> OF_ONE_MACHINE = Set.of(DEVICE_GUARD, COMPUTER_INFO, REGISTRY, HOT_FIX);

    public static final String ACCEPTED = "rows of Resource Graph (microsoft.hybridcompute/machines,"
            + " microsoft.compute/virtualmachines), azcmagent show -j, Win32_DeviceGuard, Get-ComputerInfo,"
            + " Confirm-SecureBootUEFI, Get-HotFix, registry values, Get-ClusterNode, Get-ClusterQuorum,"
            + " Get-ClusterGroup, Get-WUHistory, systeminfo, and the machine lists of management tools";

    private final List<String> marks;

    RowKind(String... marks) {
        this.marks = List.of(marks);
    }

    /// A script may combine the fields of several commands in one object.
    public static List<RowKind> ofCommands(Row row) {
        return Stream.of(DEVICE_GUARD, COMPUTER_INFO, HOT_FIX, REGISTRY)
                .filter(kind -> !Collections.disjoint(row.keys(), kind.marks))
                .toList();
    }

    /// Null where nothing tells what the row is.
    public static RowKind of(Row row) {
        return ResourceType.name(row) == null ? ofKeys(row.keys()) : RESOURCE;
    }

    /// @param keys in small letters
    public static RowKind ofKeys(Set<String> keys) {
        boolean ofResource = !Collections.disjoint(keys, RESOURCE.marks) && !keys.contains("resourcename");
        for (RowKind kind : values()) {
            boolean agent = kind == AGENT && ofResource;
            boolean other = kind == AVAILABILITY_GROUP && !keys.contains("availabilitygroup");
            if (!agent && !other && !Collections.disjoint(keys, kind.marks)) {
                return kind;
            }
        }
        return keys.stream().anyMatch(key -> key.equals("properties") || key.startsWith("properties_"))
                ? RESOURCE
                : null;
    }
}

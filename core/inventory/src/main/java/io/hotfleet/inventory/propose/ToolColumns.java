package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Headings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The columns in which a tool reports on its own work, such as `HA Restart Priority`. They raise no question. Every
/// other column of an export is judged like that of any table.
enum ToolColumns {
    VSPHERE(
            "osaccordingtothe.*|harestartpriority|vmhostid",
            "(config|connection|guest|ft|hwupgrade)(state|status)|heartbeat|consolidation.*|poweron|suspend.*|creat.*|changeversion"
                    + "|das.*|drs.*|ft(role|latency|bandwidth|sec.*)|vmfailover.*|ha(restart|isolation|vm).*|cluster(rule.*)?|boot(required|delay|retry|bios).*"
                    + "|rebootpoweroff|hw.*|latency.*|opnotif.*|.*(mi?b|ki?b|gb|id|directory)|visdk.*|guestdetailed.*|customization.*|network[0-9]*"
                    + "|cpus|memory|nics|disks|num.*|path|extensiondata"),
    HYPER_V(
            "memoryassigned|automaticstartaction",
            "isclustered|isdeleted|(primary|secondary)?(operational)?status(descriptions?)?|heartbeat|uptime|generation|version|automatic.*|replication.*|integration.*|memory.*"
                    + "|dynamic.*|numa.*|checkpoint.*|.*(id|path|location|enabled)|creationtime|lockondisconnect|cimsession"),
    /// Beside a host, it says that the virtual machine is a clustered role, not that it is a node.
    HYPER_V_SELECTION("computername|vmname|vmhost|hypervhost", "isclustered|replicationmode"),
    ACTIVE_DIRECTORY(
            "useraccountcontrol|objectguid|distinguishedname",
            ".*(sid|guid|count|flags|code|type)|msds.*|when.*|usn.*|dscore.*|pwd.*|password.*|account.*|primarygroup.*|serviceprincipal.*"),
    CONFIGURATION_MANAGER(
            "deviceos|clientactivity|clientaktivitaet",
            "(ep|cn|atp|eas|client|device|wipe|enrollment|passcode).*|is[a-z]+|(retire|am)?status|active0?"),
    INTUNE("skufamily|azureaddeviceid|lastsyncdatetime|primaryuserupn", ".*(state|status).*"),
    UPDATE_MANAGER("patchorchestration|patchorchestrierung", "patchorchest.*|periodic.*|regelmaessige.*|updatestatus");

    private final Pattern marks;
    private final Pattern own;

    /// Both match a [Headings#key].
    ToolColumns(String marks, String own) {
        this.marks = Pattern.compile(marks);
        this.own = Pattern.compile(own);
    }

    /// Their indexes in a header; empty if no tool has written it.
    static Set<Integer> in(List<String> header) {
        List<String> keys =
                header.stream().map(ColumnCells::shortened).map(Headings::key).toList();
        Set<Integer> found = new HashSet<>();
        for (ToolColumns tool : values()) {
            if (keys.stream().anyMatch(tool.marks.asMatchPredicate())) {
                IntStream.range(0, keys.size())
                        .filter(index -> tool.own.matcher(keys.get(index)).matches())
                        .forEach(found::add);
            }
        }
        return found;
    }
}

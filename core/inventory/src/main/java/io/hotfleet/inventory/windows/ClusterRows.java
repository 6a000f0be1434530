package io.hotfleet.inventory.windows;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Cluster.NodeState;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.merge.ClusterRecord;
import io.hotfleet.inventory.merge.GroupRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.PlacementRecord;
import io.hotfleet.inventory.merge.QuorumRecord;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Nodes, quorum and groups of a failover cluster.
public final class ClusterRows {
    private static final int ROLE_TYPE_MIN = 100;
    private static final int FILE_SERVER = 100;
    private static final int VIRTUAL_MACHINE = 111;

    private static final List<String> STATES = List.of("up", "down", "paused", "joining");

    /// Of a resource, by name and by number.
    private static final List<String> NOT_ONLINE = List.of("offline", "3", "failed", "4");

    private final InventoryFile inventory;
    private final Map<String, List<NodeState>> states = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> groups = new LinkedHashMap<>();

    public ClusterRows(InventoryFile inventory) {
        this.inventory = inventory;
    }

    public void node(Row row) {
        String name = row.machine("NodeName", "Name");
        if (name == null || !HostName.isValid(name)) {
            throw row.place().invalid("names no node; expected " + InventoryFile.NAME_ACCEPTED);
        }
        String cluster = cluster(row, "clusternode");
        inventory.machine(name, FactSheet.EMPTY, cluster, null, row.place().line());
        if (row.number("NodeWeight") != null) {
            inventory.statesVotes(cluster);
        }
        if (row.text("State") != null || !votes(row, "NodeWeight")) {
            states.computeIfAbsent(cluster, unused -> new ArrayList<>()).add(state(name, row));
        }
    }

    private static NodeState state(String name, Row row) {
        String text = Objects.requireNonNullElse(row.text("State"), "up").toLowerCase(Locale.ROOT);
        Integer number = row.number("State");
        String state = number == null
                ? STATES.contains(text) ? text : "unknown"
                : number >= 0 && number < STATES.size() ? STATES.get(number) : "unknown";
        return new NodeState(name, state, votes(row, "NodeWeight"), votes(row, "DynamicWeight"));
    }

    /// A weight that is not told takes no vote away.
    private static boolean votes(Row row, String weight) {
        Integer number = row.number(weight);
        return number == null || number > 0;
    }

    public void quorum(Row row) {
        // In the output of Get-Cluster, Name is the cluster's.
        String name = row.has("Cluster") || row.has("QuorumResource") ? null : row.text("Name");
        String cluster = name != null && HostName.isValid(name) ? name : cluster(row, "clusterquorum");
        String share = row.text("SharePath");
        String witness = witness(row, cluster);
        inventory.cluster(new ClusterRecord(
                cluster,
                new QuorumRecord(
                        witness == null && share != null ? QuorumRecord.FILE_SHARE : witness,
                        share == null ? null : HostName.ofShare(share),
                        setting(row, "S2DEnabled"),
                        setting(row, "DynamicQuorum")),
                null,
                null,
                null,
                List.of(),
                null,
                row.place().line()));
    }

    /// Null if the value was not exported. An unreadable value rejects the row, because it may be the unsafe one.
    private static Boolean setting(Row row, String field) {
        Boolean value = row.flag(field);
        if (value == null
                && row.value(field) != null
                && (row.text(field) != null || !(row.value(field) instanceof Value.Scalar))) {
            throw row.value(field).notAccepted("0 or 1");
        }
        return value;
    }

    public void availabilityGroup(Row row) {
        String name = row.text("AvailabilityGroup");
        if (name == null) {
            throw row.place().invalid("has no value for AvailabilityGroup");
        }
        // In CSV the list is one text. SQL Server names a replica with its instance: SQL-N1\SALES.
        List<GroupRecord.Member> replicas = row.texts("Replicas").stream()
                .filter(text -> !PlainText.isCut(text.replace("}", "")))
                .flatMap(text -> Stream.of(text.split("[{},;\\s]+")))
                .map(replica -> replica.replaceFirst("\\\\.*", ""))
                .filter(HostName::isValid)
                .map(replica -> new GroupRecord.Member(replica, row.place()))
                .toList();
        inventory.group(new GroupRecord(
                name, MachineGroup.Kind.AVAILABILITY_GROUP, cluster(row, "availabilitygroup"), replicas, row.place()));
    }

    /// By the witness's resource, else by the kind of quorum. Names of resources are in the language of the server.
    private String witness(Row row, String cluster) {
        String quorum = String.valueOf(row.text("QuorumType")).toLowerCase(Locale.ROOT);
        if (row.value("QuorumResource") == null) {
            if (row.has("QuorumResource") && !ofKind(quorum).isEmpty()) {
                inventory.note(Diagnostic.of(DiagnosticCode.WITNESS_MISSING, cluster, row.text("QuorumType")));
            }
            return row.has("QuorumResource") ? "none" : ofKind(quorum).isEmpty() ? null : ofKind(quorum);
        }
        String state = row.text("QuorumResource", "State");
        if (state != null && NOT_ONLINE.contains(state.toLowerCase(Locale.ROOT))) {
            inventory.note(Diagnostic.of(DiagnosticCode.WITNESS_OFFLINE, cluster, state));
            return "none";
        }
        String type = String.valueOf(row.textOrName("QuorumResource", "ResourceType"));
        String resource = (type + " " + row.textOrName("QuorumResource")).toLowerCase(Locale.ROOT);
        if (resource.contains("cloud") && row.text("SharePath") == null) {
            return "cloud";
        }
        if (resource.contains("file share") || row.text("SharePath") != null) {
            return "file-share";
        }
        if (!ofKind(quorum).isEmpty()) {
            return ofKind(quorum);
        }
        if (!resource.contains("disk")) {
            inventory.note(
                    Diagnostic.of(DiagnosticCode.WITNESS_TYPE_ASSUMED, cluster, row.textOrName("QuorumResource")));
        }
        return "disk";
    }

    private static String ofKind(String quorum) {
        if (quorum.contains("cloud")) {
            return "cloud";
        }
        return quorum.contains("fileshare")
                ? "file-share"
                : quorum.contains("disk") || quorum.equals("2") ? "disk" : "";
    }

    public void group(Row row) {
        Map<String, String> ofCluster = groups.computeIfAbsent(cluster(row, "clustergroup"), unused -> new TreeMap<>());
        if (isRole(row)) {
            String name = row.text("Name");
            ofCluster.put(name == null ? "row " + row.place().path() + " of " + inventory.name() : name, type(row));
            if (name != null && type(row).equals("hyper-v")) {
                placeGuest(name, row);
            }
        }
    }

    /// Virtual Machine Manager calls the role `SCVMM name Resources`.
    private void placeGuest(String role, Row row) {
        String owner = row.textOrName("OwnerNode");
        String host = owner != null && HostName.isValid(owner) ? owner : cluster(row, "clustergroup");
        boolean running = !String.valueOf(row.text("State")).matches("(?i)offline|1");
        inventory.placement(new PlacementRecord(
                Placement.Kind.RUNS_ON,
                host,
                List.of(role.replaceFirst("^SCVMM (.+) Resources$", "$1")),
                true,
                running,
                row.place()));
    }

    private static boolean isRole(Row row) {
        Integer number = row.number("GroupType");
        String name = String.valueOf(row.text("GroupType"));
        boolean ofTheCluster = number == null
                ? List.of("null", "Cluster", "ClusterGroup", "AvailableStorage", "Temporary")
                        .contains(name)
                : number < ROLE_TYPE_MIN;
        return !ofTheCluster && !Boolean.TRUE.equals(row.flag("IsCoreGroup"));
    }

    private static String type(Row row) {
        Integer number = row.number("GroupType");
        String type = String.valueOf(row.text("GroupType"));
        if (number == null ? type.equals("VirtualMachine") : number == VIRTUAL_MACHINE) {
            return "hyper-v";
        }
        if (number == null ? type.equals("FileServer") : number == FILE_SERVER) {
            return "file-server";
        }
        String name = String.valueOf(row.text("Name")).toLowerCase(Locale.ROOT);
        return name.startsWith("sql server") ? "sql-fci" : "generic";
    }

    private String cluster(Row row, String kind) {
        String name = row.textOrName("Cluster");
        if (name == null) {
            return FileName.require(inventory.name(), kind, "cluster");
        }
        if (!HostName.isValid(name)) {
            throw row.place().invalid("names the cluster \"" + name + "\"; expected " + InventoryFile.NAME_ACCEPTED);
        }
        return name;
    }

    public void finish() {
        states.forEach(
                (cluster, nodes) -> inventory.cluster(ClusterRecord.measured(cluster, List.copyOf(nodes), null)));
        groups.forEach((cluster, types) -> inventory.cluster(ClusterRecord.measured(cluster, List.of(), types)));
    }
}

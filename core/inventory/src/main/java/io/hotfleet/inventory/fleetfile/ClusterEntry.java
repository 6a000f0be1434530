package io.hotfleet.inventory.fleetfile;

import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster.NodeState;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.merge.ClusterRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.QuorumRecord;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.List;

/// A failover cluster with its nodes, by number or by name.
final class ClusterEntry {
    static final List<String> WITNESSES = List.of("none", "disk", "file-share", "cloud");
    static final List<String> ROLE_TYPES = ClusteredRole.TYPES;
    static final List<String> RESTARTS = List.of("full", "soft");
    static final int NODES_MIN = 2;
    static final int NODES_MAX = 64;
    static final int ROLES_MAX = ClusteredRole.COUNT_MAX;

    private static final List<String> FIELDS = MachineEntry.fields(
            "name",
            "nodes",
            "witness",
            "clusteredRoles",
            "window",
            "restart",
            "witnessHost",
            "storageSpacesDirect",
            "dynamicQuorum",
            "availabilityGroups",
            "ring",
            "application",
            "needs");
    private static final List<String> ROLE_FIELDS = List.of("type", "count");

    private ClusterEntry() {}

    static void read(Value value, InventoryFile inventory) {
        Value.Mapping mapping = value.mapping(FIELDS, ClusterEntry::synonym);
        String name = mapping.require("name", "a name such as sql-ag-01")
                .text(InventoryFile.NAME, InventoryFile.NAME_ACCEPTED);
        inventory.settings().ring(name, RingEntries.own(mapping));
        Value roles = mapping.fields().get("clusteredRoles");
        Value windowValue = mapping.fields().get("window");
        Value restart = mapping.fields().get("restart");
        Window window = windowValue == null ? null : WindowEntry.read(windowValue, inventory);
        Value availabilityGroups = mapping.fields().get("availabilityGroups");
        if (availabilityGroups != null) {
            GroupEntry.availabilityGroups(availabilityGroups, name, inventory);
        }
        MachineEntry.application(mapping, List.of(name), /* ofCluster= */ true, inventory);
        FactSheet facts = MachineEntry.facts(mapping);
        Value nodes = mapping.fields().get("nodes");
        List<String> withoutVote = new ArrayList<>();
        if (nodes != null) {
            nodes(nodes, name, facts, inventory, withoutVote);
        } else if (!facts.isEmpty()) {
            throw value.place()
                    .invalid("has facts but no nodes: the facts of a cluster apply to the nodes that it lists");
        }
        inventory.cluster(new ClusterRecord(
                name,
                quorum(mapping),
                roles == null ? null : roles(roles),
                window,
                restart == null ? null : restart.choice(RESTARTS),
                withoutVote.stream()
                        .map(node -> new NodeState(node, "up", false, false))
                        .toList(),
                null,
                value.place().line()));
    }

    private static String synonym(String written) {
        return switch (Headings.key(written)) {
            case "s2d", "s2denabled" -> "storageSpacesDirect";
            case "witnessserver", "sharepath" -> "witnessHost";
            default -> MachineEntry.synonym(written);
        };
    }

    private static QuorumRecord quorum(Value.Mapping cluster) {
        Value witness = cluster.fields().get("witness");
        Value host = cluster.fields().get("witnessHost");
        String kind = witness == null ? null : witness.choice(WITNESSES);
        if (host != null && kind != null && !kind.equals(QuorumRecord.FILE_SHARE)) {
            throw host.place().invalid("applies only to a file-share witness, but witness is " + kind);
        }
        return new QuorumRecord(
                host == null ? kind : QuorumRecord.FILE_SHARE,
                host == null ? null : witnessHost(host),
                flag(cluster.fields().get("storageSpacesDirect")),
                flag(cluster.fields().get("dynamicQuorum")));
    }

    private static String witnessHost(Value value) {
        if (value instanceof Value.Scalar scalar && scalar.content() instanceof String text) {
            String host = HostName.ofShare(PlainText.composed(text));
            if (HostName.isValid(host)) {
                return host;
            }
        }
        throw value.notAccepted(
                "the name of the share's server, such as fs-01, or a path such as '\\\\fs-01\\witness'");
    }

    /// Null for a field that is omitted. Windows shows these settings as 0 and 1.
    static Boolean flag(Value value) {
        if (value == null) {
            return null;
        }
        String text = value instanceof Value.Scalar scalar ? String.valueOf(scalar.content()) : "";
        return switch (Headings.key(text)) {
            case "true", "yes", "on", "enabled", "ja" -> true;
            case "false", "no", "off", "disabled", "nein" -> false;
            default -> {
                if (!text.equals("0") && !text.equals("1")) {
                    throw value.notAccepted("true or false");
                }
                yield text.equals("1");
            }
        };
    }

    private static void nodes(
            Value nodes, String cluster, FactSheet facts, InventoryFile inventory, List<String> withoutVote) {
        if (nodes instanceof Value.Scalar) {
            int count = nodes.integer(NODES_MIN, NODES_MAX);
            for (int number = 1; number <= count; number++) {
                inventory.numberedNode(cluster, number, facts, nodes.place().line());
            }
            return;
        }
        String accepted = NODES_MIN + " to " + NODES_MAX + " nodes, as a number or a list";
        int count = 0;
        for (Value node : nodes.list(NODES_MAX, accepted)) {
            count += MachineEntry.node(node, cluster, facts, inventory, withoutVote);
        }
        if (count < NODES_MIN || count > NODES_MAX) {
            throw nodes.place()
                    .invalid("lists " + count + (count == 1 ? " node" : " nodes") + "; expected " + accepted);
        }
        if (withoutVote.size() == count) {
            throw nodes.place()
                    .invalid("has nodeWeight 0 on every node, so the cluster could not run; give a node a vote");
        }
    }

    private static List<ClusteredRole> roles(Value value) {
        if (value instanceof Value.Scalar) {
            int count = value.integer(0, ROLES_MAX);
            return count == 0 ? List.of() : List.of(new ClusteredRole("generic", count));
        }
        List<ClusteredRole> roles = new ArrayList<>();
        for (Value item : value.list(ROLE_TYPES.size(), "a number, or a list such as [{type: sql-ag, count: 4}]")) {
            Value.Mapping role = item.mapping(ROLE_FIELDS);
            String type = role.require("type", String.join(", ", ROLE_TYPES)).choice(ROLE_TYPES);
            int count = role.require("count", "a whole number").integer(1, ROLES_MAX);
            roles.add(new ClusteredRole(type, count));
        }
        return List.copyOf(roles);
    }
}

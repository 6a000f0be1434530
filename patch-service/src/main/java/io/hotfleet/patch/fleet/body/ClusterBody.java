package io.hotfleet.patch.fleet.body;

import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.postgres.audit.AuditedItem;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.windows.HostName;
import java.util.HashSet;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A failover cluster as it is entered.
///
/// @param clusteredRoles absent: one generic role a node
/// @param withoutVote those of the nodes whose NodeWeight is 0; null for none
@JsonBody
public record ClusterBody(
        @Schema(required = true, pattern = HostName.SPELLING)
        String cluster,

        @Schema(
                enumeration = {"none", "disk", "file-share", "cloud", "unknown"},
                description =
                        "If absent, the stored value is kept, which is unknown for a new cluster of a real fleet. A node's agent reports it.")
        String witness,

        List<ClusteredRole> clusteredRoles,
        Window window,

        @Schema(required = true, minItems = 1, maxItems = Quorum.NODES_MAX, uniqueItems = true)
        List<String> nodes,

        List<String> withoutVote,

        @Schema(
                description = "The machine that hosts a file-share or disk witness. It never restarts together with a"
                        + " node. An empty string removes it; if absent, the stored value is kept.")
        String witnessHost,

        @Schema(
                description =
                        "Whether the cluster uses Storage Spaces Direct, whose pool has its own quorum. If absent,"
                                + " the stored value is kept, which is false for a new cluster.")
        Boolean storageSpacesDirect,

        @Schema(
                description = "The cluster's DynamicQuorum property. If absent, the stored value is kept, which is true"
                        + " for a new cluster.")
        Boolean dynamicQuorum)
        implements BodyRules, AuditedItem {
    private static final List<String> WITNESSES = List.of("none", "disk", "file-share", "cloud", "unknown");
    private static final int ROLES_MAX = ClusteredRole.COUNT_MAX;

    @Override
    public void check(Faults faults) {
        NameRules.check(faults, "/cluster", cluster);
        WindowBody.check(faults, window, "/window");
        if (witness != null && !WITNESSES.contains(witness)) {
            faults.add("/witness", "'%s' is not one of %s".formatted(witness, String.join(", ", WITNESSES)));
        }
        checkNodes(faults, "/nodes");
        checkWitnessHost(faults);
        List<ClusteredRole> roles = clusteredRoles == null ? List.of() : clusteredRoles;
        if (roles.stream().anyMatch(role -> role == null || role.type() == null || role.count() < 0)
                || roles.stream().mapToLong(ClusteredRole::count).sum() > ROLES_MAX) {
            faults.add(
                    "/clusteredRoles",
                    "each needs a type and a count of 0 or more, and the counts must add up to at most %,d"
                            .formatted(ROLES_MAX));
        }
    }

    private void checkWitnessHost(Faults faults) {
        if (witnessHost == null || witnessHost.isEmpty()) {
            return;
        }
        NameRules.check(faults, "/witnessHost", witnessHost);
        if (!StatedCluster.isHosted(witness)) {
            faults.add("/witnessHost", "requires the witness file-share or disk");
        } else if (nodes != null && nodes.stream().anyMatch(witnessHost::equalsIgnoreCase)) {
            faults.add("/witnessHost", "must not be a node of this cluster, because both votes would be lost together");
        }
    }

    private void checkNodes(Faults faults, String pointer) {
        if (nodes == null || nodes.isEmpty() || nodes.size() > Quorum.NODES_MAX) {
            faults.add(pointer, "must list 1 to %d nodes".formatted(Quorum.NODES_MAX));
            return;
        }
        nodes.forEach(node -> NameRules.check(faults, pointer, node));
        if (new HashSet<>(nodes).size() < nodes.size()) {
            faults.add(pointer, "lists a node twice");
        }
        if (withoutVote != null && (!nodes.containsAll(withoutVote) || withoutVote.containsAll(nodes))) {
            faults.add("/withoutVote", "must list only nodes of the cluster, and leave at least one node with a vote");
        }
    }

    /// Only for a body that has passed its check.
    public StatedCluster stated(MaintenanceWindow schedule) {
        return new StatedCluster(
                cluster,
                witness,
                clusteredRoles,
                schedule,
                nodes,
                withoutVote,
                witnessHost,
                storageSpacesDirect,
                dynamicQuorum);
    }

    @Override
    public String auditKey() {
        return cluster;
    }
}

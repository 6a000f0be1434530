package io.hotfleet.cli.live;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.GroupView;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Clusters and groups, which decide what may be down at the same time, as text.
final class ClusterText {
    private static final int ROWS_MAX = 20;

    private ClusterText() {}

    /// The clusters with the smallest margin come first.
    static void print(List<ClusterView> clusters, List<GroupView> groups) {
        Table table = new Table("CLUSTER", "NODES", "DOWN", "MARGIN", "WITNESS", "NOTES");
        clusters.stream()
                .sorted(Comparator.comparingInt(cluster -> cluster.serves() ? cluster.quorumMargin() : -1))
                .limit(ROWS_MAX)
                .forEach(cluster -> table.add(
                        cluster.cluster(),
                        String.valueOf(cluster.nodes().size()),
                        Deployment.some(cluster.down()),
                        margin(cluster),
                        witness(cluster),
                        notes(cluster)));
        table.printIfAny();
        more(clusters, "clusters");
        clusters.stream()
                .filter(cluster -> !cluster.recentLosses().isEmpty())
                .limit(ROWS_MAX)
                .forEach(cluster -> Terminal.field(
                        "Last loss",
                        cluster.recentLosses()
                                .getFirst()
                                .message(cluster.cluster())
                                .text(Locale.ENGLISH, ZoneOffset.UTC)));

        Table together = new Table("GROUP", "KIND", "LIMITS", "MACHINES", "DOWN", "NOT REGISTERED", "NO AGENT YET");
        groups.stream()
                .sorted(Comparator.comparing(group -> group.down().isEmpty()))
                .limit(ROWS_MAX)
                .forEach(group -> together.add(
                        group.group(),
                        kind(group),
                        limits(group),
                        Deployment.some(group.machines()),
                        Deployment.some(group.down()),
                        Deployment.some(group.unregistered()),
                        Deployment.some(group.neverSeen())));
        together.compact().printIfAny();
        more(groups, "groups");
    }

    /// The lines of `machine show` for the clusters and groups that depend on a machine.
    static void printFor(String machine, Iterable<ClusterView> clusters, Iterable<GroupView> groups) {
        for (ClusterView cluster : clusters) {
            if (cluster.nodes().contains(machine)) {
                String notes = notes(cluster);
                Terminal.field("Witness", witness(cluster));
                Terminal.field("Margin", margin(cluster) + (notes.isEmpty() ? "" : " (" + notes + ")"));
            } else {
                Terminal.field("Witness for", cluster.cluster());
            }
        }
        for (GroupView group : groups) {
            Terminal.field(
                    "Group",
                    "%s (%s; %s): %s"
                            .formatted(group.group(), kind(group), limits(group), Deployment.some(group.machines())));
        }
    }

    /// Whether the machine is a node or the witness host.
    static boolean involves(ClusterView cluster, String machine) {
        return cluster.nodes().contains(machine) || machine.equals(cluster.witnessHost());
    }

    private static String kind(GroupView group) {
        return group.limits().isProposed() ? "proposed" : group.kind();
    }

    private static String limits(GroupView group) {
        String most = group.maxUnavailable() == null ? "one" : "up to " + group.maxUnavailable();
        return most + " at a time" + (group.minAvailable() == null ? "" : ", needs " + group.minAvailable());
    }

    private static String margin(ClusterView cluster) {
        if (cluster.quorumUnknown()) {
            return "unknown";
        }
        return cluster.serves() ? String.valueOf(cluster.quorumMargin()) : "no quorum";
    }

    private static String witness(ClusterView cluster) {
        String kind = cluster.witness();
        return cluster.witnessHost() != null
                ? "%s on %s (%s)"
                        .formatted(
                                kind,
                                cluster.witnessHost(),
                                cluster.neverSeen().contains(cluster.witnessHost())
                                        ? "no agent yet"
                                        : cluster.witnessState())
                : kind;
    }

    private static String notes(ClusterView cluster) {
        List<String> notes = new ArrayList<>();
        if (!cluster.neverSeen().isEmpty()) {
            notes.add("no agent yet on " + Deployment.some(cluster.neverSeen()));
        }
        if (cluster.witnessDown()) {
            notes.add("witness down");
        }
        if (cluster.storageSpacesDirect()) {
            notes.add("Storage Spaces Direct");
        }
        if (cluster.staticQuorum()) {
            notes.add("dynamic quorum off");
        }
        return String.join(", ", notes);
    }

    private static void more(List<?> items, String what) {
        if (items.size() > ROWS_MAX) {
            Terminal.line("There are %d more %s; --json lists all of them.".formatted(items.size() - ROWS_MAX, what));
        }
    }
}

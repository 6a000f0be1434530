package io.hotfleet.inventory.merge;

import static io.hotfleet.inventory.merge.QuorumRecord.FILE_SHARE;
import static io.hotfleet.inventory.merge.QuorumRecord.NO_WITNESS;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Merges what the files say about the quorum of one cluster.
///
/// Among fleet files, the last one wins. Between that value and the exports, the safer one wins, whatever the order of
/// the files: no witness, a file share, Storage Spaces Direct, static quorum. If they name different witness hosts,
/// all of them are kept apart from the nodes.
@NullMarked
final class QuorumMerge {
    /// @param hosts the machines of the fleet that may host the witness, the declared one first
    /// @param hostClusters the other clusters of the fleet that may serve the share from any of their nodes
    /// @param storageSpacesDirect null if no file states it, like `dynamicQuorum`
    /// @param assumed whether only exports describe the cluster, and they lack `S2DEnabled` or `DynamicQuorum`
    /// @param witnessOnOwnNode whether an export places the witness inside the cluster
    /// @param outsideHost the server of the share if that is not in the fleet
    record Settled(
            @Nullable String witness,
            List<String> hosts,
            List<String> hostClusters,
            @Nullable Boolean storageSpacesDirect,
            @Nullable Boolean dynamicQuorum,
            boolean assumed,
            boolean witnessOnOwnNode,
            @Nullable String outsideHost) {}

    private record Stated<T>(T value, InventoryFile file, int line) {
        boolean measured() {
            return file.kind == InventoryFile.Kind.IMPORT;
        }

        Diagnostic place(Diagnostic diagnostic) {
            return diagnostic.at(file.name, line);
        }
    }

    private static final Comparator<String> WITNESS_SAFETY =
            Comparator.comparingInt(kind -> List.of(FILE_SHARE, NO_WITNESS).indexOf(kind));

    private final List<Stated<QuorumRecord>> records = new ArrayList<>(1);
    private final Conflicts conflicts;

    QuorumMerge(Conflicts conflicts) {
        this.conflicts = conflicts;
    }

    void add(QuorumRecord quorum, InventoryFile file, int line) {
        records.add(new Stated<>(quorum, file, line));
    }

    /// @param serving the clusters of the fleet that have a name as their own or as that of a role
    /// @param clusterOfNode by the name of a machine
    /// @throws FleetInvalid if a fleet file places the witness inside the cluster
    Settled settle(
            String cluster,
            List<String> nodes,
            MachineLookup lookup,
            Function<String, List<String>> serving,
            Map<String, String> clusterOfNode) {
        reportOverriddenWitness(cluster);
        Optional<Stated<String>> witness = safest(cluster, "witness", QuorumRecord::witness, WITNESS_SAFETY);
        Optional<Boolean> pool = safest(
                        cluster, "storageSpacesDirect", QuorumRecord::storageSpacesDirect, Comparator.naturalOrder())
                .map(Stated::value);
        Optional<Boolean> dynamic = safest(
                        cluster, "dynamicQuorum", QuorumRecord::dynamicQuorum, Comparator.reverseOrder())
                .map(Stated::value);

        List<Stated<String>> named = current(QuorumRecord::witnessHost);
        if (named.isEmpty()) {
            witness.filter(one -> one.value().equals(FILE_SHARE))
                    .ifPresent(one ->
                            conflicts.add(one.place(Diagnostic.of(DiagnosticCode.WITNESS_HOST_NOT_SPECIFIED, cluster))
                                    .about(nodes)));
        }
        Set<String> hosts = new LinkedHashSet<>();
        Set<String> hostClusters = new LinkedHashSet<>();
        boolean onOwnNode = false;
        for (Stated<String> host : named) {
            List<String> found = lookup.find(host.value());
            List<String> clusters = serving.apply(host.value());
            if (clusters.contains(cluster) || found.stream().anyMatch(nodes::contains)) {
                reportOwnNode(cluster, nodes, host);
                onOwnNode = true;
            } else if (found.isEmpty() && !clusters.isEmpty()) {
                clusters.stream()
                        .filter(hostClusters::add)
                        .forEach(other -> conflicts.add(host.place(Diagnostic.of(
                                        DiagnosticCode.WITNESS_ON_OTHER_CLUSTER, cluster, host.value(), other))
                                .about(nodes)));
            } else if (found.isEmpty() && hosts.isEmpty() && hostClusters.isEmpty()) {
                // Beside a host of the fleet, this name is probably an alias, and the conflict below reports it.
                conflicts.add(host.place(Diagnostic.of(DiagnosticCode.WITNESS_HOST_NOT_MANAGED, cluster, host.value()))
                        .about(nodes));
            } else {
                hosts.addAll(found);
                reportOtherClustersNodes(cluster, nodes, host, found, clusterOfNode);
            }
            Stated<String> first = named.getFirst();
            if (!HostName.mayBeOne(first.value(), host.value())) {
                conflicts.add(Diagnostic.of(
                                DiagnosticCode.WITNESS_HOST_CONFLICT,
                                cluster,
                                first.value(),
                                first.file().name,
                                host.value(),
                                host.file().name)
                        .about(nodes));
            }
        }
        // One of two nodes takes the witness down with it: two of three votes, which dynamic quorum cannot absorb.
        boolean lostByRestart = onOwnNode && nodes.size() == 2;
        boolean isOutside = !named.isEmpty() && !onOwnNode && hosts.isEmpty() && hostClusters.isEmpty();
        return new Settled(
                onOwnNode ? NO_WITNESS : witness.map(Stated::value).orElse(null),
                List.copyOf(hosts),
                List.copyOf(hostClusters),
                pool.orElse(null),
                lostByRestart ? Boolean.FALSE : dynamic.orElse(null),
                (pool.isEmpty() || dynamic.isEmpty()) && records.stream().allMatch(Stated::measured),
                onOwnNode,
                isOutside ? named.getFirst().value() : null);
    }

    private void reportOwnNode(String cluster, List<String> nodes, Stated<String> host) {
        if (!host.measured()) {
            throw new FleetInvalid(("%s:%d: witnessHost \"%s\" is part of the cluster %s itself, so the witness would"
                            + " fail together with a node; move the share to a machine outside the cluster")
                    .formatted(host.file().name, host.line(), host.value(), cluster));
        }
        conflicts.add(host.place(Diagnostic.of(DiagnosticCode.WITNESS_ON_OWN_NODE, cluster, host.value()))
                .about(nodes));
    }

    /// A user may name the node that happens to own a clustered share. An exported path has the share's real server.
    private void reportOtherClustersNodes(
            String cluster,
            List<String> nodes,
            Stated<String> host,
            List<String> found,
            Map<String, String> clusterOfNode) {
        if (all(QuorumRecord::witnessHost).stream().anyMatch(Stated::measured)) {
            return;
        }
        for (String machine : found) {
            String other = clusterOfNode.get(machine);
            if (other != null) {
                conflicts.add(host.place(Diagnostic.of(DiagnosticCode.WITNESS_ON_CLUSTER_NODE, cluster, machine, other))
                        .about(nodes));
            }
        }
    }

    private void reportOverriddenWitness(String cluster) {
        List<Stated<String>> declared = all(QuorumRecord::witness).stream()
                .filter(one -> !one.measured())
                .toList();
        for (int i = 1; i < declared.size(); i++) {
            Stated<String> later = declared.get(i);
            String earlier = declared.get(i - 1).value();
            if (!later.value().equals(earlier)) {
                conflicts.add(Diagnostic.of(
                        DiagnosticCode.WITNESS_OVERRIDDEN, cluster, later.value(), later.file().name, earlier));
            }
        }
    }

    /// @param safety orders the values from the least safe to the safest
    private <T> Optional<Stated<T>> safest(
            String cluster, String setting, Function<QuorumRecord, @Nullable T> field, Comparator<T> safety) {
        List<Stated<T>> values = current(field);
        Optional<Stated<T>> safest =
                values.stream().reduce((one, other) -> safety.compare(other.value(), one.value()) > 0 ? other : one);
        safest.ifPresent(used -> values.stream()
                .filter(other -> !other.value().equals(used.value()))
                .forEach(other -> conflicts.add(Diagnostic.of(
                        DiagnosticCode.CLUSTER_SETTING_CONFLICT,
                        cluster,
                        setting,
                        used.value(),
                        used.file().name,
                        other.value(),
                        other.file().name))));
        return safest;
    }

    /// The value of the last fleet file, then each different value of the exports.
    private <T> List<Stated<T>> current(Function<QuorumRecord, @Nullable T> field) {
        List<Stated<T>> all = all(field);
        List<Stated<T>> current = new ArrayList<>(1);
        all.reversed().stream().filter(one -> !one.measured()).findFirst().ifPresent(current::add);
        for (Stated<T> one : all) {
            if (one.measured()
                    && current.stream().noneMatch(other -> other.value().equals(one.value()))) {
                current.add(one);
            }
        }
        return current;
    }

    private <T> List<Stated<T>> all(Function<QuorumRecord, @Nullable T> field) {
        List<Stated<T>> values = new ArrayList<>(1);
        for (Stated<QuorumRecord> record : records) {
            T value = field.apply(record.value());
            if (value != null) {
                values.add(new Stated<>(value, record.file(), record.line()));
            }
        }
        return values;
    }
}

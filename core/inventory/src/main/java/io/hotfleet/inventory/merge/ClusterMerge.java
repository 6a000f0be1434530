package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Cluster.NodeState;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Provenance;
import io.hotfleet.inventory.document.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Clusters out of what the files tell of them; their names are compared without case.
final class ClusterMerge {
    static final int NODES_MIN = 2;
    static final int NODES_MAX = 64;
    static final String AVAILABILITY_GROUP_ROLE = "sql-ag";

    private final class Entry {
        String name;
        String file;
        int line;
        boolean imported = true;
        final QuorumMerge quorum = new QuorumMerge(conflicts);
        final NodeLists nodeLists = new NodeLists();
        final Set<String> availabilityGroups = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<ClusteredRole> roles;
        Window window;
        String restart;
        final Map<String, NodeState> states = new TreeMap<>();
        Map<String, String> groups;
        boolean named;
        boolean counted;
        Cluster merged;
    }

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Window> windows = new HashMap<>();
    private final Conflicts conflicts;
    private final Map<String, String> aliases;
    private final List<String> settingsAssumed = new ArrayList<>();
    private final Map<String, List<String>> nodesOfCluster = new HashMap<>();
    private final Map<String, String> clusterOfNode = new HashMap<>();

    /// By the role's name in lower case. Virtual machines are omitted, because they serve their own shares.
    private final Map<String, Set<String>> clustersOfRole = new HashMap<>();

    /// Complete after [#clusters].
    final Provenance.Stated stated;

    ClusterMerge(List<InventoryFile> files, Conflicts conflicts) {
        this.stated = new Provenance.Stated(
                files.stream().anyMatch(file -> file.kind == InventoryFile.Kind.FLEET_FILE),
                new HashSet<>(),
                new HashSet<>(),
                new HashSet<>(),
                new HashMap<>(),
                new HashMap<>());
        this.conflicts = conflicts;
        this.aliases = ClusterAliases.of(files, conflicts);
        for (InventoryFile file : files) {
            Set<String> own = new HashSet<>();
            for (ClusterRecord cluster : file.clusters) {
                if (!own.add(NameIndex.lower(cluster.name())) && file.kind != InventoryFile.Kind.IMPORT) {
                    throw new FleetInvalid(
                            file.name + ":" + cluster.line() + ": cluster \"" + cluster.name() + "\" appears twice");
                }
                add(file, cluster);
            }
            for (MachineRecord machine : file.machines) {
                if (machine.cluster() != null) {
                    Entry entry = entry(machine.cluster(), file, machine.line());
                    entry.counted |= machine.numbered();
                    entry.named |= !machine.numbered();
                    if (!machine.numbered()) {
                        entry.nodeLists.add(machine.name(), file);
                    }
                }
            }
            for (GroupRecord group : file.groups) {
                if (group.cluster() != null) {
                    entry(group.cluster(), file, group.place().line())
                            .availabilityGroups
                            .add(group.name());
                }
            }
        }
        files.forEach(
                file -> file.clustersWithVotes.forEach(cluster -> stated.votes().add(name(cluster))));
        entries.values().stream()
                .filter(entry -> entry.named && entry.counted)
                .forEach(entry ->
                        conflicts.add(Diagnostic.of(DiagnosticCode.NODE_COUNT_IGNORED, entry.name, entry.file)));
    }

    private void add(InventoryFile file, ClusterRecord cluster) {
        Entry entry = entry(cluster.name(), file, cluster.line());
        entry.quorum.add(cluster.quorum(), file, cluster.line());
        entry.roles = cluster.roles() == null ? entry.roles : cluster.roles();
        entry.window = cluster.window() == null ? entry.window : cluster.window();
        entry.restart = cluster.restart() == null ? entry.restart : cluster.restart();
        if (cluster.groups() != null) {
            entry.groups = entry.groups == null ? new TreeMap<>() : entry.groups;
            entry.groups.putAll(cluster.groups());
            cluster.groups().forEach((role, type) -> {
                if (!type.equals("hyper-v")) {
                    clustersOfRole
                            .computeIfAbsent(NameIndex.lower(role), unused -> new TreeSet<>())
                            .add(key(cluster.name()));
                }
            });
        }
        cluster.states()
                .forEach(state -> entry.states.merge(NameIndex.lower(state.node()), state, ClusterMerge::worse));
    }

    /// Of two states of one node the one that promises less, whichever file comes first.
    private static NodeState worse(NodeState one, NodeState other) {
        String state = one.isUp() ? other.state() : one.state();
        return new NodeState(one.node(), state, one.vote() && other.vote(), one.votesNow() && other.votesNow());
    }

    private Entry entry(String name, InventoryFile file, int line) {
        boolean imported = file.kind == InventoryFile.Kind.IMPORT;
        Entry entry = entries.computeIfAbsent(key(name), unused -> new Entry());
        if (entry.name == null || entry.imported && !imported) {
            entry.name = name;
            entry.file = file.name;
            entry.line = line;
            entry.imported = imported;
        }
        return entry;
    }

    private String key(String cluster) {
        String lower = NameIndex.lower(cluster);
        return aliases.getOrDefault(lower, lower);
    }

    /// The result of [#clusters] for a name in a file; null if that cluster is ignored.
    Cluster cluster(String name) {
        return entries.get(key(name)).merged;
    }

    /// The name, as the fleet spells it, of a cluster whose witness an event takes offline.
    ///
    /// @throws FleetInvalid if the fleet has no such cluster, or the cluster has no witness
    String withWitness(String name, Location place) {
        Cluster cluster = entries.containsKey(key(name)) ? cluster(name) : null;
        if (cluster == null) {
            throw place.invalid("\"" + name + "\" is not a cluster of the fleet");
        }
        if (!cluster.hasWitness()) {
            throw place.invalid("takes the witness of " + cluster.name()
                    + " offline, but that cluster has none; set its witness, or remove this entry");
        }
        return cluster.name();
    }

    /// Whether a file names nodes of the cluster, so that a bare number of nodes says nothing more.
    boolean nodesAreNamed(String cluster) {
        return entries.get(key(cluster)).named;
    }

    /// The cluster's name as the fleet spells it; null for null.
    String name(String cluster) {
        return cluster == null ? null : entries.get(key(cluster)).name;
    }

    Window statedWindow(String cluster, Window ofNode) {
        Window own = entries.get(key(cluster)).window;
        return own == null ? ofNode : own;
    }

    /// The first node that has a window decides.
    Window window(String cluster, Window ofNode) {
        return windows.computeIfAbsent(cluster, unused -> ofNode);
    }

    /// @param groups receives a group for each possible witness host that the cluster itself cannot name
    /// @param nodesRequired whether an exported cluster without a node is an error instead of being ignored
    List<Cluster> clusters(
            List<Machine> machines,
            Assumptions assumed,
            MachineLookup lookup,
            GroupMerge groups,
            boolean nodesRequired) {
        SoftRestarts softly = new SoftRestarts(assumed, machines, conflicts);
        for (Machine machine : machines) {
            if (machine.cluster() != null) {
                nodesOfCluster
                        .computeIfAbsent(machine.cluster(), unused -> new ArrayList<>())
                        .add(machine.name());
                clusterOfNode.put(machine.name(), machine.cluster());
            }
        }
        List<Cluster> clusters = new ArrayList<>(entries.size());
        for (Entry entry : entries.values()) {
            if (!nodesRequired && entry.imported && !nodesOfCluster.containsKey(entry.name)) {
                conflicts.add(Diagnostic.of(DiagnosticCode.CLUSTER_WITHOUT_NODES, entry.name));
                continue;
            }
            Cluster cluster = cluster(entry, nodesOfCluster.getOrDefault(entry.name, List.of()), lookup, groups);
            entry.nodeLists.report(entry.name, lookup, conflicts);
            entry.merged = "soft".equals(entry.restart) && softly.has(cluster) ? cluster.restartingSoftly() : cluster;
            clusters.add(entry.merged);
        }
        if (!settingsAssumed.isEmpty()) {
            conflicts.add(Diagnostic.of(DiagnosticCode.CLUSTER_SETTINGS_ASSUMED).about(settingsAssumed));
        }
        return List.copyOf(clusters);
    }

    private Cluster cluster(Entry entry, List<String> nodes, MachineLookup lookup, GroupMerge groups) {
        // Windows allows a cluster of one node. In a file that a person wrote, it is more likely a mistake.
        boolean single = entry.imported && nodes.size() == 1;
        if (!single && (nodes.size() < NODES_MIN || nodes.size() > NODES_MAX)) {
            throw new FleetInvalid(entry.file + ":" + entry.line + ": cluster \"" + entry.name + "\" has "
                    + nodes.size() + (nodes.size() == 1 ? " node" : " nodes") + "; expected " + NODES_MIN + " to "
                    + NODES_MAX);
        }
        QuorumMerge.Settled quorum =
                entry.quorum.settle(entry.name, nodes, lookup, host -> serving(host, lookup), clusterOfNode);
        if (quorum.witness() == null && entry.imported) {
            conflicts.add(Diagnostic.of(DiagnosticCode.WITNESS_NOT_SPECIFIED, entry.name)
                    .about(nodes));
        } else if (quorum.assumed() && entry.imported && !single) {
            settingsAssumed.addAll(nodes);
        }
        if (quorum.witness() != null) {
            stated.witnesses().add(entry.name);
        }
        if (quorum.outsideHost() != null) {
            stated.outsideShares().put(entry.name, quorum.outsideHost());
        }
        if (entry.roles != null || entry.groups != null) {
            stated.roles().add(entry.name);
        }
        boolean hosted = QuorumRecord.FILE_SHARE.equals(quorum.witness())
                && !quorum.hosts().isEmpty();
        for (String host : quorum.hosts().subList(hosted ? 1 : 0, quorum.hosts().size())) {
            List<String> members = new ArrayList<>(nodes);
            members.add(host);
            groups.add(GroupNames.of(entry.name, "witness." + host), MachineGroup.Kind.GENERAL, members);
        }
        for (String other : quorum.hostClusters()) {
            List<String> members = new ArrayList<>(nodes);
            members.addAll(nodesOfCluster.get(other));
            groups.add(GroupNames.of(entry.name, "witness." + other), MachineGroup.Kind.GENERAL, members);
        }
        Cluster cluster = new Cluster(
                entry.name,
                quorum.witness() == null ? QuorumRecord.NO_WITNESS : quorum.witness(),
                roles(entry, nodes.size()),
                windows.get(entry.name),
                List.copyOf(nodes),
                states(entry, lookup),
                false,
                hosted ? quorum.hosts().getFirst() : null,
                hosted || quorum.hostClusters().isEmpty()
                        ? null
                        : quorum.hostClusters().getFirst(),
                quorum.storageSpacesDirect(),
                quorum.dynamicQuorum());
        ClusterRisks.ofQuorum(cluster)
                .filter(risk ->
                        !quorum.witnessOnOwnNode() || risk.code() != DiagnosticCode.STATIC_QUORUM_WITHOUT_MARGIN)
                .ifPresent(conflicts::add);
        return cluster;
    }

    /// The clusters that a share's path names as its server, by their own name or by that of an exported role.
    private List<String> serving(String host, MachineLookup lookup) {
        String label = host.contains(".") ? host.substring(0, host.indexOf('.')) : host;
        Set<String> keys = Set.of(entries.containsKey(key(host)) ? key(host) : key(label));
        if (!entries.keySet().containsAll(keys)) {
            keys = lookup.find(host).isEmpty()
                    ? clustersOfRole.getOrDefault(NameIndex.lower(label), Set.of())
                    : Set.of();
        }
        return keys.stream()
                .map(key -> entries.get(key).name)
                .filter(nodesOfCluster::containsKey)
                .toList();
    }

    /// As a person states them, else as the cluster lists them, else one for each availability group or node.
    private static List<ClusteredRole> roles(Entry entry, int nodes) {
        if (entry.roles != null || entry.groups == null) {
            int availabilityGroups = entry.availabilityGroups.size();
            ClusteredRole assumed = availabilityGroups == 0
                    ? new ClusteredRole("generic", nodes)
                    : new ClusteredRole(AVAILABILITY_GROUP_ROLE, availabilityGroups);
            return entry.roles == null ? List.of(assumed) : entry.roles;
        }
        TreeMap<String, Integer> counts = new TreeMap<>();
        entry.groups.forEach((name, type) -> counts.merge(
                entry.availabilityGroups.contains(name) ? AVAILABILITY_GROUP_ROLE : type, 1, Integer::sum));
        List<ClusteredRole> roles = new ArrayList<>();
        counts.forEach((type, count) -> roles.add(new ClusteredRole(type, count)));
        return List.copyOf(roles);
    }

    private List<NodeState> states(Entry entry, MachineLookup lookup) {
        List<NodeState> states = new ArrayList<>();
        for (NodeState node : entry.states.values()) {
            List<String> found = lookup.find(node.node());
            if (found.size() != 1) {
                continue;
            }
            String name = found.getFirst();
            states.add(new NodeState(name, node.state(), node.vote(), node.votesNow()));
            if (!node.isUp()) {
                DiagnosticCode code =
                        node.votesNow() ? DiagnosticCode.NODE_NOT_UP : DiagnosticCode.NODE_NOT_UP_WITHOUT_VOTE;
                conflicts.add(Diagnostic.of(code, entry.name, node.state()).about(name));
            } else if (!node.vote()) {
                conflicts.add(Diagnostic.of(DiagnosticCode.NODE_WITHOUT_VOTE, entry.name)
                        .about(name));
            }
        }
        return List.copyOf(states);
    }
}

package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.document.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the hosts that the files name, and keeps a machine from running on itself.
@NullMarked
final class Hosts {

    private static final Pattern NEVER_WINDOWS = Pattern.compile("(?i)esx|vmw|ahv|pve|xen|kvm");
    private static final int SUGGESTIONS_MAX = 20;
    private static final int CANDIDATES_MAX = 5_000;

    private final MachineLookup lookup;
    private final Map<String, Cluster> clusters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> clusterOfNode = new HashMap<>();
    private final Map<String, String> resolved = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Location> outside = new LinkedHashMap<>();

    /// What each machine runs on. A cluster runs on its nodes.
    private final Map<String, List<String>> below = new HashMap<>();

    private final Set<String> carrying = new HashSet<>();

    Hosts(MachineLookup lookup, List<Cluster> all) {
        this.lookup = lookup;
        for (Cluster cluster : all) {
            clusters.put(cluster.name(), cluster);
            cluster.nodes().forEach(node -> clusterOfNode.put(node, cluster.name()));
        }
    }

    /// The fleet's spelling of a machine or a cluster; any other name as it was first written.
    String name(String written, Location place) {
        return resolved.computeIfAbsent(written, absent -> find(written, place));
    }

    private String find(String written, Location place) {
        List<String> found = lookup.find(written);
        if (!found.isEmpty()) {
            return found.size() == 1 ? found.getFirst() : written;
        }
        Cluster cluster = clusters.getOrDefault(written, clusters.get(written.split("\\.", 2)[0]));
        if (cluster != null) {
            below.put(cluster.name(), new ArrayList<>(cluster.nodes()));
            carrying.addAll(cluster.nodes());
            return cluster.name();
        }
        outside.put(written, place);
        return written;
    }

    boolean isMachine(String host) {
        return lookup.find(host).size() == 1;
    }

    boolean isCluster(String host) {
        return clusters.containsKey(host) && !isMachine(host);
    }

    /// The cluster of a node, or else the host itself.
    String unit(String host) {
        return clusterOfNode.getOrDefault(host, host);
    }

    /// Returns false, and changes nothing, if the host runs on the guest.
    boolean place(String guest, String host) {
        carrying.add(host);
        if (carrying.contains(guest) && reaches(host, guest)) {
            return false;
        }
        below.computeIfAbsent(guest, absent -> new ArrayList<>(1)).add(host);
        return true;
    }

    private boolean reaches(String from, String wanted) {
        List<String> open = new ArrayList<>(List.of(from));
        Set<String> reached = new HashSet<>(open);
        while (!open.isEmpty()) {
            below.getOrDefault(open.removeLast(), List.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached.contains(wanted);
    }

    /// For each host outside the fleet whose name is near that of a cluster, or of a machine that is no guest.
    List<Diagnostic> misspelt(List<Machine> machines) {
        List<String> doubtful = outside.keySet().stream()
                .filter(host -> !NEVER_WINDOWS.matcher(host).find() && !lookup.isExcluded(host))
                .limit(SUGGESTIONS_MAX)
                .toList();
        if (doubtful.isEmpty()) {
            return List.of();
        }
        Stream<String> physical = machines.stream().map(Machine::name).filter(name -> !below.containsKey(name));
        List<String> candidates = Stream.of(
                        resolved.values().stream().filter(host -> !outside.containsKey(host)),
                        clusters.keySet().stream(),
                        physical)
                .flatMap(names -> names)
                .distinct()
                .limit(CANDIDATES_MAX)
                .toList();
        List<Diagnostic> warnings = new ArrayList<>();
        for (String host : doubtful) {
            Spelling.nearest(host, candidates)
                    .ifPresent(near -> warnings.add(Diagnostic.of(DiagnosticCode.HOST_MISSPELT, host, near)
                            .at(Objects.requireNonNull(outside.get(host)).fileAndLine())));
        }
        return warnings;
    }
}

package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The [Placements] of a fleet in the form that its beds have.
final class BedDomains {
    /// A bed's file has each as an entry of `failsTogether`, which is spelled like a machine.
    private static final Pattern NAME = Pattern.compile(HostName.SPELLING);

    private final Topology topology;
    private final Placements placements;
    private final List<Cluster> clusters;
    private final UnaryOperator<String> foreignHosts;
    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    /// By the name of the host, because several placements can state the same one. None has members.
    private final Map<String, Domain> hosts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /// Each has only that machine, or the witness of its cluster, so a bed never reads a whole site.
    private final Map<String, List<Domain>> byMachine = new HashMap<>();
    private final Map<String, List<String>> machinesIn = new HashMap<>();
    /// By name, whether a location is a site or a rack.
    private final Map<String, Placement.Kind> locationKinds = new HashMap<>();

    /// @param clusters in the order of their units
    BedDomains(Topology topology, List<Cluster> clusters) {
        this.topology = topology;
        this.placements = topology.dependencies().serviceMap().placements();
        this.clusters = clusters;
        this.foreignHosts = placements.foreignHostSpelling();
        placements.domains().forEach(this::add);
        addEmptyHosts();
    }

    /// Those that have the machine, or the witness of its cluster, without their other members.
    List<Domain> of(String machine) {
        return byMachine.getOrDefault(machine, List.of());
    }

    /// The same for several machines.
    List<Domain> ofAll(Collection<String> machines) {
        Map<String, Domain> byName = new LinkedHashMap<>();
        for (String machine : machines) {
            for (Domain part : of(machine)) {
                byName.merge(
                        part.name(),
                        part,
                        (one, other) -> one.with(other.machines(), other.witnesses(), other.staying()));
            }
        }
        return List.copyOf(byName.values());
    }

    /// All single hosts, inside and outside the fleet, without their guests.
    Collection<Domain> hosts() {
        return hosts.values();
    }

    boolean isHost(String machine) {
        return hosts.containsKey(machine);
    }

    Domain onHost(String host) {
        return Objects.requireNonNull(hosts.get(host));
    }

    List<String> machinesIn(Domain domain) {
        return machinesIn.getOrDefault(domain.name(), List.of());
    }

    /// Whether they are two sites or two racks, so that a machine belongs in only one of them.
    boolean areAlternatives(Domain one, Domain other) {
        Placement.Kind kind = locationKinds.get(one.name());
        return kind != null
                && kind == locationKinds.get(other.name())
                && !one.name().equals(other.name());
    }

    boolean hasAlternative(Domain location) {
        return Collections.frequency(locationKinds.values(), locationKinds.get(location.name())) > 1;
    }

    private void add(Placements.Domain placed) {
        Domain empty = emptyDomain(placed);
        if (empty.isLocation()) {
            locationKinds.put(empty.name(), placed.spec().kind());
        }
        for (Place place : placed.machines()) {
            String machine = topology.machine(place.machine()).name();
            boolean stays = placements.drains(placed.host())
                    && placements.hostsOf(place.machine()).stream()
                            .anyMatch(guest -> guest.stays() && guest.host().machine() == placed.host());
            byMachine.computeIfAbsent(machine, absent -> new ArrayList<>()).add(empty.with(machine, stays));
            machinesIn
                    .computeIfAbsent(empty.name(), absent -> new ArrayList<>())
                    .add(machine);
        }
        for (int unit : placed.witnesses()) {
            Cluster cluster = clusters.get(unit - 1);
            if (!cluster.hasWitness()) {
                continue;
            }
            Domain withWitness = empty.with(List.of(), List.of(cluster.name()), List.of());
            cluster.nodes().forEach(node -> byMachine
                    .computeIfAbsent(node, absent -> new ArrayList<>())
                    .add(withWitness));
        }
    }

    private Domain emptyDomain(Placements.Domain placed) {
        String written = placed.spec().name();
        String host = host(placed);
        if (type(placed) != Domain.Type.HOST) {
            return emptyDomain(written, written, type(placed), host);
        }
        String label = host == null
                ? foreignHosts.apply(Objects.requireNonNull(placed.spec().host()))
                : host;
        return hosts.computeIfAbsent(label, absent -> emptyDomain(written, label, Domain.Type.HOST, host));
    }

    private Domain emptyDomain(String written, String label, Domain.Type type, @Nullable String host) {
        return new Domain(name(written), label, type, host, List.of(), List.of(), List.of());
    }

    /// The machines with the role, and the other nodes of clusters that have guests.
    private void addEmptyHosts() {
        Set<String> found = new TreeSet<>();
        topology.machinesLike(member -> member.roles().contains(MachineRole.HYPER_V))
                .forEach(member -> found.add(member.name()));
        for (Cluster cluster : clusters) {
            if (cluster.nodes().stream().anyMatch(hosts::containsKey)) {
                found.addAll(cluster.nodes());
            }
        }
        for (Placements.Domain placed : placements.domainsOn(0)) {
            if (placed.hostCluster() != 0) {
                found.addAll(clusters.get(placed.hostCluster() - 1).nodes());
            }
        }
        found.forEach(host -> hosts.computeIfAbsent(host, absent -> emptyDomain(host, host, Domain.Type.HOST, host)));
    }

    private static Domain.Type type(Placements.Domain placed) {
        boolean isOneHost = placed.spec().host() != null && placed.hostCluster() == 0;
        return switch (placed.spec().kind()) {
            case SITE, RACK -> Domain.Type.LOCATION;
            case RUNS_ON -> isOneHost ? Domain.Type.HOST : Domain.Type.CLUSTER;
            case FAILS_TOGETHER -> isOneHost ? Domain.Type.HOST : Domain.Type.WRITTEN;
        };
    }

    private @Nullable String host(Placements.Domain placed) {
        if (placed.host() != 0) {
            return topology.machine(placed.host()).name();
        }
        return placed.hostCluster() == 0
                ? null
                : clusters.get(placed.hostCluster() - 1).name();
    }

    private String name(String written) {
        String joined = written.replaceAll("[^\\p{L}\\p{N}._-]+", "-");
        String stem = NAME.matcher(joined).matches() ? joined : "place";
        String name = stem;
        for (int number = 2; !taken.add(name); number++) {
            name = stem + "_" + number;
        }
        return name;
    }
}

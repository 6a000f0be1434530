package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The [Placements] of a fleet in the form that its beds have.
final class BedDomains {
    /// A bed's file has each as an entry of `failsTogether`, which is spelled like a machine.
    private static final Pattern NAME = Pattern.compile(HostName.SPELLING);

    private final Topology topology;
    private final Placements placements;
    private final List<Cluster> clusters;
    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, List<Domain>> byMachine = new HashMap<>();

    /// @param clusters in the order of their units
    BedDomains(Topology topology, List<Cluster> clusters) {
        this.topology = topology;
        this.placements = topology.dependencies().serviceMap().placements();
        this.clusters = clusters;
        placements.domains().forEach(this::add);
    }

    /// Those that have the machine, or the witness of its cluster.
    List<Domain> of(String machine) {
        return byMachine.getOrDefault(machine, List.of());
    }

    private void add(Placements.Domain placed) {
        List<Cluster> witnessed =
                placed.witnesses().stream().map(unit -> clusters.get(unit - 1)).toList();
        List<Place> staying = placements.guestsOf(placed.host()).stream()
                .filter(guest -> guest.stays() && placements.drains(placed.host()))
                .map(Placements.Guest::place)
                .filter(placed.machines()::contains)
                .toList();
        Domain domain = new Domain(
                name(placed.spec()),
                type(placed),
                host(placed),
                names(placed.machines()),
                witnessed.stream().map(Cluster::name).toList(),
                names(staying));
        Set<String> machines = new HashSet<>(domain.machines());
        witnessed.forEach(cluster -> machines.addAll(cluster.nodes()));
        machines.forEach(machine ->
                byMachine.computeIfAbsent(machine, absent -> new ArrayList<>()).add(domain));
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

    private String name(Placement placement) {
        String joined = placement.name().replaceAll("[^\\p{L}\\p{N}._-]+", "-");
        String stem = NAME.matcher(joined).matches() ? joined : PolicySetting.word(placement.kind());
        String name = stem;
        for (int number = 2; !taken.add(name); number++) {
            name = stem + "_" + number;
        }
        return name;
    }

    private List<String> names(List<Place> places) {
        return places.stream()
                .map(place -> topology.machine(place.machine()).name())
                .toList();
    }
}

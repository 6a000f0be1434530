package io.hotfleet.rehearsal.stress;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The machines of a fleet in the form that its beds have.
final class BedServers {
    private BedServers() {}

    static Map<String, TestBed.Server> of(StressedFleet fleet, Assessment assessment) {
        Policy policy = fleet.files().policy();
        FleetRings rings = assessment.rings(fleet.seed());
        List<String> ringNames = IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
        List<Optional<String>> ringWindows = IntStream.range(0, ringNames.size())
                .mapToObj(ring -> Optional.ofNullable(policy.windowOfRing(ring)).map(BedServers::text))
                .toList();
        Map<Window, String> ownWindows = new HashMap<>();
        Map<String, TestBed.Server> servers = new HashMap<>();
        for (Machine machine : fleet.files().machines()) {
            int index = servers.size();
            int ring = Math.max(0, ringNames.indexOf(rings.of(index)));
            String window = machine.window() == null
                    ? ringWindows.get(ring).orElse(null)
                    : ownWindows.computeIfAbsent(machine.window(), own -> text(own.resolve(policy)));
            String product = machine.facts().product();
            boolean hotpatches = !Product.predatesHotpatching(product)
                    && !Boolean.FALSE.equals(assessment.of(index).licensed());
            servers.put(
                    machine.name(),
                    new TestBed.Server(machine.name(), product, hotpatches, window, ring, Set.of())
                            .with(TestBed.Trait.DRAWN, ring != rings.stated(index))
                            .with(TestBed.Trait.DOWN, fleet.down().contains(machine.name())));
        }
        for (Cluster cluster : fleet.clusters()) {
            if (fleet.claimed().contains(cluster.name())) {
                shareRing(cluster, servers);
            }
        }
        return servers;
    }

    /// Claimed nodes can be in different rings, but those of a file's cluster cannot.
    private static void shareRing(Cluster cluster, Map<String, TestBed.Server> servers) {
        int ring =
                Objects.requireNonNull(servers.get(cluster.nodes().getFirst())).ring();
        for (String node : cluster.nodes()) {
            servers.computeIfPresent(
                    node,
                    (name, own) -> own.ring() == ring
                            ? own
                            : new TestBed.Server(
                                            name, own.product(), own.hotpatches(), own.window(), ring, own.traits())
                                    .with(TestBed.Trait.DRAWN, true));
        }
    }

    private static String text(MaintenanceWindow window) {
        return Window.of(new MaintenanceWindow(window.rules(), window.zone(), null))
                .text();
    }
}

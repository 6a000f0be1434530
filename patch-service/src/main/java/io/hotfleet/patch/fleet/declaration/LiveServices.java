package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.api.HostRisks;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.RecentAnswers;
import io.hotfleet.patch.fleet.registry.NeverSeen;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.registry.PresentServices;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.rehearsal.stress.LiveStressInput;
import io.hotfleet.rest.FleetId;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Describes the [PresentServices] of a live fleet. All methods block.
@NullMarked
@ApplicationScoped
class LiveServices {
    private final LiveFleets fleets;
    private final ExportedFacts facts;
    private final RecentAnswers<HostRisks> recent = new RecentAnswers<>();

    LiveServices(LiveFleets fleets, ExportedFacts facts) {
        this.fleets = fleets;
        this.facts = facts;
    }

    HostRisks hostRisks(FleetId fleet) {
        return fleets.scan(fleet, in -> recent.get(in, () -> hostRisks(in)));
    }

    private static HostRisks hostRisks(LiveTransaction in) {
        Placements placed = in.model().topology().dependencies().serviceMap().placements();
        List<HostRisks.HostRisk> items = new ArrayList<>();
        if (!placed.guests().isEmpty() || !placed.domains().isEmpty()) {
            PresentServices.of(in, neverSeen(in))
                    .stoppingHosts()
                    .forEach((service, hosts) ->
                            items.add(new HostRisks.HostRisk(service.name(), service.votes() != null, hosts)));
        }
        items.sort(Comparator.comparing(HostRisks.HostRisk::service));
        return new HostRisks(items);
    }

    LiveStressInput stressInput(FleetId fleet) {
        Map<String, Facts> known = facts.of(fleets.read(fleet, LiveTransaction::name));
        return fleets.scan(fleet, in -> {
            Set<String> neverSeen = neverSeen(in);
            PresentServices present = PresentServices.of(in, neverSeen);
            Collection<RegisteredCluster> clusters =
                    in.members().roster().clusters.values();
            Map<String, List<String>> claimed = new TreeMap<>();
            for (Service service : present.map().services()) {
                if (service.kind() == Service.Kind.CLAIMED_CLUSTER) {
                    claimed.put(service.name(), present.names(service.members()));
                }
            }
            return new LiveStressInput(
                    new FleetExport(in, known, List.of()).text(),
                    in.plan().definition().seed(),
                    present.placements(),
                    present.down().stream().map(present::name).toList(),
                    neverSeen.stream().sorted().toList(),
                    clusters.stream()
                            .flatMap(cluster -> cluster.withoutVote().stream())
                            .toList(),
                    clusters.stream()
                            .filter(cluster -> present.failedWitnesses().contains(cluster.unit()))
                            .map(RegisteredCluster::name)
                            .toList(),
                    claimed);
        });
    }

    private static Set<String> neverSeen(LiveTransaction in) {
        return NeverSeen.among(
                in.sql(), in.fleet(), in.model().topology().machines().map(Member::name));
    }
}

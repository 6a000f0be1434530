package io.hotfleet.apply;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.cluster.Quorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A live fleet does not know which machines run on which host, so `apply` says what a host's restart would stop.
final class HostWarnings {
    private HostWarnings() {}

    static List<String> of(Fleet fleet) {
        if (fleet.failsTogether().isEmpty()) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        Set<String> clustered = fleet.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .collect(Collectors.toSet());
        fleet.failsTogether().stream()
                .filter(domain -> domain.host() != null && !clustered.contains(domain.host()))
                .collect(Collectors.groupingBy(FailureDomain::host, TreeMap::new, Collectors.toList()))
                .forEach((host, domains) -> {
                    List<String> stopped = stoppedBy(fleet, host, domains);
                    if (!stopped.isEmpty()) {
                        warnings.add(
                                "A restart of the host %s would stop %s. Hotfleet does not prevent that; `hotfleet stress` shows a remedy."
                                        .formatted(host, ApplyText.names(stopped, stopped.size())));
                    }
                });
        warnings.add(
                "`failsTogether` applies only to simulations. To keep a host's restart apart from those of other machines, list them under `neverTogether`.");
        return warnings;
    }

    private static List<String> stoppedBy(Fleet fleet, String host, List<FailureDomain> domains) {
        Set<String> down = Stream.concat(
                        Stream.of(host), domains.stream().flatMap(domain -> domain.machines().stream()))
                .collect(Collectors.toSet());
        List<Outage> outages = Stream.concat(
                        down.stream().map(machine -> Outage.ofMachine(machine, 1, 2, false)),
                        domains.stream()
                                .flatMap(domain -> domain.witnesses().stream())
                                .map(cluster -> Outage.ofWitness(cluster, 1, 2)))
                .toList();
        List<ClusterLayout> clusters = fleet.clusters().stream()
                .filter(cluster -> !Collections.disjoint(down, cluster.nodes()))
                .map(cluster -> new ClusterLayout(
                        cluster.name(),
                        cluster.nodes(),
                        cluster.withoutVote(),
                        ClusterLayout.Witness.of(cluster.witness()),
                        cluster.witnessHost(),
                        new Quorum.Mode(cluster.dynamicQuorum(), cluster.storageSpacesDirect()),
                        0))
                .toList();
        return Stream.concat(
                        FleetOutages.count(clusters, List.of(), outages, Minutes.NEVER).clusters().entrySet().stream()
                                .filter(cluster -> !cluster.getValue().losses().isEmpty())
                                .map(Map.Entry::getKey),
                        fleet.groups().stream()
                                .filter(group -> down.containsAll(group.machines()))
                                .map(MachineGroup::name))
                .toList();
    }
}

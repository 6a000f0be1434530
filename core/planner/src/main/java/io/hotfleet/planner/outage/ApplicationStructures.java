package io.hotfleet.planner.outage;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.domain.application.ApplicationStructure.ApplicationTier;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The tiers of each application of a fleet, and the single servers that stop it. It does not keep the topology.
public final class ApplicationStructures {

    private final Applications applications;
    private final Map<String, ApplicationStructure> byName = new LinkedHashMap<>();

    public ApplicationStructures(Topology topology) {
        this.applications = topology.applications();
        Map<String, Set<String>> stoppers = applications.isEmpty() ? Map.of() : stoppers(topology);
        for (String name : applications.names()) {
            List<String> stoppedBy = sorted(stoppers.getOrDefault(name, Set.of()));
            byName.put(name, new ApplicationStructure(name, tiers(name, topology), stoppedBy));
        }
    }

    /// In order of name.
    public List<ApplicationStructure> all() {
        return List.copyOf(byName.values());
    }

    public Optional<ApplicationStructure> find(String typed) {
        return applications.find(typed).map(byName::get);
    }

    /// @param where the option, parameter or field that has the name
    /// @throws InvalidInput if the fleet has no such application
    public ApplicationStructure require(String typed, String where) {
        return find(typed)
                .orElseThrow(() ->
                        new InvalidInput(where, applications.unknown(typed).orElseThrow()));
    }

    /// Restarts each machine in a minute of its own, so that the answer is that of every outage figure.
    private static Map<String, Set<String>> stoppers(Topology topology) {
        List<Outage> restarts = topology.machines()
                .map(machine -> Outage.ofMachine(
                        machine.name(), 2L * machine.number(), 2L * machine.number() + 1, /* orderly= */ true))
                .toList();
        long end = 2L * topology.lastMachine() + 2;
        Map<String, Set<String>> stoppers = new HashMap<>();
        for (ApplicationOutage outage :
                ApplicationOutages.of(topology, restarts, 0, end).outages()) {
            stoppers.computeIfAbsent(outage.application(), absent -> new HashSet<>())
                    .addAll(outage.causes());
        }
        return stoppers;
    }

    private List<ApplicationTier> tiers(String application, Topology topology) {
        Map<Integer, List<String>> byTier = new TreeMap<>();
        for (String name : applications.machinesOf(application)) {
            Member machine = topology.find(name).orElseThrow();
            byTier.computeIfAbsent(topology.dependencies().needs().tier(machine.number()), absent -> new ArrayList<>())
                    .add(name);
        }
        List<ApplicationTier> tiers = new ArrayList<>();
        for (List<String> machines : byTier.values()) {
            Set<String> needs = new HashSet<>();
            machines.forEach(machine -> needs.addAll(applications.needsOf(machine)));
            tiers.add(new ApplicationTier(sorted(machines), sorted(needs)));
        }
        return tiers;
    }

    private static List<String> sorted(Collection<String> names) {
        return names.stream().sorted(NaturalOrder::compare).toList();
    }
}

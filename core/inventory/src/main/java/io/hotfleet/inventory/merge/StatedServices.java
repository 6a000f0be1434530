package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The services that the files describe, as far as reading needs them: their names and their members.
@NullMarked
final class StatedServices {

    private final List<Machine> machines;
    private final Map<String, List<String>> members = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    StatedServices(List<Machine> machines, List<Cluster> clusters, List<MachineGroup> groups) {
        this.machines = machines;
        clusters.forEach(cluster -> members.put(cluster.name(), cluster.nodes()));
        groups.forEach(group -> members.put(group.name(), group.machines()));
        members.putIfAbsent(ControllerDomains.NAME, List.of());
        Fleet.controllerDomains(machines, groups).all().forEach(domain -> {
            members.putIfAbsent(domain.service(), List.of());
            members.putIfAbsent(domain.writableService(), List.of());
        });
    }

    /// Any host can stop a service. A site or a rack matters only to one that spans several.
    boolean areAffectedBy(List<PlacementRecord> placements) {
        List<List<String>> services = new ArrayList<>(members.values());
        IdentityHashMap<Facts, Boolean> isController = new IdentityHashMap<>();
        services.add(machines.stream()
                .filter(machine -> isController.computeIfAbsent(
                        machine.facts(), facts -> facts.roles().contains(MachineRole.DOMAIN_CONTROLLER)))
                .map(Machine::name)
                .toList());
        services.removeIf(service -> service.size() < MachineGroup.MACHINES_MIN);
        if (services.isEmpty()) {
            return false;
        }
        Map<String, String> placeOf = new HashMap<>();
        for (PlacementRecord placement : placements) {
            String place = NameIndex.lower(placement.name());
            placement.machines().forEach(machine -> placeOf.put(label(machine), place));
        }
        int needed = placements.getFirst().kind() == Placement.Kind.RUNS_ON ? 1 : 2;
        return services.stream().anyMatch(service -> places(service, placeOf) >= needed);
    }

    private static long places(List<String> service, Map<String, String> placeOf) {
        return service.stream()
                .map(machine -> placeOf.get(label(machine)))
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }

    private static String label(String machine) {
        int dot = machine.indexOf('.');
        return NameIndex.lower(dot < 0 ? machine : machine.substring(0, dot));
    }

    List<Diagnostic> unknown(List<String> allowOutages) {
        return allowOutages.stream()
                .filter(name -> !members.containsKey(name))
                .map(name -> Diagnostic.of(
                        DiagnosticCode.OUTAGE_SERVICE_UNKNOWN,
                        name,
                        Spelling.nearest(name, members.keySet())
                                .orElse(members.keySet().iterator().next())))
                .toList();
    }
}

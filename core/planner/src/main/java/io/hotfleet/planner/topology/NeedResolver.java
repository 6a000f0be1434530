package io.hotfleet.planner.topology;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.cluster.Needs.Need;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Turns the names in the servers' `needs` into machines and services. An instance serves one topology.
///
/// A node stands for its cluster, a controller for its domain, and several members of a group for that group. A group
/// that is only proposed, or only keeps machines apart, does not show that they can replace each other.
@NullMarked
final class NeedResolver {

    private final MachineIndex machines;
    private final ServiceMap services;
    private final Map<String, List<Place>> membersByName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<Place, Need> ofMachine = new HashMap<>();
    private final IdentityHashMap<Service, Need> ofService = new IdentityHashMap<>();
    private final Map<String, Service> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /// @param members the registered machines of each cluster and group
    NeedResolver(MachineIndex machines, ServiceMap services, Map<String, List<Place>> members) {
        this.machines = machines;
        this.services = services;
        membersByName.putAll(members);
        services.services().forEach(service -> byName.putIfAbsent(service.name(), service));
    }

    Needs resolve(Applications applications, HostedMachines hosts) {
        Map<List<String>, List<Need>> resolved = new HashMap<>();
        Map<Place, List<Need>> declared = new TreeMap<>(Comparator.comparingInt(Place::machine));
        for (String name : applications.machines()) {
            List<Need> needs = resolved.computeIfAbsent(applications.needsOf(name), this::needs);
            machines.exactly(name).filter(unused -> !needs.isEmpty()).ifPresent(server -> declared.put(server, needs));
        }
        return declared.isEmpty() ? Needs.NONE : new Needs(declared, services, hosts);
    }

    private List<Need> needs(List<String> names) {
        List<Need> found = new ArrayList<>();
        Set<Place> named = new LinkedHashSet<>();
        for (String name : names) {
            Optional<Place> machine = machines.exactly(name);
            Service service = byName.get(name);
            if (machine.isPresent()) {
                named.add(machine.get());
            } else if (service != null) {
                found.add(need(services.originalOf(service).orElse(service)));
            } else {
                // It has only one member, or controllers of several domains.
                named.addAll(membersByName.getOrDefault(name, List.of()));
            }
        }
        for (Place machine : named) {
            found.add(standsFor(machine, named).map(this::need).orElseGet(() -> need(machine)));
        }
        Set<Need> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        return found.stream().filter(seen::add).toList();
    }

    private Optional<Service> standsFor(Place machine, Set<Place> named) {
        List<Service> own = services.servicesOf(machine.machine()).stream()
                .filter(service -> service.members().contains(machine))
                .filter(service -> !services.acrossDomains().contains(service))
                .toList();
        Stream<Service> clusters = own.stream().filter(service -> service.votes() != null);
        Stream<Service> domains = own.stream()
                .filter(service -> service.kind().isOfControllers())
                .sorted(Comparator.comparingInt(service -> -service.members().size()));
        Stream<Service> groups = own.stream()
                .filter(service -> !service.limits().isProposed() && !services.isAuxiliary(service))
                .filter(service ->
                        service.members().stream().filter(named::contains).count() > 1);
        return clusters.findFirst().or(domains::findFirst).or(groups::findFirst);
    }

    private Need need(Service service) {
        return ofService.computeIfAbsent(service, absent -> new Need(service.members(), service));
    }

    private Need need(Place machine) {
        return ofMachine.computeIfAbsent(machine, absent -> new Need(List.of(machine), null));
    }
}

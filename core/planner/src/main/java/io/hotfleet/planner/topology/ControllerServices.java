package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.ControllerDomains.Domain;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Service;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Turns a fleet's [ControllerDomains] into services. An instance serves one topology.
///
/// Who takes turns depends only on groups and roles, so a domain that was read from a DNS name cannot make two
/// controllers restart together. A group or role that spans several domains is no service, however. A service of the
/// kind [Service.Kind#DOMAIN] replaces it for each domain, and only these can stop, or hold a host.
///
/// A read-only controller takes turns with the others, but cannot replace a writable one. The writable controllers of
/// its domain are therefore a further service of that kind.
@NullMarked
final class ControllerServices {
    private final MachineIndex machines;
    private final List<Place> withRole;
    private final Set<Place> readOnly;
    private final ControllerDomains domains;
    private final Set<Place> standingAlone;

    /// @param facts the fact `domain`, by the machine's name
    ControllerServices(
            MachineIndex machines,
            List<Place> withRole,
            List<Place> readOnly,
            List<MachineGroup> groups,
            Map<String, String> facts) {
        this.machines = machines;
        this.withRole = withRole;
        this.readOnly = Set.copyOf(readOnly);
        List<MachineGroup> ofControllers = groups.stream()
                .filter(group -> group.kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS)
                .toList();
        this.domains = ControllerDomains.of(
                names(withRole),
                ofControllers.stream()
                        .map(group -> group.withMachines(names(machines.findAll(group.machines()))))
                        .toList(),
                facts::get);
        this.standingAlone = ofControllers.stream()
                .filter(group -> group.machines().size() == 1)
                .flatMap(group -> machines.findAll(group.machines()).stream())
                .filter(member -> domains.isCertainlySole(machines.name(member)))
                .collect(Collectors.toSet());
    }

    ControllerDomains domains() {
        return domains;
    }

    List<Place> withRole() {
        return withRole;
    }

    Set<Place> readOnly() {
        return readOnly;
    }

    /// The controllers that a group declares to be the only one of their domain, unless another may contradict that.
    Set<Place> standingAlone() {
        return standingAlone;
    }

    /// Adds the controllers to the services of the groups.
    ///
    /// @return those that it has removed or not added, because they span several domains
    List<Service> addTo(List<Service> services) {
        List<Service> spanning = addAllControllers(services);
        for (Domain domain : readOnly.isEmpty() ? List.<Domain>of() : domains.all()) {
            List<Place> writable = new ArrayList<>(machines.findAll(domain.controllers()));
            if (writable.removeAll(readOnly)) {
                add(domain.writableService(), names(writable), services);
            }
        }
        return spanning;
    }

    private List<Service> addAllControllers(List<Service> services) {
        Set<Place> grouped = grouped(services);
        grouped.addAll(standingAlone);
        if (withRole.size() > 1 && !grouped.containsAll(withRole)) {
            services.add(new Service(Service.CONTROLLERS, Service.Kind.CONTROLLERS_BY_ROLE, withRole, null));
        }
        if (domains.all().size() <= 1) {
            return List.of();
        }
        List<Service> spanning = services.stream().filter(this::spansDomains).toList();
        services.removeAll(spanning);
        Set<Place> inGroupOfOneDomain = grouped(services);
        for (Domain domain : domains.all()) {
            if (!inGroupOfOneDomain.containsAll(machines.findAll(domain.controllers()))) {
                add(domain.service(), withPossiblePartners(domain), services);
            }
        }
        // A group for each site still keeps a controller of each domain up in that site.
        spanning.stream()
                .filter(service -> service.kind() == Service.Kind.CONTROLLER_GROUP)
                .flatMap(group -> parts(group).stream())
                .forEach(part -> add(part.service(), part.controllers(), services));
        return spanning;
    }

    /// A host must not take a domain's only known controller down together with all that may be its partners.
    private List<String> withPossiblePartners(Domain domain) {
        return domain.controllers().size() > 1
                ? domain.controllers()
                : Stream.concat(domain.controllers().stream(), domains.unknown().stream())
                        .toList();
    }

    private void add(String name, List<String> controllers, List<Service> services) {
        List<Place> members = machines.findAll(controllers);
        boolean isNew = services.stream()
                .noneMatch(other -> other.name().equalsIgnoreCase(name)
                        || (other.kind().isOfControllers() && other.members().equals(members)));
        if (members.size() > 1 && isNew) {
            services.add(new Service(name, Service.Kind.DOMAIN, members, null));
        }
    }

    /// A group with a minimum states what its members need, whatever their domains.
    private boolean spansDomains(Service service) {
        return service.kind().isOfControllers()
                && !service.limits().hasMinimum()
                && parts(service).size() > 1;
    }

    private List<Domain> parts(Service service) {
        return domains.split(service.name(), names(service.members()));
    }

    private static Set<Place> grouped(List<Service> services) {
        return services.stream()
                .filter(service -> service.kind() == Service.Kind.CONTROLLER_GROUP)
                .flatMap(service -> service.members().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private List<String> names(List<Place> places) {
        return places.stream().map(machines::name).toList();
    }
}

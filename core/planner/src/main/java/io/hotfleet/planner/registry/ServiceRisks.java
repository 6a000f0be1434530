package io.hotfleet.planner.registry;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// For each service of a fleet in which everything is up, the single failures that would stop it. This follows from
/// the topology and the policy alone. A group that only repeats another service is left to that one. Immutable.
@NullMarked
public final class ServiceRisks {
    private final PresentServices services;
    private final Policy policy;
    private final Map<Integer, SortedSet<String>> hostsOfMachine = new HashMap<>();
    private final Set<Integer> onUnknownNode = new HashSet<>();
    private final List<Risk> all = new ArrayList<>();
    private final List<Integer> hypervisors = new ArrayList<>();

    @Schema(name = "ServiceVerdict")
    public enum Verdict {
        /// One failure would stop it.
        ENDANGERED,
        /// One failure would stop it, and the policy allows its outage.
        ALLOWED,
        /// No known host stops it, but its members may share one that is unknown.
        HOSTS_UNKNOWN,
        SURVIVES,
        /// A proposed group, which may be no service at all.
        GUESS,
        /// A group that is only a precaution or spans domains, or a cluster or group of one machine.
        NO_SERVICE
    }

    /// @param hosts each of them would stop it
    /// @param machines the participants that it cannot spare, wherever they run
    public record Risk(Service service, Verdict verdict, List<String> hosts, List<Place> machines) {}

    private ServiceRisks(PresentServices services, Policy policy) {
        this.services = services;
        this.policy = policy;
    }

    public static ServiceRisks of(Topology topology, Policy policy) {
        ServiceRisks risks = new ServiceRisks(
                PresentServices.allUp(topology, withSoleControllers(topology)),
                topology.dependencies().serviceMap().allowingOutagesOfDomains(policy));
        risks.findHosts();
        topology.machinesLike(member -> member.roles().contains(MachineRole.HYPER_V))
                .forEach(member -> risks.hypervisors.add(member.number()));
        Map<Service, List<String>> stopping = risks.services.stoppingHosts();
        for (Service service : risks.map().services()) {
            if (risks.map().originalOf(service).isEmpty()) {
                risks.all.add(risks.judge(service, stopping.getOrDefault(service, List.of())));
            }
        }
        return risks;
    }

    /// The engine has no service for a domain's only controller, because no restart can spare it. It has one only
    /// together with the controllers of unknown domains, which is replaced here.
    private static List<Service> withSoleControllers(Topology topology) {
        List<Service> services =
                new ArrayList<>(topology.dependencies().serviceMap().services());
        ControllerDomains domains = topology.dependencies().controllerDomains();
        for (ControllerDomains.Domain domain : domains.all()) {
            String first = domain.controllers().getFirst();
            if (domains.isSole(first)) {
                int machine = topology.find(first).orElseThrow().number();
                List<Place> members = List.of(new Place(machine, topology.unitNumberOf(machine)));
                services.removeIf(other ->
                        other.kind() == Service.Kind.DOMAIN && other.name().equals(domain.service()));
                services.add(new Service(domain.service(), Service.Kind.DOMAIN, members, null));
            }
        }
        return services;
    }

    /// In the order of [ServiceMap#services], followed by the domains that have only one controller.
    public List<Risk> all() {
        return List.copyOf(all);
    }

    public PresentServices services() {
        return services;
    }

    /// The machines with the role Hyper-V, whether or not they have a guest.
    List<Integer> hypervisors() {
        return hypervisors;
    }

    /// Several if the declaration and the reports disagree. It is a cluster if the node is unknown.
    public List<String> hostsOf(int machine) {
        SortedSet<String> hosts = hostsOfMachine.get(machine);
        return hosts == null ? List.of() : List.copyOf(hosts);
    }

    /// The hosts that would stop the service, followed by the machines that none of those hosts accounts for.
    public List<String> causes(Risk risk) {
        List<String> causes = new ArrayList<>(risk.hosts());
        for (Place place : risk.machines()) {
            String name = services.name(place.machine());
            if (!causes.contains(name) && hostsOf(place.machine()).stream().noneMatch(causes::contains)) {
                causes.add(name);
            }
        }
        return causes;
    }

    private ServiceMap map() {
        return services.map();
    }

    private void findHosts() {
        Placements placements = map().placements();
        UnaryOperator<String> spelling = placements.foreignHostSpelling();
        placements
                .guests()
                .forEach(guest ->
                        addHost(guest.place(), services.name(guest.host().machine())));
        for (Placements.Domain domain : placements.domainsOn(0)) {
            String host = domain.spec().host();
            if (host == null) {
                continue;
            }
            for (Place guest : domain.machines()) {
                if (domain.hostCluster() == 0) {
                    addHost(guest, spelling.apply(host));
                } else if (placements.hostsOf(guest.machine()).isEmpty()) {
                    addHost(guest, host);
                    onUnknownNode.add(guest.machine());
                }
            }
        }
    }

    private void addHost(Place guest, String host) {
        hostsOfMachine
                .computeIfAbsent(guest.machine(), absent -> new TreeSet<>(NaturalOrder::compare))
                .add(host);
    }

    private Risk judge(Service service, List<String> hosts) {
        if (GroupNames.isPrecaution(service.name())) {
            return new Risk(service, Verdict.NO_SERVICE, List.of(), List.of());
        }
        List<Place> machines = indispensable(service);
        return new Risk(service, verdict(service, !hosts.isEmpty() || !machines.isEmpty()), hosts, machines);
    }

    private Verdict verdict(Service service, boolean canBeStopped) {
        if (service.limits().isProposed()) {
            return Verdict.GUESS;
        }
        if (canBeStopped) {
            boolean isAllowed = policy.allowsOutageOf(service.name())
                    || (service.kind() == Service.Kind.DOMAIN && policy.allowsOutageOf(Service.CONTROLLERS));
            return isAllowed ? Verdict.ALLOWED : Verdict.ENDANGERED;
        }
        return hasKnownHosts(service) ? Verdict.SURVIVES : Verdict.HOSTS_UNKNOWN;
    }

    private List<Place> indispensable(Service service) {
        boolean hasSpareMember = service.votes() == null && service.members().size() > service.needed();
        if (hasSpareMember) {
            return List.of();
        }
        return service.participants().stream()
                .filter(place -> map().lossOf(Set.of(), Set.of(place.machine()))
                        .services()
                        .contains(service))
                .toList();
    }

    private boolean hasKnownHosts(Service service) {
        Service.Votes votes = service.votes();
        boolean lacksNodes =
                votes != null && service.members().size() < votes.quorum().nodes();
        return !lacksNodes
                && service.kind() != Service.Kind.CLAIMED_CLUSTER
                && service.participants().stream().allMatch(place -> isPlaced(place.machine()));
    }

    /// A machine without a host counts as a physical one only if it, or another node of its cluster, has guests.
    private boolean isPlaced(int machine) {
        if (hostsOfMachine.containsKey(machine)) {
            return !onUnknownNode.contains(machine);
        }
        return hasGuests(machine)
                || map().servicesOf(machine).stream()
                        .filter(cluster -> cluster.votes() != null && isMember(machine, cluster))
                        .flatMap(cluster -> cluster.members().stream())
                        .anyMatch(node -> hasGuests(node.machine()));
    }

    private boolean hasGuests(int machine) {
        return !map().placements().guestsOf(machine).isEmpty();
    }

    private static boolean isMember(int machine, Service service) {
        return service.members().stream().anyMatch(member -> member.machine() == machine);
    }
}

package io.hotfleet.planner.registry;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.registry.ServiceRisks.Risk;
import io.hotfleet.planner.registry.ServiceRisks.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// Finds a remedy for each endangered service of [ServiceRisks].
///
/// The moves form one list. Each service is tried with the moves of the earlier ones, and keeps its own only if no host
/// stops it afterwards. A guest never joins the host or site of a partner from another of its services, so no move
/// undoes an earlier one. `stress` tests these same moves.
@NullMarked
public final class ServiceRemedies {
    private final ServiceRisks risks;
    private final ServiceMap map;
    private final SortedMap<String, Host> hosts = new TreeMap<>(NaturalOrder::compare);
    /// By machine, the hosts whose failure takes it down, before any move.
    private final Map<Integer, Set<String>> downWith = new HashMap<>();

    private final Map<Integer, Move> moves = new HashMap<>();
    private final Map<String, Integer> guestCounts = new HashMap<>();
    private final Map<String, Integer> arrivals = new HashMap<>();
    private final Map<Integer, Set<String>> locations = new HashMap<>();
    private final Map<Service, Remedy> remedies = new HashMap<>();

    @Schema(name = "ServiceRemedy")
    public enum Action {
        /// The moves are enough.
        MOVE,
        /// A witness that depends on no machine of the fleet is enough.
        WITNESS,
        /// It has no member to spare.
        MEMBER,
        /// Its members have to be spread, but the known hosts are not enough.
        SPREAD,
        /// None of the above is known to help.
        OTHER
    }

    public record Move(String machine, String from, String to) {}

    /// @param moves empty unless the action is MOVE
    public record Remedy(Action action, List<Move> moves) {}

    /// @param machine 0 for a host outside the fleet
    /// @param witnesses the units of the clusters whose witness goes down with it
    /// @param downWith the hosts whose failure takes its guests down, including itself
    /// @param locations its site and rack. A host outside the fleet is where its guests are
    private record Host(
            String name, int machine, Set<Integer> witnesses, Set<String> downWith, Set<String> locations) {}

    private ServiceRemedies(ServiceRisks risks) {
        this.risks = risks;
        this.map = risks.services().map();
    }

    public static ServiceRemedies of(ServiceRisks risks) {
        ServiceRemedies found = new ServiceRemedies(risks);
        found.findLocations();
        found.findHosts();
        for (Risk risk : risks.all()) {
            if (risk.verdict() == Verdict.ENDANGERED) {
                found.remedies.put(risk.service(), found.search(risk));
            }
        }
        return found;
    }

    /// Empty unless the service is endangered.
    public Optional<Remedy> remedyFor(Service service) {
        return Optional.ofNullable(remedies.get(service));
    }

    /// Those of all remedies. A guest has at most one.
    public List<Move> moves() {
        return List.copyOf(moves.values());
    }

    /// Those that have a guest or the role Hyper-V, and the other nodes of their clusters, in order of name.
    public List<String> hosts() {
        return List.copyOf(hosts.keySet());
    }

    private void findHosts() {
        PresentServices services = risks.services();
        Map<String, ServiceMap.Loss> losses = new HashMap<>(services.lossByHost());
        Map<String, Integer> machines = new HashMap<>();
        for (Placements.Guest guest : map.placements().guests()) {
            machines.put(services.name(guest.host().machine()), guest.host().machine());
        }
        risks.hypervisors().forEach(host -> machines.put(services.name(host), host));
        for (int host : List.copyOf(machines.values())) {
            clustersOf(host).stream()
                    .flatMap(cluster -> cluster.members().stream())
                    .forEach(node -> machines.put(services.name(node.machine()), node.machine()));
        }
        machines.forEach(
                (name, machine) -> losses.computeIfAbsent(name, absent -> map.lossOf(Set.of(), Set.of(machine))));

        Map<Service, Set<String>> stoppedBy = new HashMap<>();
        losses.forEach((host, loss) -> {
            guestCounts.put(host, loss.machines().size());
            loss.machines().forEach(machine -> add(downWith, machine, host));
            loss.services().forEach(service -> add(stoppedBy, service, host));
        });

        losses.forEach((name, loss) -> {
            int machine = machines.getOrDefault(name, 0);
            Set<String> above = new HashSet<>(downWith.getOrDefault(machine, Set.of(name)));
            clustersOf(machine).forEach(cluster -> above.addAll(stoppedBy.getOrDefault(cluster, Set.of())));
            Set<String> where = new HashSet<>();
            loss.machines().forEach(down -> where.addAll(locations.getOrDefault(down, Set.of())));
            hosts.put(name, new Host(name, machine, loss.witnesses(), above, where));
        });
    }

    private void findLocations() {
        for (Placements.Domain domain : map.placements().domains()) {
            Placement.Kind kind = domain.spec().kind();
            if (kind == Placement.Kind.SITE || kind == Placement.Kind.RACK) {
                domain.machines()
                        .forEach(place ->
                                add(locations, place.machine(), domain.spec().name()));
            }
        }
    }

    private Remedy search(Risk risk) {
        Service service = risk.service();
        if (!risk.machines().isEmpty() && service.votes() == null) {
            return new Remedy(Action.MEMBER, List.of());
        }
        if (risk.machines().isEmpty() && spread(service)) {
            List<Move> own = service.participants().stream()
                    .map(place -> moves.get(place.machine()))
                    .filter(Objects::nonNull)
                    .toList();
            // Without a move of its own, it stops only with something else, such as its cluster.
            return new Remedy(own.isEmpty() ? Action.OTHER : Action.MOVE, own);
        }
        if (survivesWithIndependentWitness(service)) {
            return new Remedy(Action.WITNESS, List.of());
        }
        return new Remedy(risk.machines().isEmpty() ? Action.SPREAD : Action.OTHER, List.of());
    }

    /// Adds moves until no host stops the service. If that fails, it adds none.
    private boolean spread(Service service) {
        List<Integer> moved = new ArrayList<>();
        for (Host from : stoppingHosts(service)) {
            for (Place guest : movable(service, from)) {
                if (stops(from, service, participantsOn(from, service))) {
                    target(guest, from, service).ifPresent(to -> {
                        moves.put(guest.machine(), new Move(name(guest), from.name(), to.name()));
                        moved.add(guest.machine());
                    });
                }
            }
        }
        if (!stoppingHosts(service).isEmpty()) {
            moved.forEach(moves::remove);
            return false;
        }
        moved.forEach(machine ->
                arrivals.merge(Objects.requireNonNull(moves.get(machine)).to(), 1, Integer::sum));
        return true;
    }

    /// The host of a witness comes first, because that is the easiest to move, and then the last members.
    private List<Place> movable(Service service, Host from) {
        return service.participants().reversed().stream()
                .filter(place -> risks.hostsOf(place.machine()).contains(from.name()))
                .filter(place -> !moves.containsKey(place.machine()) && !hosts.containsKey(name(place)))
                .toList();
    }

    /// A guest cannot simply move between Hyper-V, which is in the fleet, and another hypervisor.
    private Optional<Host> target(Place guest, Host from, Service service) {
        List<Service> others = map.servicesOf(guest.machine()).stream()
                .filter(other -> !other.equals(service) && map.originalOf(other).isEmpty())
                .toList();
        Set<String> taken = new HashSet<>();
        Set<String> takenLocations = new HashSet<>();
        for (Place partner : partnersToAvoid(guest, service, others)) {
            taken.addAll(takenDownBy(partner));
            takenLocations.addAll(locations.getOrDefault(partner.machine(), Set.of()));
        }
        takenLocations.removeAll(from.locations());
        Map<String, Set<Integer>> own = participantsByHost(service);
        Set<Integer> peers = clustersOf(from.machine()).stream()
                .flatMap(cluster -> cluster.members().stream())
                .map(Place::machine)
                .collect(Collectors.toSet());
        // Where the clusters of hosts outside the fleet are unknown, their names usually differ only in a number.
        String stem = from.name().replaceFirst("\\d*(\\..*)?$", "");
        return hosts.values().stream()
                .filter(to -> (to.machine() == 0) == (from.machine() == 0))
                .filter(to -> !to.downWith().contains(from.name()) && Collections.disjoint(to.downWith(), taken))
                .filter(to -> Collections.disjoint(to.locations(), takenLocations))
                .sorted(Comparator.<Host>comparingInt(
                                to -> own.getOrDefault(to.name(), Set.of()).size())
                        .thenComparing(to -> !peers.contains(to.machine()))
                        .thenComparing(to ->
                                !from.locations().isEmpty() && Collections.disjoint(from.locations(), to.locations()))
                        .thenComparing(to -> !to.name().startsWith(stem))
                        .thenComparingInt(to -> arrivals.getOrDefault(to.name(), 0))
                        .thenComparingInt(to -> guestCounts.getOrDefault(to.name(), 0)))
                .filter(to -> !wouldStop(to, service, guest))
                .filter(to ->
                        others.stream().noneMatch(other -> isItsCluster(other, service) && wouldStop(to, other, guest)))
                .findFirst();
    }

    /// The replicas of a group can only be spread over the hosts of their cluster's nodes, so those do not count.
    private static List<Place> partnersToAvoid(Place guest, Service service, List<Service> others) {
        return others.stream()
                .filter(other -> !isItsCluster(other, service))
                .flatMap(other -> other.participants().stream())
                .filter(partner -> !partner.equals(guest))
                .toList();
    }

    private static boolean isItsCluster(Service other, Service group) {
        return other.votes() != null && group.votes() == null && other.members().containsAll(group.members());
    }

    private boolean wouldStop(Host host, Service service, Place arriving) {
        Set<Integer> there = new HashSet<>(participantsOn(host, service));
        there.add(arriving.machine());
        return stops(host, service, there);
    }

    private boolean survivesWithIndependentWitness(Service cluster) {
        Service.Votes votes = cluster.votes();
        if (votes == null || cluster.kind() == Service.Kind.CLAIMED_CLUSTER) {
            return false;
        }
        Quorum now = votes.quorum();
        Quorum witnessed = Quorum.of(now.nodes(), true, now.voteless(), now.mode());
        Service changed = new Service(
                cluster.name(),
                cluster.kind(),
                cluster.members(),
                new Service.Votes(votes.cluster(), witnessed, votes.positions(), List.of(), 0, List.of()));
        List<Set<Integer>> failures =
                new ArrayList<>(participantsByHost(changed).values());
        changed.members().forEach(node -> failures.add(Set.of(node.machine())));
        return failures.stream().noneMatch(down -> isStopped(changed, down, Set.of()));
    }

    private List<Host> stoppingHosts(Service service) {
        List<Host> stopping = new ArrayList<>();
        participantsByHost(service).forEach((name, down) -> {
            if (stops(host(name), service, down)) {
                stopping.add(host(name));
            }
        });
        return stopping;
    }

    private Set<Integer> participantsOn(Host host, Service service) {
        return participantsByHost(service).getOrDefault(host.name(), Set.of());
    }

    /// After the moves so far.
    private Map<String, Set<Integer>> participantsByHost(Service service) {
        Map<String, Set<Integer>> found = new TreeMap<>(NaturalOrder::compare);
        for (Place place : service.participants()) {
            takenDownBy(place).forEach(host -> add(found, host, place.machine()));
        }
        return found;
    }

    private Set<String> takenDownBy(Place place) {
        Move move = moves.get(place.machine());
        return move == null
                ? downWith.getOrDefault(place.machine(), Set.of())
                : host(move.to()).downWith();
    }

    private static boolean stops(Host host, Service service, Set<Integer> down) {
        return isStopped(service, down, host.witnesses());
    }

    /// The map has no placements, because those are what the moves change.
    private static boolean isStopped(Service service, Set<Integer> down, Set<Integer> witnesses) {
        return !new ServiceMap(List.of(service), Placements.NONE)
                .lossOf(Set.of(), down, witnesses)
                .services()
                .isEmpty();
    }

    private List<Service> clustersOf(int node) {
        return map.servicesOf(node).stream()
                .filter(service -> service.votes() != null)
                .filter(cluster -> cluster.members().stream().anyMatch(member -> member.machine() == node))
                .toList();
    }

    private Host host(String name) {
        return Objects.requireNonNull(hosts.get(name));
    }

    private String name(Place place) {
        return risks.services().name(place.machine());
    }

    private static <K, V> void add(Map<K, Set<V>> sets, K key, V value) {
        sets.computeIfAbsent(key, absent -> new HashSet<>()).add(value);
    }
}

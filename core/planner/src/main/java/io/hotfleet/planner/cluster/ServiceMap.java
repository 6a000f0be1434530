package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.cluster.Dependencies.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The services of a fleet and where their members run. It answers "what is down if these are down?". Immutable.
@NullMarked
public final class ServiceMap {
    public static final ServiceMap NONE = new ServiceMap(List.of(), Placements.NONE);

    private final List<Service> services;
    private final List<Service> acrossDomains;
    private final Placements placements;
    private final Map<Integer, List<Service>> byMachine = new HashMap<>();
    private final Map<Integer, Service> byCluster = new HashMap<>();
    private final Map<Integer, List<Integer>> witnessesOnCluster = new HashMap<>();

    /// @param machines those that were given, and all that go down with them
    /// @param witnesses the units of the clusters whose witness goes down with a host or with another cluster
    public record Loss(Set<Integer> machines, Set<Integer> witnesses, List<Service> services) {}

    public ServiceMap(List<Service> services, Placements placements) {
        this(services, List.of(), placements);
    }

    public ServiceMap(List<Service> services, List<Service> acrossDomains, Placements placements) {
        this.services = services;
        this.acrossDomains = acrossDomains;
        this.placements = placements;
        for (Service service :
                Stream.concat(services.stream(), acrossDomains.stream()).toList()) {
            Stream.concat(service.participants().stream(), service.claimants().stream())
                    .distinct()
                    .forEach(place -> byMachine
                            .computeIfAbsent(place.machine(), absent -> new ArrayList<>(1))
                            .add(service));
            Service.Votes votes = service.votes();
            if (votes != null && votes.cluster() != 0) {
                byCluster.put(votes.cluster(), service);
                if (votes.witnessCluster() != 0) {
                    witnessesOnCluster
                            .computeIfAbsent(votes.witnessCluster(), absent -> new ArrayList<>())
                            .add(votes.cluster());
                }
            }
        }
    }

    /// Clusters in order of number, then claimed clusters and groups in order of name, then the controllers.
    public List<Service> services() {
        return services;
    }

    /// The groups of controllers, and their role, if they span several domains. Their members take turns, but do not
    /// back each other up, so they are not among the [#services] and never stop.
    public List<Service> acrossDomains() {
        return acrossDomains;
    }

    /// Those whose members take turns and soak, and whose hosts do the same.
    public List<Service> takingTurns() {
        return Stream.concat(services.stream(), acrossDomains.stream())
                .filter(service -> service.kind() != Service.Kind.DOMAIN)
                .toList();
    }

    /// Adds a domain, or its writable controllers, to `allowOutages` if that names `domain-controllers`, or a service
    /// of controllers with all of them.
    public Policy allowingOutagesOfDomains(Policy policy) {
        if (policy.allowOutages() == null) {
            return policy;
        }
        List<Service> named = Stream.concat(services.stream(), acrossDomains.stream())
                .filter(service -> service.kind().isOfControllers() && policy.allowsOutageOf(service.name()))
                .toList();
        List<String> allowed = new ArrayList<>(policy.allowOutages());
        for (Service service : services) {
            boolean isCovered = policy.allowsOutageOf(Service.CONTROLLERS)
                    || named.stream().anyMatch(other -> other.members().containsAll(service.members()));
            if (service.kind() == Service.Kind.DOMAIN && isCovered && !policy.allowsOutageOf(service.name())) {
                allowed.add(service.name());
            }
        }
        return allowed.equals(policy.allowOutages()) ? policy : policy.with(PolicySetting.ALLOW_OUTAGES, allowed);
    }

    /// Those of which the machine is a member, a host of the witness or a claimant, including [#acrossDomains].
    public List<Service> servicesOf(int machine) {
        return byMachine.getOrDefault(machine, List.of());
    }

    /// Whether it is a general group without a minimum that is no service of its own: it keeps machines apart as a
    /// precaution, or has the members of a declared cluster or an availability group.
    public boolean isAuxiliary(Service group) {
        return group.kind() == Service.Kind.GENERAL_GROUP
                && !group.limits().hasMinimum()
                && (GroupNames.isPrecaution(group.name()) || originalOf(group).isPresent());
    }

    public Placements placements() {
        return placements;
    }

    /// The declared cluster, or else the availability group, that has the same members as a group without a minimum.
    /// The group then cannot stop unless that does. Empty for any other service.
    public Optional<Service> originalOf(Service group) {
        boolean isPlainGroup =
                group.kind() == Service.Kind.GENERAL_GROUP && !group.limits().hasMinimum();
        if (group.members().isEmpty() || !(isPlainGroup || group.kind() == Service.Kind.AVAILABILITY_GROUP)) {
            return Optional.empty();
        }
        Set<Place> members = Set.copyOf(group.members());
        return servicesOf(group.members().getFirst().machine()).stream()
                .filter(other -> other.kind() == Service.Kind.CLUSTER
                        || (isPlainGroup && other.kind() == Service.Kind.AVAILABILITY_GROUP))
                .filter(other -> members.equals(Set.copyOf(other.members())))
                .findFirst();
    }

    /// What is down if these machines go down together, in a fleet in which everything else is up. A host saves or
    /// turns off its guests, so they count as failed. A cluster that stops takes all its guests down.
    ///
    /// @param restarting they first hand over their votes, and the guests that can migrate
    public Loss lossOf(Set<Integer> restarting, Set<Integer> failed) {
        return lossOf(restarting, failed, Set.of());
    }

    /// @param witnesses the units of the clusters whose witness fails too
    public Loss lossOf(Set<Integer> restarting, Set<Integer> failed, Set<Integer> witnesses) {
        Loss loss = new Loss(new TreeSet<>(), new TreeSet<>(witnesses), new ArrayList<>());
        failed.forEach(machine -> takeDown(machine, false, loss));
        restarting.forEach(machine -> takeDown(machine, true, loss));
        int stoppedBefore;
        do {
            stoppedBefore = loss.services().size();
            for (Service service : affectedBy(loss)) {
                boolean losesWitness = service.votes() != null
                        && loss.witnesses().contains(service.votes().cluster());
                if (!loss.services().contains(service)
                        && !service.survives(loss.machines(), restarting, losesWitness)) {
                    stop(service, loss);
                }
            }
        } while (loss.services().size() > stoppedBefore);
        return loss;
    }

    /// A cluster that survives the machine's restart only if its witness stays up.
    ///
    /// @param clusters the units of those to consider
    public Optional<Service> needingWitness(int machine, Set<Integer> clusters) {
        Loss alone = lossOf(Set.of(machine), Set.of());
        for (Service service : affectedBy(alone)) {
            Service.Votes votes = service.votes();
            if (votes == null) {
                continue;
            }
            boolean isAtStake =
                    clusters.contains(votes.cluster()) && !alone.services().contains(service);
            if (isAtStake
                    && lossOf(Set.of(machine), Set.of(), Set.of(votes.cluster()))
                            .services()
                            .contains(service)) {
                return Optional.of(service);
            }
        }
        return Optional.empty();
    }

    private Set<Service> affectedBy(Loss loss) {
        Set<Service> affected = new LinkedHashSet<>();
        loss.machines().forEach(machine -> affected.addAll(servicesOf(machine)));
        loss.witnesses().stream().map(byCluster::get).filter(Objects::nonNull).forEach(affected::add);
        acrossDomains.forEach(affected::remove);
        return affected;
    }

    private void takeDown(int machine, boolean isOrderly, Loss loss) {
        if (!loss.machines().add(machine)) {
            return;
        }
        for (Placements.Guest guest : placements.guestsOf(machine)) {
            if (guest.stays()) {
                takeDown(guest.place().machine(), false, loss);
            }
        }
        if (!isOrderly || !placements.drains(machine)) {
            takeDownMovable(machine, loss);
        }
    }

    /// The guests and witnesses that a drain would move to another node.
    private void takeDownMovable(int host, Loss loss) {
        for (Placements.Guest guest : placements.guestsOf(host)) {
            if (!guest.stays()) {
                takeDown(guest.place().machine(), false, loss);
            }
        }
        placements.domainsOn(host).forEach(domain -> loss.witnesses().addAll(domain.witnesses()));
    }

    private void stop(Service service, Loss loss) {
        loss.services().add(service);
        Service.Votes votes = service.votes();
        if (votes == null) {
            return;
        }
        service.members().forEach(node -> takeDownMovable(node.machine(), loss));
        loss.witnesses().addAll(witnessesOnCluster.getOrDefault(votes.cluster(), List.of()));
        for (Placements.Domain domain : placements.domainsOn(0)) {
            if (domain.hostCluster() != 0 && domain.hostCluster() == votes.cluster()) {
                for (Place guest : domain.machines()) {
                    takeDown(guest.machine(), false, loss);
                }
                loss.witnesses().addAll(domain.witnesses());
            }
        }
    }
}

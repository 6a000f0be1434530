package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.planner.cluster.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A bed after some changes, with the words for each.
record Remedy(TestBed bed, List<Message> steps) {
    private static final int SHORT_SOAK_MINUTES = 30;

    /// A verdict needs some hours of signals.
    private static final int VERDICT_SOAK_MINUTES = 240;

    /// The remedies for faulty updates, cheapest first.
    static final List<UnaryOperator<Remedy>> SOAKS = List.of(
            remedy -> remedy.soak(SHORT_SOAK_MINUTES, false, false),
            remedy -> remedy.soak(SHORT_SOAK_MINUTES, true, false),
            remedy -> remedy.soak(VERDICT_SOAK_MINUTES, true, true));

    /// The changes against single failures, cheapest first. Each costs more than all before it together.
    enum Change {
        GROUP,
        DYNAMIC_QUORUM,
        WITNESS,
        OTHER_HOSTS,
        ONE_MORE,
        TWO_MORE
    }

    static Remedy none(TestBed bed) {
        return new Remedy(bed, List.of());
    }

    /// The combinations in which each change does something, cheapest first.
    static Stream<Set<Change>> combinations(TestBed bed) {
        List<Change> all = List.of(Change.values());
        return IntStream.range(1, 1 << all.size())
                .mapToObj(bits -> all.stream()
                        .filter(change -> (bits >> all.indexOf(change) & 1) == 1)
                        .collect(Collectors.toSet()))
                .filter(changes -> !changes.containsAll(List.of(Change.ONE_MORE, Change.TWO_MORE))
                        && of(bed, changes).steps().size() == changes.size());
    }

    /// The group comes last, so that it includes the machines that the others add.
    static Remedy of(TestBed bed, Set<Change> changes) {
        Remedy remedy = none(bed);
        for (Change change : changes.stream()
                .sorted(Comparator.comparing((Change one) -> one == Change.GROUP)
                        .thenComparing(Comparator.naturalOrder()))
                .toList()) {
            remedy = switch (change) {
                case GROUP -> remedy.group();
                case DYNAMIC_QUORUM -> remedy.dynamicQuorum();
                case WITNESS -> remedy.witness();
                case OTHER_HOSTS -> remedy.otherHosts();
                case ONE_MORE -> remedy.more(1);
                case TWO_MORE -> remedy.more(2);
            };
        }
        return remedy;
    }

    Message words() {
        return Message.joined("; ", steps);
    }

    private Remedy soak(int minutes, boolean withGate, boolean withFindings) {
        Policy before = bed.policy();
        Policy after = before.with(PolicySetting.CLUSTER_SOAK, Math.max(minutes, before.clusterSoakMinutes()));
        String settings = Durations.spelledMinutes(after.clusterSoakMinutes());
        if (withGate && !before.hasAutoGate()) {
            after = after.with(PolicySetting.FAILURE_GATE, FailureGate.AUTO);
            settings += ", failureGate: auto";
        }
        if (withFindings && !before.holdsOnFindings()) {
            after = after.with(PolicySetting.HEALTH_FINDINGS, Policy.HealthFindings.HOLD);
            settings += ", healthFindings: hold";
        }
        return then(bed.with(after), StressText.STRESS_SOAK.of(settings));
    }

    /// Keeps the restarts of stand-alone hosts apart from each other, and from those of the members.
    private Remedy group() {
        List<String> hosts = bed.hosts().stream()
                .filter(host -> bed.clusterOf(host).isEmpty())
                .toList();
        List<String> machines =
                Stream.concat(hosts.stream(), bed.nodes().stream()).distinct().toList();
        return hosts.isEmpty()
                ? this
                : then(
                        bed.with(new MachineGroup(
                                unused(bed, bed.name() + "-hosts"), MachineGroup.Kind.GENERAL, machines)),
                        StressText.STRESS_GROUP.of(String.join(", ", machines)));
    }

    private Remedy dynamicQuorum() {
        return bed.ownClusters().stream()
                .filter(own -> !own.dynamicQuorum())
                .findFirst()
                .map(own ->
                        then(bed.with(changed(own, own.nodes(), false, true)), StressText.STRESS_DYNAMIC_QUORUM.of()))
                .orElse(this);
    }

    private Remedy witness() {
        for (Cluster own : bed.ownClusters()) {
            List<FailureDomain> domains = bed.domains().stream()
                    .map(domain -> new FailureDomain(
                            domain.name(),
                            domain.machines(),
                            domain.witnesses().stream()
                                    .filter(cluster -> !cluster.equals(own.name()))
                                    .toList(),
                            domain.host()))
                    .filter(domain ->
                            !domain.machines().isEmpty() || !domain.witnesses().isEmpty())
                    .toList();
            if (!own.hasWitness()
                    || own.witnessHost() != null
                    || own.witnessCluster() != null
                    || !domains.equals(bed.domains())) {
                return then(
                        bed.withDomains(domains).with(changed(own, own.nodes(), true, own.dynamicQuorum())),
                        (own.hasWitness() ? StressText.STRESS_MOVE_WITNESS : StressText.STRESS_ADD_WITNESS).of());
            }
        }
        return this;
    }

    /// Leaves one member on each host. The others get new hosts of the same kind, which are patched too.
    private Remedy otherHosts() {
        TestBed next = bed;
        List<FailureDomain> domains = new ArrayList<>();
        Map<String, String> moved = new LinkedHashMap<>();
        for (FailureDomain domain : bed.domains()) {
            List<String> staying = new ArrayList<>(domain.machines());
            String host = domain.host();
            for (String guest : domain.machines().stream()
                    .filter(bed.nodes()::contains)
                    .skip(1)
                    .toList()) {
                if (host != null) {
                    String other = unused(next, "new-host");
                    next = next.with(bed.server(host).named(other));
                    Optional<Cluster> hosts = next.clusterOf(host)
                            .filter(cluster -> cluster.nodes().size() < Quorum.NODES_MAX);
                    next = hosts.isPresent() ? next.with(withNode(hosts.get(), other)) : next;
                    domains.add(new FailureDomain(other, List.of(guest), List.of(), other));
                    staying.remove(guest);
                    moved.put(guest, other);
                }
            }
            domains.add(new FailureDomain(domain.name(), staying, domain.witnesses(), host));
        }
        return moved.isEmpty()
                ? this
                : then(
                        next.withDomains(domains),
                        StressText.STRESS_OTHER_HOST.of(
                                String.join(", ", moved.keySet()), moved.size(), String.join(", ", moved.values())));
    }

    /// A further replica goes to a node that has none, if there is one.
    private Remedy more(int count) {
        if (bed.ownClusters().stream().anyMatch(own -> own.nodes().size() + count > Quorum.NODES_MAX)) {
            return this;
        }
        TestBed next = bed;
        List<String> spare =
                bed.nodes().subList(bed.members().size(), bed.nodes().size());
        for (int i = 0; i < count; i++) {
            String added =
                    i < spare.size() ? spare.get(i) : unused(next, bed.members().getLast() + "-new");
            if (i >= spare.size()) {
                next = next.with(bed.server(bed.members().getLast()).named(added));
                for (Cluster own : next.ownClusters()) {
                    next = next.with(withNode(own, added));
                }
            }
            if (bed.kind() != TestBed.Kind.CLUSTER) {
                next = next.with(new MachineGroup(bed.name(), bed.ownGroup().kind(), plus(next.members(), added)));
            }
        }
        StressText text =
                switch (bed.kind()) {
                    case CLUSTER -> StressText.STRESS_ADD_NODES;
                    case AVAILABILITY_GROUP -> StressText.STRESS_ADD_REPLICAS;
                    case GROUP -> StressText.STRESS_ADD_MEMBERS;
                };
        return then(next, bed.domains().isEmpty() ? text.of(count) : StressText.STRESS_ELSEWHERE.of(text.of(count)));
    }

    private Remedy then(TestBed next, Message step) {
        return new Remedy(next, plus(steps, step));
    }

    private static Cluster withNode(Cluster cluster, String node) {
        return changed(cluster, plus(cluster.nodes(), node), false, cluster.dynamicQuorum());
    }

    private static Cluster changed(Cluster cluster, List<String> nodes, boolean toCloud, boolean isDynamic) {
        return new Cluster(
                cluster.name(),
                toCloud ? "cloud" : cluster.witness(),
                cluster.clusteredRoles(),
                cluster.window(),
                nodes,
                cluster.states(),
                cluster.softRestart(),
                toCloud ? null : cluster.witnessHost(),
                toCloud ? null : cluster.witnessCluster(),
                cluster.statedStorageSpacesDirect(),
                isDynamic);
    }

    /// Without dots, because a name with a domain would be taken for the machine with its first part.
    private static String unused(TestBed bed, String stem) {
        List<String> taken = bed.names();
        return IntStream.rangeClosed(1, taken.size() + 1)
                .mapToObj(number -> stem.replace('.', '-') + "-" + number)
                .filter(name -> !taken.contains(name))
                .findFirst()
                .orElseThrow();
    }

    private static <T> List<T> plus(List<T> items, T item) {
        return Stream.concat(items.stream(), Stream.of(item)).toList();
    }
}

package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /// Without `failureGate: auto`, their role alone does not keep controllers apart.
    private Remedy group() {
        return bed.kind() == TestBed.Kind.CONTROLLERS
                ? then(bed.with(TestBed.Kind.GROUP), StressText.STRESS_GROUP.of(String.join(", ", bed.members())))
                : this;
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
            List<TestBed.Domain> domains = bed.domains().stream()
                    .map(domain -> domain.reducedTo(machine -> true, cluster -> !cluster.equals(own.name())))
                    .filter(TestBed.Domain::hasMembers)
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
        Map<String, String> moved = new LinkedHashMap<>();
        for (TestBed.Domain domain : bed.domains()) {
            if (domain.type() != TestBed.Domain.Type.HOST) {
                continue;
            }
            for (String guest : domain.machines().stream()
                    .filter(bed.nodes()::contains)
                    .skip(1)
                    .toList()) {
                String other = next.unusedName("new-host");
                next = move(next, guest, domain, other);
                moved.put(guest, other);
            }
        }
        return moved.isEmpty()
                ? this
                : then(
                        next,
                        StressText.STRESS_OTHER_HOST.of(
                                String.join(", ", moved.keySet()), moved.size(), String.join(", ", moved.values())));
    }

    private static TestBed move(TestBed bed, String guest, TestBed.Domain from, String other) {
        String host = from.host();
        List<TestBed.Domain> domains = new ArrayList<>(bed.domains());
        domains.replaceAll(domain -> domain.name().equals(from.name())
                ? domain.reducedTo(machine -> !machine.equals(guest), cluster -> true)
                : domain);
        domains.add(new TestBed.Domain(
                other,
                from.type(),
                host == null ? null : other,
                List.of(guest),
                List.of(),
                from.staying().stream().filter(guest::equals).toList()));
        if (host == null) {
            return bed.withDomains(domains);
        }
        TestBed next = bed.withDomains(domains).with(bed.server(host).named(other));
        return bed.clusterOf(host)
                .filter(cluster -> cluster.nodes().size() > 1 && cluster.nodes().size() < Quorum.NODES_MAX)
                .map(cluster -> next.with(withNode(cluster, other)))
                .orElse(next);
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
            String added = i < spare.size()
                    ? spare.get(i)
                    : next.unusedName(bed.members().getLast() + "-new");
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
                    case GROUP, CONTROLLERS -> StressText.STRESS_ADD_MEMBERS;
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

    private static <T> List<T> plus(List<T> items, T item) {
        return Stream.concat(items.stream(), Stream.of(item)).toList();
    }
}

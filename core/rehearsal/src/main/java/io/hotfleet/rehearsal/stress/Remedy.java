package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import io.hotfleet.domain.time.Durations;
import io.hotfleet.inventory.Cluster;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/// A bed after some changes, with the words for each.
record Remedy(TestBed bed, List<Message> steps) {

    /// A verdict needs some hours of signals.
    private static final int VERDICT_SOAK_MINUTES = 240;

    /// The remedies for faulty updates, cheapest first.
    static final List<UnaryOperator<Remedy>> SOAKS = List.of(
            remedy -> remedy.soak(Policy.CLUSTER_SOAK_MINUTES, false),
            remedy -> remedy.soak(VERDICT_SOAK_MINUTES, true));

    /// The changes that need no further machine, apart from moves, the cheapest first.
    static final List<UnaryOperator<Remedy>> FREE =
            List.of(Remedy::bringBack, Remedy::dynamicQuorum, Remedy::witness, Remedy::votes);

    static Remedy moving(StressSubject subject, List<GuestMove> chosen) {
        return new Remedy(
                subject.after(chosen),
                chosen.stream().map(move -> move.words(subject.bed())).toList());
    }

    Message words() {
        return Message.joined("; ", steps);
    }

    private Remedy soak(int minutes, boolean withFindings) {
        Policy before = bed.policy();
        Policy after = minutes > before.clusterSoak() ? before.with(PolicySetting.CLUSTER_SOAK, minutes) : before;
        String settings = Durations.spelledMinutes(after.clusterSoak());
        if (withFindings && !before.holdsOnFindings()) {
            after = after.with(PolicySetting.HEALTH_FINDINGS, Policy.HealthFindings.HOLD);
            settings += ", healthFindings: hold";
        }
        return after.equals(before) ? this : then(bed.with(after), StressText.STRESS_SOAK.of(settings));
    }

    private Remedy bringBack() {
        TestBed next = bed;
        for (String machine : bed.down()) {
            next = next.with(bed.server(machine).with(TestBed.Trait.DOWN, false));
        }
        // A paused node counted as having no vote.
        for (Cluster cluster : bed.clusters()) {
            next = next.with(ClusterEdits.withoutVotes(
                    cluster,
                    cluster.states().stream()
                            .filter(node -> !node.vote())
                            .map(Cluster.NodeState::node)
                            .toList()));
        }
        return bed.down().isEmpty() ? this : then(next, StressText.STRESS_BRING_BACK.of(String.join(", ", bed.down())));
    }

    /// Keeps the drains of clustered hosts away from their guests' own restarts. An order that the fleet has already,
    /// or its rings, could contradict that.
    Remedy hostsFirst() {
        List<String> hosts = BedHosts.of(bed).drained.stream()
                .flatMap(host -> bed.clusterOf(host).orElseThrow().nodes().stream())
                .distinct()
                .sorted()
                .toList();
        List<String> guests = bed.participants();
        long rings = TestBed.union(hosts, guests).stream()
                .map(machine -> bed.server(machine).ring())
                .distinct()
                .count();
        if (hosts.isEmpty() || rings > 1 || !bed.policy().orders().isEmpty() || !Collections.disjoint(hosts, guests)) {
            return this;
        }
        return then(
                bed.with(bed.policy().with(PolicySetting.ORDER, List.of(new Policy.Order(hosts, guests)))),
                StressText.STRESS_ORDER.of(String.join(", ", hosts), String.join(", ", guests)));
    }

    /// Lets only as many members restart at once as leave room for the largest single failure.
    Remedy fewerAtOnce() {
        if (bed.kind() != TestBed.Kind.GROUP) {
            return this;
        }
        MachineGroup group = bed.ownGroup();
        int members = group.machines().size();
        long largestFailure = bed.domains().stream()
                .filter(TestBed.Domain::isSingleFailure)
                .mapToLong(domain -> domain.machines().stream()
                        .filter(group.machines()::contains)
                        .count())
                .reduce(1, Math::max);
        int atOnce = (int) Math.max(1, members - group.limits().needed(members) - largestFailure);
        if (atOnce >= group.limits().spare(members)) {
            return this;
        }
        GroupLimits limits = new GroupLimits(MemberCount.of(atOnce), null, null).over(group.limits());
        return then(bed.with(group.stating(limits)), StressText.STRESS_FEWER_AT_ONCE.of(atOnce));
    }

    private Remedy dynamicQuorum() {
        return bed.ownClusters().stream()
                .filter(own -> !own.dynamicQuorum())
                .findFirst()
                .map(own -> then(bed.with(ClusterEdits.withDynamicQuorum(own)), StressText.STRESS_DYNAMIC_QUORUM.of()))
                .orElse(this);
    }

    private Remedy votes() {
        return bed.ownClusters().stream()
                .filter(own -> !own.withoutVote().isEmpty() && bed.down().isEmpty())
                .findFirst()
                .map(own -> then(
                        bed.with(ClusterEdits.withoutVotes(own, List.of())),
                        StressText.STRESS_GIVE_VOTES.of(String.join(", ", own.withoutVote()))))
                .orElse(this);
    }

    private Remedy witness() {
        for (Cluster own : bed.ownClusters()) {
            List<TestBed.Domain> domains = bed.domains().stream()
                    .map(domain -> domain.reducedTo(machine -> true, cluster -> !cluster.equals(own.name())))
                    .toList();
            if (!own.hasWitness()
                    || own.witnessHost() != null
                    || own.witnessCluster() != null
                    || !domains.equals(bed.domains())) {
                return then(
                        bed.withDomains(domains).with(ClusterEdits.withWitness(own, "cloud")),
                        (own.hasWitness() ? StressText.STRESS_MOVE_WITNESS : StressText.STRESS_ADD_WITNESS).of());
            }
        }
        return this;
    }

    Remedy then(TestBed next, Message step) {
        return new Remedy(next, TestBed.union(steps, List.of(step)));
    }
}

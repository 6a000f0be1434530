package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.topology.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Clusters with random votes, pools and witness hosts, and groups across them. All machines take one cumulative update
/// while some of them fail and return.
final class RandomEstate extends FleetStory {
    private static final Duration STEP = Duration.ofMinutes(5);
    private static final int CLUSTERS = 5;
    private static final int STEPS_WITH_FAILURES = 40;
    private static final int STEPS_MAX = 400;

    record Facts(List<ClusterSpec> clusters, List<MachineGroup> groups) {}

    private final Random random;
    private final List<String> machines = new ArrayList<>(names("server", 4));
    private final OutageOracle oracle;

    /// The minute in which each command ends, by its machine.
    private final Map<String, Long> restartEnds = new HashMap<>();

    /// @param told what the engine gets to know of the facts by which the oracle judges
    RandomEstate(long seed, UnaryOperator<Facts> told) {
        random = new Random(seed);
        Facts facts = randomFacts();
        oracle = new OutageOracle(facts);
        strategy = Strategy.CUMULATIVE;
        create();
        servers("server", 4);
        Facts known = told.apply(facts);
        for (ClusterSpec cluster : known.clusters()) {
            fleet.register(cluster);
            register(cluster.name(), cluster.nodes());
        }
        known.groups().forEach(fleet::register);
    }

    /// Fails if a restart caused an outage, or if a machine lacks the update for another reason than a quorum.
    void patch() {
        for (int step = 0; step < STEPS_WITH_FAILURES; step++) {
            advance(STEP);
            failOrReturn(pick(machines));
            carryOutCommands();
        }
        advance(STEP);
        machines.stream().filter(silent::contains).forEach(this::failOrReturn);
        for (int step = 0; step < STEPS_MAX && (step < 3 || !open().isEmpty()); step++) {
            advance(STEP);
            carryOutCommands();
        }
        oracle.check();
        assertThat(open()).isEmpty();
        assertThat(machines)
                .filteredOn(machine -> !node(machine).kb().equals(CUMULATIVE))
                .allSatisfy(machine -> assertThat(obstacle(machine)).isEqualTo("QUORUM"));
    }

    private void failOrReturn(String machine) {
        if (silent.contains(machine)) {
            switchOn(machine);
            oracle.reach(machine, true, fleet.minute());
        } else if (silent.size() < 3 && !restartEnds.containsKey(machine)) {
            switchOff(machine);
            oracle.reach(machine, false, fleet.minute());
        }
    }

    private void carryOutCommands() {
        for (Command command : fleet.feed(0)) {
            if (restartEnds.get(name(command)) <= fleet.minute()) {
                restartEnds.remove(name(command));
                answer(name(command), Outcome.RESTARTED, null);
            }
        }
        settle(Duration.ZERO);
        for (Command command : fleet.feed(0)) {
            if (!restartEnds.containsKey(name(command))) {
                long end = fleet.minute() + 1 + random.nextInt(40);
                fleet.start(command);
                restartEnds.put(name(command), end);
                oracle.restart(name(command), fleet.minute(), end);
            }
        }
    }

    private Facts randomFacts() {
        List<List<String>> nodes = IntStream.range(0, CLUSTERS)
                .mapToObj(cluster -> names("c" + cluster, 1 + random.nextInt(5)))
                .toList();
        nodes.forEach(machines::addAll);
        List<String> witnessHosts = List.of(pick(machines), pick(machines));
        List<ClusterSpec> clusters = IntStream.range(0, CLUSTERS)
                .mapToObj(cluster -> randomCluster("c" + cluster, nodes.get(cluster), pick(witnessHosts)))
                .toList();
        List<MachineGroup> groups = new ArrayList<>();
        for (ClusterSpec cluster : clusters) {
            if (cluster.nodes().size() > 1 && random.nextInt(4) == 0) {
                groups.add(new MachineGroup(
                        cluster.name() + ".ag", MachineGroup.Kind.AVAILABILITY_GROUP, cluster.nodes()));
            }
        }
        for (String group : names("group", 3)) {
            List<String> members = IntStream.range(0, 2 + random.nextInt(3))
                    .mapToObj(_ -> pick(machines))
                    .distinct()
                    .toList();
            if (members.size() > 1) {
                groups.add(new MachineGroup(group, MachineGroup.Kind.GENERAL, members));
            }
        }
        return new Facts(clusters, groups);
    }

    private ClusterSpec randomCluster(String name, List<String> nodes, String witnessHost) {
        boolean hasWitness = random.nextInt(3) > 0;
        List<String> withoutVote = nodes.size() > 1 && random.nextInt(4) == 0 ? List.of(pick(nodes)) : List.of();
        return new ClusterSpec(
                name,
                hasWitness,
                null,
                null,
                nodes,
                withoutVote,
                hasWitness && !nodes.contains(witnessHost) ? witnessHost : null,
                new Quorum.Mode(random.nextInt(3) > 0, random.nextInt(3) == 0));
    }

    private String pick(List<String> values) {
        return values.get(random.nextInt(values.size()));
    }
}

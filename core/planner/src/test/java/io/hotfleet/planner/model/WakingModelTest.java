package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyBuilder;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two equal [ReportingEstate]s get the same reports. In one, a report wakes only the units that it concerns, no sweep
/// helps, and its first round is often that of a new leader. In the other, a new leader wakes all units and counts them
/// again. Both must decide and count alike, and the topology must be the one that the stored members give.
///
/// `-Dseed=17` runs one seed, and `-Dseeds=500 -Dfrom=200` runs 500 from seed 200 on.
@Tag("seeds")
class WakingModelTest {
    private static final int SEEDS = Seeds.count(Boolean.getBoolean("thorough") ? 50 : 5);
    private static final int STEPS = 40;

    private int reports;
    private int reportsThatSparedMost;

    @Test
    void wakingTheConcernedUnitsHasTheEffectOfWakingAll() {
        Long one = Long.getLong("seed");
        long first = Long.getLong("from", 0);
        LongStream seeds = one != null ? LongStream.of(one) : LongStream.range(first, first + SEEDS);
        seeds.forEach(this::run);

        assertThat(reportsThatSparedMost)
                .as("reports that let most units sleep")
                .isGreaterThan(reports / 3);
    }

    private void run(long seed) {
        ReportingEstate narrow = new ReportingEstate(seed);
        ReportingEstate broad = new ReportingEstate(seed);
        Dice dice = new Dice(~seed);
        try {
            for (int step = 0; step < STEPS; step++) {
                int reportsAtOnce = dice.of(1, 1, 2);
                for (ReportingEstate estate : List.of(narrow, broad)) {
                    estate.work();
                    estate.requestSlot();
                    settleCompletely(estate);
                    IntStream.range(0, reportsAtOnce).forEach(report -> estate.report());
                }
                compare(
                        resolved(rebuilt(narrow.fleet)),
                        resolved(narrow.fleet.model().topology()),
                        "the topology follows the reports");
                countSleepers(narrow.fleet);
                if (dice.oneIn(3)) {
                    narrow.changeLeader();
                }
                narrow.settle();
                broad.changeLeader();
                broad.wakeAll();
                broad.settle();
                compare(outcome(broad.fleet), outcome(narrow.fleet), "no unit misses a wake-up");
            }
        } catch (RuntimeException e) {
            throw new AssertionError(
                    "-Dseed=%d: %s%n%s".formatted(seed, e.getMessage(), String.join("\n", narrow.log)), e);
        }
    }

    /// Afterwards, waking a unit changes nothing unless a report concerns it.
    private static void settleCompletely(ReportingEstate estate) {
        Map<String, Object> before;
        Map<String, Object> after = Map.of();
        do {
            before = after;
            estate.wakeAll();
            estate.settle();
            after = outcome(estate.fleet);
        } while (!after.equals(before));
    }

    private void countSleepers(InMemoryLiveFleet fleet) {
        LiveContext in = fleet.context();
        int units = in.topology().lastUnit();
        int due =
                in.state().loadOverdue(in.minute() + 1, Set.of(), units).units().size();
        reports++;
        reportsThatSparedMost += 2 * due < units ? 1 : 0;
    }

    /// What the rounds have decided and counted.
    private static Map<String, Object> outcome(InMemoryLiveFleet fleet) {
        LiveContext in = fleet.context();
        List<Integer> numbers = in.topology().units().map(Unit::number).toList();
        Map<Integer, Obstacle> held = in.state().restraints().held(numbers).get();
        Map<String, Object> outcome = new TreeMap<>();
        for (UnitSnapshot unit : in.load(numbers).values()) {
            String name = unit.unit().name();
            outcome.put(
                    "command of " + name,
                    Optional.ofNullable(unit.state().open()).map(Command::machine));
            outcome.put(
                    "obstacle of " + name,
                    Optional.ofNullable(held.get(unit.unit().number())).map(Obstacle::code));
            outcome.put(
                    "marks of " + name,
                    unit.nodes().stream().map(WakingModelTest::marks).toList());
            outcome.put("ring of " + name, unit.unit().ring());
        }
        for (Rollout rollout : fleet.rollouts()) {
            Clearance clearance = rollout.clearance();
            outcome.put("state of " + rollout.key(), List.of(rollout.state().name(), rollout.rings()));
            outcome.put(
                    "pilots of " + rollout.key(), List.of(clearance.soaked(), clearance.awaited(), clearance.ahead()));
            outcome.put(
                    "counts of " + rollout.key(),
                    in.state().rollouts().kept(rollout.key().id()));
        }
        return outcome;
    }

    /// A guest's second review may add a minute to its host's time.
    private static Set<Object> marks(Node node) {
        return node.marks().entries().stream()
                .<Object>map(mark -> mark instanceof HostOutage outage ? outage.entering(outage.phase(), 0, 0) : mark)
                .collect(Collectors.toSet());
    }

    /// As an instance reads it that has no cache.
    private static Topology rebuilt(InMemoryLiveFleet fleet) {
        Topology cached = fleet.model().topology();
        FleetDefinition definition = fleet.model().plan().definition();
        TopologyBuilder builder = new TopologyBuilder(0, 0);
        fleet.members().roster().describeTo(builder);
        cached.units().forEach(unit -> builder.ring(unit.number(), cached.keptRing(unit.number())));
        return builder.build(cached.revision(), definition.policy(), definition.seed());
    }

    private static Map<String, Object> resolved(Topology topology) {
        Dependencies dependencies = topology.dependencies();
        Map<String, Object> facts = new TreeMap<>();
        facts.put("claims", topology.claims());
        facts.put("services", dependencies.serviceMap().services());
        facts.put("guests", dependencies.serviceMap().placements().guests());
        for (Member member : topology.machines().toList()) {
            int machine = member.number();
            facts.put(
                    member.name(),
                    List.of(
                            topology.unitOf(machine),
                            topology.batchOf(machine),
                            dependencies.links(machine),
                            dependencies.hosts().hostsOf(machine),
                            dependencies.hosts().heldBy(machine),
                            dependencies.hosts().orderStakes(machine),
                            dependencies.serviceMap().placements().vmsOf(machine)));
        }
        return facts;
    }

    private static void compare(Map<String, Object> expected, Map<String, Object> actual, String rule) {
        List<String> differences = new ArrayList<>();
        expected.forEach((subject, value) -> {
            if (!Objects.equals(value, actual.get(subject))) {
                differences.add("%s is %s instead of %s".formatted(subject, actual.get(subject), value));
            }
        });
        Violation.check(differences.isEmpty(), rule, differences);
    }
}

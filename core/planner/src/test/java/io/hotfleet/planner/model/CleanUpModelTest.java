package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.model.FleetUnderTest.Action;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Cleaning up after a bad update must not let its fault reach more machines. Each seed's fleet gets a fault that all
/// later updates have too. From the first stop, its history runs twice: the operator either does nothing, or undoes,
/// blocks, skips or retires. The comparison knows none of the engine's rules about suspicion.
///
/// `-Dseed=17` runs one seed, and `-Dseeds=2000` the first 2,000.
@Tag("seeds")
@Tag("thorough")
class CleanUpModelTest {
    private static final int STEPS_UNTIL_STOP = 20;
    private static final int STEPS_A_MONTH = 14;
    private static final List<Event.Kind> EVERYDAY = List.of(
            Event.Kind.RUN,
            Event.Kind.PASS,
            Event.Kind.OUT_OF_BAND,
            Event.Kind.OUTAGE,
            Event.Kind.FAIL,
            Event.Kind.DEFER_ONCE,
            Event.Kind.SWITCH_OFF,
            Event.Kind.SWITCH_ON,
            Event.Kind.ENTITLE,
            Event.Kind.EXPEDITE);

    private enum CleanUp {
        UNDO,
        BLOCK,
        RETIRE,
        /// Skips the machines beyond the pilots in every rollout that is suspected, also in the following months.
        SKIP
    }

    /// @param exposed the pilots and the machines that had the fault when the rollout stopped
    /// @param reached the machines that have had the fault in the end
    private record Outcome(Set<String> exposed, Set<String> reached, String stopped, World world) {}

    @Test
    void aCleanUpLetsTheFaultReachNoFurtherMachine() {
        Long one = Long.getLong("seed");
        int seeds = one == null ? Seeds.count(100) : 1;
        int compared = 0;
        for (int i = 0; i < seeds; i++) {
            compared += compare(one == null ? i : one) ? 1 : 0;
        }
        assertThat(compared).as("histories in which a rollout stopped").isGreaterThan(seeds / 4);
    }

    private static boolean compare(long seed) {
        Outcome without = run(seed, List.of()).orElse(null);
        if (without == null) {
            return false;
        }
        Dice dice = new Dice(~seed);
        List<CleanUp> steps = Stream.generate(() -> dice.pick(List.of(CleanUp.UNDO, CleanUp.BLOCK, CleanUp.RETIRE)))
                .limit(dice.of(1, 1, 3))
                .toList();
        Stream.of(steps, List.of(CleanUp.UNDO), List.of(CleanUp.SKIP))
                .distinct()
                .forEach(chosen -> assertReachesNoMore(seed, chosen, without));
        return true;
    }

    private static void assertReachesNoMore(long seed, List<CleanUp> steps, Outcome without) {
        Outcome with = run(seed, steps).orElseThrow();
        Set<String> allowed = new TreeSet<>(without.reached);
        allowed.addAll(without.exposed);
        allowed.addAll(names(with.world, machine -> hasOnlyPilotedCounterpart(with, machine)));
        assertThat(with.reached)
                .as(() -> "-Dseed=%d, %s%n%s".formatted(seed, steps, String.join("\n", with.world.lines())))
                .isSubsetOf(allowed);
    }

    /// After the undo of a hotpatch, the month's cumulative update goes on if its own pilots show no stop error in
    /// their soak. The fault shows late in some histories, or only as a restart.
    private static boolean hasOnlyPilotedCounterpart(Outcome outcome, Machine machine) {
        World world = outcome.world;
        return machine.had.entrySet().stream()
                .filter(had -> had.getKey().harmful)
                .min(Map.Entry.comparingByValue())
                .filter(first -> first.getKey().isCumulative()
                        && first.getKey().skippedAs.equals(outcome.stopped))
                .filter(first -> world.machines.stream()
                        .anyMatch(pilot ->
                                outcome.exposed.contains(pilot.name) && pilot.hadBy(first.getKey(), first.getValue())))
                .isPresent();
    }

    /// Empty if no crash stops a rollout.
    private static Optional<Outcome> run(long seed, List<CleanUp> steps) {
        Simulation simulation = new Simulation();
        World world = simulation.world;
        Dice dice = new Dice(seed);
        try {
            simulation.registrar.create(MemoryFleetUnderTest::new, dice);
            world.vendor.current().forEach(update -> update.harmful = true);
            world.vendor.faultPersists = true;
            simulation.passUntil(world.now + 1);
            simulation.round();
            simulation.operator.approveAll();
            for (int step = 0; step < STEPS_UNTIL_STOP && stopped(world).isEmpty(); step++) {
                simulation.step();
                simulation.round();
            }
            Rollout stopped = stopped(world).orElse(null);
            // Weak evidence can stop a rollout too, but the manual promises no suspicion for it.
            if (stopped == null
                    || world.machines.stream()
                            .flatMap(machine -> machine.evidence.stream())
                            .noneMatch(Machine.Evidence::strong)) {
                return Optional.empty();
            }
            Set<String> exposed = names(world, machine -> world.isPilot(machine) || hasHadFault(machine));
            steps.forEach(step -> cleanUp(simulation, step, stopped.key().id().value()));
            liveOn(simulation, dice, steps.contains(CleanUp.SKIP));
            // Suspicion spreads to the monthly updates of other products, but not to their out-of-band releases.
            Predicate<Machine> concerned = machine -> machine.has.product.equals(
                            stopped.key().product())
                    || machine.had.keySet().stream().noneMatch(update -> update.harmful && update.isOutOfBand());
            return Optional.of(new Outcome(
                    exposed,
                    names(world, concerned.and(CleanUpModelTest::hasHadFault)),
                    stopped.key().id().value(),
                    world));
        } catch (Violation e) {
            throw new AssertionError("-Dseed=%d, %s%n%s".formatted(seed, steps, String.join("\n", world.lines())), e);
        }
    }

    private static Optional<Rollout> stopped(World world) {
        return world.rollouts().stream()
                .filter(rollout -> rollout.state() instanceof RolloutState.Stopped)
                .findFirst();
    }

    private static void cleanUp(Simulation simulation, CleanUp step, String rollout) {
        World world = simulation.world;
        switch (step) {
            case UNDO -> {
                if (world.vendor.current().anyMatch(update -> update.rollout.equals(rollout) && update.isHotpatch())) {
                    simulation.operator.steer(rollout, Action.UNDO, List.of());
                } else {
                    simulation.operator.undoByKb(new Dice(world.now));
                }
            }
            case BLOCK ->
                world.vendor
                        .current()
                        .filter(update -> update.skippedAs.equals(rollout) && !world.blocked.contains(update))
                        .forEach(simulation.operator::block);
            case SKIP -> skipSuspected(simulation);
            case RETIRE ->
                new ArrayList<>(world.machines)
                        .stream()
                                .filter(machine -> !machine.evidence.isEmpty() && machine.work == null)
                                .limit(world.machines.size() - 1L)
                                .forEach(simulation.operator::remove);
        }
        simulation.round();
    }

    private static void skipSuspected(Simulation simulation) {
        World world = simulation.world;
        for (Rollout rollout : world.rollouts()) {
            List<Machine> waiting = world.machines.stream()
                    .filter(one -> !world.isPilot(one)
                            && one.has.product.equals(rollout.key().product())
                            && one.has.appears < rollout.appeared())
                    .toList();
            if (rollout.clearance().suspicion() != null && !waiting.isEmpty()) {
                simulation.operator.steer(rollout.key().id().value(), Action.SKIP, waiting);
            }
        }
    }

    /// Two further months, in which the operator approves everything and resumes nothing.
    private static void liveOn(Simulation simulation, Dice dice, boolean skips) {
        for (int month = 0; month < 3; month++) {
            if (month > 0) {
                simulation.passUntil(simulation.world.vendor.nextPatchTuesday() + 30);
            }
            for (int event = 0; event < 2; event++) {
                new Event(dice.pick(EVERYDAY), dice.seed()).happen(simulation);
                simulation.operator.importReleases();
                simulation.round();
                simulation.operator.approveAll();
                if (skips) {
                    skipSuspected(simulation);
                }
                simulation.hurry();
                for (int step = 0; step < STEPS_A_MONTH / 2; step++) {
                    simulation.step();
                }
            }
        }
    }

    private static boolean hasHadFault(Machine machine) {
        return machine.had.keySet().stream().anyMatch(update -> update.harmful)
                || machine.isInstalling(update -> update.harmful);
    }

    private static Set<String> names(World world, Predicate<Machine> which) {
        Set<String> names = new TreeSet<>();
        Stream.concat(world.machines.stream(), world.retired.stream())
                .filter(which)
                .forEach(machine -> names.add(machine.name));
        return names;
    }
}

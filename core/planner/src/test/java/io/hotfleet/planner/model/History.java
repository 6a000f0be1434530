package io.hotfleet.planner.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A random fleet and a sequence of events, both determined by a seed.
public final class History {
    private static final int EVENTS = 40;
    private static final int MONITORED_ONE_IN = 6;
    private static final int WITH_OTHERS_ONE_IN = 5;
    private static final int UNATTENDED_ONE_IN = 7;
    private static final int WITH_CONTROLLERS_ONE_IN = 3;
    private static final int REINSTALLED_ONE_IN = 4;
    private static final int UNDONE_BY_KB_ONE_IN = 11;
    private static final int EMERGENCY_ONE_IN = 13;

    private static final int MALFUNCTIONS_ONE_IN = 3;
    private static final int CHOICES_ONE_IN = 4;
    private static final int HELD_MONTH_ONE_IN = 7;
    private static final int BY_CVE_ONE_IN = 5;
    private static final int CHANGING_FACTS_ONE_IN = 7;

    private final long seed;
    private final List<Event> events;

    /// @param failure null if no rule was broken
    record Run(World world, RuntimeException failure) {
        /// Empty without a failure.
        String brokenRule() {
            return failure == null
                    ? ""
                    : failure instanceof Violation violation
                            ? violation.rule
                            : failure.getClass().getName();
        }
    }

    private History(long seed, List<Event> events) {
        this.seed = seed;
        this.events = events;
    }

    /// Most histories omit many kinds of event, so that the others meet more often.
    public static History of(long seed) {
        Dice dice = new Dice(~seed);
        int rarity = dice.of(1, 2, 2, 4);
        List<Event.Kind> kinds = Stream.of(Event.Kind.values())
                .filter(kind -> kind.isBasic() || dice.oneIn(rarity))
                .flatMap(kind -> Collections.nCopies(kind.weight * (kind.isBasic() ? 2 : 1 + rarity), kind).stream())
                .toList();
        return new History(
                seed,
                Stream.generate(() -> new Event(dice.pick(kinds), dice.seed()))
                        .limit(EVENTS)
                        .toList());
    }

    /// Every event, command, answer to a slot request and change of a rollout's state, with its time.
    ///
    /// @throws AssertionError if a rule is broken
    public List<String> trace(FleetUnderTest.Factory store) {
        Run run = run(store);
        if (run.failure() != null) {
            throw error(run);
        }
        return run.world().lines();
    }

    Run run(FleetUnderTest.Factory store) {
        return run(store, world -> {});
    }

    Run run(FleetUnderTest.Factory store, Consumer<World> afterEvent) {
        Simulation simulation = new Simulation();
        Dice dice = new Dice(seed);
        try {
            simulation.registrar.create(store, dice);
            simulation.world.holdsLetRingsContinue = seed % 2 == 1;
            simulation.passUntil(simulation.world.now + 1);
            simulation.round();
            if (seed % EMERGENCY_ONE_IN == 5) {
                simulation.world.schedules.emergency(simulation, new Dice(seed + 5));
            }
            for (Event event : events) {
                if (seed % MONITORED_ONE_IN == 0) {
                    simulation.world.monitoring.happen(new Dice(~event.seed()));
                }
                if (seed % WITH_OTHERS_ONE_IN == 1) {
                    simulation.world.others.happen(new Dice(event.seed() + 1));
                }
                if (seed % WITH_CONTROLLERS_ONE_IN == 1) {
                    simulation.world.roles.happen(new Dice(event.seed() + 3));
                }
                if (seed % REINSTALLED_ONE_IN == 0) {
                    simulation.world.installers.happen(simulation.agents, new Dice(event.seed() + 4));
                }
                if (seed % BY_CVE_ONE_IN == 2) {
                    simulation.world.fixes.happen(new Dice(event.seed() + 6));
                }
                if (seed % CHANGING_FACTS_ONE_IN == 3) {
                    new ChangingFacts(simulation, simulation.world, new Dice(event.seed() + 7)).happen();
                }
                if (seed % MALFUNCTIONS_ONE_IN == 2) {
                    simulation.world.malfunctions.happen(simulation, new Dice(event.seed() + 8));
                }
                if (seed % CHOICES_ONE_IN == 1) {
                    simulation.world.choices.happen(simulation, new Dice(event.seed() + 9));
                }
                Dice undo = new Dice(event.seed() + 2);
                if (seed % UNDONE_BY_KB_ONE_IN == 3 && undo.oneIn(8)) {
                    simulation.operator.undoByKb(undo);
                }
                event.happen(simulation);
                afterEvent.accept(simulation.world);
            }
            new Recovery(simulation).run(dice);
            if (seed % UNATTENDED_ONE_IN == 2) {
                new Unattended(simulation).run(dice);
            } else if (seed % HELD_MONTH_ONE_IN == 4) {
                new HeldMonth(simulation, simulation.world).run(dice);
            }
            return new Run(simulation.world, null);
        } catch (RuntimeException e) {
            return new Run(simulation.world, e);
        }
    }

    /// Removes ever smaller runs of events for as long as the same rule is broken.
    History shortened(FleetUnderTest.Factory store) {
        String rule = run(store).brokenRule();
        History shortest = this;
        for (int length : new int[] {16, 8, 4, 2, 1, 1}) {
            for (int end = shortest.events.size(); end > 0; end -= length) {
                List<Event> fewer = new ArrayList<>(shortest.events);
                fewer.subList(Math.max(0, end - length), end).clear();
                History candidate = new History(seed, fewer);
                shortest = candidate.run(store).brokenRule().equals(rule) ? candidate : shortest;
            }
        }
        return shortest;
    }

    AssertionError error(Run run) {
        return new AssertionError(
                "-Dseed=%d, events %s%n%s%n%s"
                        .formatted(
                                seed,
                                events.stream().map(Event::kind).toList(),
                                String.join("\n", run.world().lines()),
                                run.failure().getMessage()),
                run.failure());
    }
}

package io.hotfleet.planner.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A random fleet and a sequence of events, both determined by a seed.
public final class History {
    private static final int EVENTS = 40;
    private static final int CALM_PERCENT = 50;
    private static final int CALM_EVENTS = 30;
    private static final int SHORT_EVENTS = 10;

    /// What a history has beside its events. Each feature is drawn on its own, so that any two can meet.
    private enum Feature {
        HOLDS_LET_RINGS_CONTINUE(2),
        EMERGENCY(13),
        MONITORING(6),
        OTHER_UPDATES(5),
        REPORTED_CONTROLLERS(3),
        OTHER_INSTALLER(4),
        EXPEDITES_BY_CVE(5),
        CHANGING_FACTS(7),
        MALFUNCTIONS(3),
        CUMULATIVE_CHOICES(4),
        UNDO_BY_KB(11),
        STOPS(5),
        PRUNED_CLUSTER(8),
        HELD_MONTH(7),
        UNATTENDED_MONTH(7),
        FARM(13),
        LATE_RINGS(13),
        DOMAINS(13);

        /// These are drawn from streams of their own.
        static final Set<Feature> INDEPENDENT = Set.of(FARM, LATE_RINGS, DOMAINS);

        private final int oneIn;

        Feature(int oneIn) {
            this.oneIn = oneIn;
        }
    }

    private final long seed;
    private final Set<Feature> features;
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

    private History(long seed, Set<Feature> features, List<Event> events) {
        this.seed = seed;
        this.features = features;
        this.events = events;
    }

    /// Most histories omit many kinds of event, so that the others meet more often. A calm one has only those that
    /// keep a fleet going, and half as many features, so that few of its machines are excused from a rule.
    public static History of(long seed) {
        Dice dice = new Dice(~seed);
        boolean isCalm = dice.below(100) < CALM_PERCENT;
        int rarity = dice.of(1, 2, 2, 4);
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> Feature.INDEPENDENT.contains(feature)
                ? !Dice.forFeature(seed, feature).oneIn(feature.oneIn)
                : !dice.oneIn(isCalm ? 2 * feature.oneIn : feature.oneIn));
        List<Event.Kind> kinds = Stream.of(Event.Kind.values())
                .filter(kind -> isCalm ? kind.isCalm() : kind.isBasic() || dice.oneIn(rarity))
                .flatMap(kind -> Collections.nCopies(kind.weight * (kind.isBasic() ? 2 : 1 + rarity), kind).stream())
                .toList();
        int events = isCalm ? CALM_EVENTS : EVENTS;
        // A larger fleet or a further month takes the time of half the events.
        boolean isLarge = features.contains(Feature.FARM) || features.contains(Feature.LATE_RINGS);
        return new History(
                seed,
                features,
                Stream.generate(() -> new Event(dice.pick(kinds), dice.seed()))
                        .limit(isLarge ? events / 2 : events)
                        .toList());
    }

    /// A short history of only some kinds of event and features, so that what they can cause happens in most seeds.
    public static History of(long seed, List<String> names) {
        Dice dice = new Dice(~seed);
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> !names.contains(feature.name()));
        List<Event.Kind> kinds = Stream.of(Event.Kind.values())
                .filter(kind -> names.contains(kind.name()))
                .toList();
        return new History(
                seed,
                features,
                Stream.generate(() -> new Event(dice.pick(kinds), dice.seed()))
                        .limit(SHORT_EVENTS)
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
            simulation.world.holdsLetRingsContinue = features.contains(Feature.HOLDS_LET_RINGS_CONTINUE);
            features.forEach(feature -> begin(feature, simulation, Dice.forFeature(~seed, feature)));
            simulation.passUntil(simulation.world.now + 1);
            simulation.round();
            if (features.contains(Feature.EMERGENCY)) {
                simulation.world.schedules.emergency(simulation, new Dice(seed + 5));
            }
            for (Event event : events) {
                for (Feature feature : features) {
                    happen(
                            feature,
                            simulation,
                            new Dice(event.seed() + feature.name().hashCode()));
                }
                event.happen(simulation);
                afterEvent.accept(simulation.world);
            }
            new Recovery(simulation).run(dice);
            if (features.contains(Feature.LATE_RINGS) && dice.oneIn(2)) {
                new LateMonth(simulation, simulation.world).run(dice);
            } else if (features.contains(Feature.UNATTENDED_MONTH)) {
                new Unattended(simulation).run(dice);
            } else if (features.contains(Feature.HELD_MONTH) && !features.contains(Feature.LATE_RINGS)) {
                new HeldMonth(simulation, simulation.world).run(dice);
            }
            return new Run(simulation.world, null);
        } catch (RuntimeException e) {
            return new Run(simulation.world, e);
        }
    }

    private static void begin(Feature feature, Simulation simulation, Dice dice) {
        switch (feature) {
            case FARM -> simulation.world.farm.create(simulation, dice);
            case LATE_RINGS -> simulation.world.late.begin(simulation);
            case DOMAINS -> simulation.world.roles.createDomains(simulation, dice);
            default -> {}
        }
    }

    private static void happen(Feature feature, Simulation simulation, Dice dice) {
        World world = simulation.world;
        switch (feature) {
            case MONITORING -> world.monitoring.happen(dice);
            case OTHER_UPDATES -> world.others.happen(dice);
            case REPORTED_CONTROLLERS -> world.roles.happen(dice);
            case OTHER_INSTALLER -> world.installers.happen(simulation.agents, dice);
            case EXPEDITES_BY_CVE -> world.fixes.happen(dice);
            case CHANGING_FACTS -> new ChangingFacts(simulation, world, dice).happen();
            case STOPS -> new Stops(simulation, world, dice).happen();
            case PRUNED_CLUSTER -> new ChangingFacts(simulation, world, dice).pruneCluster();
            case MALFUNCTIONS -> world.malfunctions.happen(simulation, dice);
            case CUMULATIVE_CHOICES -> world.choices.happen(simulation, dice);
            case FARM -> world.farm.happen(simulation, dice);
            case LATE_RINGS -> world.late.happen(simulation, dice);
            case DOMAINS -> world.roles.loseController(simulation, dice);
            case UNDO_BY_KB -> {
                if (dice.oneIn(8)) {
                    simulation.operator.undoByKb(dice);
                }
            }
            case HOLDS_LET_RINGS_CONTINUE, EMERGENCY, HELD_MONTH, UNATTENDED_MONTH -> {}
        }
    }

    /// Removes features, and ever smaller runs of events, for as long as the same rule is broken.
    History shortened(FleetUnderTest.Factory store) {
        String rule = run(store).brokenRule();
        History shortest = this;
        for (Feature feature : features) {
            Set<Feature> fewer = EnumSet.copyOf(shortest.features);
            fewer.remove(feature);
            History candidate = new History(seed, fewer, events);
            shortest = candidate.run(store).brokenRule().equals(rule) ? candidate : shortest;
        }
        for (int length : new int[] {16, 8, 4, 2, 1, 1}) {
            for (int end = shortest.events.size(); end > 0; end -= length) {
                List<Event> fewer = new ArrayList<>(shortest.events);
                fewer.subList(Math.max(0, end - length), end).clear();
                History candidate = new History(seed, shortest.features, fewer);
                shortest = candidate.run(store).brokenRule().equals(rule) ? candidate : shortest;
            }
        }
        return shortest;
    }

    AssertionError error(Run run) {
        return new AssertionError(
                "-Dseed=%d, features %s, events %s%n%s%n%s"
                        .formatted(
                                seed,
                                features,
                                events.stream().map(Event::kind).toList(),
                                String.join("\n", run.world().lines()),
                                run.failure().getMessage()),
                run.failure());
    }
}

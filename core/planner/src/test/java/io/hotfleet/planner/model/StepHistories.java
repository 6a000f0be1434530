package io.hotfleet.planner.model;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The histories of the model test, in a fleet with [StepScripts].
public final class StepHistories {
    private static final int FAULTY_EVENTS_MAX = 14;

    private StepHistories() {}

    /// @throws AssertionError if a rule is broken
    public static List<String> trace(long seed, FleetUnderTest.Factory store) {
        return general(seed, store, new Coverage());
    }

    /// The scripts have faults during the first events, and work afterwards.
    static List<String> general(long seed, FleetUnderTest.Factory store, Coverage coverage) {
        StepScripts scripts = new StepScripts(seed, store, coverage);
        AtomicInteger eventsLeft = new AtomicInteger(1 + new Dice(seed).below(FAULTY_EVENTS_MAX));
        History history = History.of(seed);
        History.Run run = history.run(scripts::create, world -> {
            if (eventsLeft.getAndDecrement() > 0) {
                scripts.beginFaults(name -> world.machines.stream()
                        .filter(machine -> machine.name.equals(name))
                        .forEach(machine -> machine.ignoredCommand = true));
            } else {
                scripts.endFaults();
            }
        });
        if (run.failure() != null) {
            throw history.error(run);
        }
        try {
            scripts.checkEnd();
        } catch (RuntimeException e) {
            throw history.error(new History.Run(run.world(), e));
        }
        return run.world().lines();
    }

    /// In three months of four, the scripts have faults for as long as the hosts' agents do. The others may be healthy,
    /// and must then raise no alarm.
    static void ofHosts(long seed, FleetUnderTest.Factory store, Coverage coverage) {
        StepScripts scripts = new StepScripts(seed, store, coverage);
        if (seed % 4 == 3) {
            new HostHistory(seed).trace(scripts::create);
        } else {
            scripts.beginFaults(machine -> {});
            new HostHistory(seed).traceWithFailingSteps(scripts::create, scripts::endFaults);
        }
        try {
            scripts.checkEnd();
        } catch (RuntimeException e) {
            throw new AssertionError("-Dseed=%d: %s".formatted(seed, e.getMessage()), e);
        }
    }
}

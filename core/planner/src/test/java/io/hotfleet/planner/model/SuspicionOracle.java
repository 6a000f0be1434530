package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Evidence against an update lasts until it is explained. This remembers the harm as it was before an
/// undo or a retirement. [CleanUpModelTest] compares whole histories with and without that clean-up.
final class SuspicionOracle {
    private final World world;
    private final HarmOracle harm;
    private final Map<Update, List<Machine>> harmed = new HashMap<>();

    SuspicionOracle(World world) {
        this.world = world;
        this.harm = new HarmOracle(world);
    }

    /// @param rollouts the ids of those that exist
    void afterRound(Set<String> rollouts) {
        for (Update source : world.vendor.updates) {
            boolean cleanedUp = world.everUndone.contains(source.rollout)
                    || world.everUndone.contains(source.skippedAs)
                    || !world.machines.containsAll(harmed.getOrDefault(source, List.of()));
            if (!cleanedUp && rollouts.contains(source.rollout)) {
                harmed.put(source, harm.harmedBeyondLimit(source));
            }
        }
    }

    /// An operator has resumed the rollout, or accepted machines in it.
    void decided(String rollout) {
        harmed.keySet().removeIf(source -> source.rollout.equals(rollout) || source.skippedAs.equals(rollout));
    }

    /// A failed check counts only until it passes, also after an undo. The harm to the other machines remains.
    void recovered(Machine machine, Update source) {
        harmed.computeIfPresent(source, (update, machines) -> {
            List<Machine> left = machines.stream()
                    .filter(one -> !one.equals(machine) || HarmOracle.isHarmed(one, source))
                    .toList();
            return left.equals(machines) || harm.exceedsLimit(source, left::contains) ? left : List.of();
        });
    }

    /// Whether there has been a block, a finding or harm that may keep the engine from appointing a pilot.
    boolean mayExist() {
        return !world.blocked.isEmpty()
                || any(update -> world.monitoring.mayHold(update.rollout))
                || Stream.concat(world.machines.stream(), world.retired.stream())
                        .anyMatch(machine -> machine.overdue
                                || machine.evidence.stream().anyMatch(one -> one.sign() != Machine.Sign.LONE_RESTART));
    }

    /// For a machine that the engine has moved into a pilot ring.
    void checkAppointment(Machine machine) {
        harmed.forEach((source, machines) -> check(
                machines.isEmpty()
                        || isCured(source)
                        || world.vendor.updates.stream()
                                .anyMatch(later -> later.appears > source.appears && isSettled(later)),
                "no pilot is appointed under suspicion",
                machine,
                source));
    }

    /// For a command after a round.
    void checkSpread(Machine machine, Update update, Set<String> rollouts) {
        if (world.isPilot(machine) || !machine.evidence.isEmpty() || isSettled(update)) {
            return;
        }
        boolean trusted = any(other -> other.appears == update.appears && world.resumed.contains(other.rollout));
        check(
                trusted || world.undone.stream().noneMatch(update::isCounterpartOf),
                "an undo holds the month's other products",
                machine,
                update);
        for (Update source : world.vendor.updates) {
            if (trusted || !rollouts.contains(source.rollout)) {
                continue;
            }
            boolean hasHarmed = !harmed.getOrDefault(source, List.of()).isEmpty();
            if (hasHarmed) {
                world.coverage.judged(Coverage.Rule.SUSPICION);
            }
            boolean found = world.monitoring.holds(source.rollout) && !world.everUndone.contains(source.rollout);
            check(
                    !(hasHarmed || found)
                            || !(source.equals(update) || source.isCounterpartOf(update))
                            || world.aborted.contains(source.rollout),
                    "harm holds its update and the month's other products",
                    machine,
                    source,
                    update);
            if (source.appears < update.appears
                    && machine.lacks(source)
                    && !any(one -> one.appears > source.appears && one.appears <= update.appears && isSettled(one))) {
                check(
                        !found && (!(hasHarmed || world.blocked.contains(source)) || isCured(source)),
                        "a later update waits for a cure or a resume",
                        machine,
                        source,
                        update);
            }
        }
    }

    private boolean isCured(Update source) {
        Predicate<Machine> tried =
                machine -> machine.had.keySet().stream().anyMatch(later -> later.appears > source.appears);
        List<Machine> known = harmed.getOrDefault(source, List.of());
        return known.stream().filter(world.machines::contains).allMatch(tried)
                && Stream.concat(world.machines.stream(), world.retired.stream())
                        .anyMatch(tried.and(machine -> !machine.evidence.isEmpty() || !machine.accepted.isEmpty()));
    }

    private boolean any(Predicate<Update> which) {
        return world.vendor.updates.stream().anyMatch(which);
    }

    private boolean isSettled(Update update) {
        return world.resumed.contains(update.rollout) || world.everFinished.contains(update.rollout);
    }
}

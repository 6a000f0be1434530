package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The rules about harm. A rollout has to stop for evidence that is certain, and may be undone only for evidence that
/// is at least possible; between the two, the engine is free.
record HarmOracle(World world) {
    static final int WATCH_MINUTES = 7 * World.DAY;

    /// Of the last ring. Its other condition, 2 % of the updated machines, always holds in fleets of this size.
    private static final int THRESHOLD = 3;

    void checkSpread(Machine machine, Update update, boolean hasRollout) {
        for (Machine partner : Stream.concat(world.partners(machine).stream(), world.roles.fellows(machine).stream())
                .toList()) {
            check(
                    !isUnhealthy(partner, update)
                            && (!hasRollout
                                    || partner.evidence.stream()
                                            .noneMatch(one -> one.certain()
                                                    && one.update().isCounterpartOf(update))),
                    "an update does not follow a partner that it has harmed",
                    machine,
                    partner,
                    update);
        }
        if (!hasRollout || world.everFinished.contains(update.rollout)) {
            return;
        }
        check(

                // The round that withdraws the restart of a machine that is down leaves older commands to the next.
                !exceedsLimit(
                        update,
                        other -> isUnhealthy(other, update)
                                && !(other.signedOff && other.commandedInLastRound && machine.commandedInLastRound)),
                "harm beyond the limit stops a rollout",
                machine,
                update);
        check(
                world.machines.stream()
                        .filter(other -> !other.skippedAt.containsKey(update.skippedAs))
                        .flatMap(other -> other.evidence.stream())
                        .noneMatch(one -> one.certain()
                                && one.sign() == Machine.Sign.REPEATED_MALFUNCTION
                                && one.update().equals(update)),
                "a repeated malfunction holds a rollout",
                machine,
                update);
        checkFailures(machine, update);
    }

    boolean exceedsLimit(Update update, Predicate<Machine> unhealthy) {
        Predicate<Machine> counts = unhealthy.and(machine -> !machine.skippedAt.containsKey(update.skippedAs));
        List<Machine> harmed = world.machines.stream()
                .filter(counts)
                .filter(machine -> isHarmed(machine, update))
                .toList();
        return world.policy
                        .failureLimit()
                        .filter(limit ->
                                rings().anyMatch(ring -> count(ring, counts.and(harmed::contains)) > limit.number()))
                        .isPresent()
                || world.machines.stream().anyMatch(counts.and(world::isPilot))
                || harmed.stream()
                        .anyMatch(one ->
                                harmed.stream().filter(one::sharesRoleWith).count() >= THRESHOLD
                                        || world.machines.stream()
                                                .noneMatch(other -> !other.equals(one)
                                                        && other.sharesRoleWith(one)
                                                        && other.hadBy(update, world.now)));
    }

    /// Three machines are always 10 % of those that have tried.
    private void checkFailures(Machine machine, Update update) {
        Predicate<Machine> failing = other -> update.equals(other.failing)
                && update.awaits(other)
                && !other.tolerated.contains(update.rollout)
                && !other.skippedAt.containsKey(update.skippedAs);
        boolean piloted = count(other -> world.isPilot(other) && other.hadBy(update, world.now)) > 0;
        Predicate<Machine> confirmed = failing.and(other -> other.failedRetry || !piloted);
        FailureGate limit = world.policy.failureLimit().orElse(null);
        check(
                count(confirmed.and(other -> other.tolerated.isEmpty() && other.failed.size() == 1)) < THRESHOLD
                        && (limit == null || rings().allMatch(ring -> count(ring, failing) <= limit.number())),
                "unaccepted failures stop a rollout",
                machine,
                update);
    }

    /// The machines that have certainly had a stop error or a removal, if those alone exceed the limit.
    List<Machine> harmedBeyondLimit(Update update) {
        Predicate<Machine> harmed =
                machine -> isHarmed(machine, update) && !machine.skippedAt.containsKey(update.skippedAs);
        return world.machines.stream().anyMatch(harmed) && exceedsLimit(update, harmed)
                ? world.machines.stream().filter(harmed).toList()
                : List.of();
    }

    /// For a rollout that has just stopped. Deferrals never stop one, and without a limit neither do
    /// silence, a lone restart or two failures.
    void checkStop(String rollout) {
        boolean auto = world.policy.failureLimit().isEmpty();
        check(
                world.monitoring.mayHold(rollout)
                        || count(machine -> !machine.failed.isEmpty()
                                        || !machine.removedByHand.isEmpty()
                                        || machine.failedRemovals > 0
                                        || machine.failedOther)
                                >= (auto ? THRESHOLD : 1)
                        || count(machine -> world.isMissing(machine) && (!auto || machine.work != null)) > 0
                        || count(machine -> counting(machine)
                                        .anyMatch(one -> !auto || one.sign() != Machine.Sign.LONE_RESTART))
                                > 0,
                "a machine's own trouble stops no rollout",
                rollout);
    }

    /// For a fleet that has come to rest.
    void checkShown(Rollout rollout) {
        RolloutId id = rollout.key().id();
        long harmed = world.machines.stream()
                .filter(machine -> machine.evidence.stream()
                        .anyMatch(one -> one.certain() && one.update().rollout.equals(id.value())))
                .count();
        int shown = world.counts(rollout).unhealthy();
        check(
                shown >= harmed
                        || (rollout.state().ended()
                                && world.vendor.current().noneMatch(update -> update.rollout.equals(id.value()))),
                "a rollout shows the machines that it has harmed",
                id,
                shown);
        boolean held = !rollout.state().halted()
                && rollout.waiting() != null
                && rollout.waiting().code() == WaitCode.UNHEALTHY;
        check(
                !held
                        || world.monitoring.mayHold(id.value())
                        || world.machines.stream()
                                .anyMatch(machine -> !machine.evidence.isEmpty() || world.isMissing(machine)),
                "only evidence holds a rollout for harm",
                id,
                rollout.waiting());
    }

    void checkAutomaticUndo(Update hotpatch) {
        check(hotpatch.isHotpatch(), "the policy undoes only hotpatches", hotpatch);
        check(
                world.policy.onFailure() == Policy.OnFailure.UNDO,
                "only the policy or an operator starts an undo",
                hotpatch);
        check(
                !world.everFinished.contains(hotpatch.rollout),
                "a rollout that has finished is never undone automatically",
                hotpatch);
        check(
                rings().anyMatch(ring -> justifiesUndo(ring, hotpatch)),
                "an undo needs evidence beyond the gate",
                hotpatch);
    }

    private boolean justifiesUndo(int ring, Update hotpatch) {
        Predicate<Update> ofRollout = update -> update.rollout.equals(hotpatch.rollout);
        Predicate<Machine> strong =
                machine -> counting(machine).anyMatch(one -> one.strong() && ofRollout.test(one.update()));
        Predicate<Machine> any = machine -> counting(machine)
                        .anyMatch(one -> one.sign() != Machine.Sign.FOUND_GONE && ofRollout.test(one.update()))
                || ((ofRollout.test(machine.has) || machine.isInstalling(ofRollout)) && world.isMissing(machine));
        return count(strong) >= 2
                || world.policy
                        .failureLimit()
                        .filter(limit -> world.isPilot(ring)
                                ? count(ring, any) > limit.number()
                                : count(ring, strong) >= THRESHOLD)
                        .isPresent();
    }

    /// What may stop or undo a rollout: neither a malfunction, nor what the machine has reported since it was skipped.
    private static Stream<Machine.Evidence> counting(Machine machine) {
        return machine.evidence.stream()
                .filter(one -> !one.sign().onlyHolds())
                .filter(one -> !machine.skipped.contains(one.update().skippedAs)
                        || one.at() <= machine.skippedAt.get(one.update().skippedAs));
    }

    static boolean isHarmed(Machine machine, Update update) {
        return machine.evidence.stream()
                .anyMatch(one -> one.certain()
                        && (one.strong() || one.sign().onlyHolds())
                        && one.update().equals(update));
    }

    private boolean isUnhealthy(Machine machine, Update update) {
        boolean tested = world.isTester(machine)
                && machine.lastSeen
                        >= machine.installedAt + world.policy.rings().getFirst().soak();
        boolean down = machine.signedOff
                && !tested
                && machine.work == null
                && machine.has.equals(update)
                && world.now < machine.installedAt + WATCH_MINUTES
                && !machine.accepted.contains(update.rollout)
                && world.fleet.feed().stream().noneMatch(command -> command.machine() == machine.number);
        return down
                || machine.evidence.stream()
                        .anyMatch(one -> one.certain() && one.update().equals(update));
    }

    private long count(int ring, Predicate<Machine> which) {
        return world.ring(ring).stream().filter(which).count();
    }

    private long count(Predicate<Machine> which) {
        return world.machines.stream().filter(which).count();
    }

    private IntStream rings() {
        return IntStream.range(0, world.policy.rings().size());
    }
}

package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.planner.rollout.Rollout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The rules about pilots and their stand-ins. The engine chooses which machines go ahead of their rings, and this
/// checks that it may.
final class PilotOracle {
    private final World world;
    private final RingOracle rings;
    private final Map<String, Set<Integer>> ahead = new HashMap<>();

    /// The machines that have been missing in the middle of an installation, which counts as harm after an undo.
    private final Set<Machine> lost = new HashSet<>();

    /// The rollouts that have been seen under a suspicion.
    private final Set<String> suspected = new HashSet<>();

    PilotOracle(World world, RingOracle rings) {
        this.world = world;
        this.rings = rings;
    }

    void observe(Rollout rollout) {
        Set<Integer> now = rollout.clearance().ahead();
        Set<Integer> before = ahead.put(rollout.key().id().value(), now);
        // Each answer of a step causes a round, so a stand-in and a later suspicion can be seen together.
        boolean wasUnsuspected = rollout.clearance().suspicion() == null
                || (suspected.add(rollout.key().id().value()) && world.hasSteps());
        for (Machine machine : world.machines) {
            if (machine.off && machine.work != null && rollout.state().undoes()) {
                lost.add(machine);
            }
            if (now.contains(machine.number) && (before == null || !before.contains(machine.number))) {
                world.log(" ", machine, "goes ahead in", rollout.key().id());
                check(
                        !machine.evidence.isEmpty()
                                || machine.work != null
                                || lost.contains(machine)
                                || (mayStandIn(machine, rollout) && wasUnsuspected),
                        "only harmed machines and stand-ins go ahead",
                        machine);
            }
        }
    }

    private boolean mayStandIn(Machine machine, Rollout rollout) {
        return ChosenRings.named(world, machine) < 0
                && ChosenRings.firsts(world, machine).isEmpty()
                && world.machines.stream()
                        .anyMatch(other ->
                                other.sharesRoleWith(machine) && !other.unit().equals(machine.unit()))
                && world.machines.stream()
                        .anyMatch(other -> world.isPilot(other)
                                ? other.troubled.hasAppliedSince(rollout.appeared())
                                : cannotBecomePilot(other));
    }

    private boolean cannotBecomePilot(Machine machine) {
        return world.suspicions.mayExist()
                || world.isRestrictedByRing(machine)
                || world.schedules.changesWindow(machine, 0);
    }

    boolean isAhead(Machine machine, Update update) {
        return ahead.get(update.rollout).contains(machine.number);
    }

    void checkFirstRing(Machine machine, Update update) {
        List<Machine> awaited = world.ring(0).stream()
                .filter(pilot -> machine.ring > 0 && pilot.runs(update) && !rings.mayBePassed(pilot, update))
                .filter(pilot -> !world.late.mayPass(machine, pilot, update))
                .toList();
        if (!awaited.isEmpty()) {
            world.coverage.judged(Coverage.Rule.PILOTS_FIRST);
        }
        for (Machine pilot : awaited) {
            check(!update.awaits(pilot), "pilots go first", pilot, machine, update);
            check(
                    !pilot.has.equals(update) || pilot.installedAt + soak(update, 0) <= world.now,
                    "pilots soak",
                    pilot,
                    machine,
                    update);
        }
    }

    /// The automatic gate passes by a pilot only if another machine has soaked the update in its place.
    void checkTried(Machine machine, Update update) {
        if (isInterrupted(update) || update.appears < world.vendor.newest().appears) {
            return;
        }
        int soak = IntStream.range(0, world.policy.rings().size())
                .filter(world::isPilot)
                .map(ring -> soak(update, ring))
                .min()
                .orElse(0);
        List<Machine> soaked = Stream.concat(world.machines.stream(), world.retired.stream())
                .filter(other -> other.hadBy(update, world.now - soak))
                .toList();
        for (Machine pilot : world.machines) {
            if (!world.isPilot(pilot)
                    || pilot.ring >= machine.ring
                    || pilot.waived.covers(update)
                    || isPassedWave(pilot, update)
                    || !pilot.tolerated.isEmpty()
                    || !pilot.evidence.isEmpty()
                    || !pilot.is(Machine.Verdict.ELIGIBLE, world.now)) {
                continue;
            }
            if (update.awaits(pilot)) {
                world.coverage.judged(Coverage.Rule.PASSED_PILOT);
                check(
                        !world.isTester(pilot) || soaked.stream().anyMatch(world::isTester),
                        "a test ring passes only after a member has soaked",
                        machine,
                        update);
                check(
                        world.isPilot(machine)
                                || isAhead(machine, update)
                                || !pilot.sharesRoleWith(machine)
                                || soaked.stream().anyMatch(machine::sharesRoleWith),
                        "a role waits for its pilot or a stand-in",
                        pilot,
                        machine,
                        update);
            } else if (!pilot.troubled.covers(update)
                    && !pilot.isIrregular(update)
                    && world.machines.stream().noneMatch(other -> world.isPilot(other) && other.runs(update))) {
                check(
                        !soaked.isEmpty()
                                || isAhead(machine, update)
                                || world.vendor
                                        .current()
                                        .noneMatch(theirs -> theirs.isCounterpartOf(update)
                                                && theirs.awaits(pilot)
                                                && isFree(theirs)),
                        "a product without pilots waits for the other's",
                        pilot,
                        machine,
                        update);
            }
        }
    }

    /// Whether the pilots of the update's month may have lost their update, or be kept from it.
    private boolean isInterrupted(Update update) {
        return world.vendor.updates.stream()
                .anyMatch(one -> one.appears == update.appears
                        && (world.blocked.contains(one) || world.everUndone.contains(one.rollout)));
    }

    /// A later wave gets no stand-ins.
    private boolean isPassedWave(Machine machine, Update update) {
        return world.isInLaterWave(machine)
                && world.machines.stream()
                        .anyMatch(other -> other.ring <= machine.ring && other.troubled.covers(update));
    }

    private boolean isFree(Update update) {
        return world.blocked.isEmpty()
                && !world.aborted.contains(update.rollout)
                && (!world.policy.needsApproval() || world.approved.contains(update.rollout));
    }

    private int soak(Update update, int ring) {
        int usual = world.policy.rings().get(ring).soak();
        return world.vendor.updates.stream()
                .filter(one -> one.equals(update) || one.isCounterpartOf(update))
                .mapToInt(one -> world.expedites.soak(one.rollout, usual))
                .min()
                .orElseThrow();
    }
}

package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.ring.PassedRing;
import io.hotfleet.planner.rollout.Rollout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rules of `whenLate: continue`. The engine decides when it passes a ring, and this checks that it may. The
/// [LateMonth] checks the exact time.
final class LateOracle {
    private static final Policy.Ring LAST =
            new Policy.Ring("last", 0, 0, List.of("c2"), List.of("erp"), null, null, null, null);

    private final World world;

    /// By the id of a rollout, the rings that it has left before their end.
    private final Map<String, Set<Integer>> passed = new HashMap<>();

    private boolean active;

    LateOracle(World world) {
        this.world = world;
    }

    /// From now on, every policy has that default, and a production ring after the broad one.
    void begin(Simulation simulation) {
        active = true;
        simulation.operator.setPolicy(world.policy);
    }

    Policy addTo(Policy plain) {
        if (!active) {
            return plain;
        }
        List<Policy.Ring> rings = new ArrayList<>(plain.rings());
        if (rings.getLast().name().equals("broad")) {
            rings.add(LAST);
        }
        return plain.with(PolicySetting.RINGS, rings).with(PolicySetting.WHEN_LATE, null);
    }

    /// The month is nearly over.
    void happen(Simulation simulation, Dice dice) {
        if (dice.oneIn(12)) {
            simulation.passUntil(world.vendor.nextPatchTuesday() - dice.of(100, World.DAY, 4 * World.DAY));
        }
    }

    void observe(Rollout rollout) {
        String id = rollout.key().id().value();
        Set<Integer> now =
                rollout.rings().passed().stream().map(PassedRing::ring).collect(Collectors.toSet());
        Set<Integer> before = passed.getOrDefault(id, Set.of());
        passed.put(id, now);
        // A cumulative update that gets its own rollout takes over the rings of its month.
        if (!before.containsAll(now) && updates(id).anyMatch(update -> update.rollout.equals(update.skippedAs))) {
            now.stream().filter(ring -> !before.contains(ring)).forEach(ring -> checkPass(id, ring));
        }
    }

    private void checkPass(String rollout, int ring) {
        world.log("  rollout", rollout, "passes ring", ring);
        world.coverage.judged(Coverage.Rule.LATE_RING);
        check(active && !world.isPilot(ring), "only the policy lets a ring pass, and never the pilots", rollout);
        Update any = updates(rollout).findAny().orElseThrow();
        List<Machine> members =
                world.ring(ring).stream().filter(machine -> machine.runs(any)).toList();
        List<Machine> late = members.stream()
                .filter(machine -> machine.is(Machine.Verdict.ELIGIBLE, world.now) && !world.backups.isStale(machine))
                .filter(machine -> updates(rollout).anyMatch(update -> update.imported && update.awaits(machine)))
                .toList();
        long soaked = members.stream()
                .filter(machine -> hasSoaked(machine, any, ring))
                .count();
        check(soaked > late.size(), "more than half of a ring soak before it is passed", rollout, late);
        for (Machine machine : world.machines) {
            check(
                    machine.evidence.stream()
                            .noneMatch(
                                    one -> one.certain() && one.update().rollout.equals(rollout)),
                    "no ring is passed against evidence",
                    machine);
            check(
                    !world.malfunctions.failsCheck(machine)
                            || !machine.work.update().rollout.equals(rollout)
                            || machine.waived.covers(machine.work.update()),
                    "no ring is passed while a machine fails a check",
                    machine);
        }
        for (Machine machine : late) {
            boolean isAwaited = !machine.isIrregular(any) && !machine.troubled.covers(any) && machine.skipped.isEmpty();
            check(!isAwaited || !isUnderClosingHold(machine), "a hold keeps the next ring closed", machine);
        }
    }

    private boolean isUnderClosingHold(Machine machine) {
        return !world.holdsLetRingsContinue && world.isOnHold(machine);
    }

    /// Whether the machine need not wait for an earlier one. It does if it has the same role, and nobody has tried
    /// that.
    boolean mayPass(Machine machine, Machine earlier, Update update) {
        return passed.getOrDefault(update.rollout, Set.of()).contains(earlier.ring)
                && (!earlier.sharesRoleWith(machine)
                        || Stream.concat(world.machines.stream(), world.retired.stream())
                                .anyMatch(one -> one.sharesRoleWith(machine) && hasSoaked(one, update, earlier.ring)));
    }

    private boolean hasSoaked(Machine machine, Update update, int ring) {
        int soak = world.expedites.soak(
                update.rollout, world.policy.rings().get(ring).soak());
        return machine.hadBy(update, world.now - soak);
    }

    private Stream<Update> updates(String rollout) {
        return world.vendor.updates.stream().filter(update -> update.rollout.equals(rollout));
    }
}

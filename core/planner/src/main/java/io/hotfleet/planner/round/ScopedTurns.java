package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.progress.ScopedMachine;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.FixScope;
import io.hotfleet.planner.rollout.Rollout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Decides whose turn it is among the machines of a [FixScope]. The rollout's own rings and soaks go on beside them
/// unchanged, so neither side waits for the other.
///
/// 1. A machine is covered while it lacks the fix. A pilot is covered while a machine in a later ring does.
/// 2. They go in the order of their rings and batches. Each waits until the earlier ones have had the update for the
///    shortened soak, but not for those that are stuck, and a hotpatch waits for no restart.
/// 3. A trait that a pilot has must have been tried by one of the earlier machines, even if that pilot is stuck.
/// 4. No further machine is released unless the rollout's health would also let a ring open.
@NullMarked
record ScopedTurns(RingOpening rings, Rollout rollout) {

    /// What the machines of the earlier turns mean for either a hotpatch or a restart.
    private static final class EarlierTurns {
        final Set<String> piloted = new HashSet<>();
        final Set<String> tried = new HashSet<>();
        final Map<Integer, Long> lastInstalledByRing = new HashMap<>();
        boolean isBusy;
    }

    /// Itself where nothing changes.
    Rollout following() {
        Expedite before = rollout.rings().expedites();
        if (before == null) {
            return rollout;
        }
        Expedite now = before.withEach(
                grant -> grant.scope() == null ? grant : grant.with(next(grant.scope(), grant.soakMinutes())));
        if (!now.equals(before)) {
            new ProductUnits(rings.in(), rings.counts(), rollout).wakeAll();
        }
        return rollout.with(rollout.rings().with(now));
    }

    private FixScope next(FixScope scope, int soakMax) {
        List<ScopedMachine> machines = rings.counts().of(rollout).scoped().stream()
                .filter(one -> scope.includes(one.number()))
                .toList();
        BitSet covered = covered(scope, machines);
        BitSet released = new BitSet();
        long minute = rings.in().minute();
        long review = Minutes.NEVER;
        Map<Long, Boolean> isHealthy = new HashMap<>();
        // Only an operator chooses a pilot, because the preview has to name it.
        boolean hasLostPilot = machines.stream()
                        .filter(one -> scope.pilots().get(one.number()))
                        .count()
                < scope.pilots().cardinality();
        for (Map.Entry<Integer, Long> start :
                starts(machines, hasLostPilot ? new BitSet() : covered, soakMax).entrySet()) {
            if (start.getValue() <= minute
                    && (scope.released().get(start.getKey())
                            || isHealthy.computeIfAbsent(
                                    start.getValue(), soaked -> rings.mayOpenMore(rollout, soaked)))) {
                released.set(start.getKey());
            } else {
                review = Math.min(review, start.getValue());
            }
        }
        return new FixScope(scope.lacking(), scope.pilots(), covered, released, review);
    }

    private static BitSet covered(FixScope scope, List<ScopedMachine> machines) {
        BitSet covered = new BitSet();
        Set<String> wanted = new HashSet<>();
        for (List<ScopedMachine> turn : inTurns(machines).reversed()) {
            List<ScopedMachine> own = turn.stream()
                    .filter(one -> scope.isLacking(one.number(), one.has())
                            || (scope.mayTry(one.number()) && !Collections.disjoint(wanted, one.traits())))
                    .toList();
            own.forEach(one -> covered.set(one.number()));
            own.stream()
                    .filter(one -> one.trial() != ScopedMachine.Trial.WAIVED)
                    .forEach(one -> wanted.addAll(one.traits()));
        }
        return covered;
    }

    /// By covered machine, the minute from which it may begin; or NEVER.
    private Map<Integer, Long> starts(List<ScopedMachine> machines, BitSet covered, int soakMax) {
        Map<Integer, Long> starts = new HashMap<>();
        for (boolean restart : new boolean[] {false, true}) {
            EarlierTurns earlier = new EarlierTurns();
            for (List<ScopedMachine> turn : inTurns(machines)) {
                turn.stream()
                        .filter(one -> one.restarts() == restart && covered.get(one.number()))
                        .forEach(one -> starts.put(one.number(), start(one, earlier, soakMax)));
                for (ScopedMachine one : turn) {
                    if (one.trial() == ScopedMachine.Trial.UPDATED) {
                        earlier.tried.addAll(one.traits());
                        earlier.lastInstalledByRing.merge(one.ring(), one.installedAt(), Math::max);
                    } else if (rings.in().policy().isPilotRing(one.ring())) {
                        earlier.piloted.addAll(one.traitsTriedFor(restart));
                    }
                    earlier.isBusy |= covered.get(one.number())
                            && one.trial() == ScopedMachine.Trial.EXPECTED
                            && (restart || !one.restarts());
                }
            }
        }
        return starts;
    }

    private long start(ScopedMachine machine, EarlierTurns earlier, int soakMax) {
        if (earlier.isBusy
                || !machine.traits().stream().filter(earlier.piloted::contains).allMatch(earlier.tried::contains)) {
            return Minutes.NEVER;
        }
        long start = 0;
        for (Map.Entry<Integer, Long> last : earlier.lastInstalledByRing.entrySet()) {
            Policy.Ring ring = rings.in().policy().rings().get(last.getKey());
            int soak = last.getKey() < machine.ring()
                    ? ring.soak()
                    : Objects.requireNonNullElse(ring.batchSoakMinutes(), 0);
            start = Math.max(start, last.getValue() + Math.min(soak, soakMax));
        }
        return start;
    }

    private static List<List<ScopedMachine>> inTurns(List<ScopedMachine> machines) {
        Map<ScopedMachine, List<ScopedMachine>> turns = new TreeMap<>(ScopedMachine.BY_TURN);
        machines.forEach(
                one -> turns.computeIfAbsent(one, first -> new ArrayList<>()).add(one));
        return List.copyOf(turns.values());
    }
}

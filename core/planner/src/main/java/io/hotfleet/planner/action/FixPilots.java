package io.hotfleet.planner.action;

import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.ScopedMachine;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.FixScope;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Chooses the scope of an expedite for a rollout that has replaced a fix: the machines that lack the fix, and one
/// pilot for each of their traits. A pilot that needs no exception of its own is preferred.
@NullMarked
final class FixPilots {

    private final LiveContext in;
    private final SortedMap<Integer, ScopedMachine> machines = new TreeMap<>();
    private final FixScope scope = new FixScope(new TreeMap<>(), new BitSet());

    private FixPilots(LiveContext in) {
        this.in = in;
    }

    /// @param lacking see [MissingFix#machines]
    static FixPilots of(LiveContext in, Rollout rollout, Map<String, Long> lacking) {
        FixPilots pilots = new FixPilots(in);
        UnitReader reader =
                new UnitReader(in, in.gates(in.state().rollouts().all().get()));
        reader.forEach(facts -> {
            UnitProgress unit = new UnitProgress(
                    reader, facts, rollout, rollout.offer(in.plan()).orElse(null));
            for (Member member : unit.members()) {
                pilots.machines.put(member.number(), ScopedMachine.of(unit, member));
                Optional.ofNullable(lacking.get(member.name())).ifPresent(needs -> pilots.scope
                        .lacking()
                        .computeIfAbsent(needs, absent -> new BitSet())
                        .set(member.number()));
            }
        });
        // From the last ring down, because a pilot in a later ring needs pilots itself.
        for (int ring = in.policy().rings().size() - 1; ring > 0; ring--) {
            pilots.chooseFor(ring, true);
            pilots.chooseFor(ring, false);
        }
        pilots.machines.values().stream()
                .filter(one -> pilots.scope.pilots().get(one.number()) && one.trial() == ScopedMachine.Trial.UPDATED)
                .forEach(one -> pilots.scope
                        .lacking()
                        .computeIfAbsent(0L, absent -> new BitSet())
                        .set(one.number()));
        return pilots;
    }

    FixScope scope() {
        return scope;
    }

    /// Names the pilots that have the fix.
    Optional<Message> note() {
        List<String> names = machines.values().stream()
                .filter(one -> scope.pilots().get(one.number())
                        && !scope.isLacking(one.number(), one.has())
                        && one.trial() != ScopedMachine.Trial.UPDATED)
                .map(one -> in.topology().machine(one.number()).name())
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(EmergencyText.FIX_PILOTS.of(names.size(), String.join(", ", names)));
    }

    private void chooseFor(int ring, boolean restart) {
        List<ScopedMachine> candidates = machines.values().stream()
                .filter(one -> one.ring() < ring && in.policy().isPilotRing(one.ring()))
                .toList();
        // The product comes last, because the pilot of any other trait tries it too.
        List<String> traits = machines.values().stream()
                .filter(one -> one.ring() == ring
                        && one.restarts() == restart
                        && scope.includes(one.number())
                        && one.trial() != ScopedMachine.Trial.UPDATED)
                .flatMap(one -> one.traitsTriedFor(restart).reversed().stream())
                .distinct()
                .toList();
        for (String trait : traits) {
            candidates.stream()
                    .filter(one -> one.traitsTriedFor(restart).contains(trait))
                    .min(Comparator.comparing(ScopedMachine::trial)
                            .thenComparing(one -> !scope.includes(one.number()))
                            .thenComparing(ScopedMachine::restarts)
                            .thenComparingLong(ScopedMachine::installedAt)
                            .thenComparing(ScopedMachine.BY_TURN)
                            .thenComparing(one -> in.topology().isClustered(one.number())))
                    .ifPresent(pilot -> scope.pilots().set(pilot.number()));
        }
    }
}

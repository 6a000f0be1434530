package io.hotfleet.planner.round;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.HarmedMachines;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.ring.ShortSoak;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Stores each rollout's [Clearance], from [Suspicions], [PilotWaits], [ShortSoaks], [HeldTrials], [ProductWaits] and
/// [HarmedMachines]. It wakes the units that a change affects.
@NullMarked
record Clearances(
        LiveContext in,
        UnitReader reader,
        RolloutCounts counts,
        RoundRollouts rollouts,
        boolean upToDate,
        boolean lacksPilots) {
    /// @param nextCure see [HarmRecorder#update]
    void update(long nextCure) {
        // The wait for another product depends on that product's suspicion, which may have been derived later.
        if (derive(nextCure)) {
            derive(nextCure);
        }
    }

    /// Returns whether a suspicion has ended.
    private boolean derive(long nextCure) {
        boolean hasSuspicionEnded = false;
        List<Rollout> counted = new ArrayList<>(rollouts.all());
        counted.removeIf(rollout -> !counts.has(rollout));
        boolean maySuspect = new Suspicions(in, rollouts.all()).arePossible();
        for (int i = 0; i < counted.size(); i++) {
            Rollout rollout = counted.get(i);
            Clearance before = rollout.clearance();
            Clearance now = of(rollout, month(rollout, counted), maySuspect, nextCure);
            if (now.equals(before)) {
                continue;
            }
            counted.set(i, rollout.with(now));
            rollouts.write(counted.get(i));
            hasSuspicionEnded |= before.suspicion() != null && now.suspicion() == null;
            if (!now.soaked().equals(before.soaked())) {
                counts.recountUnhealthy(reader, counted.get(i));
            }
            if (!Objects.equals(now.ringWait(), before.ringWait())) {
                wakeRings(rollout, before.ringWait(), now.ringWait());
            }
            wakeForTrials(rollout, before, now);
            wakeChanged(before.ahead(), now.ahead());
            if (!now.harmed().equals(before.harmed())) {
                wakeChanged(partners(before), Set.of());
                wakeChanged(partners(now), Set.of());
            }
        }
        return hasSuspicionEnded;
    }

    /// Each role ends its soak at a time of its own. Waking the whole product for each would cost roles times machines.
    private void wakeForTrials(Rollout rollout, Clearance before, Clearance now) {
        ProductUnits units = new ProductUnits(in, counts, rollout);
        boolean changesSuspicion = !Objects.equals(now.suspicion(), before.suspicion());
        Set<String> traits = now.traitsThatDiffer(before);
        boolean reachesBeyondPilots = rollout.rings().open() > now.pilotRing() + 1
                || !now.ahead().isEmpty()
                || now.shortSoak() != null
                || rollout.state().ended();
        if (!now.heldTrials().equals(before.heldTrials()) || (changesSuspicion && reachesBeyondPilots)) {
            units.wakeAll();
        } else if (!now.hasSameFit(before)) {
            units.wakeLacking(unit -> true);
        } else if (!traits.isEmpty() && reachesBeyondPilots) {
            units.wakeLacking(mayAwait(rollout, traits));
        } else if (!traits.isEmpty() || changesSuspicion) {
            in.state().restraints().wake(in.minute());
        }
    }

    /// A unit to which the update is still closed looks at the pilots when it opens.
    private Predicate<Unit> mayAwait(Rollout rollout, Set<String> traits) {
        boolean concernsAll = traits.stream().anyMatch(trait -> reader.isUpdate(rollout, trait));
        Offer offer = rollout.offer(in.plan()).orElse(null);
        return unit -> {
            boolean isRingOpen =
                    rollout.state().ended() || unit.ring() < rollout.rings().open();
            for (Member member : unit.members()) {
                boolean hasTrait = concernsAll || !Collections.disjoint(member.roles(), traits);
                if (hasTrait
                        && (isRingOpen
                                || offer == null
                                || reader.gates().opens(offer, unit.ring(), member) <= in.minute())) {
                    return true;
                }
            }
            return false;
        };
    }

    /// The units of earlier rings are left asleep, because the wait is derived from what they have decided.
    private void wakeRings(Rollout rollout, Clearance.@Nullable RingWait before, Clearance.@Nullable RingWait now) {
        IntPredicate waits = ring -> (before != null && before.ring() == ring) || (now != null && now.ring() == ring);
        in.state()
                .restraints()
                .wakeUnits(
                        counts.of(rollout)
                                .units(tally -> waits.test(tally.ring()))
                                .toArray(),
                        in.minute());
    }

    /// Wakes the machines that are in only one of the sets. Related units follow, because they are decided together.
    private void wakeChanged(Set<Integer> before, Set<Integer> now) {
        int[] units = Stream.concat(before.stream(), now.stream())
                .filter(machine -> before.contains(machine) != now.contains(machine))
                .mapToInt(in.topology()::unitNumberOf)
                .filter(in.topology()::hasUnit)
                .distinct()
                .sorted()
                .toArray();
        if (units.length > 0) {
            in.state().restraints().wakeUnits(units, in.minute());
        }
    }

    private Clearance of(Rollout rollout, List<Rollout> month, boolean maySuspect, long nextCure) {
        boolean over = rollout.state().ended() || rollout.state().undoes();
        List<Suspicions.Cause> causes =
                over || !maySuspect ? List.of() : new Suspicions(in, rollouts.all()).against(rollout);
        Clearance.Suspicion suspicion = Suspicions.summary(causes);
        Clearance before = rollout.clearance();
        List<Rollout> approved = approved(rollout, month);
        ProductWaits products = new ProductWaits(reader, counts);
        Clearance.RingWait ringWait = products.of(rollout, approved);
        HeldTrials held = new HeldTrials(reader, counts, rollout, month);
        Map<String, Clearance.HeldTrial> heldTrials = over ? Map.of() : held.byRole();
        boolean unproven = isUnproven(rollout) || hasFinishedUnderSuspicion(rollout);
        Map<String, Long> triedRoles = over ? Map.of() : held.triedRoles();
        long passes = new LateRings(reader, counts).passesAt(rollout);
        long soakEnds = reader.ringSoakEnds(rollout);
        boolean isShortened = soakEnds < rollout.rings().soakEnds(in.policy());
        int pilotRing = in.policy().lastPilotRing();
        // A machine that went ahead under other rings must not overtake the new pilots.
        Set<Integer> ahead = new HashSet<>(pilotRing > before.pilotRing() ? Set.of() : before.ahead());
        if (suspicion != null && rollout.rings().open() > pilotRing + 1) {
            causes.forEach(cause -> ahead.addAll(cause.trials()));
        }
        PilotWaits pilotWaits =
                new PilotWaits(reader, counts, month, approved, upToDate, suspicion != null, lacksPilots);
        Clearance pilots = pilotWaits.of(rollout, ahead);
        ShortSoaks shortSoaks = new ShortSoaks(reader, pilotWaits);
        ShortSoak shortSoak = shortSoaks.of(rollout, pilots.awaited().keySet());
        long ringReview = Math.min(ahead(passes), isShortened ? ahead(soakEnds) : Minutes.NEVER);
        long waitReview =
                Math.min(Math.min(pilots.review(), shortSoaks.review()), Math.min(products.review(), held.review()));
        // A message that was stored can differ in the types of its arguments.
        boolean same = suspicion != null
                && before.suspicion() != null
                && suspicion.ids().equals(before.suspicion().ids())
                && suspicion.affectedFrom() == before.suspicion().affectedFrom()
                && suspicion.needsDecision() == before.suspicion().needsDecision();
        return new Clearance(
                pilotRing,
                pilots.soaked(),
                pilots.awaited(),
                Set.copyOf(ahead),
                pilots.dismissed(),
                same ? before.suspicion() : suspicion,
                Math.min(Math.min(ringReview, waitReview), suspicion == null ? Minutes.NEVER : nextCure),
                ringWait,
                unproven,
                heldTrials,
                triedRoles,
                shortSoak,
                before.keepsOneRing(),
                harmed(rollout));
    }

    private Map<Integer, HarmedMachine> harmed(Rollout rollout) {
        RolloutCount count = counts.of(rollout);
        RolloutProgress.Ring total = count.progress().total();
        if (total.unhealthy() > total.accepted()) {
            return new HarmedMachines(reader, rollout)
                    .among(count.units(tally -> tally.unhealthy() > tally.accepted()));
        }
        return rollout.clearance().harmed().isEmpty()
                ? Map.of()
                : new HarmedMachines(reader, rollout).among(IntStream.empty());
    }

    private static Set<Integer> partners(Clearance clearance) {
        return clearance.harmed().values().stream()
                .flatMap(harmed -> harmed.partners().stream())
                .collect(Collectors.toSet());
    }

    private long ahead(long minute) {
        return minute > in.minute() ? minute : Minutes.NEVER;
    }

    /// A rollout that needed only its pilots finishes despite a suspicion. It does not end one that awaits a decision.
    private boolean hasFinishedUnderSuspicion(Rollout rollout) {
        Clearance before = rollout.clearance();
        if (!(rollout.state() instanceof RolloutState.Finished)) {
            return false;
        }
        return before.suspicion() != null
                ? before.suspicion().needsDecision()
                : before.unproven()
                        && new Suspicions(in, rollouts.all())
                                .against(rollout).stream().anyMatch(Suspicions.Cause::needsDecision);
    }

    /// It stays so until the skipped machines have the update or a later one.
    private boolean isUnproven(Rollout rollout) {
        RolloutProgress progress = counts.of(rollout).progress();
        Clearance before = rollout.clearance();
        if (!before.unproven()
                && !(rollout.state() instanceof RolloutState.Finished(Message leftOut) && leftOut != null)) {
            return false;
        }
        RolloutProgress.Ring beyond =
                progress.total().plus(progress.first(in.policy().lastPilotRing() + 1), -1);
        return before.unproven()
                ? beyond.done() < beyond.machines()
                : beyond.skipped() > 0 && (beyond.done() == 0 || before.suspicion() != null);
    }

    private List<Rollout> month(Rollout own, List<Rollout> counted) {
        List<Rollout> month = new ArrayList<>(counted);
        month.removeIf(other -> !other.key().month().equals(own.key().month())
                || (!other.key().equals(own.key())
                        && (own.key().kb() != null
                                || other.key().kb() != null
                                || other.gate(in.policy()).status() == RolloutGates.Status.ABORTED)));
        return month;
    }

    private List<Rollout> approved(Rollout own, List<Rollout> month) {
        // No unit has the number 0. A rollout without its own approval expects all others to be approved with it.
        Set<String> approvals =
                in.policy().needsApproval() && month.size() > 1 && !own.state().ended()
                        ? in.state().restraints().restraints(List.of(0)).get().approved()
                        : Set.of();
        return approvals.contains(own.key().id().value())
                ? month.stream()
                        .filter(other -> approvals.contains(other.key().id().value()))
                        .toList()
                : month;
    }
}

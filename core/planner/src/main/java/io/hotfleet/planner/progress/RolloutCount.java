package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.PassedRing;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutProgress.Ring;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.unit.DueIndex;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The counts of one rollout, unit by unit, and what follows from them. A fleet may have a million units, so equal
/// tallies are one instance, and an index finds the unit whose wait is shown.
@NullMarked
public final class RolloutCount {
    private static final long UNRANKED = Long.MAX_VALUE;

    private final @Nullable Ring[] tallies;
    private final int[] due;

    private final BitSet owing = new BitSet();
    private final BitSet trying = new BitSet();
    private final BitSet suspected = new BitSet();
    private final BitSet startingGuests = new BitSet();
    private final BitSet failingChecks = new BitSet();
    private final BitSet unusual = new BitSet();
    private final TraitCount traits = new TraitCount();
    private final Map<Ring, Ring> shared = new HashMap<>();
    private final SortedMap<Integer, Ring> rings = new TreeMap<>();
    private final Map<Integer, Long> lastInstalled = new HashMap<>();
    private final Map<String, Long> firstInstalledByRole = new HashMap<>();
    private final InstallTimes installTimes = new InstallTimes();
    private final BitSet onHold = new BitSet();

    /// By unit, the counting failures that have not been retried.
    private final Map<Integer, Integer> firstFailures = new HashMap<>();

    /// By unit, the KBs with which its machines are failing or unhealthy.
    private final Map<Integer, List<String>> suspects = new HashMap<>();

    private final BatchCount batches = new BatchCount();
    private final Map<Integer, ScopedMachine> scoped = new HashMap<>();
    private final Map<Integer, Message> illnessByRing = new HashMap<>();

    private @Nullable RolloutProgress progress;
    private @Nullable Ranking ranking;
    private @Nullable Waiting firstWait;
    /// The unit whose wait that is; 0 if none has work.
    private int firstUnit;

    /// The units that may have work: those of the open rings and batches, or all of them in an undo.
    private record Scope(int rings, int batches, List<PassedRing> passed, boolean undoes) {}

    /// The [#rank] of each unit. It is rebuilt when a ring or a batch opens.
    private record Ranking(Scope scope, Rollout rollout, DueIndex ranks) {}

    /// @param units the greatest number of a unit
    RolloutCount(int units) {
        this.tallies = new Ring[units + 1];
        this.due = new int[units + 1];
    }

    /// Why a rollout does not go on at this moment.
    ///
    /// @param stop why the failure gate stops it; null if it does not
    /// @param hold why it is held; null if it is not
    /// @param findings the ids of the findings that are the reason
    public record Verdict(
            Waiting waiting,
            @Nullable Message stop,
            @Nullable Message hold,
            Set<String> findings) {
        Verdict(Waiting waiting, @Nullable Message stop, @Nullable Message hold) {
            this(waiting, stop, hold, Set.of());
        }
    }

    /// Returns the unit's tally if it also applies to [AlikeUnits]; otherwise null.
    ///
    /// @param known such a result for a unit like this one
    /// @param unchanged see [AlikeUnits#isUnchanged]
    @SuppressWarnings("ReferenceEquality") // equal tallies are one instance
    @Nullable
    Ring put(UnitProgress unit, @Nullable Ring known, IntPredicate unchanged) {
        UnitState state = unit.facts().snapshot().state();
        Ring before = tallies[state.unit()];
        boolean staysUsual = known != null && before != null && !unusual.get(state.unit());
        boolean same = staysUsual && known == before;
        unusual.set(state.unit(), known == null);
        if (same && known != null && known.openUnits() == 0) {
            // This is the usual case in the rollouts of earlier months.
            return known;
        }
        Ring now = known == null ? shared.computeIfAbsent(unit.tally(), tally -> tally) : known;
        traits.put(unit, staysUsual ? unchanged : machine -> false);
        trying.set(
                state.unit(),
                state.open() != null
                        && unit.offer() != null
                        && unit.offer().has(state.open().kb())
                        && unit.facts()
                                        .snapshot()
                                        .node(state.open().machine())
                                        .marks()
                                        .troubledSince()
                                == Minutes.NEVER
                        && now.pending() > 0);
        noteAttempts(unit, now);
        installTimes.put(unit, now);
        noteHolds(unit, now);
        noteScoped(unit);
        noteSuspects(
                state.unit(),
                now.failed() > 0 || now.unhealthy() > now.accepted() ? UnitTally.suspects(unit) : List.of());
        if (!same) {
            boolean isHeld = now.heldUnits() > 0 && unit.held().orElseThrow().code() == WaitCode.SUSPECTED_UPDATE;
            suspected.set(state.unit(), isHeld || unit.hidesSuspicion());
            owing.set(state.unit(), unit.owesOthers());
            startingGuests.set(state.unit(), unit.awaitsGuestsOfTrial());
            failingChecks.set(state.unit(), unit.failsCheck());
            batches.put(unit, before, now);
        }
        batches.putHotpatches(unit, now);
        if (now != before) {
            progress = null;
            if (before != null) {
                rings.computeIfPresent(before.ring(), (unused, sum) -> sum.plus(before, -1));
            }
            rings.merge(now.ring(), now, (sum, more) -> sum.plus(more, 1));
            tallies[state.unit()] = now;
        }
        due[state.unit()] = (int) state.due();
        if (ranking != null) {
            ranking.ranks.set(state.unit(), rank(state.unit(), ranking.rollout, unit.reader()));
        }
        if (firstUnit == 0 || firstUnit == state.unit()) {
            firstWait = null;
        }
        illnessByRing.clear();
        return (now.heldUnits() > 0 && !unit.facts().awaitsTurn())
                        || unit.rollout().state().undoes()
                        || unit.rollout().rings().expedites() != null
                ? null
                : now;
    }

    private void noteHolds(UnitProgress unit, Ring tally) {
        if (tally.onHold() > 0 || !onHold.isEmpty()) {
            for (Member member : unit.members()) {
                onHold.set(
                        member.number(),
                        tally.onHold() > 0
                                && unit.stage(member) == UnitProgress.Stage.PENDING
                                && new Blame(unit, member).isPassedOnHold());
            }
        }
    }

    /// The machines of [Ring#onHold].
    public IntStream onHold() {
        return onHold.stream();
    }

    /// When the first machine with the role installed the rollout's update; NEVER if none has.
    public long firstInstalled(String role) {
        return firstInstalledByRole.getOrDefault(role, Minutes.NEVER);
    }

    private void noteScoped(UnitProgress unit) {
        Expedite expedite = unit.rollout().rings().expedites();
        if (expedite != null) {
            unit.members().stream()
                    .filter(member -> expedite.scopes().anyMatch(scope -> scope.includes(member.number())))
                    .forEach(member -> scoped.put(member.number(), ScopedMachine.of(unit, member)));
        }
    }

    /// The machines in the scopes of the rollout's expedites.
    public Collection<ScopedMachine> scoped() {
        return scoped.values();
    }

    private void noteAttempts(UnitProgress unit, Ring tally) {
        int number = unit.facts().snapshot().state().unit();
        int first = tally.failed() == 0 ? 0 : UnitTally.firstFailures(unit);
        if (first > 0) {
            firstFailures.put(number, first);
        } else if (!firstFailures.isEmpty()) {
            firstFailures.remove(number);
        }
        Offer offer = unit.offer();
        if (offer != null && tally.done() > 0) {
            for (Node node : unit.facts().snapshot().nodes()) {
                if (offer.has(node.kb())) {
                    lastInstalled.merge(tally.ring(), node.marks().installedAt(), Math::max);
                    for (String role : unit.facts()
                            .snapshot()
                            .unit()
                            .member(node.machine())
                            .roles()) {
                        firstInstalledByRole.merge(role, node.marks().installedAt(), Math::min);
                    }
                }
            }
        }
    }

    private void noteSuspects(int unit, List<String> kbs) {
        if (kbs.isEmpty()
                ? !suspects.isEmpty() && suspects.remove(unit) != null
                : !kbs.equals(suspects.put(unit, kbs))) {
            progress = null;
        }
    }

    /// When a machine of the ring last installed the rollout's update; 0 if none has.
    public long lastInstalled(int ring) {
        return lastInstalled.getOrDefault(ring, 0L);
    }

    /// Since when more than half of a ring that [Policy#mayPassLate] has the update; or NEVER.
    public long majorityInstalled(int ring) {
        return installTimes.ofMajority(progress().ring(ring));
    }

    void remove(int unit, int batch) {
        Ring before = tallies[unit];
        if (before != null) {
            rings.computeIfPresent(before.ring(), (unused, sum) -> sum.plus(before, -1));
            batches.remove(unit, batch, before);
            installTimes.remove(unit, before.ring());
            tallies[unit] = null;
            startingGuests.clear(unit);
            failingChecks.clear(unit);
            noteSuspects(unit, List.of());
        }
    }

    public boolean owesOthers() {
        return !owing.isEmpty();
    }

    /// Whether it is still unknown if the virtual machines start on a host that tries the update for later rings.
    public boolean awaitsGuests() {
        return !startingGuests.isEmpty();
    }

    /// Whether a machine fails a check after the update. That becomes evidence only once it has lasted.
    public boolean hasFailingCheck() {
        return !failingChecks.isEmpty();
    }

    public TraitCount traits() {
        return traits;
    }

    /// Why failed installations stop the rollout; empty if they do not.
    public Optional<Message> breach(Policy policy, Rollout rollout) {
        int unconfirmed = !firstFailures.isEmpty() && havePilotsSoaked(policy, rollout)
                ? firstFailures.values().stream().mapToInt(Integer::intValue).sum()
                : 0;
        return progress().breach(policy, rollout.accepted(), trying.cardinality(), unconfirmed);
    }

    /// Why failures that await their retry keep the next batch or ring closed; empty if they do not.
    public Optional<Message> awaitedRetries(Policy policy, Rollout rollout) {
        return awaitedRetries(policy, rollout, rollout.rings().open() - 1);
    }

    /// The same for the batches of an earlier ring.
    public Optional<Message> awaitedRetries(Policy policy, Rollout rollout, int number) {
        Ring ring = progress().ring(number);
        return !firstFailures.isEmpty() && ring.mostlyFails(rollout.accepted())
                ? Optional.of(RolloutReason.RETRIES_AWAITED.of(
                        ring.failed(), ring.failed() + ring.done(), policy.ringName(ring.ring())))
                : Optional.empty();
    }

    private boolean havePilotsSoaked(Policy policy, Rollout rollout) {
        int pilotRings = policy.lastPilotRing() + 1;
        return rollout.rings().open() > pilotRings
                && progress().first(pilotRings).done() > 0;
    }

    public BatchCount batches() {
        return batches;
    }

    public RolloutProgress progress() {
        if (progress == null) {
            List<Ring> used = new ArrayList<>(rings.values());
            used.removeIf(ring -> ring.machines() + ring.unhealthy() + ring.openUnits() + ring.removed() <= 0);
            if (traits.reachesThreshold()) {
                used.replaceAll(Ring::beyondThreshold);
            }
            progress = new RolloutProgress(
                    List.copyOf(used),
                    suspects.values().stream()
                            .flatMap(List::stream)
                            .distinct()
                            .sorted()
                            .toList());
        }
        return progress;
    }

    public Verdict verdict(UnitReader reader, Rollout rollout) {
        Policy policy = reader.plan().definition().policy();
        RolloutProgress progress = progress();
        Message stop = breach(policy, rollout).orElse(null);
        if (rollout.offer(reader.plan()).isEmpty()) {
            Message reason = RolloutReason.RELEASE_REMOVED.of();
            return new Verdict(new Waiting(WaitCode.RELEASE_REMOVED, reason, null), stop, reason);
        }
        if (rollout.state().undoes()) {
            // Rings do not delay a removal.
            return new Verdict(waiting(reader, rollout), null, null);
        }
        HarmLimits limits = new HarmLimits(policy, rollout, reader.minute());
        Ring harmed = limits.exceeded(progress).orElse(null);
        Findings findings = rollout.findings();
        Message found = findings.hold(policy);
        if (found != null
                && stop == null
                && (harmed == null || (findings.stops() && limits.effect(harmed) != HarmLimits.Effect.STOP))) {
            return new Verdict(
                    new Waiting(WaitCode.UNHEALTHY, found, null),
                    findings.stops() ? found : null,
                    found,
                    findings.openIds());
        }
        if (harmed != null) {
            Message reason = RolloutReason.RESUME_TO_CONTINUE.of(harm(reader, rollout, harmed));
            return new Verdict(
                    new Waiting(WaitCode.UNHEALTHY, reason, null),
                    limits.effect(harmed) == HarmLimits.Effect.STOP ? reason : stop,
                    reason);
        }
        Clearance.Suspicion suspicion = rollout.clearance().suspicion();
        if (suspicion != null && !suspected.isEmpty()) {
            Message reason = RolloutReason.RESUME_TO_CONTINUE.of(suspicion.why());
            return new Verdict(new Waiting(WaitCode.SUSPECTED_UPDATE, reason, null), stop, reason);
        }
        Ring last = progress.ring(rollout.rings().open() - 1);
        if (last.pending() == 0 && RingState.lacksTest(progress, last.ring(), policy)) {
            Message reason = RolloutReason.RING_UNTRIED.of(policy.ringName(last.ring()));
            return new Verdict(new Waiting(WaitCode.PILOT_MISSING, reason, null), stop, reason);
        }
        long soakEnds = reader.ringSoakEnds(rollout);
        Message retries = awaitedRetries(policy, rollout).orElse(null);
        if (retries != null && Math.min(soakEnds, rollout.rings().batchSoakEnds(policy)) < Minutes.NEVER) {
            return new Verdict(new Waiting(WaitCode.RETRY, retries, null), stop, retries);
        }
        if (soakEnds < Minutes.NEVER) {
            String ring = policy.ringName(rollout.rings().open() - 1);
            RolloutReason soaking = last.machines() == 0 ? RolloutReason.EMPTY_RING_SOAK : RolloutReason.RING_SOAK;
            Waiting soak = soakEnds > reader.minute()
                    ? Waiting.until(WaitCode.SOAK, soaking.of(ring), soakEnds)
                    : new Waiting(WaitCode.SOAK, RolloutReason.RING_SOAK_ENDED.of(ring), null);
            return new Verdict(soak, stop, null);
        }
        RingState state = rollout.rings().ofPassed().stream()
                .filter(late -> late.batchSoakEnds(policy) < Minutes.NEVER)
                .findFirst()
                .orElse(rollout.rings());
        if (state.batchSoakEnds(policy) < Minutes.NEVER) {
            Optional<String> untried = reader.firstSoakAwaited(rollout);
            if (untried.isPresent()) {
                Obstacle pilot = rollout.clearance().awaiting(policy.ringName(state.open() - 1), untried.get());
                return new Verdict(
                        new Waiting(pilot.code(), pilot.message(), null),
                        stop,
                        pilot.code() == WaitCode.PILOT_MISSING ? pilot.message() : null);
            }
            Message reason = RolloutReason.BATCH_SOAK.of(state.batches(), policy.ringName(state.open() - 1));
            return new Verdict(Waiting.until(WaitCode.SOAK, reason, state.batchSoakEnds(policy)), stop, null);
        }
        Ring open = ofOpenBatches(state);
        Waiting waiting = waiting(reader, rollout);
        if (waiting.equals(Waiting.NEXT_ROUND) && new HealthGate(reader.in()).isOverdue()) {
            waiting = new Waiting(HealthGate.OVERDUE.code(), HealthGate.OVERDUE.message(), null);
        }

        boolean held = open.heldUnits() > 0
                && (open.heldUnits() == open.openUnits() || areOthersSpared(rollout))
                && !waiting.code().has(WaitCode.Trait.AWAITS_OUTCOME);
        return new Verdict(waiting, stop, held ? firstOf(waiting.message(), open.heldUnits()) : null);
    }

    private Ring ofOpenBatches(RingState state) {
        Ring open = progress().first(state.open()).plus(batches.closed(state), -1);
        for (RingState late : state.ofPassed()) {
            open = open.plus(batches.closed(late), -1);
        }
        return open;
    }

    /// Whether the waits of its units may make the rollout a held one.
    public boolean mayBeHeldByUnits(Rollout rollout) {
        Ring open = ofOpenBatches(rollout.rings());
        boolean isOrdinary =
                rollout.rings().expedite() == null && rollout.rings().passed().isEmpty();
        return isOrdinary
                ? open.heldUnits() > 0 && open.heldUnits() == open.openUnits()
                : progress().total().heldUnits() > 0;
    }

    /// Whether the open units that are not held only have spared restarts. Those rank behind all others.
    private boolean areOthersSpared(Rollout rollout) {
        Ring first = tallies[firstUnit];
        return Expedite.firstSparedRing(rollout.rings().expedite()) != Expedite.NO_RING
                && first != null
                && first.heldUnits() > 0
                && first.pending() > 0;
    }

    /// The wait of the unit that is due first; if all are held, that of the first one in the lowest ring.
    private Waiting waiting(UnitReader reader, Rollout rollout) {
        Scope scope = new Scope(
                rollout.rings().open(),
                rollout.rings().batches(),
                rollout.rings().passed(),
                rollout.state().undoes());
        if (ranking == null || !ranking.scope.equals(scope)) {
            firstWait = null;
            ranking = new Ranking(scope, rollout, new DueIndex(tallies.length, UNRANKED));
            for (int unit = 1; unit < tallies.length; unit++) {
                ranking.ranks.set(unit, rank(unit, rollout, reader));
            }
        }
        DueIndex ranks = ranking.ranks;
        int first = ranks.minimum() == UNRANKED ? 0 : ranks.next(0, ranks.minimum() + 1);
        if (firstWait == null || first != firstUnit) {
            firstUnit = first;
            firstWait =
                    first == 0 ? withoutWork() : reader.progress(first, rollout).waiting();
        }
        return firstWait;
    }

    private long rank(int unit, Rollout rollout, UnitReader reader) {
        Ring tally = tallies[unit];
        if (tally == null) {
            return UNRANKED;
        }
        boolean undoes = rollout.state().undoes();
        boolean works = owing.get(unit)
                || (undoes
                        ? tally.openUnits() > 0
                        : tally.heldUnits() > 0
                                || tally.pending() + tally.excused() > 0
                                || tally.failed() > tally.givenUp());
        if (!works
                || !(undoes
                        || rollout.rings()
                                .isOpen(tally.ring(), reader.in().topology().batch(unit)))) {
            return UNRANKED;
        }
        long rank = tally.heldUnits() > 0 ? Minutes.NEVER + 1 + tally.ring() : due[unit];
        if (tally.excused() > 0 && tally.pending() == 0) {
            // An operator knows about these, and their reason must not hide that of another unit.
            rank += 2 * Minutes.NEVER;
        }
        // The reason of the unit that it waits for says more.
        return batches.waitsInOrder(unit) ? rank + 4 * Minutes.NEVER : rank;
    }

    private Waiting withoutWork() {
        Ring total = progress().total();
        return total.notOffered() == 0 || total.pending() > 0
                ? Waiting.NEXT_ROUND
                : new Waiting(
                        WaitCode.NOT_OFFERED,
                        RolloutReason.WITHHELD_FROM_SOME.of(total.notOffered(), total.machines()),
                        null);
    }

    /// A running or held rollout in the state that these counts demand.
    public Rollout judged(UnitReader reader, Rollout rollout) {
        if (progress().outstanding() == 0) {
            return watched(reader, rollout.with(rollout.state().next(progress(), null, null), reader.minute()));
        }
        Verdict verdict = verdict(reader, rollout);
        return rollout.with(rollout.state().next(progress(), verdict.stop(), verdict.hold()), reader.minute())
                .with(rollout.findings().showing(verdict.findings()))
                .waitingFor(verdict.waiting());
    }

    /// A finished rollout is open for all rings, so harm has to keep its update from machines that come to need it.
    public Rollout watched(UnitReader reader, Rollout finished) {
        return finished.waitingFor(new HarmLimits(reader.in().policy(), finished, reader.minute())
                .exceeded(progress())
                .map(ring -> new Waiting(
                        WaitCode.UNHEALTHY, RolloutReason.ACCEPT_TO_CONTINUE.of(harm(reader, finished, ring)), null))
                .or(() -> Optional.ofNullable(
                                finished.findings().hold(reader.in().policy()))
                        .map(found -> new Waiting(WaitCode.UNHEALTHY, found, null)))
                .orElse(null));
    }

    public Message harm(UnitReader reader, Rollout rollout, Ring ring) {
        Message first = illnessByRing.computeIfAbsent(
                ring.ring(), number -> units(tally -> tally.ring() == number && tally.unhealthy() > tally.accepted())
                        .limit(1)
                        .mapToObj(unit -> reader.progress(unit, rollout).illness())
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElse(RolloutReason.MACHINE_UNHEALTHY.of()));
        return RolloutReason.RING_UNHEALTHY.of(
                reader.in().policy().ringName(ring.ring()), firstOf(first, ring.unhealthy() - ring.accepted()));
    }

    /// How many of the unit's machines had the update when it was last counted.
    public int done(int unit) {
        Ring tally = tallies[unit];
        return tally == null ? 0 : tally.done();
    }

    /// The numbers of the units whose share of the counts passes a test.
    public IntStream units(Predicate<Ring> test) {
        return IntStream.range(1, tallies.length).filter(unit -> {
            Ring tally = tallies[unit];
            return tally != null && test.test(tally);
        });
    }

    private static Message firstOf(Message first, int all) {
        return all > 1 ? CommonText.BRACKETED.of(first, CommonText.AND_MORE.of(all - 1)) : first;
    }
}

package io.hotfleet.planner.rollout;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.wait.WaitCode;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// One month of one product in one fleet, one out-of-band release, or the cumulative update of an undone month.
///
/// @param appeared minute in which its release appeared, `started` and `changed` minutes of the fleet's time
/// @param version count of the changes of its state
/// @param accepted failures of each ring that are accepted, until a round has recorded that with their machines
/// @param waiting as the leader last found it; null unless it is running, held, or has failed its health check
/// @param harm null unless its update has done harm that no operator has accepted
public record Rollout(
        Key key,
        long appeared,
        RolloutState state,
        long started,
        long changed,
        int version,
        int[] accepted,
        RingState rings,
        Waiting waiting,
        Past past,
        Findings findings,
        Clearance clearance,
        HarmRecord harm) {
    private static final int[] NONE = {};

    /// Whether it had finished before it came into its present state.
    public sealed interface Past {
        record Unfinished() implements Past {}

        /// It had finished, and was then undone.
        record Finished() implements Past {}

        /// @param at the minute in which it last ran again after it had finished
        record Reopened(long at) implements Past {}
    }

    /// @param kb null for a month
    public record Key(RolloutId id, String product, YearMonth month, String kb) {
        public static Key of(Offer offer) {

            return new Key(new RolloutId(offer.rollout()), offer.product(), offer.month(), offer.ownKb());
        }
    }

    public static Rollout begun(Offer offer, RolloutState state, RingState rings, long minute) {
        return new Rollout(
                Key.of(offer),
                offer.appears(),
                state,
                minute,
                minute,
                1,
                NONE,
                rings,
                null,
                new Past.Unfinished(),
                Findings.NONE,
                Clearance.NONE,
                null);
    }

    /// Empty if its releases were deleted from the catalogue, or the policy no longer admits them.
    public Optional<Offer> offer(FleetPlan plan) {
        return plan.offerOfRollout(key.id().value());
    }

    /// Those that the fleet's strategy installs; empty without an [#offer].
    public List<Release> releases(FleetPlan plan) {
        return offer(plan).stream()
                .flatMap(offer -> offer.rows().stream())
                .map(Offer.Dated::release)
                .filter(release -> plan.definition().strategy().hotpatches() || !release.patchesInMemory())
                .toList();
    }

    /// Those that are active, have open findings, or are of the latest month; the newest first.
    public static List<Rollout> ofInterest(List<Rollout> all, FleetPlan plan, long minute) {
        return all.stream()
                .filter(rollout -> !rollout.state().ended()
                        || !rollout.findings().open().isEmpty()
                        || rollout.isCurrent(plan, minute))
                .sorted(Comparator.comparingLong(Rollout::appeared).reversed())
                .toList();
    }

    /// Whether no later month has replaced it.
    public boolean isCurrent(FleetPlan plan, long minute) {
        Offer newest = plan.monthAt(key.product(), minute);
        return newest == null || newest.appears() <= appeared;
    }

    /// The hotpatch that an undo removes; empty if the rollout has none, or the fleet does not install hotpatches.
    public Optional<String> hotpatch(FleetPlan plan) {
        return offer(plan)
                .filter(unused -> plan.definition().strategy().hotpatches())
                .map(Offer::hotpatch)
                .map(row -> row.release().kb())
                .filter(kb -> plan.baselineUnder(key.product(), kb) != null);
    }

    /// The update that its undo removes, or removed until it ended.
    public Optional<String> undoneKb(FleetPlan plan) {
        return Optional.ofNullable(plan.blocks().undone().get(key.id().value()))
                .or(() -> hotpatch(plan))
                .or(() -> offer(plan)
                        .map(offer -> offer.rows().getLast().release().kb()));
    }

    /// Whether machines are to remove its update.
    public boolean removes(FleetPlan plan) {
        return state.undoes()
                && plan.removes(
                        key.product(), plan.blocks().undone().get(key.id().value()));
    }

    /// Itself where nothing changes.
    public Rollout with(RolloutState now, long minute) {
        if (state instanceof RolloutState.Stopped(Message why)
                && why != null
                && now instanceof RolloutState.Finished(Message end)
                && end != null) {
            return moved(
                    new RolloutState.Finished(RolloutReason.STOPPED_BEFORE.of(end, Minutes.instant(changed), why)),
                    minute,
                    past);
        }
        // A reason that an earlier version stored has no code, and getting one is no change of state.
        return now.equals(state) || (now.name() == state.name() && Objects.equals(now.reason(), state.reason()))
                ? this
                : moved(now, minute, past);
    }

    /// Itself where nothing changes.
    public Rollout with(RingState now) {
        return now.equals(rings) ? this : copy(accepted, now, waiting, findings);
    }

    /// Itself where nothing changes.
    public Rollout waitingFor(Waiting now) {
        return Objects.equals(now, waiting) ? this : copy(accepted, rings, now, findings);
    }

    /// Itself where nothing changes.
    public Rollout with(Findings now) {
        return now.equals(findings) ? this : copy(accepted, rings, waiting, now);
    }

    /// Itself where nothing changes.
    public Rollout with(Clearance now) {
        return now.equals(clearance)
                ? this
                : new Rollout(
                        key, appeared, state, started, changed, version, accepted, rings, waiting, past, findings, now,
                        harm);
    }

    /// Itself where nothing changes.
    public Rollout withHarm(HarmRecord now) {
        return Objects.equals(now, harm)
                ? this
                : new Rollout(
                        key, appeared, state, started, changed, version, accepted, rings, waiting, past, findings,
                        clearance, now);
    }

    /// Whether a resume would end its suspicion. One that no machine can cure is shown before any machine waits.
    public boolean showsSuspicion() {
        Clearance.Suspicion suspicion = clearance.suspicion();
        if (suspicion == null || state.halted() || failedHealthCheck()) {
            return false;
        }
        return suspicion.needsDecision() || (waiting != null && waiting.code() == WaitCode.SUSPECTED_UPDATE);
    }

    /// Without the findings, harm and suspicion that a resume accepts.
    public Rollout withEvidenceAccepted() {
        if (state.wasUndone()) {
            return withHarm(null).with(findings.dismissing(findings.openIds()));
        }
        Set<String> shown = failedHealthCheck() ? findings.shown() : Set.of();
        Clearance.Suspicion suspicion = clearance.suspicion();
        if (suspicion != null && showsSuspicion()) {
            return withHarm(null).with(findings.dismissing(suspicion.ids())).with(clearance.withoutSuspicion());
        }
        Rollout now = with(findings.dismissing(shown));
        return failedHealthCheck() && shown.isEmpty() ? now.withHarm(null) : now;
    }

    public Rollout undoing(Message reason, long minute) {
        Past now = state instanceof RolloutState.Finished && !hasFinishedBefore() ? new Past.Finished() : past;
        return moved(new RolloutState.Undoing(reason), minute, now).waitingFor(null);
    }

    public Rollout reopening(long minute) {
        return moved(new RolloutState.Running(), minute, new Past.Reopened(minute))
                .with(rings.with(null))
                .waitingFor(null);
    }

    public boolean hasFinishedBefore() {
        return !(past instanceof Past.Unfinished);
    }

    /// The next version, after a change that is stored with its machines.
    public Rollout touched() {
        return moved(state, changed, past);
    }

    public Rollout accepting(int[] failures) {
        return Arrays.equals(failures, accepted) ? this : copy(failures.clone(), rings, waiting, findings);
    }

    private Rollout moved(RolloutState now, long minute, Past past) {
        return new Rollout(
                key,
                appeared,
                now,
                started,
                minute,
                version + 1,
                accepted,
                rings,
                waiting,
                past,
                findings,
                clearance,
                harm);
    }

    private Rollout copy(int[] accepted, RingState rings, Waiting waiting, Findings findings) {
        return new Rollout(
                key, appeared, state, started, changed, version, accepted, rings, waiting, past, findings, clearance,
                harm);
    }

    /// Whether it is held because many installations have failed for the first time.
    public boolean awaitsRetries() {
        return state instanceof RolloutState.Held && waiting != null && waiting.code() == WaitCode.RETRY;
    }

    /// Whether it shows a failed health check as the reason why it is held or stopped.
    public boolean failedHealthCheck() {
        return (state instanceof RolloutState.Held || state instanceof RolloutState.Stopped)
                && waiting != null
                && waiting.code() == WaitCode.UNHEALTHY;
    }

    public RolloutGates.Entry gate(Policy policy) {
        RolloutGates.Status status =
                switch (state.name()) {
                    case RUNNING, HELD -> RolloutGates.Status.ACTIVE;
                    case PAUSED, STOPPED -> RolloutGates.Status.HALTED;
                    case ABORTED, UNDOING, UNDONE -> RolloutGates.Status.ABORTED;
                    case FINISHED -> RolloutGates.Status.FINISHED;
                };
        return new RolloutGates.Entry(
                key.id().value(),
                key.product(),
                appeared,
                status,
                rings.opened(),
                rings.batches(),
                rings.hotpatches().open(),
                rings.passed(),
                rings.soakEnds(policy),
                state.ended() || state.undoes() ? changed : Minutes.NEVER,
                past instanceof Past.Reopened(long at) ? at : 0,
                holdForHarm(policy),
                rings.expedites(),
                clearance);
    }

    private Message holdForHarm(Policy policy) {
        if (state.halted()
                && !(state instanceof RolloutState.Aborted)
                && !(state instanceof RolloutState.Undone && waiting != null)) {
            return null;
        }
        return waiting != null && waiting.code() == WaitCode.UNHEALTHY ? waiting.message() : findings.hold(policy);
    }
}

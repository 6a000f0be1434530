package io.hotfleet.planner.round;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// When time alone can next change a fleet, and whether a person is needed first. Every loop and clock that moves
/// simulated time follows this. It does not cover missing heartbeats and expiring slots, which depend on real time.
///
/// Each minute is [Minutes#NEVER] if there is none.
@NullMarked
public record NextChange(LiveContext in, List<Rollout> rollouts) {
    public static NextChange of(LiveContext in) {
        return new NextChange(in, in.state().rollouts().all().get());
    }

    /// The first minute, from the present one on, that needs a round.
    public long minute() {
        return Math.max(in.minute(), Math.min(in.state().firstDue(), Math.min(ofRollouts(), holdEnd())));
    }

    /// A scenario also stops at the next midnight in UTC, so that the signals of idle days are judged.
    public static long dailyVerdict(long minute) {
        return Minutes.of(Minutes.instant(minute).truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
    }

    /// The next release, or the next end of any soak or freeze.
    public long ofRollouts() {
        long next = Math.min(release(), freezeEnd());
        for (Rollout rollout : rollouts) {
            next = Math.min(
                    next, Math.min(soakEnd(rollout), ahead(rollout.clearance().review())));
        }
        return next;
    }

    public long release() {
        long next = Minutes.NEVER;
        for (String product : in.topology().products()) {
            next = Math.min(next, in.plan().nextOffer(product, in.minute()));
        }
        return next;
    }

    /// The next end of a soak that lets a rollout continue without a person.
    public long usefulSoakEnd() {
        return rollouts.stream()
                .filter(NextChange::isActive)
                .mapToLong(rollout -> Math.min(soakEnd(rollout), awaitedSoakEnd(rollout)))
                .min()
                .orElse(Minutes.NEVER);
    }

    /// Whether an open rollout waits for something other than a soak or a window.
    public boolean hasStalledRollout() {
        return rollouts.stream()
                .filter(rollout -> !rollout.state().ended() && !rollout.state().undoes())
                .filter(rollout -> !isActive(rollout) || soakEnd(rollout) == Minutes.NEVER)
                .anyMatch(rollout ->
                        !(rollout.state() instanceof RolloutState.Running && waitsFor(rollout, WaitCode.WINDOW)));
    }

    /// Whether no rollout continues until a person approves or resumes one.
    ///
    /// @param afterStop whether a stopped rollout counts
    public boolean needsPerson(boolean afterStop) {
        // A rollout that first waits for a window or another product does not show its missing approval yet.
        Set<String> approved = in.policy().needsApproval() ? restraints().approved() : Set.of();
        return awaitPerson(
                rollouts,
                rollout -> in.policy().needsApproval()
                        && !approved.contains(rollout.key().id().value()),
                afterStop);
    }

    /// Whether any open rollout waits for a person, even if others could continue.
    public boolean awaitsDecision() {
        Set<String> approved = restraints().approved();
        Predicate<Rollout> unapproved = rollout -> in.policy().needsApproval()
                && !approved.contains(rollout.key().id().value());
        return rollouts.stream()
                .filter(rollout -> !rollout.state().ended() && !rollout.state().undoes())
                .anyMatch(unapproved.or(this::needsDecision));
    }

    private boolean needsDecision(Rollout rollout) {
        boolean continuesAfterTrials = waitsFor(rollout, WaitCode.SUSPECTED_UPDATE) && awaitsTrials(rollout);
        return !continuesAfterTrials
                && !RolloutActions.of(in, rollout, rollouts).decisions().isEmpty();
    }

    /// A rollout that is held for another reason does not change the result.
    public static boolean awaitPerson(List<Rollout> rollouts, Predicate<Rollout> unapproved, boolean afterStop) {
        List<Rollout> open =
                rollouts.stream().filter(rollout -> !rollout.state().ended()).toList();
        Predicate<Rollout> awaitsPerson = rollout -> rollout.state() instanceof RolloutState.Paused
                || (afterStop && rollout.state() instanceof RolloutState.Stopped)
                || waitsFor(rollout, WaitCode.APPROVAL)
                || (isActive(rollout) && unapproved.test(rollout));
        return open.stream().anyMatch(awaitsPerson)
                && open.stream().allMatch(awaitsPerson.or(rollout -> rollout.state() instanceof RolloutState.Held));
    }

    /// When a wait for pilots, for harmed machines or for another product's ring ends. That product's rollout may have
    /// finished, so that it no longer shows the soak.
    private long awaitedSoakEnd(Rollout rollout) {
        boolean needsResume = rollout.clearance().suspicion() != null && !awaitsTrials(rollout);
        return needsResume ? Minutes.NEVER : ahead(rollout.clearance().review());
    }

    private boolean awaitsTrials(Rollout rollout) {
        return isActive(rollout)
                && !new Suspicions(in, rollouts).awaitedTrials(rollout).isEmpty();
    }

    /// A product does not wait for another one's frozen ring, so its wait may return when a freeze ends.
    private long freezeEnd() {
        if (rollouts.stream().filter(NextChange::isActive).count() < 2) {
            return Minutes.NEVER;
        }
        return in.plan().freezes().periods().stream()
                .mapToLong(period -> ahead(period.end()))
                .min()
                .orElse(Minutes.NEVER);
    }

    public long holdEnd() {
        return restraints().holds().stream()
                .map(FleetHold::until)
                .filter(Objects::nonNull)
                .mapToLong(until -> ahead(Minutes.notBefore(until)))
                .min()
                .orElse(Minutes.NEVER);
    }

    /// No unit has the number 0, so this reads only what concerns the whole fleet.
    private Restraints restraints() {
        return in.state().restraints().restraints(List.of(0)).get();
    }

    private long soakEnd(Rollout rollout) {
        return rollout.rings().nextSoakEnd(in.policy(), in.minute());
    }

    private long ahead(long minute) {
        return minute > in.minute() ? minute : Minutes.NEVER;
    }

    private static boolean isActive(Rollout rollout) {
        return !rollout.state().halted() && !rollout.state().ended();
    }

    private static boolean waitsFor(Rollout rollout, WaitCode code) {
        return rollout.waiting() != null && rollout.waiting().code() == code;
    }
}

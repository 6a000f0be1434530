package io.hotfleet.planner.problem;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Deadlines;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.MachineConcern;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the problems of one rollout as a whole.
@NullMarked
record RolloutProblems(LiveView in, Rollout rollout, Supplier<RolloutActions> actions) {
    /// @param lacking how many machines it has yet to update
    List<Problem> all(Set<String> approved, int lacking) {
        List<Problem> found = new ArrayList<>();
        RolloutState state = rollout.state();
        Clearance.Suspicion suspicion = rollout.clearance().suspicion();
        standstill().ifPresent(problem -> found.add(problem.from(rollout.changed())));
        if (suspicion != null && rollout.showsSuspicion() && !isHeldForSuspicion()) {
            held(new Waiting(WaitCode.SUSPECTED_UPDATE, suspicion.why(), null))
                    .ifPresent(problem -> found.add(problem.from(rollout.started())));
        }
        if (!state.ended()
                && !state.halted()
                && in.policy().needsApproval()
                && !approved.contains(rollout.key().id().value())) {
            RolloutActions own = actions.get();
            found.add(withKnownIssues(withDeadline(Problem.of(
                            ProblemKind.APPROVAL,
                            "",
                            // Machines whose installed update is unknown do not count as lacking it.
                            ProblemText.CAUSE_APPROVAL.of(
                                    lacking > 0 ? lacking : own.progress().outstanding()),
                            ProblemText.DO_APPROVE.of())))
                    .offering(own.action(ActionKind.APPROVE))
                    .offering(own.siblings().isEmpty() ? List.of() : List.of(own.action(ActionKind.APPROVE_MONTH)))
                    .from(rollout.started()));
        }
        if (!state.undoes() && MachineConcern.isRecent(rollout, in.minute())) {
            for (Findings.Item finding : rollout.findings().open()) {
                found.add(finding(finding));
            }
        }
        found.replaceAll(this::withReleased);
        return found;
    }

    /// The policy's deadline, or else the last time at which an approval costs no machine the month.
    private Problem withDeadline(Problem approval) {
        Offer offer = rollout.offer(in.plan()).orElse(null);
        if (offer == null) {
            return approval;
        }
        Optional<Deadlines.Due> due = new Deadlines(in.policy(), in.plan().catalogue())
                .of(offer.rows().getFirst().release());
        if (due.isPresent()) {
            return approval.noting(ProblemText.APPROVAL_DEADLINE.of(due.get().at()));
        }
        long last = in.gates(List.of()).lastChances().lastWindow(offer, 0, rollout.started());
        return last > in.minute() && last < Minutes.NEVER
                ? approval.noting(ProblemText.APPROVE_BY.of(Minutes.instant(last)))
                : approval;
    }

    private Problem withKnownIssues(Problem approval) {
        Problem noted = approval;
        for (Release release : rollout.releases(in.plan())) {
            for (KnownIssue issue : in.plan().issuesOf(rollout.key().product(), release.kb())) {
                noted = noted.noting(issue.sentence(in.plan().catalogue()));
            }
        }
        return noted;
    }

    private Problem withReleased(Problem problem) {
        if (problem.actions().stream().noneMatch(action -> action.kind() == ActionKind.RESUME)) {
            return problem;
        }
        List<String> released = new Suspicions(in, actions.get().all()).releasedByResuming(rollout);
        return released.isEmpty()
                ? problem
                : problem.noting(ProblemText.RESUME_ALSO_RELEASES.of(String.join(", ", released)));
    }

    private boolean lacksPilots(Rollout one) {
        return IntStream.rangeClosed(0, one.clearance().pilotRing())
                .allMatch(ring -> in.topology().units(one.key().product(), ring) == 0);
    }

    /// Its own dismissal takes the place of the rollout's resume, which would accept more.
    private Problem finding(Findings.Item finding) {
        RolloutActions own = actions.get();
        return Problem.of(ProblemKind.FINDING, finding.id(), finding.message(), ProblemText.DO_BLOCK_OR_ACCEPT.of())
                .partOf(rollout.key().id())
                .suspecting(own.suspects().stream()
                        .filter(finding.message()::mentions)
                        .toList())
                .offering(own.decisions().stream()
                        .filter(action -> action.names().containsKey("kb"))
                        .toList())
                .offering(own.action(ActionKind.DISMISS).with("finding", finding.id()));
    }

    /// Adds what the rollout contributes to a problem of some machines.
    Problem relate(Problem problem) {
        if (rollout.key().id().equals(problem.incident())) {
            return asHarm(problem);
        }
        if (problem.id().equals(WaitCode.HOTPATCH_MISSING.name()) && awaitsPilotsOf(problem.rollout())) {
            return problem.noting(
                    ProblemText.AWAITS_THESE_PILOTS.of(rollout.key().id().value()));
        }
        if (problem.suspects().isEmpty() || !MachineConcern.isRecent(rollout, in.minute())) {
            return problem;
        }
        String kb = problem.suspects().getFirst();
        RolloutActions own = actions.get();
        if (problem.kind() == ProblemKind.OTHER_INSTALLER
                && rollout.undoneKb(in.plan()).equals(Optional.of(kb))) {
            return problem.offering(own.only(ActionKind.UNDO_NOW));
        }
        if (problem.kind() != ProblemKind.FAILED || !own.suspects().contains(kb)) {
            return problem;
        }
        if (rollout.state() instanceof RolloutState.Stopped || rollout.awaitsRetries()) {
            return problem.partOf(rollout.key().id()).offering(own.decisions());
        }
        // The machines may belong to several rollouts, and an offer refuses those of another product.
        boolean areAllItsOwn = problem.names().stream().allMatch(name -> in.topology()
                .find(name)
                .filter(member -> member.product().equals(rollout.key().product()))
                .isPresent());
        return areAllItsOwn && problem.actions().isEmpty() ? problem.offering(own.only(ActionKind.OFFER)) : problem;
    }

    /// A product without pilots waits for those of the month's other products.
    private boolean awaitsPilotsOf(@Nullable RolloutId other) {
        return !rollout.state().ended()
                && rollout.clearance().awaited().containsValue(Clearance.Awaited.PILOT)
                && lacksPilots(rollout)
                && actions.get().all().stream()
                        .filter(one -> one.key().id().equals(other))
                        .anyMatch(one -> one.key().month().equals(rollout.key().month()) && !lacksPilots(one));
    }

    /// Adds the rollout's decisions to a problem that its update has caused.
    private Problem asHarm(Problem problem) {
        RolloutActions own = actions.get();
        return problem.partOf(rollout.key().id()).suspecting(own.suspects()).offering(own.decisions());
    }

    /// The rollout in which an operator decides about the peer or `first` machine that this one waits for. That may be
    /// another month's or product's. The reason has its id as an argument, or else its update.
    private RolloutProblems ofAwaitedMachine(Waiting waiting) {
        List<Rollout> all = actions.get().all();
        Message reason = waiting.message();
        Predicate<Rollout> hasNamedUpdate =
                one -> one.releases(in.plan()).stream().anyMatch(release -> reason.mentions(release.kb()));
        return waiting.named(all)
                .or(() -> Stream.concat(Stream.of(rollout), all.stream())
                        .filter(hasNamedUpdate)
                        .findFirst())
                .filter(other -> !other.key().equals(rollout.key()))
                .map(other -> new RolloutProblems(in, other, () -> RolloutActions.of(in, other, all)))
                .orElse(this);
    }

    /// A resume would skip the trial that can end the suspicion.
    private Message forSuspicion() {
        List<String> trying = new Suspicions(in, actions.get().all())
                .awaitedTrials(rollout).stream()
                        .map(number -> in.topology().machine(number).name())
                        .sorted()
                        .toList();
        return trying.isEmpty()
                ? Remedies.forWait(WaitCode.SUSPECTED_UPDATE)
                : ProblemText.DO_AWAIT_TRIALS.of(ChangeWords.names(trying));
    }

    private boolean isHeldForSuspicion() {
        return rollout.state() instanceof RolloutState.Held
                && rollout.waiting() != null
                && rollout.waiting().code() == WaitCode.SUSPECTED_UPDATE;
    }

    private Optional<Problem> standstill() {
        String id = Long.toString(rollout.changed());
        Waiting waiting = Objects.requireNonNullElse(rollout.waiting(), Waiting.NEXT_ROUND);
        return switch (rollout.state().name()) {
            case STOPPED ->
                Optional.of(asHarm(Problem.of(
                        ProblemKind.STOPPED, id, because(rollout.state().message()), afterStop())));
            case PAUSED ->
                Optional.of(Problem.of(ProblemKind.PAUSED, id, whyPaused(), ProblemText.DO_END_PAUSE.of())
                        .offering(actions.get().decisions()));
            case HELD -> held(waiting);
            case UNDOING -> held(waiting).filter(problem -> problem.kind() == ProblemKind.HELD);
            case RUNNING, FINISHED, ABORTED, UNDONE -> Optional.empty();
        };
    }

    /// The cumulative update of an undone month can begin paused.
    private Message whyPaused() {
        boolean begunPaused = rollout.changed() == rollout.started()
                && rollout.offer(in.plan()).filter(Offer::isApart).isPresent();
        return (begunPaused ? ProblemText.CAUSE_PAUSED_AFTER_UNDO : ProblemText.CAUSE_PAUSED).of();
    }

    private Message afterStop() {
        boolean onlyHotpatch = rollout.offer(in.plan())
                .flatMap(Offer::apart)
                .filter(cumulative -> in.plan().removes(cumulative.product(), cumulative.ownKb()))
                .isPresent();
        return (onlyHotpatch ? ProblemText.DO_DECIDE_HOTPATCH : ProblemText.DO_RESUME).of();
    }

    /// Units keep their reason until their next decision, which can be a minute after the fleet was resumed.
    private boolean isFleetPaused() {
        return in.state().restraints().restraints(List.of(0)).get().holds().stream()
                .anyMatch(FleetHold::pausesFleet);
    }

    /// Without the advice that the API's text of a reason has.
    private static Message because(Message reason) {
        return ProblemText.CAUSE_GIVEN.of(
                reason.is(RolloutReason.RESUME_TO_CONTINUE) ? reason.arguments().getFirst() : reason);
    }

    private Optional<Problem> held(Waiting waiting) {
        WaitCode code = waiting.code();
        boolean deliberate = code.has(WaitCode.Trait.DELIBERATE);
        if (code == WaitCode.APPROVAL
                || (code == WaitCode.FLEET_PAUSED && !isFleetPaused())
                || !(deliberate || in.minute() - rollout.changed() >= Problems.minutesOf(in, Problems.ORDINARY_WAIT))) {
            return Optional.empty();
        }
        Problem problem = Problem.of(
                deliberate ? ProblemKind.HELD : ProblemKind.STALLED,
                code.name(),
                because(waiting.message()),
                code == WaitCode.SUSPECTED_UPDATE ? forSuspicion() : Remedies.forWait(code));
        Clearance.Suspicion suspicion = rollout.clearance().suspicion();
        return Optional.of(
                switch (code) {
                    case UNHEALTHY, RETRY -> asHarm(problem);
                    case UNHEALTHY_PEER -> ofAwaitedMachine(waiting).asHarm(problem);
                    case SUSPECTED_UPDATE ->
                        (lacksPilots(rollout) ? problem.noting(ProblemText.NO_PILOTS_LEFT.of()) : problem)
                                .partOf(suspicion == null ? null : new RolloutId(suspicion.source()))
                                .offering(actions.get().decisions());
                    case PILOT_MISSING -> problem.offering(actions.get().decisions());
                    case ORDER_FAILED -> {
                        // The other rollout may have finished without that machine.
                        RolloutActions theirs =
                                ofAwaitedMachine(waiting).actions.get();
                        // Only the reason for a failure names a rollout. A machine that is late still has its offer.
                        boolean hasFailed = waiting.named(theirs.all()).isPresent();
                        yield problem.offering(theirs.action(ActionKind.SKIP))
                                .offering(hasFailed ? theirs.only(ActionKind.OFFER) : List.of());
                    }
                    case RELEASE_REMOVED, REMOVAL_FAILED ->
                        problem.offering(actions.get().only(ActionKind.ABORT));
                    default -> problem;
                });
    }
}

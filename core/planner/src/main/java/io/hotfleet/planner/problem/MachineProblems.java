package io.hotfleet.planner.problem;

import io.hotfleet.domain.catalog.EndOfServicing;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.MachineConcern;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the problems of one machine, apart from the evidence against updates. Of the reasons why it is not updated,
/// only the most specific is listed.
///
/// @param lacking the rollouts that have yet to update it
@NullMarked
record MachineProblems(UnitReader reader, UnitReader.Facts facts, Member member, List<Rollout> lacking) {
    /// The silence that is allowed to a machine that has no update due.
    private static final Duration IDLE_SILENCE = Duration.ofHours(2);

    private static final long DAY_MINUTES = Duration.ofDays(1).toMinutes();
    private static final long BEHIND_MINUTES = 28 * DAY_MINUTES;

    /// @param seen whether it has ever sent a report or a heartbeat
    /// @param obstacle what is or will be in the way of its unit
    List<Problem> all(boolean seen, Supplier<Optional<Obstacle>> obstacle) {
        List<Problem> found = failures();
        boolean failed = !found.isEmpty();
        // Without heartbeats, an agent need not report before its first command.
        boolean mayExist = !seen && reader.in().live().heartbeatSeconds() == null;
        if (mayExist) {
            noAgent().ifPresent(problem -> found.add(problem.on(member.name(), Minutes.NEVER)));
        }
        Optional<Problem> absent = notBack().or(() -> seen || mayExist ? silent() : noAgent());
        absent.ifPresent(found::add);
        Optional<Problem> heldHost = heldHost();
        heldHost.ifPresent(found::add);
        if (absent.isEmpty() && node().online() && hasWork()) {
            reportOnly()
                    .or(() -> StepProblems.deferring(facts.snapshot().unit(), node(), reader.minute()))
                    .or(this::deferred)
                    .or(this::frozen)
                    .or(() -> obstacle.get().flatMap(this::blocked))
                    .or(() -> failed || heldHost.isPresent()
                            ? Optional.empty()
                            : missedWindow().or(this::behind))
                    .ifPresent(found::add);
        }
        awaitedFix().ifPresent(found::add);
        support().ifPresent(found::add);
        otherInstaller().ifPresent(found::add);
        Mark.Event unknown = node().marks().first(Mark.Kind.UNKNOWN_OFFER);
        if (unknown != null) {
            for (String kb :
                    node().marks().unknownOffers(member.product(), reader.plan().catalogue())) {
                found.add(Problem.of(
                                ProblemKind.UNKNOWN_RELEASE,
                                kb,
                                ProblemText.CAUSE_UNKNOWN_RELEASE.of(kb),
                                ProblemText.DO_IMPORT.of())
                        .on(member.name(), unknown.at() + ProblemKind.IMPORT_MINUTES));
            }
        }
        return found;
    }

    /// A machine does not restart for an update that is older than an undone one. That is expected
    /// while the undone update is blocked, but afterwards nothing else shows that it stays behind.
    Optional<Problem> spared(List<Rollout> rollouts) {
        if (!node().marks().has(Mark.Kind.UNDONE)
                || node().marks().kbs(Mark.Kind.UNDONE).anyMatch(reader.plan().blocks()::has)) {
            return Optional.empty();
        }
        return rollouts.stream()
                .filter(rollout -> rollout.key().product().equals(member.product())
                        && !rollout.state().halted()
                        && rollout.isCurrent(reader.plan(), reader.minute()))
                .filter(rollout -> new UnitProgress(
                                reader,
                                facts,
                                rollout,
                                rollout.offer(reader.plan()).orElse(null))
                        .isSparedAfterUndo(member))
                .findFirst()
                .map(rollout -> own(
                                ProblemKind.BEHIND,
                                "SPARED",
                                ProblemText.CAUSE_SPARED.of(),
                                ProblemText.DO_OFFER_EARLIER.of(
                                        rollout.key().id().value()),
                                null)
                        .in(rollout.key().id()));
    }

    /// Whether one of its problems already says why the machine is not updated.
    boolean explainsDelay(Problem problem) {
        return switch (problem.kind()) {
            case OTHER_INSTALLER, UNKNOWN_RELEASE -> false;
            case NO_AGENT -> reader.in().live().heartbeatSeconds() != null;
            default -> true;
        };
    }

    boolean hasWork() {
        return !lacking.isEmpty()
                || node().fix() == Node.Fix.PENDING
                || node().marks().hasRequest()
                || reader.plan().removes(member.product(), node().kb());
    }

    /// Empty unless the concern is evidence that still counts, and says more than that the machine is not back.
    /// A machine that is running again after an undo needs nobody.
    Optional<Problem> unhealthy(MachineConcern concern) {
        ProblemKind kind =
                switch (concern.kind()) {
                    case STOP_ERROR -> ProblemKind.STOP_ERROR;
                    case REMOVAL -> ProblemKind.REMOVAL;
                    case MALFUNCTION -> ProblemKind.MALFUNCTION;
                    case SUSPECTED -> notBack().isPresent() ? null : ProblemKind.SUSPECTED;
                    default -> null;
                };
        boolean undone = concern.kb() != null && reader.plan().removes(member.product(), concern.kb());
        boolean recovered = MachineConcern.hasRecovered(reader.plan(), member, node(), concern.kb());
        if (kind == null || concern.accepted() || recovered) {
            return Optional.empty();
        }
        long since = downSince();
        for (Mark mark : node().marks().entries()) {
            if (mark instanceof Mark.Event event
                    && (event.kind().isCrash()
                            || event.kind() == Mark.Kind.REMOVED
                            || event.kind() == Mark.Kind.RETURNED_WITHOUT)
                    && Objects.equals(event.kb(), concern.kb())) {
                since = Math.min(since, event.at());
            }
        }
        Message update = concern.kb() != null && concern.why().is(RolloutReason.HAD_STOP_ERROR)
                ? Message.verbatim(concern.kb())
                : concern.why();
        ProblemText removal = isExternal() ? ProblemText.DO_REMOVE_WITH_OTHER_TOOL : ProblemText.DO_AWAIT_UNDO;
        ProblemText remedy = undone ? removal : ProblemText.DO_BLOCK_OR_ACCEPT;
        return Optional.of(own(kind, "", ProblemText.CAUSE_UNHEALTHY.of(), remedy.of(), update)
                .in(concern.rollout())
                .partOf(concern.rollout())
                .from(since));
    }

    /// The absence of a machine that counts against an update is part of that update's incident.
    static Problem explained(Problem problem, MachineConcern concern) {
        boolean counts = !concern.accepted()
                && (concern.kind() == MachineConcern.ConcernKind.SUSPECTED
                        || concern.kind() == MachineConcern.ConcernKind.STOP_ERROR);
        boolean absent = problem.kind() == ProblemKind.NOT_BACK || problem.kind() == ProblemKind.SILENT;
        return counts && absent ? problem.partOf(concern.rollout()) : problem;
    }

    private List<Problem> failures() {
        List<Problem> found = new ArrayList<>();
        Node.Failure failure = node().failure();
        // An update that was removed by hand counts as given up, but no attempt has failed.
        if (failure != null && !node().marks().has(Mark.Kind.REMOVED, failure.update())) {
            found.add(
                    switch (failure.action()) {
                        case INSTALL -> failed(String.valueOf(failure.update()));
                        case UNINSTALL -> failedRemoval();
                        case FIX, RECONNECT ->
                            own(
                                    ProblemKind.FAILED,
                                    "FIX",
                                    ProblemText.CAUSE_RESTART_FAILED.of(),
                                    ProblemText.DO_BY_HAND.of(),
                                    null);
                    });
        }
        for (OtherLedger.Entry other : reader.others().wanted(node(), member)) {
            if (other.hasFailed()) {
                found.add(failed(other.kb()));
            }
        }
        return found;
    }

    private Problem failed(String kb) {
        List<Incident> attempts = failedAttempts(kb);
        return own(
                        ProblemKind.FAILED,
                        kb,
                        ProblemText.CAUSE_INSTALL_FAILED.of(kb),
                        ProblemText.DO_REPAIR.of(Node.Failure.ATTEMPTS_MAX),
                        lastError(attempts))
                .suspecting(List.of(kb))
                .from(attempts.stream().mapToLong(Incident::at).min().orElse(Minutes.NEVER));
    }

    private Problem failedRemoval() {
        Mark.NotRemovable refusal = node().marks().first(Mark.NotRemovable.class);
        if (refusal == null) {
            return own(
                    ProblemKind.FAILED,
                    "REMOVAL",
                    ProblemText.CAUSE_REMOVAL_FAILED.of(),
                    ProblemText.DO_BY_HAND.of(),
                    lastError(failedAttempts(node().kb())));
        }
        return own(
                        ProblemKind.FAILED,
                        "NOT_REMOVABLE",
                        ProblemText.CAUSE_NOT_REMOVABLE.of(),
                        ProblemText.DO_RESTORE_OR_WAIT.of(),
                        refusal.reason().isEmpty() ? null : Message.english(refusal.reason()))
                .from(refusal.at());
    }

    /// The oldest first.
    private List<Incident> failedAttempts(@Nullable String kb) {
        return facts.incidents().getOrDefault(member.number(), List.of()).stream()
                .filter(incident ->
                        incident.kind() == Incident.Kind.FAILED && incident.kb().equals(kb))
                .toList();
    }

    private static @Nullable Message lastError(List<Incident> attempts) {
        String detail = attempts.isEmpty() ? null : attempts.getLast().detail();
        return detail == null ? null : Message.english(detail);
    }

    /// A machine is marked as silent only after its time for a restart, but as down as soon as it signs off.
    private Optional<Problem> notBack() {
        HostOutage withHost = node().marks().hostOutage();
        if (withHost != null && withHost.phase() == HostOutage.Phase.MISSING) {
            return Optional.of(own(
                            ProblemKind.NOT_BACK,
                            "GUEST",
                            HostText.CAUSE_GUEST_NOT_BACK.of(),
                            HostText.DO_START_GUEST.of(),
                            null)
                    .from(downSince()));
        }
        if (node().marks().isExcusedByHost()) {
            return Optional.empty();
        }
        if (!node().online()
                && isWorking()
                && (node().marks().has(Mark.Kind.SILENT)
                        || reportedUntil() - downSince()
                                > reader.in().patience().silence())) {
            return Optional.of(notBackSince(downSince(), null));
        }
        return slot().filter(slot -> slot.until().isBefore(reader.in().real()))
                .map(slot -> notBackSince(
                        reader.in().live().clock().minute(slot.until()), ProblemText.CAUSE_SLOT_KEPT.of()));
    }

    /// The minute up to which a machine that is at work has reported. A simulated fleet's clock jumps first, and its
    /// machines then report what has happened in between.
    private long reportedUntil() {
        boolean hasOwnClock = reader.plan().definition().clock() != null;
        return reader.minute() - (hasOwnClock ? LiveFleet.BUSY_JUMP_MINUTES : 0);
    }

    private Problem notBackSince(long since, @Nullable Message detail) {
        return own(ProblemKind.NOT_BACK, "", ProblemText.CAUSE_NOT_BACK.of(), ProblemText.DO_CHECK_MACHINE.of(), detail)
                .from(since);
    }

    private Optional<Problem> silent() {
        if (node().online() || isWorking() || node().marks().isExcusedByHost()) {
            return Optional.empty();
        }
        long since = downSince();
        long allowed = Problems.minutesOf(reader.in(), hasWork() ? Problems.ORDINARY_WAIT : IDLE_SILENCE);
        return plain(ProblemKind.SILENT, ProblemText.CAUSE_SILENT, ProblemText.DO_CHECK_MACHINE, since)
                .map(problem -> problem.on(member.name(), since == Minutes.NEVER ? 0 : since + allowed));
    }

    /// It is listed before any restart is due, so that there is time to move a guest.
    private Optional<Problem> heldHost() {
        return reader.in()
                .topology()
                .dependencies()
                .hosts()
                .whyHeld(member)
                .map(why -> own(
                        ProblemKind.HOST_HELD, "", HostText.CAUSE_HOST_HELD.of(), HostText.DO_MOVE_GUEST.of(), why));
    }

    /// Under `knownIssues: hold`, the user has decided already.
    private Optional<Problem> awaitedFix() {
        if (member.roles().isEmpty() || !reader.in().policy().avoidsKnownIssues()) {
            return Optional.empty();
        }
        return reader.in()
                .selector(reader.gates())
                .awaitedFix(node(), member, reader.minute())
                .map(issue -> own(
                                ProblemKind.KNOWN_ISSUE,
                                issue.kb(),
                                issue.sentence(reader.plan().catalogue()),
                                ProblemText.DO_AWAIT_FIX.of(issue.kb()),
                                null)
                        .offering(ActionKind.ACCEPT_KNOWN_ISSUE.with("kb", issue.kb())));
    }

    /// A server that has installed such an update has answered the question itself.
    private Optional<Problem> support() {
        Offer.Dated has = reader.plan().row(member.product(), node().kb());
        boolean isProved = has != null && EndOfServicing.isExtended(has.release());
        return reader.in()
                .selector(reader.gates())
                .extendedSupport(node(), member, reader.minute())
                .flatMap(support -> switch (support) {
                    case LICENSED -> Optional.empty();
                    case NONE ->
                        plain(
                                ProblemKind.OUT_OF_SUPPORT,
                                ProblemText.CAUSE_OUT_OF_SUPPORT,
                                ProblemText.DO_BUY_EXTENDED_UPDATES,
                                Minutes.NEVER);
                    case UNKNOWN ->
                        isProved
                                ? Optional.empty()
                                : plain(
                                        ProblemKind.SUPPORT_UNKNOWN,
                                        ProblemText.CAUSE_SUPPORT_UNKNOWN,
                                        ProblemText.DO_STATE_EXTENDED_UPDATES,
                                        Minutes.NEVER);
                });
    }

    private Optional<Problem> noAgent() {
        return plain(
                ProblemKind.NO_AGENT, ProblemText.CAUSE_NO_AGENT, ProblemText.DO_INSTALL_AGENT, member.unknownSince());
    }

    /// An undone or blocked update is listed until it is gone, and any other while the machine is watched.
    private Optional<Problem> otherInstaller() {
        String kb = node().kb();
        Mark.Unordered arrival = node().marks().first(Mark.Unordered.class);
        boolean undone = reader.plan().removes(member.product(), kb);
        if (undone && isExternal()) {
            return byOtherInstaller("UNDONE_", ProblemText.CAUSE_NOT_REMOVED, ProblemText.DO_REMOVE_WITH_OTHER_TOOL);
        }
        if (undone && node().hasUndoneUpdateAgain()) {
            return byOtherInstaller("RETURNED_", ProblemText.CAUSE_RETURNED, ProblemText.DO_UNDO_AGAIN)
                    .map(problem -> problem.suspecting(List.of(kb)));
        }
        if (arrival == null) {
            return Optional.empty();
        }
        if (isExternal() || node().marks().isReportOnly()) {
            return reader.plan().blocks().has(kb)
                    ? byOtherInstaller("BLOCKED_", ProblemText.CAUSE_BLOCK_IGNORED, ProblemText.DO_BLOCK_IN_OTHER_TOOL)
                    : Optional.empty();
        }
        return reader.minute() < arrival.at() + Marks.WATCH_MINUTES
                ? byOtherInstaller("", ProblemText.CAUSE_UNORDERED, ProblemText.DO_STOP_INSTALLER)
                : Optional.empty();
    }

    private Optional<Problem> byOtherInstaller(String idPrefix, ProblemText cause, ProblemText remedy) {
        String kb = node().kb();
        Mark.Unordered arrival = node().marks().first(Mark.Unordered.class);
        Message installer = arrival == null || arrival.installer().isEmpty()
                ? null
                : ProblemText.INSTALLED_BY.of(Message.verbatim(arrival.installer()));
        return Optional.of(own(ProblemKind.OTHER_INSTALLER, idPrefix + kb, cause.of(kb), remedy.of(), installer)
                .from(arrival == null ? Minutes.NEVER : arrival.at()));
    }

    private Optional<Problem> reportOnly() {
        Mark.ReportOnly mode = node().marks().first(Mark.ReportOnly.class);
        return mode == null || isExternal()
                ? Optional.empty()
                : plain(
                        ProblemKind.REPORT_ONLY,
                        ProblemText.CAUSE_REPORT_ONLY,
                        ProblemText.DO_ENABLE_AGENT,
                        mode.at() == 0 ? Minutes.NEVER : mode.at());
    }

    /// Deferrals are ordinary until they have gone on for a while or have cost the window.
    private Optional<Problem> deferred() {
        Mark.Deferrals series = node().marks().deferrals();
        if (series == null
                || (series.code() == ReportMeaning.ReportCode.NOT_OFFERED
                        && node().marks().has(Mark.Kind.SUPERSEDED))) {
            return Optional.empty();
        }
        MaintenanceWindow window = facts.snapshot().unit().window();
        long lost = Math.min(
                series.first() + DAY_MINUTES,
                window == null ? Minutes.NEVER : window.at(series.first()).end());
        boolean isOrdinary =
                series.last() - series.first() < Problems.ORDINARY_WAIT.toMinutes() && reader.minute() < lost;
        if (isOrdinary && !node().marks().owesRestart()) {
            return Optional.empty();
        }
        Message reason =
                series.reason().isEmpty() ? WaitText.NO_REASON_REPORTED.of() : Message.english(series.reason());
        return Optional.of(own(
                        ProblemKind.DEFERRED,
                        Objects.toString(series.code(), ""),
                        ProblemText.CAUSE_DEFERRED.of(),
                        Remedies.forDeferral(series.code()),
                        reason)
                .from(series.first()));
    }

    private Optional<Problem> blocked(Obstacle obstacle) {
        WaitCode code = obstacle.code();
        if (code == WaitCode.SUPERSEDED) {
            return Optional.of(own(
                    ProblemKind.BLOCKED,
                    code.name(),
                    ExposureText.CAUSE_SUPERSEDED.of(),
                    ExposureText.DO_AWAIT_SUCCESSOR.of(),
                    obstacle.message()));
        }
        if (!code.has(WaitCode.Trait.LASTING) && !(code == WaitCode.WITHDRAWN_COMMAND && dependsOnReport())) {
            return Optional.empty();
        }
        String guessed = Remedies.proposedGroup(obstacle.message());
        Problem problem = own(
                ProblemKind.BLOCKED,
                guessed == null ? code.name() : code.name() + "/" + guessed,
                ProblemText.CAUSE_BLOCKED.of(),
                Remedies.forWait(code),
                obstacle.message());
        return Optional.of(
                guessed == null
                        ? problem
                        : problem.noting(ProblemText.DO_DECLINE_GROUP.of(guessed))
                                .offering(ActionKind.DECLINE_GROUP.with("group", guessed)));
    }

    /// Without heartbeats, a withdrawn restart blocks its machine's partners until that reports, which it may never do.
    /// A cluster's own node first gets the time that its restart would take.
    private boolean dependsOnReport() {
        return reader.in().live().heartbeatSeconds() == null
                && facts.restraints().fences(facts.snapshot().unit()).stream()
                        .allMatch(fence -> fence.until() <= reader.minute());
    }

    /// [MissedNights] finds the machines that got no command in their window.
    private Optional<Problem> missedWindow() {
        Unit unit = facts.snapshot().unit();
        Mark.Event commanded = node().marks().first(Mark.Kind.UNANSWERED);
        if (commanded == null || unit.window() == null || isWorking() || lacking.isEmpty() || isExternal()) {
            return Optional.empty();
        }
        // An expedite also gives commands outside the window, and the window may have been moved since.
        MaintenanceWindow.Span span = unit.window().at(commanded.at());
        return span.start() <= commanded.at() && span.end() <= reader.minute()
                ? Optional.of(MissedNights.problem(reader.in(), unit, member, ProblemText.MISSED_NO_RESULT.of(), span))
                : Optional.empty();
    }

    /// Ordinary work may wait for the end of a freeze, but whoever expedites or undoes an update expects it soon.
    private Optional<Problem> frozen() {
        FreezeCalendar all = FreezeCalendar.of(reader.in().policy());
        if (all.periods().isEmpty() || isWorking()) {
            return Optional.empty();
        }
        Stream<FreezeCalendar.Period> urgent = reader.plan().removes(member.product(), node().kb())
                ? all
                        .passing(reader.plan().blocks().freezesPassed(node().kb()))
                        .during(facts.snapshot().unit().ring(), reader.minute(), reader.minute() + 1)
                        .stream()
                : lacking.stream()
                        .filter(rollout ->
                                reader.gates().expedite(rollout.key().id().value(), member.number()) != null)
                        .flatMap(rollout -> new UnitProgress(
                                        reader,
                                        facts,
                                        rollout,
                                        rollout.offer(reader.plan()).orElse(null))
                                .freeze(member).stream());
        return urgent.findFirst()
                .map(freeze -> own(
                        ProblemKind.BLOCKED,
                        "FREEZE",
                        ProblemText.CAUSE_BLOCKED.of(),
                        (isExternal() ? ProblemText.DO_CHANGE_FREEZE : ProblemText.DO_REVIEW_FREEZE).of(),
                        freeze.why()));
    }

    /// Catches every wait that no other rule explains.
    private Optional<Problem> behind() {
        return lacking.stream()
                .filter(rollout -> !rollout.state().halted() && reader.minute() - lacksSince(rollout) > BEHIND_MINUTES)
                .findFirst()
                .flatMap(rollout -> plain(
                                ProblemKind.BEHIND,
                                ProblemText.CAUSE_BEHIND,
                                ProblemText.DO_READ_PLAN,
                                lacksSince(rollout))
                        .map(problem -> problem.in(rollout.key().id())));
    }

    /// The rollout of a superseded update finishes without the machine, so its successor inherits the delay.
    private long lacksSince(Rollout rollout) {
        return node().marks()
                .kbs(Mark.Kind.SUPERSEDED)
                .flatMap(kb -> Stream.ofNullable(reader.plan().row(member.product(), kb)))
                .mapToLong(Offer.Dated::appears)
                .reduce(rollout.started(), Math::min);
    }

    private Optional<Problem> plain(ProblemKind kind, ProblemText cause, ProblemText remedy, long since) {
        return Optional.of(own(kind, "", cause.of(), remedy.of(), null).from(since));
    }

    private Problem own(ProblemKind kind, String id, Message cause, Message remedy, @Nullable Message detail) {
        return Problem.of(kind, id, cause, remedy).on(1, List.of(new Problem.Affected(member.name(), detail, 0)));
    }

    private long downSince() {
        return node().marks().downSince();
    }

    private boolean isWorking() {
        Command open = facts.snapshot().state().open();
        return (open != null && open.machine() == member.number()) || slot().isPresent();
    }

    private Optional<RestartSlot> slot() {
        return facts.restraints().slot(facts.snapshot().unit()).filter(slot -> slot.machine()
                .equals(member.name()));
    }

    private boolean isExternal() {
        return reader.in().policy().installer() == Policy.Installer.EXTERNAL;
    }

    private Node node() {
        return facts.snapshot().node(member.number());
    }
}

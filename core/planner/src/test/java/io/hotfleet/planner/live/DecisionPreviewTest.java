package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ProtectionOutcome;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.month.DecisionOption.Choice;
import io.hotfleet.planner.month.MonthDecisions;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The ways out of a stopped month. February's hotpatch has crashed its pilot on Saturday, 15 February, which also
/// holds the update of an older product. One server is on hold.
class DecisionPreviewTest extends FleetStory {
    private static final FleetChange UNDO_HOTPATCH = step(FEBRUARY, new RolloutAction.Undo(null, false));
    private static final FleetChange CHOOSE = step(FEBRUARY, new RolloutAction.Cumulative(List.of(), null));
    private static final FleetChange END_PAUSE = new FleetChange.EndPause(new RolloutId(FEBRUARY + "-" + CUMULATIVE));
    private static final FleetChange ALL =
            new FleetChange.Sequence(List.of(UNDO_HOTPATCH, CHOOSE, END_PAUSE, resume(OLDER_FEBRUARY)));

    @BeforeEach
    void crashThePilot() {
        window = MaintenanceWindow.parse("saturday 12:00 6 UTC");
        create(
                AUTO,
                "'rings': [{'name': 'pilot', 'machines': ['s-1', 'old-1'], 'soakMinutes': 120},"
                        + " {'name': 'broad', 'sharePercent': 100}]");
        servers("s", 4);
        older("old-1", null);
        older("old-2", null);
        hold("s-4");
        settle(Duration.between(now, Instant.parse("2025-02-15T12:10:00Z")));
        work();
        crash("s-1");
        settle(Duration.ofHours(7));
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
    }

    @Test
    void resumeRestartsOnlyTheOlderProduct() {
        ChangePreview preview = preview(resume(FEBRUARY));

        assertThat(preview.outcome().restarts()).isOne();
        assertThat(preview.outcome().protectedBy()).isEqualTo(LocalDate.parse("2025-02-22"));
        assertThat(preview.outcome().byLaterUpdate()).isZero();
        assertThat(unprotected(preview.outcome())).containsExactly("On hold: [s-4]");
        assertThat(preview.fingerprint()).isNull();
    }

    @Test
    void undoLeavesTheServersToNextMonth() {
        ProtectionOutcome outcome = preview(new FleetChange.Sequence(List.of(UNDO_HOTPATCH, resume(OLDER_FEBRUARY))))
                .outcome();

        assertThat(outcome.restarts()).as("the removal, and old-2").isEqualTo(2);
        assertThat(outcome.byLaterUpdate()).isEqualTo(3);
        assertThat(outcome.laterUpdateFrom())
                .as("the Saturday after Patch Tuesday")
                .isEqualTo("2025-03-15");
        assertThat(outcome.protectedBy()).isAfter("2025-03-11");
    }

    @Test
    void optionThatNeedsTheOpenWindowNamesItsEnd() {
        assertThat(preview(ALL).outcome().openWindowEnds()).isNull();

        settle(Duration.between(now, Instant.parse("2025-02-22T12:30:00Z")));
        ProtectionOutcome early = preview(ALL).outcome();
        settle(Duration.between(now, Instant.parse("2025-02-22T17:50:00Z")));
        ProtectionOutcome late = preview(ALL).outcome();

        assertThat(early.openWindowEnds()).isEqualTo("2025-02-22T18:00:00Z");
        assertThat(early.protectedBy()).isEqualTo("2025-02-22");
        assertThat(late.openWindowEnds()).as("no work fits any longer").isNull();
        assertThat(late.protectedBy()).isEqualTo("2025-03-01");
    }

    @Test
    void sequenceDoesWhatItsPreviewShowed() {
        ChangePreview preview = preview(ALL);

        decide(Choice.CUMULATIVE, false, digest(Choice.CUMULATIVE));
        issued.clear();
        LocalDate lastWork = null;
        while (now.isBefore(Instant.parse("2025-03-10T00:00:00Z"))) {
            settle(Duration.ofHours(1));
            lastWork =
                    work().isEmpty() ? lastWork : LocalDate.parse(now.toString().substring(0, 10));
        }

        assertThat(updates()).containsExactly(CUMULATIVE, CUMULATIVE, CUMULATIVE, BASELINE, OLDER_UPDATE, OLDER_UPDATE);
        assertThat(issued)
                .filteredOn(command -> command.restart())
                .hasSize(preview.outcome().restarts());
        assertThat(preview.outcome().protectedBy()).isEqualTo(lastWork);
        assertThat(preview.outcome().machines()).isEqualTo(4);
        assertThat(unprotected(preview.outcome())).containsExactly("On hold: [s-4]");
        assertThat(preview.risks()).map(Text::text).noneMatch(risk -> risk.contains("until you resume"));
    }

    @Test
    void serverThatJoinsAfterThePreviewOutdatesTheWholeDecision() {
        String digest = digest(Choice.CUMULATIVE);
        servers("new", 1);

        assertThatThrownBy(() -> decide(Choice.CUMULATIVE, false, digest))
                .hasMessageContaining("changed since the preview");

        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(fleet.model().plan().blocks().isEmpty()).isTrue();
    }

    @Test
    void productThatFailsAfterThePreviewIsNotResumed() {
        String undo = digest(Choice.UNDO);

        crash("old-1");

        assertThat(new MonthDecisions(fleet.context())
                        .awaited(false)
                        .getFirst()
                        .option(Choice.UNDO)
                        .orElseThrow()
                        .covered())
                .as("a product that has failed since the last round is not resumed")
                .isEmpty();
        assertThat(digest(Choice.UNDO)).isNotEqualTo(undo);
    }

    @Test
    void undoAloneLeavesTheOlderProductHeld() {
        decide(Choice.UNDO, true, null);
        settle();
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");

        decide(Choice.RELEASE, false, digest(Choice.RELEASE));
        workUntil("2025-02-24T00:00:00Z");
        assertThat(node("old-2").kb()).isEqualTo(OLDER_UPDATE);
    }

    private String digest(Choice choice) {
        return new MonthDecisions(fleet.context())
                .awaited(false)
                .getFirst()
                .option(choice)
                .orElseThrow()
                .digest();
    }

    private void decide(Choice choice, boolean alone, String digest) {
        new MonthDecisions(fleet.context())
                .decide(new RolloutId(FEBRUARY), choice, alone, digest, new Remark("operator", null));
    }

    @Test
    void cumulativeUpdateReplacesNextMonthsHotpatchInOneLine() {
        steer(FEBRUARY).undo();
        settle();

        List<String> lines = preview(new FleetChange.Sequence(List.of(CHOOSE, END_PAUSE))).summary().stream()
                .map(Text::text)
                .toList();

        assertThat(lines)
                .anyMatch(line -> line.startsWith("Updates of 2025-03, with a restart: "))
                .noneMatch(line -> line.startsWith("Updates of 2025-03: "))
                .noneMatch(line -> line.contains("no longer planned"));
    }

    @Test
    void pauseOfTheFleetChangesNoOption() {
        ProtectionOutcome running = preview(ALL).outcome();

        new Holds(fleet).pause("operator", null);
        settle();

        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
        assertThat(preview(ALL).outcome()).isEqualTo(running);
        ALL.applyTo(fleet);
        workUntil("2025-02-24T00:00:00Z");
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD FLEET_PAUSED");
        assertThat(node("old-2").kb()).isNotEqualTo(OLDER_UPDATE);
    }

    @Test
    void holdHidesNoSuspicion() {
        hold("old-2");
        settle();
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");

        steer(OLDER_FEBRUARY).resume();
        workUntil("2025-02-24T00:00:00Z");

        assertThat(obstacle("old-2")).isEqualTo("HOLD");
        assertThat(node("old-2").kb()).isNotEqualTo(OLDER_UPDATE);
    }

    @Test
    void undoNamesTheRestartOfAServerThatIsDown() {
        assertThat(preview(UNDO_HOTPATCH).summary()).map(Text::text).noneMatch(line -> line.contains("as soon as"));

        switchOff("s-1");
        settle();

        assertThat(preview(UNDO_HOTPATCH).summary())
                .map(Text::text)
                .contains("1 machine restarts to remove " + HOTPATCH
                        + " as soon as it can, which these figures do not include (s-1)");
    }

    @Test
    void undoSaysThatTheCumulativeUpdateBeginsPaused() {
        notEligible("s-3");
        settle();
        String paused = "The rollout of " + CUMULATIVE + " is paused or stopped";

        assertThat(preview(UNDO_HOTPATCH).risks()).map(Text::text).anyMatch(risk -> risk.startsWith(paused));
        assertThat(preview(ALL).risks()).map(Text::text).noneMatch(risk -> risk.startsWith(paused));
    }

    @Test
    void withoutTimeToPlanTheChoiceCanStillBeConfirmed() {
        ChangePreview unplanned = ChangeTrial.unplanned(fleet, fleet.context(), ALL);

        assertThat(unplanned.outcome()).isNull();
        assertThat(unplanned.fingerprint())
                .isEqualTo(preview(ALL).fingerprint())
                .isNotNull();
    }

    /// The cumulative update is no later release than the hotpatch, so it cannot show that the fault is cured.
    @Test
    void nextMonthIsSuspectedOnlyUntilTheHarmedServerHasSoakedIt() {
        releaseMarch();
        releases.add(new Release(
                OLDER,
                YearMonth.of(2025, 3),
                LocalDate.parse("2025-03-11"),
                Release.Kind.CUMULATIVE,
                "KB9001903",
                17_763,
                3,
                false,
                Release.Restart.ALWAYS,
                Release.TrackEffect.BREAKS,
                null,
                null,
                null,
                null,
                null));
        fleet.setCatalogue(Catalogue.of(releases));
        ALL.applyTo(fleet);
        workUntil("2025-03-12T00:00:00Z");

        assertThat(rollout("2025-03-" + OLDER).clearance().suspicion().source()).isEqualTo(FEBRUARY);
        workUntil("2025-03-23T00:00:00Z");
        assertThat(node("old-2").kb()).isEqualTo("KB9001903");
    }

    private void workUntil(String end) {
        while (now.isBefore(Instant.parse(end))) {
            settle(Duration.ofHours(1));
            work();
        }
    }

    private static List<String> unprotected(ProtectionOutcome outcome) {
        return outcome.unprotected().stream()
                .map(group -> group.cause().text() + ": " + group.names())
                .toList();
    }

    private static FleetChange resume(String rollout) {
        return step(rollout, new RolloutAction.Plain(ActionKind.RESUME));
    }

    private static FleetChange step(String rollout, RolloutAction action) {
        return new FleetChange.Steer(new RolloutId(rollout), action);
    }

    private ChangePreview preview(FleetChange change) {
        ChangePreview whole = ChangeTrial.of(fleet, fleet.context(), change).preview(() -> false);
        ChangePreview alone =
                ChangeTrial.withOneCopy(fleet, fleet.context(), change).outcome(() -> false);
        if (!change.steps().isEmpty()) {
            assertThat(alone.outcome()).as("without the unchanged fleet's plan").isEqualTo(whole.outcome());
        }
        assertThat(alone.risks()).isEqualTo(whole.risks());
        return whole;
    }
}

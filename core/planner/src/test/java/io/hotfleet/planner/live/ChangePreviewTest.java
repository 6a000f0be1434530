package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.topology.MachineSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a preview says. `PreviewModelTest` checks that it is true.
class ChangePreviewTest extends FleetStory {
    private static final String SATURDAY = "'ringWindows': {'pilot': 'sat 22:00 6h', 'broad': 'sat 22:00 6h'}";
    private static final String FRIDAY = "'ringWindows': {'pilot': 'sat 22:00 6h', 'broad': 'fri 22:00 6h'}";

    @Test
    void ringWindowMovesItsMachinesThisMonthAndNext() {
        create(RINGS, SATURDAY);
        servers("s", 2);
        settle();
        String broad = ring(1).getFirst();

        assertThat(words(preview(edit(RINGS, FRIDAY)).summary()))
                .startsWith(
                        "Updates of 2025-02: 1 machine moves from Sat 15 Feb 2025 to Fri 21 Feb 2025 (%s)"
                                .formatted(broad),
                        "Updates of 2025-03: 1 machine moves from Sat 15 Mar 2025 to Fri 21 Mar 2025 (%s)"
                                .formatted(broad),
                        "No machine restarts within a day",
                        "The last planned machine is done at 21 Mar 2025, 22:02 UTC, instead of 16 Mar 2025, 00:04 UTC");
    }

    @Test
    void ownWindowsExplainWhyRingWindowMovesNobody() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create(RINGS, SATURDAY);
        servers("s", 2);
        settle();

        assertThat(words(preview(edit(RINGS, FRIDAY)).summary()))
                .startsWith(
                        "No machine gets another time or another update, up to the releases of 2025-03",
                        "1 machine keeps its own window, which takes precedence over that of the ring (%s)"
                                .formatted(ring(1).getFirst()));
        assertThat(words(preview(edit(RINGS, SATURDAY)).summary())).contains("The fleet already has these settings");
    }

    @Test
    void lostGateIsListedEvenWithoutTimeToPlan() {
        create(GATE);
        servers("s", 2);

        ChangePreview preview = ChangeTrial.of(fleet, fleet.context(), edit()).preview(() -> true);

        assertThat(preview.planned()).isFalse();
        assertThat(preview).isEqualTo(ChangeTrial.unplanned(fleet, fleet.context(), edit()));
        assertThat(words(preview.risks()))
                .containsExactly("Removes a protection: Failure limit: automatic instead of 0");
        assertThat(fleet.context().policy().failureGate()).isNotNull();
    }

    @Test
    void onlyResumeComparesWithPausedFleet() {
        inJanuary();
        create();
        servers("s", 1);
        new Holds(fleet).pause("operator", null);
        settle();

        assertThat(words(preview(new FleetChange.ResumeFleet(false)).summary()))
                .contains(
                        "Updates of 2025-01, with a restart: 1 machine is now planned for Wed 15 Jan 2025 (s-1)",
                        "1 machine restarts within a day (s-1)");
        ChangePreview edited = preview(edit(GATE));
        assertThat(edited.moves()).isEmpty();
        assertThat(edited.restartsSoon()).isEmpty();
        assertThat(words(edited.summary())).anyMatch(line -> line.startsWith("The fleet is paused"));
    }

    @Test
    void onlyTrustInTheBackupReleasesTheMachinesThatHaveNotReported() {
        inJanuary();
        create();
        servers("s", 1);
        new Restore(fleet.holds(), fleet.minute()).begin(fleet.real());
        settle();

        assertThat(preview(new FleetChange.ResumeFleet(false)).restartsSoon()).isEmpty();
        ChangePreview trusting = preview(new FleetChange.ResumeFleet(true));
        assertThat(trusting.restartsSoon()).containsExactly("s-1");
        assertThat(words(trusting.risks())).singleElement().asString().contains("backup is assumed for s-1");

        new Holds(fleet).resume(true);
        assertThat(work()).singleElement().asString().startsWith("s-1").endsWith("restart");
    }

    @Test
    void unknownUpdateIsNoPromiseOfAQuietDay() {
        create();
        servers("known", 1);
        fleet.register(
                List.of(new MachineSpec("s-1", new Standing.Told(PRODUCT, null, null, null), roles, null, null, null)));
        new Holds(fleet).pause("operator", null);
        settle();

        assertThat(words(preview(new FleetChange.ResumeFleet(false)).summary()))
                .anyMatch(line -> line.startsWith("The installed update of 1 machine is unknown (s-1)"));
    }

    @Test
    void expediteSaysThatRestartsKeepTheirWindows() {
        inJanuary();
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create();
        servers("s", 1);
        settle();

        ChangePreview plain = preview(new FleetChange.Steer(new RolloutId(JANUARY), new Urgency(60, 0, false)));
        ChangePreview restarting = preview(new FleetChange.Steer(new RolloutId(JANUARY), new Urgency(60, 240, false)));

        assertThat(plain.moves()).isEmpty();
        assertThat(words(plain.summary())).anyMatch(line -> line.endsWith("unless you allow restarts"));
        assertThat(restarting.restartsSoon()).containsExactly("s-1");
        assertThat(words(restarting.risks()))
                .contains("Removes a protection: For 4 hours, machines restart outside their maintenance windows");
    }

    @Test
    void resumeListsTheHarmThatItAccepts() {
        create(RINGS, GATE);
        servers("s", 2);
        work();
        crash(ring(0).getFirst());
        settle();

        ChangePreview preview =
                preview(new FleetChange.Steer(new RolloutId(FEBRUARY), new RolloutAction.Plain(ActionKind.RESUME)));

        assertThat(words(preview.risks())).singleElement().asString().contains(ring(0).getFirst(), "stop error");
        assertThat(preview.moves().getFirst().machines()).isEqualTo(ring(1));
        assertThat(rollout(FEBRUARY).state().halted()).isTrue();
    }

    @Test
    void undoNamesTheMachinesWhoseLaterUpdateBuildsOnIt() {
        releaseMarch();
        create();
        servers("s", 2);
        work();
        settle(Duration.ofDays(30));
        work();

        assertThat(words(preview(new FleetChange.Steer(new RolloutId(FEBRUARY), new RolloutAction.Undo(null, false)))
                        .summary()))
                .contains(
                        "2 machines keep the changes of %s, because %s builds on it. To remove them, undo %2$s too (s-1, s-2)"
                                .formatted(HOTPATCH, MARCH_HOTPATCH));
    }

    @Test
    void undoNamesTheMachinesThatTakeTheFixInstead() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create();
        servers("s", 1);
        settle(Duration.between(now, Instant.parse("2025-02-15T22:10:00Z")));
        work();
        release("2025-02-19", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));

        ChangePreview preview =
                preview(new FleetChange.Steer(new RolloutId(FEBRUARY), new RolloutAction.Undo(null, false)));

        assertThat(words(preview.summary()))
                .anyMatch(line -> line.startsWith(
                        "1 machine keeps " + HOTPATCH + " until a later update replaces it, at the latest at 22 Feb"));
        assertThat(preview.moves()).noneMatch(ChangePreview.Move::restart);
    }

    @Test
    void neitherRealNorSimulatedNodesGetASupersededHotpatchBack() {
        releaseMarch();
        create();
        servers("s", 1);
        work();
        settle(Duration.ofDays(30));
        work();
        FleetChange undo = new FleetChange.Steer(new RolloutId(MARCH), new RolloutAction.Undo(null, false));
        assertThat(preview(undo).moves()).noneMatch(move -> move.kbs().contains(HOTPATCH));

        FleetDefinition real = fleet.model().plan().definition();
        FleetDefinition.Pace realPace = new FleetDefinition.Pace(now, 1.0, null);
        fleet.redefine(
                new FleetDefinition(
                        null, null, null, null, real.policy(), null, real.releases(), realPace, heartbeatSeconds, null),
                fleet.model().plan().published());
        assertThat(preview(undo).moves()).isNotEmpty().noneMatch(move -> move.kbs()
                .contains(HOTPATCH));
    }

    @Test
    void undoDoesNotNameThePreviewAsTheAuthorOfItsBlock() {
        create(RINGS);
        servers("s", 2);
        work();

        assertThat(words(preview(new FleetChange.Steer(new RolloutId(FEBRUARY), new RolloutAction.Undo(null, false)))
                        .summary()))
                .anyMatch(line -> line.endsWith("this change blocks " + HOTPATCH));
    }

    @Test
    void ringMoveNamesTheMachinesThatTheOrderTakesAlong() {
        String rings =
                "'rings': [{'name': 'test', 'machines': [%s], 'soakMinutes': 60}, {'name': 'broad', 'sharePercent': 100}]";
        String order = "'order': [{'first': ['sql-1'], 'then': ['app-1']}]";
        create(rings.formatted("'t-1'"), order);
        List.of("t", "sql", "app", "s").forEach(prefix -> servers(prefix, 1));
        settle();

        ChangePreview preview = preview(edit(rings.formatted("'t-1', 'app-1'"), order));

        assertThat(words(preview.risks())).contains("The order also moves these machines into ring test: sql-1");
        assertThat(words(preview.summary())).contains("2 machines move to ring test (app-1, sql-1)");
    }

    @Test
    void freezeNamesTheMachinesThatThenMissTheDeadline() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        String deadline = "'deadlineMinutes': 20160";
        create(deadline);
        servers("s", 2);
        settle();

        Freeze freeze = new Freeze("long", LocalDate.parse("2025-02-13"), LocalDate.parse("2025-02-28"), null, null);
        Policy frozen = policy(deadline).with(PolicySetting.FREEZES, List.of(freeze));

        assertThat(words(preview(new FleetChange.Edit(copy -> copy.setPolicy(frozen)))
                        .summary()))
                .filteredOn(line -> line.contains("deadline"))
                .singleElement()
                .asString()
                .startsWith("2 machines now miss the deadline of 25 Feb");
    }

    @ParameterizedTest
    @CsvSource({"running, true", "simulated, false", "being set up, false"})
    void addedServerWaitsForAnAgentOnlyInARunningRealFleet(String kind, boolean waits) {
        clock = kind.equals("simulated") ? new FleetDefinition.Pace(null, null, null) : null;
        create();
        servers("s", 1);
        if (kind.equals("being set up")) {
            silent.add("s-1");
            new Holds(fleet).pause("operator", null);
        }
        settle();
        MachineSpec added =
                new MachineSpec("new", new Standing.Told(PRODUCT, installed, null, true), roles, null, window, null);

        ChangePreview preview = preview(new FleetChange.Edit(copy -> copy.entitle(
                copy.register(List.of(added)).getFirst(), new Entitlement(0, Minutes.NEVER, true, List.of()))));

        assertThat(words(preview.summary()).toString().contains("never sent a heartbeat"))
                .as("%s", words(preview.summary()))
                .isEqualTo(waits);
    }

    @Test
    void misspeltNameIsNoRemoval() {
        create();
        servers("s", 1);
        MachineRemoval removal = new MachineRemoval(fleet);

        assertThatThrownBy(() -> removal.removeAll(List.of("nope"))).hasMessageContaining("no machine 'nope'");
        assertThatThrownBy(() -> removal.remove("S-1")).hasMessageContaining("Did you mean 's-1'?");
        assertThat(removal.remove("s-1")).isTrue();
        assertThat(removal.remove("s-1")).isFalse();
    }

    private static FleetChange edit(String... settings) {
        return new FleetChange.Edit(copy -> copy.setPolicy(policy(settings)));
    }

    private ChangePreview preview(FleetChange change) {
        return ChangeTrial.of(fleet, fleet.context(), change).preview(() -> false);
    }

    private static List<String> words(List<Text> texts) {
        return texts.stream()
                .map(text -> text.words().text(Locale.ENGLISH, ZoneOffset.UTC))
                .toList();
    }
}

package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.ExploitedCve;
import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.action.FixSteering;
import io.hotfleet.planner.action.FixSteering.FixDecision;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.SecurityFixes;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// One expedite for a CVE or a month. It is Wednesday noon, and the window opens on Saturday.
class FixSteeringTest extends FleetStory {
    private static final String CVE = "CVE-2099-0001";
    private static final String FIX_ROLLOUT = FEBRUARY + "-" + FIX;
    private static final Urgency WITH_RESTARTS = new Urgency(0, 1_440, false);

    FixSteeringTest() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
    }

    @Test
    void aCveCoversEveryProductThatItAffects() {
        create();
        servers("new", 1);
        older("old-1", null);
        list(new FixedCves(PRODUCT, HOTPATCH, List.of(CVE)), new FixedCves(OLDER, OLDER_UPDATE, List.of(CVE)));

        assertThat(fix(CVE).expedite(WITH_RESTARTS).rollouts()).containsExactly(OLDER_FEBRUARY, FEBRUARY);
        assertThat(fix(CVE).cancel().rollouts()).hasSize(2);
        assertThat(work()).isEmpty();

        list(new FixedCves(PRODUCT, HOTPATCH, List.of(CVE)));
        fix(CVE).expedite(WITH_RESTARTS);
        assertThat(work()).containsExactly("new-1 " + HOTPATCH);
        assertThat(fix(CVE).expedite(WITH_RESTARTS).machines()).isZero();
    }

    @Test
    void aCveCoversTheCorrectionOfItsUndoneHotpatchAlthoughThatDoesNotListIt() {
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        create();
        servers("s", 1);
        list(new FixedCves(PRODUCT, HOTPATCH, List.of(CVE)));
        settle(Duration.ofDays(1));
        assertThat(fix(CVE).expedite(WITH_RESTARTS).rollouts()).containsExactly(FEBRUARY);
        fix(CVE).cancel();

        steer(FEBRUARY).undo();
        settle();

        assertThat(fix(CVE).expedite(WITH_RESTARTS).rollouts()).containsExactly(FIX_ROLLOUT);
        assertThat(work()).as("it may have the same fault").isEmpty();
        steer(FIX_ROLLOUT).resume();
        assertThat(work()).containsExactly("s-1 " + FIX);
    }

    @Test
    void anOutOfBandHotpatchTakesItsBaselineAlong() {
        releases.removeIf(release -> release.month().getMonthValue() == 2);
        release("2025-01-16", Release.Kind.OUT_OF_BAND, FIX);
        inJanuary();
        create();
        servers("s", 1);
        settle(Duration.ofDays(2));
        list(new FixedCves(PRODUCT, FIX, List.of(CVE)));

        assertThat(fix(CVE).expedite(WITH_RESTARTS).rollouts()).containsExactly(JANUARY, JANUARY + "-" + FIX);
        assertThat(work()).containsExactly("s-1 " + BASELINE + " restart", "s-1 " + FIX);
    }

    @Test
    void anEarlierMonthsFixComesWithTheMonthThatReplacedIt() {
        releaseMarch();
        now = now.plus(Duration.ofDays(28));
        create();
        servers("s", 1);
        list(new FixedCves(PRODUCT, HOTPATCH, List.of(CVE)));

        assertThat(fix(CVE).expedite(WITH_RESTARTS).rollouts()).containsExactly(MARCH);
        assertThat(work()).containsExactly("s-1 " + MARCH_HOTPATCH);
    }

    @Test
    void aFixThatTheFleetCannotGetIsRefusedWithItsReason() {
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        create("'outOfBand': 'none'");
        servers("s", 1);
        settle(Duration.ofDays(1));
        assertThatThrownBy(() -> fix(CVE).expedite(WITH_RESTARTS)).hasMessageContaining("lists no Windows update");

        list(new FixedCves(PRODUCT, FIX, List.of(CVE)));

        assertThatThrownBy(() -> fix(CVE).expedite(WITH_RESTARTS)).hasMessageContainingAll(FIX, "policy.outOfBand");
    }

    @Test
    void theFreezeIsNamedFirstAndThePreviewSaysWhenTheLastMachineIsProtected() {
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        create(APPROVAL);
        freeze(APPROVAL);
        servers("s", 2);
        notEligible("s-2");
        settle(Duration.ofHours(12));

        ChangePreview stopped = preview(new Urgency(0, 0, false));
        ChangePreview passing = preview(new Urgency(0, 0, true));
        FixDecision decision = fix("2025-02").expedite(new Urgency(0, 0, false));

        assertThat(words(stopped.risks()).getFirst()).contains("the freeze audit", "Nothing begins");
        assertThat(words(passing.risks()).getFirst()).contains("the freeze audit", "Hotpatches pass it");
        assertThat(words(passing.summary()).subList(0, 3))
                .satisfiesExactly(
                        all -> assertThat(all).contains("2 machines lack the fix", "22 Feb"),
                        early -> assertThat(early).contains("1 machine is protected without a restart", "13 Feb"),
                        late -> assertThat(late).contains("needs a restart", "s-2"));
        assertThat(decision.rollouts()).containsExactly(FEBRUARY, FIX_ROLLOUT);
        assertThat(words(decision.notes()))
                .satisfiesExactly(
                        first -> assertThat(first).contains("the freeze audit"),
                        month -> assertThat(month).contains("approval"),
                        fix -> assertThat(fix).contains("approval"));
    }

    @Test
    void aFrozenPilotOfAnotherProductDelaysNoHotpatchAndIsListed() {
        String rings =
                "'rings': [{'name': 'pilot', 'sharePercent': 0, 'machines': ['old-1', 'pilot-1'], 'soakMinutes': 120},"
                        + " {'name': 'broad', 'sharePercent': 100}]";
        create(AUTO, rings);
        freeze(AUTO, rings);
        servers("pilot", 1);
        roles = List.of("web-server");
        servers("web", 2);
        older("old-1", null);
        settle();

        fix("2025-02").expedite(new Urgency(30, 0, true));

        assertThat(work()).containsExactly("pilot-1 " + HOTPATCH);
        assertThat(Problems.of(fleet.context())).flatExtracting(Problem::names).containsExactly("old-1");
        settle(Duration.ofMinutes(30));
        assertThat(work()).containsExactlyInAnyOrder("web-1 " + HOTPATCH, "web-2 " + HOTPATCH);
    }

    @Test
    void machinesThatHaveTheFixKeepTheirWindowsAndSoaks() {
        createWithOneBehind("test-2");

        FixDecision decision = fix(CVE).expedite(WITH_RESTARTS);

        assertThat(decision.notes()).isEmpty();
        assertThat(work()).containsExactly("test-2 " + CUMULATIVE + " restart");
        settle(Duration.ofHours(82));
        assertThat(work()).containsExactly("test-1 " + CUMULATIVE + " restart");
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        assertThat(fix(CVE).cancel().rollouts()).containsExactly(FEBRUARY);
        assertThat(rollout(FEBRUARY).rings().expedites()).isNull();
    }

    @Test
    void aMachineThatLacksTheFixGetsOnePilotAndWaitsForNobodyElse() {
        createWithOneBehind("web-2");

        FixDecision decision = fix(CVE).expedite(new Urgency(30, 1_440, false));

        assertThat(words(decision.notes()))
                .singleElement()
                .asString()
                .contains("has the fix")
                .endsWith(": test-1");
        assertThat(work()).containsExactly("test-1 " + CUMULATIVE + " restart");
        settle(Duration.ofMinutes(30));
        assertThat(work()).containsExactly("web-2 " + CUMULATIVE + " restart");
        settle(Duration.ofHours(5));
        assertThat(work()).isEmpty();
    }

    @Test
    void aPilotThatFailsKeepsTheUpdateFromTheMachineThatItIsFor() {
        createWithOneBehind("web-2");
        fix(CVE).expedite(WITH_RESTARTS);
        settle();

        answer("test-1", Outcome.FAILED, "0x80073712");

        assertThat(work()).isEmpty();
    }

    @Test
    void aRetiredPilotIsNoTrial() {
        createWithOneBehind("web-2");
        fix(CVE).expedite(WITH_RESTARTS);

        fleet.remove(number("test-1"));

        assertThat(work()).isEmpty();
    }

    @Test
    void aPilotKeepsItsWindowOnceNobodyLacksTheFix() {
        createWithOneBehind("web-2");
        fix(CVE).expedite(WITH_RESTARTS);

        report("web-2", Outcome.RESTARTED, BASELINE, null);

        assertThat(work()).isEmpty();
    }

    @Test
    void aWaitThatTheOrderImposesIsNamed() {
        createWithOneBehind("web-2", "'order': [{'first': ['web-1'], 'then': ['web-2']}]");

        assertThat(words(fix(CVE).expedite(WITH_RESTARTS).notes()).getLast())
                .contains("web-2 must wait")
                .endsWith("web-1");
        assertThat(work()).containsExactly("test-1 " + CUMULATIVE + " restart");
    }

    @Test
    void repeatingItWithoutRestartsRevokesThem() {
        createWithOneBehind("test-2");
        fix(CVE).expedite(WITH_RESTARTS);

        fix(CVE).expedite(new Urgency(0, 0, false));

        assertThat(work()).isEmpty();
    }

    @Test
    void aCancellationEndsOnlyItsOwnExpediteAndNamesTheOthers() {
        createWithOneBehind("test-2");
        steer(FEBRUARY).expedite(WITH_RESTARTS);

        FixDecision decision = fix(CVE).cancel();

        assertThat(decision.rollouts()).isEmpty();
        assertThat(words(decision.notes())).singleElement().asString().startsWith(FEBRUARY + " stays expedited");
        assertThat(work()).hasSize(4);
    }

    @Test
    void twoExpeditesDoNotAddUpToRestartsDuringAFreeze() {
        strategy = Strategy.CUMULATIVE;
        create();
        freeze();
        servers("s", 1);
        settle();

        steer(FEBRUARY).expedite(WITH_RESTARTS);
        fix("2025-02").expedite(new Urgency(0, 0, true));

        assertThat(work()).isEmpty();
    }

    @Test
    void machinesWhoseUpdateIsNotInTheCatalogueComeFirstAndStayUnprotected() {
        create();
        servers("new", 1);
        older("old-1", null);
        releases.removeIf(release -> release.kb().equals(OLDER_UPDATE));
        list();

        ChangePreview preview = preview(WITH_RESTARTS);

        assertThat(words(preview.risks()).getFirst())
                .startsWith("1 machine stays unprotected")
                .endsWith("old-1");
        assertThat(words(preview.summary()).getFirst()).contains("stays without the fix", "old-1");
        assertThat(fix("2025-02").expedite(WITH_RESTARTS).machines()).isEqualTo(2);
    }

    /// January has fixed the CVE on three of four servers, and all need a restart for February.
    private void createWithOneBehind(String behind, String... more) {
        strategy = Strategy.CUMULATIVE;
        String rings =
                "'rings': [{'name': 'test', 'sharePercent': 0, 'machines': ['test-*'], 'soakMinutes': 1440}, {'name': 'broad', 'sharePercent': 100}]";
        create(Stream.concat(Stream.of(AUTO, rings), Stream.of(more)).toArray(String[]::new));
        for (String name : List.of("test-1", "test-2", "web-1", "web-2")) {
            installed = name.equals(behind) ? OLD : BASELINE;
            register(null, List.of(name));
        }
        list(new FixedCves(PRODUCT, BASELINE, List.of(CVE)));
    }

    private FixSteering fix(String name) {
        return new FixSteering(fleet.context(), name, REMARK);
    }

    private void list(FixedCves... fixes) {
        fleet.setCatalogue(Catalogue.of(releases).with(new Vulnerabilities(List.of(fixes), List.of())));
        settle();
    }

    private void freeze(String... settings) {
        LocalDate from = LocalDate.parse("2025-02-10");
        fleet.setPolicy(policy(settings)
                .with(PolicySetting.FREEZES, List.of(new Freeze("audit", from, from.plusDays(10), null, null))));
    }

    private ChangePreview preview(Urgency urgency) {
        return ChangeTrial.of(fleet, fleet.context(), new FleetChange.ExpediteFix("2025-02", urgency))
                .preview(() -> false);
    }

    private static List<String> words(List<Text> texts) {
        return texts.stream()
                .map(text -> text.words().text(Locale.ENGLISH, ZoneOffset.UTC))
                .toList();
    }

    @Test
    void theProblemOffersACveOnlyIfItsFixContainsTheMonthsOthers() {
        String other = "CVE-2099-0002";
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        create();
        servers("s", 1);
        settle(Duration.ofDays(1));
        older("old-1", null);
        FixedCves regular = new FixedCves(PRODUCT, HOTPATCH, List.of(CVE));

        assertThat(narrowest(regular)).isEqualTo(CVE);
        assertThat(narrowest(regular, new FixedCves(PRODUCT, FIX, List.of(other))))
                .isEqualTo(other);
        assertThat(narrowest(regular, new FixedCves(OLDER, OLDER_UPDATE, List.of(other))))
                .isEqualTo("2025-02");
    }

    @Test
    void aMachineThatTheExpediteOmitsIsNotCalledExpedited() {
        createWithOneBehind("web-1");
        fix(CVE).expedite(WITH_RESTARTS);
        Problem exploited = Problem.of(
                ProblemKind.EXPLOITED, "2025-01", Message.english("cause"), EmergencyText.DO_EXPEDITE_FIX.of());

        assertThat(Stream.of("web-1", "web-2").map(name -> exploited
                        .on(name, 0)
                        .despiteExpedites(fleet.rollouts(), fleet.model().topology(), fleet.minute())
                        .remedy()
                        .toString()))
                .satisfiesExactly(
                        covered -> assertThat(covered).contains("expedited already"),
                        omitted -> assertThat(omitted).contains("does not cover web-2"));
    }

    private String narrowest(FixedCves... fixes) {
        List<ExploitedCve> exploited = Stream.of(fixes)
                .map(fix -> new ExploitedCve(fix.cves().getFirst(), LocalDate.parse("2025-02-12"), null))
                .toList();
        fleet.setCatalogue(Catalogue.of(releases).with(new Vulnerabilities(List.of(fixes), exploited)));
        return new SecurityFixes(fleet.model().plan(), fleet.minute())
                .narrowestFor(YearMonth.of(2025, 2), List.of(PRODUCT, OLDER));
    }
}

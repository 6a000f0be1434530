package io.hotfleet.rehearsal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.MachineEvent;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.rehearsal.simulation.RecordedRun.Reported;
import java.time.Instant;
import java.time.YearMonth;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StrategyRunTest {
    private static final Period PERIOD = new Period(YearMonth.of(2025, 1), YearMonth.of(2025, 3));
    private static final Function<String, Stream<Release>> NO_UPGRADE = _ -> Stream.empty();

    private final Map<Strategy, RecordedRun> runs = new EnumMap<>(Strategy.class);

    @Test
    void everyMachineEndsEveryCommand() {
        play(Strategy.HOTPATCH, Fleets.of(5));

        assertThat(reports(Strategy.HOTPATCH))
                .hasSize(15)
                .extracting(Reported::outcome)
                .containsOnly(Outcome.RESTARTED, Outcome.INSTALLED);
        assertThat(reports(Strategy.HOTPATCH))
                .filteredOn(report -> report.machine().equals("m3"))
                .extracting(Reported::seq)
                .containsExactly(1, 2, 3);
    }

    @Test
    void noMachineInstallsAPackageThatIsRefused() {
        RecordedRun run =
                new RecordedRun(Fleets.of(3), PERIOD, Strategy.HOTPATCH, false, Optional.of("digest-differs"));

        assertThat(run.reports)
                .filteredOn(report -> !report.kb().equals("KB1"))
                .isNotEmpty()
                .allMatch(report -> report.outcome() == Outcome.FAILED)
                .extracting(Reported::state)
                .containsOnly("digest-differs");
    }

    @Test
    void detailChangesNoResult() {
        RunResult plain = play(Strategy.HOTPATCH, Fleets.of(3));
        List<Reported> ends = List.copyOf(reports(Strategy.HOTPATCH));

        RunResult detailed = play(Strategy.HOTPATCH, Fleets.of(3), true);

        assertThat(detailed.digests()).isEqualTo(plain.digests());
        assertThat(detailed.summary()).isEqualTo(plain.summary());
        assertThat(reports(Strategy.HOTPATCH))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("seq")
                .isEqualTo(ends);
    }

    @Test
    void drawsAreTheSameInEveryStrategyAndUnderEveryId() {
        play(Strategy.HOTPATCH, Fleets.of(3));
        play(Strategy.CUMULATIVE, Fleets.of(3));

        assertThat(reports(Strategy.CUMULATIVE))
                .filteredOn(report -> "KB1".equals(report.kb()))
                .containsExactlyElementsOf(reports(Strategy.HOTPATCH).stream()
                        .filter(report -> "KB1".equals(report.kb()))
                        .toList());
    }

    @Test
    void theCumulativeStrategyTakesNoLicences() {
        RunResult result = play(Strategy.CUMULATIVE, Fleets.of(2));

        assertThat(result.costs().total()).isZero();
        assertThat(result.costs().byMonth()).containsOnlyKeys("2025-01", "2025-02", "2025-03");
    }

    @Test
    void aFixIsToldToLicensingAndRenewedBeforeItsReportGoesOut() {
        play(Strategy.HOTPATCH_AFTER_FIXES, Fleets.blocked(1));

        assertThat(runs.get(Strategy.HOTPATCH_AFTER_FIXES).log)
                .startsWith(
                        "{vbs=running} m1 2025-01-01T00:08:00Z",
                        "RESTARTED m1 2025-01-01T00:08:00Z null",
                        "RESTARTED m1 2025-01-14T18:33:00Z KB1");
    }

    @Test
    void aMachineThatIsAwayIsReportedAtItsMinutesAndGetsNothingMeanwhile() {
        play(
                Strategy.HOTPATCH,
                Fleets.with(
                        1,
                        new MachineEvent.Offline(
                                Instant.parse("2025-02-01T00:00:00Z"), Instant.parse("2025-03-01T12:00:00Z"), "m1")));

        assertThat(runs.get(Strategy.HOTPATCH).log)
                .containsExactly(
                        "RESTARTED m1 2025-01-14T18:33:00Z KB1",
                        "OFFLINE m1 2025-02-01T00:00:00Z null",
                        "ONLINE m1 2025-03-01T12:00:00Z null",
                        "INSTALLED m1 2025-03-01T12:02:00Z KB2",
                        "INSTALLED m1 2025-03-11T17:02:00Z KB3");
    }

    @Test
    void anOwnInstallWaitsForItsKbAndForTheMachine() {
        play(
                Strategy.HOTPATCH,
                Fleets.with(
                        1,
                        new MachineEvent.Install(Instant.parse("2025-01-20T10:00:00Z"), "m1", "KB3"),
                        new MachineEvent.Install(Instant.parse("2025-02-11T18:01:00Z"), "m1", "KB2-CU")));

        assertThat(runs.get(Strategy.HOTPATCH).log)
                .containsExactly(
                        "RESTARTED m1 2025-01-14T18:33:00Z KB1",
                        "INSTALLED m1 2025-02-11T18:02:00Z KB2",
                        "RESTARTED m1 2025-02-11T18:35:00Z KB2-CU");
        // KB3 has appeared by then, but the cumulative update has taken the machine off the track.
        assertThat(runs.get(Strategy.HOTPATCH).result.refusals())
                .singleElement()
                .satisfies(refusal -> {
                    assertThat(refusal.code()).isEqualTo(DiagnosticCode.INSTALL_REFUSED);
                    assertThat(refusal.arguments()).containsEntry("kb", "KB3");
                });
    }

    @Test
    void changedFactsRenewTheEntitlement() {
        play(
                Strategy.HOTPATCH,
                Fleets.with(
                        1,
                        new MachineEvent.Change(
                                Instant.parse("2025-02-01T00:00:00Z"),
                                "m1",
                                FactChanges.fromJson(Map.of("vbs", "off")))));

        assertThat(runs.get(Strategy.HOTPATCH).log)
                .containsSubsequence("{vbs=off} m1 2025-02-01T00:00:00Z", "RESTARTED m1 2025-02-11T18:33:00Z KB2-CU");
    }

    @Test
    void eventsOutsideThePeriodAreToldAndLeftOut() {
        Fleet fleet = Fleets.with(1, new MachineEvent.Install(Instant.parse("2025-06-01T00:00:00Z"), "m1", "KB3"));

        Timeline timeline =
                Timeline.of(fleet, PERIOD, (_, _) -> Optional.of(SampleReleases.CATALOGUE.getLast()), NO_UPGRADE);

        assertThat(timeline.events()).isEmpty();
        assertThat(timeline.warnings())
                .containsExactly(Diagnostic.of(DiagnosticCode.EVENT_OUTSIDE_PERIOD, "2025-06-01T00:00:00Z")
                        .about("m1"));
    }

    @Test
    void anInstallWaitsForItsReleaseAndSaysSo() {
        Fleet fleet = Fleets.with(1, new MachineEvent.Install(Instant.parse("2025-02-01T00:00:00Z"), "m1", "KB3"));

        Timeline timeline =
                Timeline.of(fleet, PERIOD, (_, _) -> Optional.of(SampleReleases.CATALOGUE.getLast()), NO_UPGRADE);

        assertThat(timeline.events()).hasSize(1);
        assertThat(Diagnostic.messages(timeline.warnings()))
                .singleElement()
                .asString()
                .contains("KB3", "waits until 2025-03-11");
    }

    @Test
    void anEventOfAnUnknownKbIsRefused() {
        Fleet fleet = Fleets.with(1, new MachineEvent.Install(Instant.parse("2025-02-01T00:00:00Z"), "m1", "KB9"));

        assertThatThrownBy(() -> Timeline.of(fleet, PERIOD, (_, _) -> Optional.empty(), NO_UPGRADE))
                .isInstanceOf(InvalidInput.class)
                .hasMessageContaining("m1 installs KB9");
    }

    private RunResult play(Strategy strategy, Fleet fleet) {
        return play(strategy, fleet, false);
    }

    private RunResult play(Strategy strategy, Fleet fleet, boolean detail) {
        runs.put(strategy, new RecordedRun(fleet, PERIOD, strategy, detail, Optional.empty()));
        return runs.get(strategy).result;
    }

    private List<Reported> reports(Strategy strategy) {
        return runs.get(strategy).reports;
    }
}

package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// January's baseline, for servers whose window is Saturday from 22:00 to 04:00.
class MissedNightsTest extends FleetStory {
    private static final String HALVES =
            "'rings': [{'name': 'all', 'sharePercent': 100, 'batchPercent': 50, 'batchSoakMinutes': 60}]";
    private static final String TWO_RINGS =
            "'rings': [{'name': 'first', 'machines': ['first-*'], 'soakMinutes': 600}, {'name': 'rest', 'sharePercent': 100}]";

    MissedNightsTest() {
        inJanuary();
        window = Window.parse("saturday 22:00-04:00 UTC").resolve();
    }

    @Test
    void aBatchThatRunsLongCostsTheNextOneItsNight() {
        create(HALVES);
        servers("web", 4);
        slowNight();

        until("19T03:59");
        assertThat(missed()).isEmpty();
        until("19T07:00");
        Problem line = missed().getFirst();
        assertThat(missed()).hasSize(1);
        assertThat(line.count()).isEqualTo(2);
        assertThat(line.window()).isEqualTo(Minutes.of(time("25T22:00")));
        assertThat(line.machines()).allSatisfy(one -> assertThat(one.detail().toString())
                .contains("earlier batches", "next window", "25"));

        until("25T22:00");
        assertThat(missed()).isEmpty();
    }

    @Test
    void batchesThatAreMeantToTakeSeveralNightsMissNone() {
        create(HALVES.replace("60", "1440"));
        servers("web", 4);
        until("18T22:00");
        assertThat(work()).hasSize(2);
        until("19T07:00");
        assertThat(missed()).isEmpty();
    }

    @Test
    void aSlowNodeCostsItsPeerTheNight() {
        create();
        cluster("sql", 2);
        slowNight();
        until("19T07:00");
        assertThat(details()).singleElement().asString().contains("sql-2", "nodes of its cluster");
    }

    @Test
    void aClusterThatAlwaysNeedsTwoNightsMissesNone() {
        create("'clusterSoakMinutes': 300");
        cluster("sql", 2);
        until("18T22:00");
        assertThat(work()).hasSize(1);
        until("19T07:00");
        assertThat(missed()).isEmpty();
    }

    @Test
    void aLateRingCostsTheNextOneItsNightAndAllAreOneLine() {
        create(TWO_RINGS);
        servers("first", 2);
        window = Window.parse("sunday 22:00-04:00 UTC").resolve();
        servers("app", 1);
        until("18T22:00");
        finish("first-1");

        until("19T07:00");
        assertThat(details()).singleElement().asString().contains("first-2", "did not answer");
        until("20T07:00");
        assertThat(missed()).hasSize(1);
        assertThat(details()).hasSize(2).first().asString().contains("app-1", "the rings before rest", "26");
    }

    @Test
    void aRingThatWaitsForItsPlannedTurnMissesNothing() {
        create(TWO_RINGS);
        servers("first", 1);
        servers("app", 1);
        until("18T22:00");
        assertThat(work()).hasSize(1);
        for (String time : List.of("19T07:00", "20T07:00", "25T21:00")) {
            until(time);
            assertThat(missed()).isEmpty();
        }
    }

    @Test
    void aReportInAWindowIsNoUnansweredCommand() {
        create(HALVES.replace("60", "1440"));
        servers("web", 2);
        until("18T22:00");
        work();
        until("19T01:00");
        names("web", 2).forEach(name -> report(name, Outcome.ONLINE, node(name).kb(), "present"));
        settle();
        until("20T07:00");
        assertThat(missed()).isEmpty();
    }

    @Test
    void aServerThatGotAnotherUpdateInItsWindowIsNotSaidToHaveBeenSilent() {
        release("2024-11-12", Release.Kind.HOTPATCH, "KB9000051");
        create();
        servers("web", 1);
        until("18T22:00");
        until("19T01:00");
        report("web-1", Outcome.INSTALLED, "KB9000051", "installed by hand");
        settle();

        until("19T07:00");

        assertThat(open()).isEmpty();
        assertThat(details()).noneMatch(detail -> detail.contains("did not answer"));
    }

    /// The first commands take until shortly before the window closes.
    private void slowNight() {
        until("18T22:00");
        List<String> first = fleet.feed(0).stream().map(this::name).toList();
        first.forEach(name -> answer(name, Outcome.PROGRESS, "installing"));
        until("19T03:30");
        first.forEach(this::finish);
        settle();
    }

    private void until(String time) {
        settle(Duration.between(now, time(time)));
    }

    private static Instant time(String text) {
        return Instant.parse("2025-01-" + text + ":00Z");
    }

    private List<Problem> missed() {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == ProblemKind.WINDOW_MISSED)
                .toList();
    }

    private List<String> details() {
        return missed().stream()
                .flatMap(problem -> problem.machines().stream())
                .map(one -> one.name() + ": " + one.detail())
                .toList();
    }
}

package io.hotfleet.rehearsal.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.scenario.ScenarioSections;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.report.scenario.StoryEvent;
import io.hotfleet.report.scenario.StoryEvent.Votes;
import io.hotfleet.report.wording.Language;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioStoryTest {
    private static final String DEFAULTS = """
            defaults: {kb: up-to-date, window: "saturday 20:00-02:00 UTC"}
            assumptions: {restart: {fixed: 8m}}
            """;
    private static final String POWER_LOSS = """
            clusters: [{name: db, nodes: 3, witness: %s}]
            policy: {outOfBand: none}
            events: [{whenRestarting: db-1, machine: db-2, fault: power-loss}]
            scenario: {from: 2026-10, to: 2026-11}
            """;

    @Test
    void itListsRestartsFailuresVotesAndHotpatches() {
        ScenarioVerdict verdict = run(POWER_LOSS.formatted("cloud"));

        assertThat(text(verdict))
                .containsSubsequence(
                        "db-1 restarted for KB5126646 (8 minutes)",
                        "db-2 lost power (8 minutes)",
                        "db-2 restarted",
                        "db-3 restarted",
                        "KB5131077 hotpatched db-1, db-2, db-3 without a restart");
        Votes all = new Votes(3, 3, true);
        assertThat(verdict.story())
                .extracting(StoryEvent::votes)
                .containsExactly(all, new Votes(2, 3, true), all, all, null);
    }

    @Test
    void anOutageThatBreaksTwoLimitsIsExplainedOnce() {
        ScenarioVerdict verdict = run(POWER_LOSS.formatted("none"));

        assertThat(text(verdict).replaceAll("\\s+", " "))
                .containsOnlyOnce("db-2 had lost power")
                .contains("it adds up all outages, and passed the limit during the one described for quorumLosses")
                .containsSubsequence("db-2 lost power (8 minutes) 1 of 2", "db LOST ITS QUORUM");
        assertThat(verdict.failures()).hasSize(2).allMatch(failure -> failure.text()
                .contains("db-2 had lost power"));
    }

    @Test
    void anInterruptedHotpatchIsNotShownAsInstalled() {
        ScenarioVerdict verdict = run("""
                servers: [app]
                events: [{whenInstalling: app, machine: app, offline: true}]
                scenario: {from: 2026-11}
                """);

        assertThat(verdict.story())
                .extracting(StoryEvent::text)
                .containsExactly("app went offline (until the end)", "app did not finish installing KB5131077");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "machine: db-2, offline: true|its restart was no longer safe",
                "machine: db-1, fault: disk-full|its disk was full"
            })
    void aPostponedRestartHasItsCause(String event, String cause) {
        ScenarioVerdict verdict = run("""
                clusters: [{name: db, nodes: 3, witness: cloud}]
                events: [{whenInstalling: db-1, %s}]
                scenario: {from: 2026-10}
                """.formatted(event));

        assertThat(verdict.story()).extracting(StoryEvent::text).contains("db-1 postponed KB5126646, because " + cause);
    }

    @Test
    void aHostsFailurePrecedesThatOfItsGuest() {
        ScenarioVerdict verdict = run("""
                servers: [{name: app, runsOn: hv}, hv]
                events: [{at: 2026-11-11, machine: hv, fault: power-loss}]
                scenario: {from: 2026-11}
                """);

        assertThat(text(verdict)).containsSubsequence("hv lost power", "app went down with hv");
    }

    @Test
    void aMissedOutOfBandHotpatchIsNoted() {
        String file = """
                servers: [web-1, web-2]
                policy: {rings: [{name: all, share: 100%%}]}
                %s
                scenario: {from: 2026-11}
                """;

        ScenarioVerdict missed =
                run(file.formatted("events: [{from: 2026-11-24, for: 30d, machine: web-2, offline: true}]"));

        assertThat(missed.figures()).containsEntry("notUpdated", 0L);
        assertThat(text(missed)).contains("web-2 lacked the out-of-band hotpatch KB5138318");
        assertThat(text(run(file.formatted("")))).contains("KB5138318").doesNotContain("lacked");
    }

    @Test
    void anInterruptedRestartHasNoDuration() {
        ScenarioVerdict verdict = run("""
                servers: [app]
                events: [{whenRestarting: app, machine: app, fault: power-loss}]
                scenario: {from: 2026-10}
                """);

        assertThat(text(verdict)).containsSubsequence("app restarted for KB5126646 (interrupted)", "app lost power");
    }

    @Test
    void aGuestThatFailedBeforeItsHostIsNotExplainedByIt() {
        ScenarioVerdict verdict = run("""
                servers: [{name: app, runsOn: hv}, hv]
                events:
                  - {from: 2026-11-20, for: 60d, machine: app, shutdown: true}
                  - {from: 2026-11-21, for: 60d, machine: hv, offline: true}
                scenario: {from: 2026-11, expect: {downAtEnd: 0, notUpdated: 2}}
                """);

        assertThat(verdict.failures().getFirst().text())
                .contains("app was shut down")
                .doesNotContain("its host");
    }

    @Test
    void aLateFailureIsNotDisplacedByWhatWentDownWithRoutineRestarts() {
        ScenarioVerdict verdict = run("""
                servers: [hv, {name: "app-[1-7]", runsOn: hv}, web]
                clusters: [{name: db, nodes: 2, witness: file-share, witnessHost: app-1}]
                events: [{at: 2026-11-05, machine: web, fault: power-loss}]
                scenario: {from: 2026-10}
                """);

        assertThat(verdict.story())
                .filteredOn(event -> event.kind() == StoryEvent.Kind.DISTURBANCE)
                .extracting(StoryEvent::text)
                .containsExactly("web lost power (8 minutes)");
        assertThat(text(verdict)).contains("web lost power", "more events");
    }

    @ParameterizedTest
    @CsvSource({"20m, false", "2d, true"})
    void aLongOutageOfAClusteredGuestSaysThatItDidNotFailOver(String length, boolean isNoted) {
        ScenarioVerdict verdict = run("""
                clusters: [{name: hv, nodes: 3, witness: cloud}]
                servers: [{name: app, runsOn: hv-1}]
                events: [{from: 2026-11-20, for: %s, machine: hv-1, offline: true}]
                scenario: {from: 2026-11}
                """.formatted(length));

        assertThat(text(verdict).contains("app stayed down with a failed cluster node"))
                .isEqualTo(isNoted);
    }

    @Test
    void aMachineThatWasDownDoesNotShareTheLineOfAnEarlierHotpatch() {
        ScenarioVerdict verdict = run("""
                servers: [web-1, web-2]
                policy: {outOfBand: none, rings: [{name: all, share: 100%}]}
                events: [{whenInstalling: web-1, machine: web-1, fault: power-loss}]
                scenario: {from: 2026-11}
                """);

        assertThat(verdict.story())
                .extracting(StoryEvent::text)
                .endsWith(
                        "KB5131077 hotpatched web-2 without a restart", "KB5131077 hotpatched web-1 without a restart");
    }

    @Test
    void theCircumstancesOfAnOutageLeaveRoomForAHotpatch() {
        ScenarioVerdict verdict = run("""
                servers: [hv, {name: "app-[1-9]", runsOn: hv}]
                clusters: [{name: db, witness: cloud, nodes: [{name: db-1, runsOn: hv}, {name: db-2, runsOn: hv}]}]
                events: [{whenInstalling: app-1, machine: hv, fault: power-loss}]
                scenario: {from: 2026-11}
                """);

        assertThat(text(verdict)).contains("db LOST ITS QUORUM", "KB5131077 hotpatched", "more events");
    }

    @Test
    void aGuestGoesDownWithItsHost() {
        ScenarioVerdict verdict = run("""
                servers: [{name: app, runsOn: hv}, hv]
                scenario: {from: 2026-10}
                """);

        assertThat(text(verdict)).containsSubsequence("hv restarted for KB5126646", "app went down with hv");
    }

    @Test
    void aDrainedGuestGoesDownWithItsNewHostAndEachClusterHasItsVotes() {
        ScenarioVerdict verdict = run("""
                clusters:
                  - {name: hv, nodes: 3, witness: cloud}
                  - {name: sql, witness: cloud, nodes: [{name: sql-1, runsOn: hv-1}, {name: sql-2, runsOn: hv-2}]}
                events: [{whenRestarting: hv-1, machine: hv-3, fault: power-loss}]
                scenario: {from: 2026-10}
                """);

        assertThat(text(verdict))
                .containsPattern("hv-3 lost power .* hv: \\d of")
                .containsPattern("sql-1 went down with hv-3 .* sql: \\d of");
    }

    @Test
    void aLongStoryKeepsItsLateOutageWithinFifteenLines() {
        ScenarioVerdict verdict = run("""
                clusters: [{name: a-cluster-with-a-very-long-name, nodes: 2, witness: cloud}]
                events:
                  - {from: 2026-12-20, for: 3d, cluster: a-cluster-with-a-very-long-name, witness: offline}
                  - {at: 2026-12-21, machine: a-cluster-with-a-very-long-name-1, fault: power-loss}
                scenario: {from: 2026-01, to: 2026-12}
                """);

        String table = text(verdict).split("What happened\n-+\n\n", -1)[1].split("\n\n", -1)[0];
        assertThat(table.lines()).hasSizeBetween(14, 15);
        assertThat(table)
                .containsSubsequence(
                        "hotpatched", "the witness of", "lost power", "1 of 3", "LOST ITS QUORUM", "more events");
        assertThat(verdict.story()).hasSizeGreaterThan(15);
    }

    @Test
    void aLargeScenarioHasNoStory() {
        assertThat(text(run("clusters: [{name: db, nodes: 13, witness: cloud}]\nscenario: {from: 2026-11}")))
                .contains("Figures")
                .doesNotContain("What happened");
    }

    private static ScenarioVerdict run(String file) {
        return InMemoryScenario.verdict(
                Sources.read(DEFAULTS + file), VendorFiles.shipped().catalogue());
    }

    private static String text(ScenarioVerdict verdict) {
        return Language.EN.render(() -> TextReport.page("", List.of(), new ScenarioSections(verdict).sections()));
    }
}

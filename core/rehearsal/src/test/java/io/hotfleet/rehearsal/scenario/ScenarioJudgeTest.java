package io.hotfleet.rehearsal.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.Downtime.Reason;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.rehearsal.scenario.ScenarioJudge.Judgement;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Each figure passes in a quiet month, and fails in one that is made for it.
class ScenarioJudgeTest {
    private static final String BASELINE = "KB5126646";
    private static final String FILE = """
            defaults: {window: "saturday 20:00-23:00 UTC"}
            clusters: [{name: sql, nodes: 2, witness: cloud}]
            servers: [dc-1, dc-2]
            neverTogether: [{name: dcs, machines: [dc-1, dc-2]}]
            policy: {freezes: [{name: audit, from: 2026-10-24, to: 2026-10-25}]}
            scenario:
              from: 2026-10
              expect: {quorumLosses: 0, groupsDown: 0, serviceDownMinutes: 10, restartsPerMachine: 2,
                restartsOutsideWindows: 0, notUpdated: 0, harmed: 0}
            """;

    private final Map<String, MachineLog> logs = new HashMap<>();
    private final List<Outage> witness = new ArrayList<>();

    @Test
    void restartsInTurnPass() {
        ordered("sql-1", "17T20:00", "17T20:08");
        ordered("sql-2", "17T22:52", "17T23:00");

        assertThat(judge().failures()).isEmpty();
        assertThat(judge().figures()).hasSize(8).containsEntry("restartsPerMachine", 1L);
    }

    @Test
    void aFailureWithoutTheWitnessLosesQuorumAndService() {
        witness.add(Outage.ofWitness("sql", seconds("16T00:00") / 60, seconds("19T00:00") / 60));
        down("sql-2", "18T10:00", "18T11:00", Reason.OFFLINE);

        assertFails("quorumLosses", 1, "18T10:00", "sql-2");
        assertFails("serviceDownMinutes", 60, "18T10:00", "sql-2");
        assertThat(judge().figures()).containsEntry("restartsPerMachine", 0L);
        assertThat(judge().clusters().getFirst().witnessDown()).hasSize(1);
        assertThat(judge().clusters().getFirst().losses().getFirst().to()).isEqualTo(time("18T11:00"));
    }

    @Test
    void aGroupIsDownButStandAloneServersCostNoServiceMinutes() {
        down("dc-1", "18T10:00", "18T12:00", Reason.OFFLINE);
        down("dc-2", "18T11:00", "18T11:08", Reason.REQUESTED);

        assertFails("groupsDown", 1, "18T11:00", "dc-1", "dc-2");
        assertThat(judge().figures())
                .containsEntry("serviceDownMinutes", 0L)
                .containsEntry("restartsOutsideWindows", 0L);
    }

    @Test
    void outagesThatNoFailureNamesAreNotes() {
        witness.add(Outage.ofWitness("sql", seconds("16T00:00") / 60, seconds("19T00:00") / 60));
        down("sql-2", "18T10:00", "18T11:00", Reason.OFFLINE);
        down("sql-1", "18T14:00", "18T15:00", Reason.OFFLINE);

        assertFails("quorumLosses", 2, "18T10:00", "sql-2");
        assertThat(judge().notes()).singleElement().satisfies(note -> {
            assertThat(note.at()).isEqualTo(time("18T14:00"));
            assertThat(note.machines()).containsExactly("sql-1");
        });
    }

    @Test
    void restartsOfAnyCauseCountAndTheOneOverTheLimitIsNamed() {
        ordered("sql-1", "17T20:00", "17T20:08");
        down("sql-1", "18T10:00", "18T10:08", Reason.POWER_LOSS);
        down("sql-1", "19T10:00", "19T10:08", Reason.REQUESTED);
        down("sql-1", "20T10:00", "20T10:08", Reason.STOP_ERROR);

        assertFails("restartsPerMachine", 4, "19T10:00", "sql-1");
    }

    @Test
    void anOrderedRestartCountsBeforeTheWindowOverItsEndAndInAFreeze() {
        ordered("dc-1", "24T20:00", "24T20:08");
        assertFails("restartsOutsideWindows", 1, "24T20:00", "dc-1");

        ordered("sql-2", "17T22:55", "17T23:03");
        assertFails("restartsOutsideWindows", 2, "17T23:00", "sql-2");

        ordered("sql-1", "17T19:58", "17T20:06");
        assertFails("restartsOutsideWindows", 3, "17T19:58", "sql-1");
    }

    @Test
    void anEarlierUpdateLacksTheFixesAndALaterOneHasThem() {
        logs.put(
                "dc-1",
                new MachineLog(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of("KB5122871"),
                        Optional.empty(),
                        List.of(),
                        Map.of(),
                        List.of()));
        logs.put(
                "dc-2",
                new MachineLog(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of("KB5134137"),
                        Optional.empty(),
                        List.of(),
                        Map.of(),
                        List.of()));

        assertThat(judge().figures()).containsEntry("notUpdated", 1L);
        assertThat(failure("notUpdated").machines()).containsExactly("dc-1");
    }

    @Test
    void harmIsCountedByMachine() {
        logs.put(
                "dc-2",
                new MachineLog(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(BASELINE),
                        Optional.of(time("18T01:00")),
                        List.of(),
                        Map.of(),
                        List.of()));

        assertFails("harmed", 1, "18T01:00", "dc-2");
        assertThat(judge().notes()).isEmpty();
    }

    @Test
    void aFileWithoutLimitsStillFailsOnALostQuorum() {
        ScenarioTerms terms = terms(FILE.substring(0, FILE.indexOf("  expect:")));
        terms.machines().forEach(machine -> log(machine.name()));
        assertThat(ScenarioJudge.judge(terms, logs, witness, List.of()).failures())
                .isEmpty();

        down("sql-1", "18T10:00", "18T11:00", Reason.OFFLINE);
        down("sql-2", "18T10:00", "18T11:00", Reason.OFFLINE);

        assertThat(ScenarioJudge.judge(terms, logs, witness, List.of()).failures())
                .extracting(Finding::figure)
                .containsExactly("quorumLosses", "serviceDownMinutes");
    }

    @Test
    void aMonthWithoutUpdatesIsRefused() {
        assertThatThrownBy(() -> terms("servers: [a]\nscenario: {from: 2040-01}"))
                .hasMessageStartingWith("s.yaml:2")
                .hasMessageContaining("has no update of windows-server-2025");
    }

    private void assertFails(String figure, long value, String at, String... machines) {
        assertThat(judge().figures()).containsEntry(figure, value);
        assertThat(failure(figure).at()).isEqualTo(time(at));
        assertThat(failure(figure).machines()).containsExactly(machines);
        assertThat(failure(figure).text()).contains(time(at).toString()).contains(machines);
    }

    private Finding failure(String figure) {
        return judge().failures().stream()
                .filter(failure -> figure.equals(failure.figure()))
                .findFirst()
                .orElseThrow();
    }

    private void ordered(String machine, String from, String to) {
        log(machine).ordered().add(down(machine, from, to, Reason.UPDATE));
    }

    private Downtime down(String machine, String from, String to, Reason reason) {
        Downtime down = new Downtime(seconds(from), seconds(to), reason);
        log(machine).downtimes().add(down);
        return down;
    }

    private MachineLog log(String machine) {
        return logs.computeIfAbsent(
                machine,
                absent -> new MachineLog(
                        new ArrayList<>(),
                        new ArrayList<>(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(BASELINE),
                        Optional.empty(),
                        List.of(),
                        Map.of(),
                        List.of()));
    }

    private Judgement judge() {
        ScenarioTerms terms = terms(FILE);
        terms.machines().forEach(machine -> log(machine.name()));
        return ScenarioJudge.judge(terms, logs, witness, List.of());
    }

    private static ScenarioTerms terms(String yaml) {
        Fleet fleet =
                FleetReader.read(List.of(new Source("s.yaml", () -> new ByteArrayInputStream(yaml.getBytes(UTF_8)))));
        return ScenarioTerms.of(
                fleet,
                new FleetRings(fleet, 1, machine -> RingUnit.Takes.UNKNOWN),
                VendorFiles.shipped().catalogue());
    }

    private static long seconds(String dayAndTime) {
        return time(dayAndTime).getEpochSecond();
    }

    private static Instant time(String dayAndTime) {
        return Instant.parse("2026-10-" + dayAndTime + ":00Z");
    }
}

package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanCommandTest {

    private static final String FLEET = """
            fleet: board
            defaults: {window: {day: saturday, start: "23:30", hours: 6, zone: Europe/Berlin}}
            policy:
              approvalRequired: true
              rings: [{name: test, machines: ["test-*"], soak: 28d}, {name: broad, share: 100%}]
            clusters: [{name: sql, nodes: 2, witness: cloud}]
            servers: [test-1, {name: erp, roles: [erp]}, {name: lost, kb: unknown}]
            """;

    @TempDir
    Path folder;

    @Test
    void theTextHasLocalTimesAndWarnings() throws IOException {
        assertThat(plan("--month=2026-10").out().replaceAll("\\s+", " "))
                .contains(
                        "5 of 5 servers, with 5 restarts",
                        "assumes approval",
                        "Not approved yet: 2026-10-windows-server-2025",
                        "yes Sat 17 Oct 2026, 23:30-00:28 Europe/Berlin",
                        "role erp has no pilot",
                        "2026-11-10, overtakes ring broad");
    }

    @Test
    void theFirstScreenSaysThatEventsAreIgnoredHoweverManyOtherWarningsThereAre() {
        assertThat(InProcess.run("plan", "../examples/mixed.yaml", "--month=2025-10")
                        .out())
                .containsSubsequence("The `events` of the files apply only", "Less important warnings", "Next step");
    }

    @Test
    void anEarlyStartIsShownWithThePreviousEveningButKeepsItsNight() throws IOException {
        Path file = Files.writeString(folder.resolve("early.yaml"), """
                policy: {rings: [{name: all, share: 100%}]}
                servers:
                  - {name: early, window: "sunday 01:00-05:00 Europe/Berlin"}
                  - {name: late, window: "sunday 22:00-04:00 Europe/Berlin"}
                """);

        assertThat(InProcess.run("plan", file.toString(), "--month=2026-10").out())
                .contains("Planned for Sat 17 Oct 2026 to Sun 18 Oct 2026", "\nSat 17/Sun 18 Oct ", "\nSun 18 Oct ");
        assertThat(InProcess.json(InProcess.run("plan", file.toString(), "--month=2026-10", "--json=-")
                                .out())
                        .findValuesAsText("night"))
                .containsExactly("2026-10-18", "2026-10-18");
    }

    @Test
    void jsonAndCsvHaveUtc() throws IOException {
        JsonNode machines =
                InProcess.json(plan("--month=2026-10", "--json=-").out()).get("machines");

        assertThat(machines.valueStream().map(one -> Stream.of("name", "ring", "restart", "start", "night")
                        .map(field -> one.get(field).asText())
                        .collect(Collectors.joining(" "))))
                .containsExactly(
                        "test-1 test true 2026-10-17T21:30:00Z 2026-10-17",
                        "erp broad true 2026-11-14T22:30:00Z 2026-11-14",
                        "lost broad true 2026-11-14T22:30:00Z 2026-11-14",
                        "sql-1 broad true 2026-11-14T22:30:00Z 2026-11-14",
                        "sql-2 broad true 2026-11-14T23:59:00Z 2026-11-14");
        assertThat(plan("--month=2026-10", "--csv=-").out())
                .hasLineCount(6)
                .contains(",2026-10-17T21:30:00Z,2026-10-17T22:28:00Z,Europe/Berlin,2026-10-17T23:30,");
    }

    @Test
    void anUnknownUpdateHoldsAFutureHotpatchButNoBaseline() throws IOException {
        assertThat(plan("--month=2040-01").out()).contains("5 of 5 servers").doesNotContain("Held");
        assertThat(InProcess.json(plan("--month=2040-02", "--json=-").out())
                        .at("/machines/4")
                        .toString())
                .contains("\"lost\"", "\"start\":null", "TRACK_UNKNOWN");
    }

    @Test
    void aRehearsalBeginsWithTheLayoutForAMonthlyWindow() throws IOException {
        Path file = folder.resolve("init.yaml");
        InProcess.run("init", file.toString());
        String[] rehearse = {"rehearse", file.toString(), "--from=2026-01", "--to=2026-01", "--lang=de"};
        assertThat(InProcess.run(rehearse).out()).isNotEmpty().doesNotContain("Aufteilung");

        Files.writeString(file, Files.readString(file).replace("{day: saturday", "{afterPatchTuesday: 3d"));
        String text = InProcess.run(rehearse).out();
        assertThat(text.replaceAll("\\s+", " "))
                .matches(".{0,150}Mit diesen Wartungsfenstern.*")
                .contains("Diese Aufteilung funktioniert: ändern Sie in Ring broad");
    }

    @Test
    void aMonthBeyondTheCatalogueIsAForecast() throws IOException {
        assertThat(plan("--month=2040-02", "--html=-", "--lang=de").out())
                .contains("<svg class='timeline'", "erwarteter Hotpatch", "nicht alle Updates ab 2040-02");
    }

    @Test
    void itWarnsOfThePastOfSplitClustersAndOfGroupsThatAreHotpatchedAtOnce() throws IOException {
        Path file = Files.writeString(folder.resolve("risky.yaml"), """
    defaults: {kb: up-to-date, window: {day: saturday, start: "22:00", hours: 2}}
    policy: {clusterSoak: 3h, rings: [{name: all, share: 100%}]}
    clusters: [{name: hv, nodes: 2, witness: cloud}]
    servers: [dc-1, dc-2]
    neverTogether: [{name: dcs, machines: [dc-1, dc-2]}]
    """);

        assertThat(InProcess.run("plan", file.toString(), "--month=2025-02", "--json=-")
                        .out())
                .contains("begins in the past", "shorten the soak times: hv");

        Files.writeString(file, Files.readString(file).replace("3h", "0m"));
        assertThat(InProcess.run("plan", file.toString(), "--month=2025-02", "--json=-")
                        .out())
                .contains("would separate: dc-1, dc-2");
    }

    @Test
    void selectedMachinesKeepTheirTimesOfTheWholePlan() throws IOException {
        List<String> all = plan("--month=2026-10", "--csv=-").out().lines().toList();

        assertThat(plan("--month=2026-10", "--csv=-", "--machine=SQL,test-*")
                        .out()
                        .lines())
                .hasSize(4)
                .containsExactlyElementsOf(all.stream()
                        .filter(line -> line.matches("(name|sql|test).*"))
                        .toList());
        assertThat(plan("--month=2026-10", "--machine=test-1").out().replaceAll("\\s+", " "))
                .contains("1 of 1 server, with 1 restart", "Sat 17 Oct 2026, 23:30-00:28")
                .doesNotContain("sql-1");
        assertThat(plan("--month=2026-10", "--machine=erp,tset-1").err())
                .containsExactly("hotfleet: --machine: no machine or cluster matches 'tset-1'; did you mean 'test-1'?");
    }

    @Test
    void badArgumentsAreRefused() throws IOException {
        assertThat(InProcess.run("plan").exitCode()).isEqualTo(2);
        for (String argument : List.of(
                "--fleet=board",
                "--month=2001-01",
                "--month=9999-01",
                "--month=May",
                "--csv=" + folder.resolve("fleet.yaml"))) {
            assertThat(plan(argument).exitCode()).as(argument).isEqualTo(2);
        }
    }

    private InProcess.Result plan(String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("fleet.yaml"), FLEET);
        return InProcess.run(Stream.concat(Stream.of("plan", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }
}

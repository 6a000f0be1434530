package io.hotfleet.system.simulate;

import static io.hotfleet.system.simulate.Simulation.api;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `hotfleet simulate`, as a user runs it.
@ExtendWith(Simulation.class)
@BesideSharedStack
class SimulateTest {
    private static final String DEFAULTS =
            "defaults: {kb: up-to-date, window: \"saturday 22:00-04:00 Europe/Berlin\"}\n";

    @TempDir
    Path folder;

    @Test
    void theManualsExampleFailsAndPassesOnceItHasAWitness() throws IOException {
        String manual = Files.readString(Cli.ROOT.resolve("docs/scenarios.md"));
        String example = manual.split("```yaml\n", -1)[1].split("```", -1)[0];
        Path html = folder.resolve("verdict.html");

        Cli.Result first = Simulation.run(file(example), "--html", html.toString());

        assertThat(first.exitCode()).as("%s", first).isEqualTo(1);
        assertThat(first.out().replaceAll("\\s+", " "))
                .contains("FAILED", "quorumLosses is 1, but the limit is 0", "17 Oct 2026", "nodes down: sql-1, sql-2");
        assertThat(first.out().lines()).hasSizeLessThan(45);
        assertThat(html).content().contains("<svg");
        assertThat(listed("sql-night").toString()).contains("\"finished\":true", "\"passed\":false");
        long run = api("node-simulator").get("scenarios/sql-night").path("run").asLong();

        JsonNode second = Simulation.verdict(file(example.replace("witness: none", "witness: cloud")));

        assertThat(second.path("passed").asBoolean()).as("%s", second).isTrue();
        assertThat(second.path("notes")).isEmpty();
        assertThat(api("patch-service")
                        .get("fleets/sql-night/clusters/sql")
                        .path("quorumLosses")
                        .asInt())
                .isZero();
        assertThat(api("node-simulator")
                        .ask("GET", "scenarios/sql-night?run=" + run, null)
                        .status())
                .isEqualTo(409);

        assertThat(scenarios()).containsOnlyOnce("sql-night");
        assertThat(listed("sql-night").path("passed").asBoolean()).isTrue();
        assertThat(deleteScenario("sql-night")).isEqualTo(204);
        assertThat(scenarios()).doesNotContain("sql-night");
        assertThat(List.of("licensing-service", "patch-service", "node-simulator"))
                .allMatch(service ->
                        api(service).ask("GET", "fleets/sql-night", null).status() == 404);
        assertThat(deleteScenario("sql-night")).isEqualTo(204);
    }

    @Test
    void aBaselinePassesWithCoordinationAndFailsWithoutIt() {
        String baseline = DEFAULTS + """
                fleet: coordination
                servers: [a-pilot]
                clusters: [{name: sql, nodes: 3, witness: cloud}]
                assumptions: {cumulativeInstall: {fixed: 25m}, restart: {fixed: 8m}}
                scenario: {from: 2026-10, expect: {serviceDownMinutes: 0, quorumLosses: 0, notUpdated: 0}}
                policy: {approvalRequired: true, coordination: %s, rings: [{name: all, share: 100%%}], clusterSoak: 0m}
                """;

        JsonNode with = Simulation.verdict(file(baseline.formatted("cluster")));
        JsonNode without = Simulation.verdict(file(baseline.formatted("none")));

        assertThat(with.path("passed").asBoolean()).as("%s", with).isTrue();
        assertThat(without.path("passed").asBoolean()).isFalse();
        assertThat(without.at("/figures/quorumLosses").asInt()).isEqualTo(1);
        assertThat(without.at("/figures/serviceDownMinutes").asInt()).isEqualTo(8);
    }

    @Test
    void aNodeDoesNotRestartIfItsPeerOrWitnessFailedDuringTheInstallation() {
        JsonNode verdict = Simulation.verdict(file(DEFAULTS + """
                fleet: last-check
                assumptions: {restart: {fixed: 10m}, cumulativeInstall: {fixed: 30m}}
                servers: [{name: host, window: "sunday 22:00-04:00 UTC"}, dc-1, dc-2]
                neverTogether: [{name: dcs, machines: [dc-1, dc-2]}]
                clusters:
                  - {name: failed, nodes: 2, witness: cloud}
                  - {name: late, nodes: 2, witness: cloud}
                  - {name: cloud, nodes: 2, witness: cloud}
                  - {name: share, nodes: 2, witness: file-share, witnessHost: host}
                  - {name: cut, nodes: 2, witness: cloud}
                events:
                  - {from: 2026-10-17T20:10Z, to: 2026-10-17T21:10Z, machine: failed-2, offline: true}
                  - {from: 2026-10-17T20:30Z, to: 2026-10-17T21:10Z, machine: late-2, shutdown: true}
                  - {from: 2026-10-17T20:10Z, to: 2026-10-17T21:10Z, cluster: cloud, witness: offline}
                  - {at: 2026-10-17T20:28Z, machine: host, restart: true}
                  - {from: 2026-10-17T20:10Z, to: 2026-10-17T21:10Z, machine: dc-2, offline: true}
                  - {from: 2026-10-14, to: 2026-10-15, machine: cut-1, fault: partition}
                scenario: {from: 2026-10, expect: {serviceDownMinutes: 0, groupsDown: 0, notUpdated: 0}}
                """));

        assertThat(verdict.path("passed").asBoolean()).as("%s", verdict).isTrue();
        assertThat(verdict.path("notes").valueStream().map(SimulateTest::summary))
                .containsExactly("SCENARIO_PARTITION [cut-1]");
    }

    /// The slow server outlasts its window, but breaks no limit, because it restarts only in the next one.
    @Test
    void aBadMonthFailsEachOfItsLimitsAndEvents() {
        JsonNode verdict = Simulation.verdict(file(DEFAULTS + """
                fleet: bad-month
                servers: [dc-1, dc-2, slow, gone, {name: web, roles: [iis]}]
                neverTogether: [{name: dcs, machines: [dc-1, dc-2]}]
                assumptions: {cumulativeInstall: {fixed: 40m}, restart: {fixed: 8m}}
                events:
                  - {from: 2026-10-14T10:00Z, to: 2026-10-14T12:00Z, machine: dc-1, shutdown: true}
                  - {at: 2026-10-14T11:00Z, machine: dc-2, restart: true}
                  - {at: 2026-10-14, machine: slow, fault: slow-node, value: 1000}
                  - {from: 2026-10-01, to: 2027-01-01, machine: gone, offline: true}
                  - {whenRestarting: gone, machine: dc-1, fault: power-loss}
                  - {at: 2027-01-01, machine: dc-1, restart: true}
                  - {at: 2026-11-09, machine: dc-1, fault: hook-fails}
                scenario:
                  from: 2026-10
                  faulty: ["KB5126646:leak@iis"]
                  expect: {groupsDown: 0, restartsPerMachine: 1, restartsOutsideWindows: 0, notUpdated: 0, harmed: 0}
                """));

        assertThat(verdict.path("failures").valueStream().map(SimulateTest::summary))
                .as("%s", verdict)
                .containsExactly(
                        "groupsDown [dc-1, dc-2]",
                        "restartsPerMachine [dc-2]",
                        "notUpdated [gone]",
                        "harmed [web]",
                        "SCENARIO_EVENT_UNTRIGGERED [dc-1]",
                        "SCENARIO_EVENT_OUTSIDE [dc-1]",
                        "SCENARIO_FAULT_UNUSED [dc-1]");
    }

    @Test
    void aScenarioAndAnotherFleetNeverReplaceEachOther() {
        String plain = DEFAULTS + "fleet: taken\nservers: [web]\n";
        String scenario = plain + "scenario: {from: 2026-11}\n";
        assertRefused(
                Simulation.CLI.run("apply", file(scenario).toString()),
                "scenario.yaml:4",
                "never changes a live fleet");

        for (String simulate : List.of("--simulate=false", "--simulate")) {
            assertThat(Simulation.CLI
                            .run("apply", simulate, file(plain).toString())
                            .exitCode())
                    .isZero();
            assertRefused(Simulation.run(file(scenario)), "is not a scenario");
            assertThat(scenarios()).doesNotContain("taken");
            assertThat(deleteScenario("taken")).isEqualTo(409);
            assertThat(api("patch-service").get("fleets/taken").has("paused")).isTrue();
            api("patch-service").ask("DELETE", "fleets/taken", null);
            api("licensing-service").ask("DELETE", "fleets/taken", null);
        }

        assertThat(Simulation.run(file(scenario)).exitCode()).isZero();
        assertRefused(Simulation.CLI.run("apply", "--simulate", file(plain).toString()), "is a scenario");
        assertRefused(
                Simulation.run(file(scenario + "events: [{at: 2026-11-12, machine: web, fault: power-los}]")),
                "scenario.yaml:5",
                "did you mean power-loss");
        assertThat(api("node-simulator").get("scenarios/taken").path("passed").asBoolean())
                .isTrue();
    }

    /// The first line of an example says how it ends.
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("examples")
    void anExampleEndsAsItSays(Path example) throws IOException {
        JsonNode verdict = Simulation.verdict(example);

        assertThat(Files.readString(example))
                .as("%s", verdict.path("failures"))
                .startsWith(verdict.path("passed").asBoolean() ? "# Passes" : "# FAILS on purpose.");
        assertThat(verdict.path("failures").valueStream()).allMatch(failure -> failure.has("figure"));
    }

    static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(Cli.ROOT.resolve("examples/scenarios"))) {
            return files.sorted().toList();
        }
    }

    private static List<String> scenarios() {
        return api("node-simulator").get("scenarios").findValuesAsText("fleet");
    }

    private static JsonNode listed(String name) {
        return api("node-simulator")
                .get("scenarios")
                .path("items")
                .valueStream()
                .filter(entry -> entry.path("fleet").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static int deleteScenario(String name) {
        return api("node-simulator").ask("DELETE", "scenarios/" + name, null).status();
    }

    private static String summary(JsonNode failure) {
        return failure.path("figure").asText(failure.at("/message/code").asText()) + " "
                + failure.path("machines").valueStream().map(JsonNode::asText).toList();
    }

    private static void assertRefused(Cli.Result result, String... words) {
        assertThat(result.exitCode()).as("%s", result).isEqualTo(2);
        assertThat(String.join(" ", result.err())).contains(words);
    }

    private Path file(String yaml) {
        return Simulation.write(folder, yaml);
    }

    @Test
    void aSetEventReachesTheNodeAndBothServices() {
        Simulation.verdict(file(DEFAULTS + """
                fleet: one-truth
                servers: [app]
                events:
                  - {at: 2026-11-18, machine: app, set: {vbs: "off", licence: disabled}}
                  - {at: 2026-11-19, machine: app, restart: true}
                scenario: {from: 2026-11}
                """));

        JsonNode node = api("node-simulator").get("fleets/one-truth/nodes/app");
        assertThat(node.at("/vbs/status").asInt(-1)).isZero();
        assertThat(node.toString()).doesNotContain("9999-");
        assertThat(api("licensing-service").get("fleets/one-truth/machines/app").toString())
                .contains("\"vbs\":\"off\"", "LICENCE");
        assertThat(api("patch-service").get("fleets/one-truth/machines/app").findValuesAsText("vbs"))
                .containsOnly("off");
    }

    @Test
    void theWorstCaseOfAStressTestFailsOnTheServicesAndPassesWithItsRemedy() {
        Cli.Result result = Simulation.CLI.run(
                "stress",
                Cli.ROOT.resolve("examples/stress/two-sites.yaml").toString(),
                "--fail",
                "--out",
                folder.toString());

        assertThat(result.exitCode()).as("%s", result).isEqualTo(1);
        assertThat(result.out()).contains("In danger. It stops if site-a", "64 with hotpatching, 192 without.");
        assertThat(Simulation.verdict(folder.resolve("sql.yaml"))
                        .at("/figures/quorumLosses")
                        .asInt())
                .isOne();
        assertThat(Simulation.verdict(folder.resolve("sql-fixed.yaml")).path("failures"))
                .isEmpty();
    }
}

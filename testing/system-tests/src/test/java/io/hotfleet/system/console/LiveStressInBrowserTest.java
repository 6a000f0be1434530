package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The command, REST and the console test a live fleet as it stands.
@ExtendWith({SharedStack.class, Visit.class})
class LiveStressInBrowserTest {
    private static final String PATCH = "patch-service";
    private static final String FILE = """
            fleet: stressed
            defaults: {kb: KB5048667, window: "saturday 22:00-04:00 UTC"}
            policy: {failureGate: auto, healthFindings: hold, clusterSoak: 30m}
            clusters:
              - {name: sql, witness: cloud, nodes: [{name: [sql-1, sql-2], runsOn: esx-1}], availabilityGroups: [sales]}
              - {name: files, witness: cloud, nodes: [fs-1, fs-2, {name: fs-3, nodeWeight: 0}]}
              - {name: hv, witness: cloud, nodes: 4}
            servers:
              - {name: dc-1, roles: [domain-controller], runsOn: hv-1}
              - {name: dc-2, roles: [domain-controller], runsOn: hv-2}
              - {name: web-1, runsOn: esx-1}
              - {name: web-2, runsOn: esx-2}
            neverTogether: [{name: web, machines: [web-1, web-2]}]
            """;

    @Test
    void votesPlacementsAndMachinesThatAreDownDecide(Visitor visitor, @TempDir Path folder)
            throws IOException, InterruptedException {
        Cli.Result applied = SharedStack.CLI.run(
                "apply", Files.writeString(folder.resolve("fleet.yaml"), FILE).toString());
        assertThat(applied.exitCode()).as("%s", applied.err()).isZero();
        try (HttpClient http = HttpClient.newHttpClient()) {
            SampleFleet fleet = new SampleFleet(
                    http, SharedStack.CLI.run("token", "--role=admin").out().strip(), "stressed");
            try {
                fleet.send(
                        PATCH, "POST", "/reports", "[{\"machine\": \"web-1\", \"seq\": 1, \"outcome\": \"OFFLINE\"}]");
                assertCommandAndRest(fleet);
                assertConsole(visitor);
            } finally {
                fleet.send(PATCH, "DELETE", "", "");
                fleet.send("licensing-service", "DELETE", "", "");
            }
        }
    }

    private static void assertCommandAndRest(SampleFleet fleet) throws IOException, InterruptedException {
        Cli.Result result = SharedStack.CLI.run("stress", "--fleet=stressed", "--fail", "--json=-");
        assertThat(result.exitCode()).as("%s", result.err()).isEqualTo(1);
        JsonNode report = Json.parse(result.out());
        assertThat(report.path("subjects"))
                .map(one -> "%s %s %s"
                        .formatted(
                                one.path("name").asText(),
                                one.path("survives"),
                                one.at("/freeRemedy/text").asText())
                        .strip())
                .containsExactlyInAnyOrder(
                        "sql false move sql-2 to esx-2",
                        "sql.sales false move sql-2 to esx-2",
                        "files false give fs-3 a vote",
                        "hv true",
                        "domain-controllers false",
                        "web null bring web-1 back");
        assertThat(Json.parse(fleet.send("node-simulator", "POST", "/stress-tests", "")))
                .isEqualTo(report);
    }

    private static void assertConsole(Visitor visitor) {
        Page page = visitor.signedIn("viewer", new NewContextOptions());
        page.navigate("/fleets/stressed/services");
        assertThat(page.innerText("tr[data-key$='/sql']")).contains("It stops if esx-1 fails.", "sql.sales");
        assertThat(page.innerText("tr[data-key$='/web']")).contains("Weakened", "would stop it: esx-2");
        assertThat(visitor.barriers(page, "host-risks")).isEmpty();

        Visitor.press(page, "Stress test");

        assertThat(page.innerText(".stress-table")).contains("sql, sql.sales", "move sql-2 to esx-2", "web-1 is down");
        assertThat(visitor.barriers(page, "live-stress")).isEmpty();
        assertThat(Visitor.download(page, "HTML")).contains("move sql-2 to esx-2");
        page.close();
    }
}

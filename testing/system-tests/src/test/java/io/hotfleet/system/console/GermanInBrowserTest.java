package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Help, errors, witness hosts, groups and the reasons for waiting, as a German administrator sees them.
@ExtendWith({SharedStack.class, Visit.class})
class GermanInBrowserTest {
    private static final String PATCH = "patch-service";
    private static final String FLEET = "/fleets/zeugen";

    private static Page page;
    private static SampleFleet fleet;

    /// The witness host and one domain controller are down, so only `web` gets a command.
    @BeforeAll
    static void enter(Visitor visitor) throws IOException, InterruptedException {
        fleet = new SampleFleet(HttpClient.newHttpClient(), SharedStack.token(SharedStack.CLI), "zeugen");
        fleet.put(PATCH, "", """
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-15T00:00:00Z", "factor": 1},
 "policy": {"rings": [{"name": "all", "sharePercent": 100}]}}""");
        fleet.send(PATCH, "POST", "/pause", "{}");
        fleet.put(PATCH, "/clusters", """
                [{"cluster": "sql", "witness": "file-share", "witnessHost": "dc-1", "storageSpacesDirect": true,
                  "dynamicQuorum": false, "nodes": ["sql-1", "sql-2"]}]""");
        fleet.put(PATCH, "/machines", """
                [{"machine": "sql-1", "cluster": "sql", "product": "windows-server-2025", "kb": "KB5048667"},
                 {"machine": "sql-2", "cluster": "sql", "product": "windows-server-2025", "kb": "KB5048667"},
                 {"machine": "dc-1", "product": "windows-server-2025", "kb": "KB5048667"},
                 {"machine": "dc-2", "product": "windows-server-2025", "kb": "KB5048667"},
                 {"machine": "web", "product": "windows-server-2025", "kb": "KB5048667"}]""");
        fleet.put(PATCH, "/groups", """
                [{"group": "dcs", "kind": "domain-controllers", "machines": ["dc-1", "dc-2"]}]""");
        fleet.send(PATCH, "POST", "/reports", """
                [{"machine": "dc-1", "seq": 1, "outcome": "OFFLINE"}]""");
        fleet.send(PATCH, "POST", "/resume", "");
        page = visitor.signedIn("operator", new NewContextOptions().setLocale("de-DE"));
    }

    @AfterAll
    static void remove() throws IOException, InterruptedException {
        page.close();
        fleet.send(PATCH, "DELETE", "", "");
        fleet.http().close();
    }

    @Test
    void theFirstPageLeadsToHelpAndFromThereToTheManual(Visitor visitor) {
        page.navigate("/");
        follow(page, "Hilfe");

        assertThat(page.innerText("main")).contains("Begriffe", "Neustartfreigabe", "hotfleet help");
        assertThat(page.locator("#manual a").all())
                .isNotEmpty()
                .allMatch(link -> page.request().get(link.getAttribute("href")).ok());
        assertThat(Visitor.englishOn(page)).isEmpty();
        assertThat(visitor.barriers(page, "help")).isEmpty();

        page.click("#manual a[href$='troubleshooting.md']");

        assertThat(page.innerText("article h1")).isEqualTo("Troubleshooting");
        assertThat(visitor.barriers(page, "manual")).isEmpty();
        assertThat(page.request().get("/help/manual/none.md").status()).isEqualTo(404);
    }

    @Test
    void knownIssuesNotesAndSourcesOfShippedReleasesAreGerman() {
        page.navigate("/releases/windows-server-2025/KB5122871");

        assertThat(page.innerText("main"))
                .contains("Die Remotedesktop-Anmeldung bleibt hängen", "Ungeplante Baseline; der September");
        assertThat(page.locator("q[lang=en]").count()).isZero();
    }

    @Test
    void errorsOfTheServicesAreExplainedInGerman(Visitor visitor) {
        page.navigate(FLEET + "/windows/clusters/sql");
        page.selectOption("[name=day]", "saturday");
        page.fill("[name=zone]", "Europe/Atlantis");
        press(page, "Speichern");
        assertThat(page.innerText("main [role=alert]")).contains("Zeitzone");
        assertThat(page.innerText(".mistake")).contains("ist ungültig", "Europe/Atlantis");
        assertThat(Visitor.englishOn(page)).isEmpty();

        page.navigate(FLEET + "/machines/nirgends");
        assertThat(page.innerText("main")).contains("keinen Computer dieses Namens");
        assertThat(Visitor.englishOn(page)).isEmpty();
        visitor.complaints().removeIf(complaint -> complaint.matches(".*\\b40[04]\\b.*"));
    }

    @Test
    void witnessHostsAndGroupsAreShownWithWhatTheyHoldBack(Visitor visitor) {
        page.navigate(FLEET + "/services");
        page.locator(".witness.down:has-text('dc-1'):has-text('offline')").waitFor();
        page.click(".cluster-details summary");
        assertThat(page.innerText("main"))
                .contains("Quorumreserve: keine", "Direkte Speicherplätze", "dynamische Quorum ist deaktiviert");
        assertThat(page.innerText("#service-list")).contains("dcs", "Domänencontroller", "dc-2");
        assertThat(page.request().get("/downloads" + FLEET + "/groups.csv").text())
                .contains("\"dc-1 dc-2\",\"dc-1\"");
        assertThat(Visitor.englishOn(page)).isEmpty();
        assertThat(visitor.barriers(page, "groups")).isEmpty();

        page.navigate(FLEET + "/rollouts/2025-01-windows-server-2025");
        page.locator("tr:has(th:text-is('dc-2')), tr:has(th a:text-is('dc-2'))")
                .getByText("Computer, der offline ist")
                .waitFor();
        assertThat(page.innerText("main")).contains("dc-1 ist offline, und beide gehören zur Gruppe dcs");
        assertThat(Visitor.englishOn(page)).isEmpty();
        assertThat(SharedStack.CLI.run("rollout", "status", "zeugen").out()).containsPattern("dc-2 +node-down +.*dc-1");

        page.navigate(FLEET + "/machines/sql-1");
        assertThat(page.innerText("#outlook")).containsAnyOf("Computer, der offline ist", "Quorum");
        assertThat(Visitor.englishOn(page)).isEmpty();
    }

    @Test
    void anAgentsReasonForDeferringIsShown() throws IOException, InterruptedException {
        JsonNode command = Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .until(
                        () -> Json.parse(fleet.send(PATCH, "GET", "/changes", ""))
                                .at("/items/0"),
                        JsonNode::isObject);
        fleet.send(PATCH, "POST", "/reports", """
                [{"machine": "web", "seq": 1, "command": %s, "kb": %s, "outcome": "DEFERRED",
                  "state": "health check failed: the backup is running"}]""".formatted(command.get("id"), command.get("kb")));

        page.navigate(FLEET + "/machines/web");

        assertThat(page.innerText("main")).contains("zurückgestellt", "Integritätsprüfung fehlgeschlagen");
        assertThat(page.textContent("main")).contains("the backup is running");
        assertThat(Visitor.englishOn(page)).isEmpty();
        assertThat(SharedStack.CLI.run("machine", "show", "zeugen", "web").out())
                .containsPattern("Deferred: +health check failed: the backup is running");
    }

    @Test
    void pagedTablesCanBeDownloaded() {
        assertThat(page.request().get("/downloads/simulations.csv").text()).startsWith("\"fleet\",\"size\"");
    }
}

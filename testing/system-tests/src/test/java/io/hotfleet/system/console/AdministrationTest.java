package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.RequestOptions;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith({SharedStack.class, Visit.class})
class AdministrationTest {
    private static Page page;

    @BeforeAll
    static void signIn(Visitor visitor) {
        page = visitor.signedIn("admin", new NewContextOptions());
    }

    @Test
    void aTokenIsShownOnceRevokedAndFoundInAnIntactTrail(Visitor visitor) throws IOException, InterruptedException {
        SampleFleet.enterMany("onboarded", 1);
        page.navigate("/fleets/onboarded/tokens");

        page.getByLabel("Name").fill("rack-7");
        press(page, "Create token");
        String secret = page.locator(".command code").innerText();
        press(page, "Revoke");

        assertThat(secret).startsWith("hfo_");
        assertThat(page.content()).contains("rack-7").doesNotContain(secret, "revocation");
        assertThat(visitor.barriers(page, "tokens")).isEmpty();
        page.navigate("/administration/audit?fleet=onboarded");
        press(page, "Verify the chain");
        assertThat(page.content())
                .contains(
                        "The chain is intact",
                        "Revoked the onboarding token",
                        "Saved machines",
                        "DELETE /api/v1/fleets/onboarded/onboarding-tokens")
                .doesNotContain(secret);
        assertThat(visitor.barriers(page, "audit")).isEmpty();
        assertThat(Visitor.download(page, "Download CSV: Licences"))
                .contains("DELETE /api/v1/fleets/onboarded/onboarding-tokens");
        assertThat(page.request().get("/downloads/fleets/onboarded/tokens.csv").text())
                .contains("rack-7")
                .doesNotContain(secret);
    }

    @Test
    void anExportHasAllPagesOfWhatIsShownUntilTheFleetIsRemoved(Visitor visitor)
            throws IOException, InterruptedException {
        SampleFleet.enterMany("exported", 1_200);
        page.navigate("/fleets/exported/machines?status=ELIGIBLE&column=VBS");
        follow(page, "Machine ↑");
        follow(page, "Next page");

        List<String> lines = Files.readAllLines(
                page.waitForDownload(() -> page.getByText("Download CSV").click())
                        .path());

        assertThat(lines)
                .hasSize(1 + 1_080)
                .element(1)
                .asString()
                .startsWith("\"web-001199\",\"ELIGIBLE\",\"\",\"running\",\"on\",\"KB5066835\"");
        assertThat(page.request().get("/fleets/exported/installed.csv").text().lines())
                .hasSize(1 + 1_200);
        page.navigate("/administration/fleets/exported/removal");
        assertThat(visitor.barriers(page, "remove-fleet")).isEmpty();
        page.getByLabel("Enter the fleet").fill("exported");
        press(page, "Remove");
        assertThat(page.locator("main").innerText()).contains("Import releases").doesNotContain("exported");
        assertThat(page.request().get("/fleets/exported/machines").status()).isEqualTo(404);
    }

    /// A release that the catalogue has: other tests read the same one.
    @Test
    void releasesAreImportedFromAFile(Visitor visitor) {
        String release = page.request()
                .get(SharedStack.url("patch-service") + "/api/v1/releases/windows-server-2025/KB5064010", asAdmin())
                .text();
        page.navigate("/administration");

        page.locator("[name=releases]")
                .setInputFiles(new FilePayload(
                        "releases.json", "application/json", ("[" + release + "]").getBytes(StandardCharsets.UTF_8)));
        press(page, "Import releases");

        assertThat(page.locator("main").innerText()).contains("New: 0", "Unchanged: 1");
        assertThat(visitor.barriers(page, "administration")).isEmpty();
    }

    @Test
    void aMachineIsTakenOutAndTheRolloutIsWatchedToItsEnd(Visitor visitor) throws IOException, InterruptedException {
        SampleFleet.enterCluster("finished");
        page.navigate("/fleets/finished/machines/sql-3");
        follow(page, "Remove from fleet");
        page.locator("#effect").waitFor();
        assertThat(page.innerText("[data-effect]")).contains("get no more updates: sql-3");
        assertThat(visitor.barriers(page, "take-out")).isEmpty();
        press(page, "Remove from fleet");
        page.navigate("/fleets/finished");
        follow(page, "Windows Server 2025");
        String fleet = SharedStack.url("patch-service") + "/api/v1/fleets/finished";
        page.request().put(fleet + "/clock", asAdmin().setData(Map.of("factor", 120)));

        String after = "0";
        for (int done = 1; done <= 2; done++) {
            String changes = fleet + "/changes?after=" + after;
            JsonNode command = Awaitility.await()
                    .pollInSameThread()
                    .atMost(Duration.ofMinutes(3))
                    .until(
                            () -> Json.parse(page.request()
                                            .get(changes, asAdmin())
                                            .text())
                                    .at("/items/0"),
                            JsonNode::isObject);
            page.request().post(fleet + "/reports", asAdmin().setData("""
                [{"machine": %s, "seq": 1, "command": %s, "kb": %s, "outcome": "RESTARTED"}]""".formatted(
                            command.get("machine"), command.get("id"), command.get("kb"))));
            after = command.get("id").asText();
            page.getByText(done + " of 2").first().waitFor();
        }

        assertThat(page.locator("h1 .FINISHED").innerText()).isEqualTo("finished");
        page.navigate("/administration");
        page.request().delete(fleet, asAdmin());
    }

    @Test
    void settingsAreShownWithoutSecrets(Visitor visitor) {
        page.navigate("/administration/settings/console");
        String own = page.innerText("tbody");

        follow(page, "Administration");
        page.click("[href='/administration/settings/patch-service']");
        page.waitForURL("**/patch-service");

        assertThat(own).contains("hotfleet.patch.url");
        assertThat(page.innerText("tr:has-text('hotfleet.db.password')")).contains("hidden", "configured");
        assertThat(page.innerText("tr:has-text('hotfleet.scheduler.tick-ms')")).contains("500", "default");
        assertThat(visitor.barriers(page, "settings")).isEmpty();
    }

    @Test
    void aCalendarProgramSubscribesWithATokenThatShowsNoFleet(Visitor visitor) {
        String token = SharedStack.CLI
                .run("token", "--role=viewer", "--fleet=calendar-only")
                .out()
                .strip();
        String feed = "/calendar/feeds/windows-server-2025.ics?access_token=";
        Page program = visitor.signedOut(new NewContextOptions());

        assertThat(program.request().get(feed + token).text()).startsWith("BEGIN:VCALENDAR");
        assertThat(program.request().get(feed + "none").status()).isEqualTo(401);
    }

    private static RequestOptions asAdmin() {
        return RequestOptions.create()
                .setHeader("Authorization", "Bearer " + SharedStack.token(SharedStack.CLI))
                .setHeader("Content-Type", "application/json");
    }
}

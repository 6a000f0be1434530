package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.form;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// January's baseline, after the first of two rings.
@ExtendWith({SharedStack.class, Visit.class})
class LiveFleetInBrowserTest {
    private static final String PATCH = "patch-service";

    private static Page page;
    private static SampleFleet fleet;
    private static String pilot;

    @BeforeAll
    static void enter(Visitor visitor) throws IOException, InterruptedException {
        fleet = new SampleFleet(HttpClient.newHttpClient(), SharedStack.token(SharedStack.CLI), "ringed");
        fleet.put(PATCH, "", """
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-14T17:59:59Z", "factor": 0},
                 "policy": {"failureGate": {"number": 1}, "rings": [
                   {"name": "pilot", "sharePercent": 25, "soakMinutes": 2910}, {"name": "broad", "sharePercent": 100}]}}""");
        String machine = """
                {"machine": "app-%d", "product": "windows-server-2025", "kb": "KB5048667",
                 "window": {"day": "tuesday", "start": "1%<d:00", "hours": 1%<d, "zone": "UTC"}}""";
        fleet.put(
                PATCH,
                "/machines",
                Stream.of(1, 2, 3, 4).map(machine::formatted).toList().toString());
        // a ring is through in the minute after its last command
        fleet.put(PATCH, "/clock", "{\"factor\": 6}");
        page = visitor.signedIn("admin", new NewContextOptions());
        pilot = fleet.obey();
    }

    @AfterAll
    static void remove() throws IOException, InterruptedException {
        page.close();
        fleet.send(PATCH, "DELETE", "", "");
        fleet.http().close();
    }

    @Test
    void aRolloutShowsSoakGateAndWindows(Visitor visitor) {
        page.navigate("/fleets/ringed");

        follow(page, "Windows Server 2025");

        assertThat(page.innerText("#rings .soak")).matches("(2 days|1 day 2[0-3] hours) of soak time left");
        assertThat(page.locator("#rings tr:has-text('broad') .numeric").allInnerTexts())
                .startsWith("0", "1");
        assertThat(page.locator(".windows").first().locator("rect").count()).isEqualTo(6);
        assertThat(page.innerText("main"))
                .contains("open until 14 Jan 2025, 22:00 UTC", "KB5050009", "It requires a restart.");
        assertThat(visitor.barriers(page, "soak")).isEmpty();
    }

    @Test
    void aMachineShowsHowItWasUpdated(Visitor visitor) {
        page.navigate("/fleets/ringed/machines/" + pilot);

        assertThat(page.innerText("[aria-label='Update history'] tbody"))
                .contains("KB5050009", "with a restart", "Baseline", "21 minutes", "11 minutes");
        assertThat(page.locator("#seen time").count()).isOne();
        assertThat(Visitor.download(page, "Download CSV")).contains("KB5050009", "RESTARTED");
        assertThat(visitor.barriers(page, "history")).isEmpty();
    }

    @Test
    void aPredictionStandsBesideTheMonthsThatWereRolledOut(Visitor visitor) {
        page.navigate("/start?check");
        page.getByLabel("First month").fill("2025-01");
        page.getByLabel("Last month").fill("2025-02");
        byte[] file = "{fleet: ringed, servers: [{name: 'app-[1-4]'}]}".getBytes(StandardCharsets.UTF_8);
        page.locator("[name=files]").setInputFiles(new FilePayload("fleet.yaml", "application/yaml", file));
        page.locator("#preview dl").waitFor();
        press(page, "Start rehearsal");

        follow(page, "Compare with a live fleet");
        page.locator("[name=fleet]").fill("ringed");
        press(page, "Show");

        assertThat(page.innerText("table")).contains("January 2025", "So far").doesNotContain("February");
        assertThat(page.locator(".predicted .numeric").allInnerTexts()).startsWith("0", "4", "0", "0");
        assertThat(page.locator(".happened .numeric").allInnerTexts()).startsWith("0", "1", "0", "3", "11");
        assertThat(visitor.barriers(page, "prediction")).isEmpty();
    }

    @Test
    void aHoldIsPlacedAndLifted(Visitor visitor) {
        page.navigate("/fleets/ringed/holds");
        page.fill("[name=name]", "Year end");
        page.fill("[name=until]", "2099-01-04T09:00");
        assertThat(page.inputValue("[name=zone]")).isEqualTo("UTC");
        page.fill("[name=zone]", "Europe/Berlin");
        page.fill("[name=reason]", "annual accounts");
        page.selectOption("[name=ring]", "broad");

        Visitor.pressAndConfirm(page, "Add hold");

        assertThat(page.innerText("tbody")).contains("Year-end", "annual accounts", "broad", "4 Jan 2099, 08:00 UTC");
        assertThat(Visitor.download(page, "Download CSV")).contains("annual accounts");
        assertThat(visitor.barriers(page, "holds")).isEmpty();
        assertThat(page.request()
                        .post("/fleets/ringed/holds/removal", form("hold=..&confirmed=true"))
                        .status())
                .isEqualTo(400);
        assertThat(page.request()
                        .post("/fleets/ringed/holds", form("name=Year+end&reason=other"))
                        .status())
                .isEqualTo(400);
        assertThat(page.request()
                        .get("/fleets/ringed/machines/" + (pilot.equals("app-1") ? "app-2" : "app-1"))
                        .text())
                .contains("Year-end");
        Visitor.pressAndConfirm(page, "Lift: Year-end");
        assertThat(page.innerText(".empty")).isEqualTo("There are no holds.");
    }

    @Test
    void aSlotComesAndGoesBeforeOnesEyes(Visitor visitor) throws IOException, InterruptedException {
        page.navigate("/fleets/ringed/slots");

        fleet.put(PATCH, "/slots/" + pilot, "{\"holder\": \"cau\"}");

        assertThat(page.innerText("tbody")).contains(pilot, "cau");
        assertThat(visitor.barriers(page, "slots")).isEmpty();
        fleet.send(PATCH, "DELETE", "/slots/" + pilot, "");
        assertThat(page.innerText(".empty")).isEqualTo("No machine holds a restart slot.");
    }

    @Test
    void aWebhookIsMadeShowsItsDeliveriesAndIsRemoved(Visitor visitor) throws IOException, InterruptedException {
        page.navigate("/fleets/ringed/webhooks");
        page.fill("[name=name]", "changes");
        page.selectOption("[name=kind]", "jira");
        // nobody can listen there
        page.fill("[name=url]", "http://127.0.0.1:1");
        page.fill("[name=fields]", "project = OPS\n");

        press(page, "Save");

        assertThat(page.innerText("tbody")).contains("changes", "rollout.started", "pending");
        assertThat(page.innerText(".work")).contains("project=OPS");
        assertThat(visitor.barriers(page, "webhooks")).isEmpty();
        String delivery = Json.parse(fleet.send(PATCH, "GET", "/deliveries", ""))
                .at("/items/0/delivery")
                .asText();
        assertThat(page.request()
                        .post(page.url() + "/deliveries/" + delivery + "/retry")
                        .status())
                .isEqualTo(200);
        editAndTestTheWebhook();
        page.click(".work > li > details:last-child summary");
        press(page, "Remove: changes");
        assertThat(page.innerText(".work .empty")).isEqualTo("There are no webhooks.");
    }

    private void editAndTestTheWebhook() throws IOException, InterruptedException {
        fleet.send(PATCH, "PUT", "/webhooks/changes", """
                {"kind": "jira", "url": "http://127.0.0.1:1", "fields": {"project": "OPS"}, "transitions": ["Start"]}""");
        page.navigate("/fleets/ringed/webhooks?edit=changes");
        page.fill("[name=url]", "http://127.0.0.1:2");
        press(page, "Save");
        assertThat(Json.parse(fleet.send(PATCH, "GET", "/webhooks", ""))
                        .at("/items/0/target")
                        .toString())
                .contains("127.0.0.1:2", "OPS", "Start");

        page.click(".work a:text-is('Test')");
        assertThat(page.innerText("#tested")).contains("Address: failed");
    }
}

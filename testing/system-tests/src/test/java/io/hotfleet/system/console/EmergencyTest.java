package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// An out-of-band hotpatch that the catalogue lacks reaches a frozen fleet of simulated nodes.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class EmergencyTest {
    private static final String FLEET = "emergency";
    private static final String PATCH = "patch-service";
    private static final String KB = "KB9000777";
    private static final String CVE = "CVE-2099-0777";
    private static final String FILE = """
            defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
            clusters: [{name: sql, nodes: 2, witness: cloud}]
            servers:
              - {name: "web-[1-4]", roles: [web-server]}
              - {name: "legacy-[1-2]", vbs: configured, roles: [web-server]}
            policy:
              failureGate: auto
              freezes: [{name: audit, from: 2026-11-01, to: 2029-12-31}]
              rings:
                - {name: pilot, machines: [web-1, legacy-1], soak: 2d}
                - {name: broad, share: 100%, batch: 50%, batchSoak: 4h}
            """;
    private static final List<String> ELIGIBLE = List.of("sql-1", "sql-2", "web-1", "web-2", "web-3", "web-4");

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final SampleFleet fleet =
            new SampleFleet(HttpClient.newHttpClient(), SharedStack.token(SharedStack.CLI), FLEET);
    private final Api api = new Api(SharedStack.url(PATCH), fleet.token(), null);
    private HttpServer channel;

    @BeforeEach
    void enterOnTheFridayAfterPatchTuesday(@TempDir Path folder) throws IOException, InterruptedException {
        channel = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        channel.createContext("/", exchange -> {
            try (exchange) {
                messages.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(202, -1);
            }
        });
        channel.start();
        AppliedFleet.apply(FLEET, FILE, "--from=2026-11");
        Path address = Files.writeString(
                folder.resolve("address.txt"),
                "http://127.0.0.1:" + channel.getAddress().getPort() + "/");
        run("notify", "add", FLEET, "channel", "--teams", address.toString());

        JsonNode pace = get("/clock").get("factor");
        fleet.put(PATCH, "/clock", "{\"factor\": 40000}");
        eventually(() -> assertThat(now()).isAfter("2026-11-13T00:00:00Z"));
        fleet.put(PATCH, "/clock", "{\"factor\": %s}".formatted(pace));
    }

    /// The other tests expect the shipped catalogue.
    @AfterEach
    void remove() {
        channel.stop(0);
        fleet.http().close();
        AppliedFleet.delete(FLEET);
        api.ask("DELETE", "fixed-cves/windows-server-2025/" + KB, null);
        api.ask("DELETE", "exploited-cves/" + CVE, null);
        api.ask("DELETE", "releases/windows-server-2025/" + KB, null);
    }

    @Test
    void oneConfirmationAndOneExpediteProtectEveryEligibleServerWithinADay(Visitor visitor)
            throws IOException, InterruptedException {
        for (String machine : ELIGIBLE) {
            fleet.put(PATCH, "/machines/" + machine + "/offered-updates", """
                    {"restartPending": false, "updates": [{"kb": "%1$s", "title": "Security Update (%1$s) (26100.99001)",
                      "classification": "SECURITY", "product": "WINDOWS", "mayRestart": true}]}""".formatted(KB));
        }
        eventually(() -> assertThat(messages).anyMatch(message -> message.contains("hotfleet release confirm " + KB)));
        assertThat(run("release", "confirm", KB))
                .contains("offered to 6 of the 8", "out-of-band-hotpatch: ", "It cannot be hotpatch");

        try (Page page = visitor.signedIn("admin", new NewContextOptions())) {
            page.navigate("/unknown-releases/" + KB);
            assertThat(visitor.barriers(page, "unknown-release")).isEmpty();
            try (Page german = visitor.beside(page, new NewContextOptions().setLocale("de-DE"))) {
                german.navigate("/unknown-releases/" + KB);
                assertThat(german.innerText("#kinds")).contains("bereits sein reguläres Update");
            }
            page.check("[value=OUT_OF_BAND_HOTPATCH]");
            press(page, "Add " + KB + " to the catalogue");
            eventually(() -> assertThat(get("/rollouts").findValuesAsText("kb")).contains(KB));

            assertThat(run("rollout", "expedite", FLEET, "2026-11", "--all-products", "--dry-run"))
                    .startsWith("A freeze applies: the freeze audit");
            page.navigate("/fleets/" + FLEET + "/fixes/2026-11/expedite");
            page.locator("[data-effect] :text('Nothing begins during it')").waitFor();
            page.check("[name=passFreeze]");
            page.locator("[data-effect] :text('6 machines are protected without a restart')")
                    .waitFor();
            assertThat(visitor.barriers(page, "expedite-fix")).isEmpty();
            press(page, "Expedite");
            acknowledgeAnExploitedCve(visitor, page);
        }
        Instant expedited = now();
        run("fleet", "resume", FLEET);

        for (String machine : ELIGIBLE) {
            eventually(() -> assertThat(installations(machine)).isNotEmpty());
            assertThat(installations(machine).getFirst()).isBefore(expedited.plus(Duration.ofHours(24)));
        }
        assertThat(get("/machines").findValues("restarts")).hasSize(8).allMatch(restarts -> restarts.asInt() == 0);
        assertThat(get("/problems").get("items"))
                .filteredOn(problem -> problem.get("id").asText().equals("FREEZE"))
                .flatExtracting(problem -> problem.get("machines").findValuesAsText("machine"))
                .containsExactly("legacy-1", "legacy-2");
    }

    private void acknowledgeAnExploitedCve(Visitor visitor, Page page) {
        api.change("PUT", "fixed-cves", """
                [{"product": "windows-server-2025", "kb": "%s", "cves": ["%s"]}]""".formatted(KB, CVE));
        api.change("PUT", "exploited-cves", """
                [{"cve": "%s", "dateAdded": "2026-11-12"}]""".formatted(CVE));
        eventually(() -> assertThat(get("/problems").findValuesAsText("kind")).contains("EXPLOITED"));

        page.navigate("/fleets/" + FLEET + "/fixes/2026-11/acknowledge");
        assertThat(visitor.barriers(page, "acknowledge")).isEmpty();
        press(page, "Acknowledge");

        eventually(() -> assertThat(get("/problems").findValuesAsText("kind")).doesNotContain("EXPLOITED"));
    }

    private List<Instant> installations(String machine) throws IOException, InterruptedException {
        return get("/machines/" + machine + "/updates")
                .get("items")
                .valueStream()
                .filter(report -> report.path("kb").asText().equals(KB)
                        && report.path("outcome").asText().equals("INSTALLED"))
                .map(report -> Instant.parse(report.get("at").asText()))
                .toList();
    }

    private Instant now() throws IOException, InterruptedException {
        return Instant.parse(get("/clock").get("at").asText());
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        return Json.parse(fleet.send(PATCH, "GET", path, ""));
    }

    private static String run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out();
    }

    private static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(assertion);
    }
}

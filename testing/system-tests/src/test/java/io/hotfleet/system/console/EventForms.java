package io.hotfleet.system.console;

import static io.hotfleet.system.console.FormWalk.awaiting;
import static io.hotfleet.system.console.Visitor.press;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// The walks through the forms that appear only after an event: a report of an agent, a health finding, a new release
/// or a failed delivery. The agents are played by their requests.
final class EventForms implements AutoCloseable {
    private static final String REPORTING = "fleets/reporting";
    private static final String FIRST_SERVER = "/fleets/first-#/first-server/servers/spare";
    private static final String HEALTH = "/fleets/leaky/rollouts/2026-11-windows-server-2025/health";
    private static final int GONE = 410;

    private final Api patch = api("patch-service");
    private final Api licensing = api("licensing-service");
    private final SharedCatalogue catalogue = new SharedCatalogue(patch);
    private final HttpServer receiver;

    EventForms() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(GONE, -1);
            }
        });
        receiver.start();

        AppliedFleet.applyReal("reporting", """
            defaults: {kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
            servers: [{name: [hv-1, hv-2, vm-1, vm-2, node-1, node-2]}]
            """);
        createFleetWithOneAgent("first-1");
        createFleetWithOneAgent("first-2");
        AppliedFleet.apply("leaky", """
            defaults: {kb: KB5126646, window: "wednesday 22:00-04:00 UTC"}
            servers: [{name: "web-[01-24]"}]
            policy:
              outOfBand: none
              rings: [{name: pilot, share: 25%, soak: 26h}, {name: broad, share: 100%}]
            """, "--from=2026-11", "--faulty=KB5131077:leak");
        patch.change("POST", "fleets/leaky/resume", "{}");
    }

    Stream<FormWalk> walks() {
        return Stream.of(firstServer(), reports(), findings(), others()).flatMap(walks -> walks);
    }

    /// Each step of the checklist leads to the next.
    private Stream<FormWalk> firstServer() {
        return Stream.of(
                new FormWalk("first-hold", FIRST_SERVER),
                new FormWalk("first-approval", FIRST_SERVER)
                        .after(awaiting("first-approval"))
                        .field("reference", "CHG-#", "", "one\ttwo"),
                new FormWalk("first-update", FIRST_SERVER).after(awaiting("first-update")),
                new FormWalk("first-lift", FIRST_SERVER)
                        .given(save -> installUpdate("fleets/first-" + save))
                        .after(awaiting("first-lift")));
    }

    private Stream<FormWalk> reports() {
        String machines = "/" + REPORTING + "/machines/";
        return Stream.of(
                new FormWalk("role-acceptance", machines + "hv-#")
                        .given(save -> report("hv-" + save + "/agent/condition", """
                            {"drainedSeconds": 600, "offlineRoles": ["test-vm"]}""")),
                new FormWalk("placement", machines + "vm-#")
                        .given(save -> report("hv-" + save + "/agent/guests", """
                            {"vms": [{"name": "vm-%d", "running": true, "clustered": false}]}""".formatted(save))),
                new FormWalk("claim", "/" + REPORTING + "/claims/record?machines=node-#")
                        .given(this::claimCluster)
                        .field("witness", "cloud")
                        .field("window", "Fri 22:00-04:00 UTC", "someday", "Fri 22:00-04:00"),
                new FormWalk("enrolment-reset", machines + "hv-#/reset"));
    }

    private Stream<FormWalk> findings() {
        return Stream.of(
                new FormWalk("dismissal", HEALTH)
                        .after(sending("restoration").andThen(awaiting("dismissal")))
                        .field("reason", "a cache #", "one\ttwo"),
                new FormWalk("restoration", HEALTH).after(sending("dismissal")));
    }

    private Stream<FormWalk> others() {
        return Stream.of(
                new FormWalk("delivery-retry", "/fleets/leaky/webhooks")
                        .given(_ -> patch.change("PUT", "fleets/leaky/webhooks/gone", """
                            {"kind": "cloudevents", "url": "http://127.0.0.1:%d/"}""".formatted(
                                        receiver.getAddress().getPort())))
                        .after(awaiting("delivery-retry")),
                new FormWalk("rehearsal-cancellation", "/rehearsals")
                        .after(EventForms::startLongRehearsal)
                        .openedAnew(),
                new FormWalk("import-preview", "/administration"),
                new FormWalk("import", "/administration")
                        .given(_ -> catalogue.restore())
                        .after(page -> press(page, "Get updates from Microsoft")),
                new FormWalk("unknown-release", "/unknown-releases/KB900078#")
                        .given(this::offerUnknownUpdate)
                        .field("kind", "OUT_OF_BAND_HOTPATCH")
                        .field("date", null, "1999-01-01"));
    }

    /// It is paused, and its servers lack January's baseline.
    private void createFleetWithOneAgent(String name) throws IOException {
        String fleet = "fleets/" + name;
        String clock = "{\"clock\": {\"at\": \"2025-01-15T12:40:00Z\", \"factor\": 1}";
        patch.change("PUT", fleet, clock + ", \"heartbeatSeconds\": 3600}");
        licensing.change("PUT", fleet, clock + "}");
        patch.change("POST", fleet + "/pause", "{}");
        AppliedFleet.applyReal(name, """
            defaults: {kb: KB5048667, window: "sunday 02:00-06:00 UTC"}
            servers: [{name: [spare, other]}]
            policy: {approvalRequired: true}
            """);
        patch.change("POST", fleet + "/heartbeats", "[{\"machine\": \"spare\"}]");
        patch.change("PUT", fleet + "/machines/spare/agent", """
            {"version": "0.9.0", "mode": "PATCH", "observes": true}""");
    }

    private void installUpdate(String fleet) {
        JsonNode command = Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .until(() -> patch.get(fleet + "/changes").at("/items/0"), JsonNode::isObject);
        patch.change("POST", fleet + "/reports", """
            [{"machine": "spare", "seq": 1, "command": %s, "kb": %s, "outcome": "RESTARTED"}]""".formatted(command.get("id"), command.get("kb")));
    }

    private void claimCluster(int save) {
        licensing.change("PUT", REPORTING + "/machines", """
            [{"machine": "node-%d", "cluster": "farm-%<d", "facts": {"product": "windows-server-2025"}}]""".formatted(save));
        Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> patch.get(REPORTING + "/problems")
                .findValuesAsText("kind")
                .contains("CLUSTER_CLAIMED"));
    }

    private void offerUnknownUpdate(int save) {
        catalogue.restore();
        // The catalogue has the baseline of this fleet's quarter, whatever the real date is.
        patch.change("PUT", "fleets/leaky/machines/web-01/offered-updates", """
            {"restartPending": false, "updates": [{"kb": "KB900078%d", "classification": "SECURITY", "product": "WINDOWS",
              "title": "Security Update (KB900078%<d) (26100.9900%<d)", "mayRestart": true}]}""".formatted(save));
    }

    private static void startLongRehearsal(Page page) {
        byte[] fleet = "{fleet: long, servers: [{name: 'node-[0001-5000]'}]}".getBytes(StandardCharsets.UTF_8);
        FormData fields = FormData.create()
                .set("files", new FilePayload("fleet.yaml", "application/yaml", fleet))
                .set("from", "2025-01")
                .set("to", "2029-12");
        page.navigate(page.request()
                .post("/start/rehearsal", RequestOptions.create().setMultipart(fields))
                .url());
    }

    /// Reverts the previous save, if the page has the form for that.
    private static Consumer<Page> sending(String form) {
        return page -> {
            page.locator("[data-form=" + form + "] button").evaluateAll("buttons => buttons[0]?.click()");
            Visitor.awaitResponse(page);
        };
    }

    private void report(String path, String body) {
        patch.change("PUT", REPORTING + "/machines/" + path, body);
    }

    private static Api api(String service) {
        return new Api(SharedStack.url(service), SharedStack.token(SharedStack.CLI), null);
    }

    @Override
    public void close() {
        receiver.stop(0);
        catalogue.restore();
    }
}

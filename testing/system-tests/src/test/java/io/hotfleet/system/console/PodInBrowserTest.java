package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.system.stack.ExtraService;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A packaged `cluster-node` takes August's hotpatch from the stack.
@ExtendWith({SharedStack.class, Visit.class})
class PodInBrowserTest {
    private static final String INSIDE = "/fleets/pods/machines/sql-0/inside";

    private final String token = SharedStack.token(SharedStack.CLI);

    @TempDir
    private Path disk;

    @Test
    void aPodIsSeenFromInsideByThoseWhoMaySeeItsFleet(Visitor visitor) throws IOException, InterruptedException {
        enter();
        try (ExtraService pod = pod();
                ExtraService console = console(pod)) {
            pod.awaitReady();
            console.awaitReady();
            Page page = visitor.at(console.url(), new NewContextOptions());
            assertThat(page.request().get(INSIDE).status()).isEqualTo(401);
            page.context().addCookies(List.of(new Cookie("hotfleet-session", token).setUrl(console.url())));

            page.navigate("/fleets/pods/services");
            page.getByText("owns the role").waitFor();
            follow(page, "Look inside");
            page.locator(".log li:has-text('verifying') a").first().click();
            page.locator(".timeline").getByText("KB5064010: verifying").waitFor();

            assertThat(page.locator(".jump.diverted").count()).isEqualTo(3);
            assertThat(page.locator("main form").count()).isZero();
            assertThat(visitor.barriers(page, "pod")).isEmpty();
            page.navigate(INSIDE + "?step=0");
            assertThat(page.innerText("#hooks")).isEqualTo("0");
            page.navigate("/calendar");
            pod.kill();
            assertThat(page.request().get(INSIDE).text()).contains("The pod is unavailable");
        }
    }

    private void enter() throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            SampleFleet fleet = new SampleFleet(http, token, "pods");
            fleet.put("licensing-service", "", """
                    {"clock": {"at": "2025-08-12T12:00:00Z", "factor": 1}}""");
            fleet.put("licensing-service", "/machines", "[" + SampleFleet.machine("sql-0", "running") + "]");
            fleet.put("patch-service", "", """
                    {"strategy": "HOTPATCH", "clock": {"at": "2025-08-12T16:59:59Z", "factor": 0},
                     "policy": {"outOfBand": "none"}}""");
            fleet.put("patch-service", "/clusters", """
                    [{"cluster": "sql", "nodes": ["sql-0"]}]""");
            fleet.put("patch-service", "/machines", """
                    [{"machine": "sql-0", "cluster": "sql", "product": "windows-server-2025", "kb": "KB5062553"}]""");
            new ProgressWait("the entitlement", Activity.UNSEEN)
                    .until(() -> Json.parse(fleet.send("patch-service", "GET", "/machines/sql-0", ""))
                            .path("hotpatch")
                            .asBoolean());
            fleet.put("patch-service", "/clock", "{\"factor\": 1}");
        }
    }

    private ExtraService pod() throws IOException {
        return ExtraService.start(
                "testing/cluster-node",
                "HOTFLEET_NODE_PORT",
                Map.of(
                        "HOTFLEET_NODE_NAME", "sql-0",
                        "HOTFLEET_NODE_VOTERS", "sql-0",
                        "HOTFLEET_NODE_PEERS", "http://127.0.0.1:1",
                        "HOTFLEET_NODE_FLEET", "pods",
                        "HOTFLEET_NODE_RELEASE", "KB5062553",
                        "HOTFLEET_NODE_INSTALL", "100ms",
                        "HOTFLEET_NODE_PATCH_URL", SharedStack.url("patch-service"),
                        "HOTFLEET_NODE_TOKEN_FILE",
                                Files.writeString(disk.resolve("token"), token).toString(),
                        "HOTFLEET_NODE_STATE_FILE", disk.resolve("node.json").toString()));
    }

    private static ExtraService console(ExtraService pod) throws IOException {
        return ExtraService.start(
                "console",
                "QUARKUS_HTTP_PORT",
                Map.of(
                        "HOTFLEET_PATCH_URL",
                        SharedStack.url("patch-service"),
                        "HOTFLEET_PODS_URLS",
                        "pods=" + pod.url()));
    }
}

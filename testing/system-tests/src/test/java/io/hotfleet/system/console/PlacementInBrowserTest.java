package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Two hosts report one guest, because one of them runs a copy.
@ExtendWith({SharedStack.class, Visit.class})
class PlacementInBrowserTest {
    private static final String PATCH = "patch-service";
    private static final String FILE = """
            fleet: copied
            defaults: {kb: KB5048667, window: "saturday 22:00-04:00 UTC"}
            servers: [hv-1, hv-2, dc-1]
            """;

    @Test
    void dismissEndsOnlyTheReportOfTheHostBesideIt(Visitor visitor, @TempDir Path folder)
            throws IOException, InterruptedException {
        Cli.Result applied = SharedStack.CLI.run(
                "apply", Files.writeString(folder.resolve("fleet.yaml"), FILE).toString());
        assertThat(applied.exitCode()).as("%s", applied.err()).isZero();
        try (HttpClient http = HttpClient.newHttpClient()) {
            SampleFleet fleet = new SampleFleet(
                    http, SharedStack.CLI.run("token", "--role=admin").out().strip(), "copied");
            try {
                for (String host : List.of("hv-1", "hv-2")) {
                    fleet.send(PATCH, "PUT", "/machines/" + host + "/agent/guests", """
                            {"vms": [{"name": "dc-1", "running": true, "clustered": false}]}""");
                }
                Page page = visitor.signedIn("operator", new NewContextOptions());
                page.navigate("/fleets/copied/machines/dc-1");

                page.locator("#host + ul li:has-text('hv-2') button[value=DISMISS]")
                        .click();
                Visitor.confirm(page);

                assertThat(page.locator("#host + ul li > a").allInnerTexts()).containsExactly("hv-1");
                page.close();
            } finally {
                fleet.send(PATCH, "DELETE", "", "");
                fleet.send("licensing-service", "DELETE", "", "");
            }
        }
    }
}

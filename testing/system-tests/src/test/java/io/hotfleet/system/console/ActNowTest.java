package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Simulated nodes are updated, restarted and undone outside their window, from the console and the command.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class ActNowTest {
    private static final String FLEET = "act-now";
    private static final String PAGE = "/fleets/" + FLEET;

    @AfterEach
    void remove() {
        AppliedFleet.delete(FLEET);
    }

    @Test
    void machinesActNow(Visitor visitor) throws IOException {
        AppliedFleet.apply(FLEET, """
                defaults:
                  kb: KB5126646
                  window: {day: sunday, start: "02:00", hours: 4, zone: UTC}
                servers: [{name: "web-[1-2]"}]
                policy: {outOfBand: none}
                """, "--from=2026-11");
        Page page = visitor.signedIn("operator", new NewContextOptions());
        previewAndCancel(visitor, page);

        // The held machine keeps the simulation in this month.
        assertThat(run(0, "hold", "add", FLEET, "keep", "--machine=web-2")).contains("machine web-2");
        assertThat(run(2, "machine", "update", FLEET, "WEB-1")).contains("install KB5131077 (no restart)", "Add --yes");
        run(0, "machine", "update", FLEET, "WEB-1", "--id=early", "--yes");
        run(0, "fleet", "resume", FLEET);
        assertThat(run(0, "request", "show", FLEET, "early", "--wait")).containsPattern("web-1 .* done");
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(run(0, "machine", "restart", FLEET, "web-1", "--id=driver", "--yes", "--wait"))
                    .containsPattern("restart +done");
        }
        assertThat(run(0, "machine", "show", FLEET, "web-1")).containsPattern("Restarts: +1");
        run(0, "machine", "restart", FLEET, "web-2", "--id=held", "--yes");
        assertThat(run(3, "request", "cancel", FLEET, "driver")).containsPattern("restart +done");
        assertThat(run(0, "request", "cancel", FLEET, "held")).containsPattern("restart +cancelled");

        page.navigate(PAGE + "/rollouts/2026-11-windows-server-2025/undo");
        page.click("#now summary");
        press(page, "Remove now");
        assertThat(page.innerText("main")).contains("Remove KB5131077 and restart", "for the whole fleet");
        assertThat(run(0, "rollout", "undo", FLEET, "2026-11", "--dry-run", "--yes"))
                .contains("lose the security fixes of KB5131077", "nothing was changed");
        assertThat(run(0, "rollout", "undo", FLEET, "2026-11", "--now", "--yes", "--wait"))
                .containsPattern("remove KB5131077 and restart +done");
        assertThat(run(0, "request", "list", FLEET).lines()).hasSize(1 + 5);
    }

    private static void previewAndCancel(Visitor visitor, Page page) {
        page.navigate(PAGE + "/machines/web-1");
        follow(page, "Restart now");
        String preview = page.url();
        assertThat(page.innerText("main"))
                .contains("1 machine is affected now, with 1 restart", "the fleet to be resumed");
        assertThat(visitor.barriers(page, "act-now")).isEmpty();
        page.getByLabel("Reason").fill("<b>new driver</b>");
        press(page, "Restart now");
        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
            assertThat(viewer.request().post(page.url() + "/cancel").status()).isEqualTo(403);
            for (String url : List.of(preview, page.url(), PAGE + "/requests")) {
                viewer.navigate(url);
                assertThat(viewer.innerText("main")).contains("Jetzt neu starten", "wartend");
                assertThat(Visitor.englishOn(viewer)).isEmpty();
            }
        }
        press(page, "Cancel request");
        assertThat(page.innerText("main")).contains("cancelled", "<b>new driver</b>");
    }

    private static String run(int exitCode, String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
        return exitCode == 2 ? result.out() + result.err() : result.out();
    }
}

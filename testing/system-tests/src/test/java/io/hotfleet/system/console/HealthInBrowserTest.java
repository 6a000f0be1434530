package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// November's hotpatch leaks memory on simulated nodes, which stay up.
@ExtendWith({SharedStack.class, Visit.class})
class HealthInBrowserTest {
    private static final String FLEET = "leaking";

    @AfterAll
    static void remove() {
        AppliedFleet.delete(FLEET);
    }

    @Test
    void aLeakHoldsTheRolloutInThePilotRingUntilItIsDismissed(Visitor visitor) throws IOException {
        AppliedFleet.apply(FLEET, """
                defaults:
                  kb: KB5126646
                  window: {day: wednesday, start: "22:00", hours: 6, zone: UTC}
                servers: [{name: "web-[01-24]"}]
                policy:
                  outOfBand: none
                  healthFindings: hold
                  failureGate: {number: 0}
                  onFailure: undo
                  rings: [{name: pilot, share: 25%, soak: 26h}, {name: broad, share: 100%}]
                """, "--from=2026-11", "--faulty=KB5131077:leak");
        run(0, "fleet", "resume", FLEET);
        Page page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate("/fleets/" + FLEET);
        follow(page, "Windows Server 2025");
        page.locator("h1 .harm").waitFor();
        page.locator("h1 .HELD").waitFor();
        assertThat(page.innerText("#status")).contains("6 of 24");

        Visitor.choose(page, "Health after the update");
        assertThat(page.innerText("#findings")).contains("KB5131077").containsIgnoringCase("memory");
        // The finding names only the pilots whose memory had risen enough at that time.
        assertThat(page.locator("#findings a").count()).isBetween(1, 6);
        assertThat(page.locator(".signal-plots svg").count()).isPositive();
        assertThat(visitor.barriers(page, "health")).isEmpty();
        String id = page.locator("[name=finding]").inputValue();
        assertThat(run(3, "rollout", "health", FLEET)).contains("unhealthy", id);
        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
            viewer.navigate(page.url());
            assertThat(Visitor.englishOn(viewer)).isEmpty();
            assertThat(viewer.request()
                            .post(page.url(), Visitor.form("finding=" + id))
                            .status())
                    .isEqualTo(403);
        }

        run(0, "fleet", "pause", FLEET);
        page.getByText("Dismiss…").click();
        page.getByLabel("Reason").fill("<b>a cache</b>");
        press(page, "Dismiss for good");
        assertThat(page.innerText("#dismissals")).contains("<b>a cache</b>");
        press(page, "Count it again");
        page.locator("#verdict.UNHEALTHY").waitFor();

        run(0, "rollout", "dismiss", FLEET, "--finding", id);
        run(0, "fleet", "resume", FLEET);
        assertThat(run(0, "rollout", "status", FLEET, "2026-11", "--watch", "--timeout=3m"))
                .contains("24 of 24 done");
    }

    private static String run(int exitCode, String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isEqualTo(exitCode);
        return result.out();
    }
}

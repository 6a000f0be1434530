package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// November's hotpatch crashes Windows Server 2025, which keeps the month's update of 2022 with its pilot.
@ExtendWith({SharedStack.class, Visit.class})
class SuspicionInBrowserTest {
    private static final String FLEET = "suspicion";
    private static final String MAP = "/fleets/" + FLEET;
    private static final String HELD = MAP + "/rollouts/2026-11-windows-server-2022";

    @AfterAll
    static void remove() {
        AppliedFleet.delete(FLEET);
    }

    @Test
    void theOtherProductCanBeResumedAfterAnUndo(Visitor visitor) throws IOException {
        AppliedFleet.apply(FLEET, """
                servers:
                  - {name: "new-[1-4]", kb: KB5126646}
                  - {name: "old-[1-2]", product: windows-server-2022, kb: up-to-date}
                policy:
                  outOfBand: none
                  failureGate: auto
                  rings: [{name: pilot, machines: [new-1, new-2, old-1], soak: 2h}, {name: broad, share: 100%}]
                """, "--from=2026-11", "--any-time", "--faulty=KB5131077");
        run("fleet", "resume", FLEET);

        try (Page page = visitor.signedIn("operator", new NewContextOptions())) {
            page.navigate(MAP);
            page.locator("#needs li:has-text('Rollout stopped'):has-text('crashed'):has-text('Server 2022')")
                    .waitFor();
            page.click("#needs summary");
            assertThat(page.locator("#needs .button").allInnerTexts()).containsExactly("Resume…", "Undo: KB5131077…");

            assertThat(run("fleet", "show", FLEET))
                    .containsOnlyOnce("Remedy")
                    .contains("rollout undo suspicion KB5131077");
            checkOfferedPages(page);

            try (Page viewer = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
                viewer.navigate(MAP);

                assertThat(viewer.innerText("#needs")).contains("Rollout gestoppt");
                assertThat(viewer.locator("#needs .button").count()).isZero();
            }

            assertThat(visitor.barriers(page, "incident")).isEmpty();

            follow(page, "Undo: KB5131077");
            press(page, "Undo: KB5131077");
            page.locator("h1 .UNDONE").waitFor();
            page.navigate(MAP);
            page.locator("#needs li:has-text('leave it held') >> text=Resume…").waitFor();
            assertThat(visitor.barriersInBothLanguages(page, "suspicion")).isEmpty();

            page.navigate(HELD);
            assertThat(page.locator("#decisions dt").allInnerTexts()).containsExactly("Resume…");
            follow(page, "Resume");
            press(page, "Resume");
            page.locator("h1 .FINISHED").waitFor();
        }
    }

    private static void checkOfferedPages(Page page) throws IOException {
        JsonNode rollouts = new ObjectMapper().readTree(run("rollout", "list", FLEET, "--json"));
        assertThat(rollouts.findValuesAsText("page")).isNotEmpty().allSatisfy(address -> assertThat(
                        page.request().get(address).status())
                .as(address)
                .isEqualTo(200));
    }

    private static String run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out();
    }
}

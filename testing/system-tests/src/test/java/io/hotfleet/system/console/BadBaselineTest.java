package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// October's baseline crashes the simulated nodes that install it.
@Tag("slow")
@ExtendWith({SharedStack.class, Visit.class})
class BadBaselineTest {
    private static final String FLEET = "bad-baseline";
    private static final String KB = "KB5126646";

    @AfterAll
    static void remove() {
        AppliedFleet.delete(FLEET);
    }

    @Test
    void itIsStoppedAndAnOperatorUndoesItByItsKb(Visitor visitor) throws IOException {
        AppliedFleet.apply(FLEET, """
                servers: [{name: "web-[1-8]"}]
                policy:
                  outOfBand: none
                  failureGate: {number: 0}
                  onFailure: undo
                  rings: [{name: pilot, share: 25%, soak: 2h}, {name: broad, share: 100%}]
                """, "--from=2026-10", "--any-time", "--faulty=" + KB);
        run(0, "fleet", "resume", FLEET);
        assertThat(run(3, "rollout", "status", FLEET, KB, "--watch", "--timeout=3m"))
                .contains("rollout undo " + FLEET + " " + KB);
        run(0, "fleet", "pause", FLEET, "--reason=test");
        assertThat(run(0, "rollout", "undo", FLEET, KB, "--dry-run")).contains("restarts at most 2 machines");

        try (Page page = visitor.signedIn("operator", new NewContextOptions())) {
            page.navigate("/fleets/" + FLEET + "/rollouts/2026-10-windows-server-2025");
            Visitor.choose(page, "Undo: " + KB);
            assertThat(page.innerText("#loses")).contains("security fixes of " + KB);
            assertThat(page.textContent("#effect")).contains("2 machines", KB);
            assertThat(visitor.barriers(page, "undo-baseline")).isEmpty();
            press(page, "Undo: " + KB);
            Visitor.choose(page, "Machines that keep the update");
            assertThat(page.innerText("main")).contains("Remove now");
        }

        assertThat(run(0, "rollout", "undo", FLEET, KB, "--now", "--yes")).contains("remove " + KB);
        run(0, "fleet", "resume", FLEET);
        assertThat(run(5, "rollout", "status", FLEET, KB, "--watch", "--timeout=3m"))
                .contains(KB + " removed from 2, 0 remaining");
    }

    private static String run(int exitCode, String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
        return result.out();
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.stack.SharedStack.CLI;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.SharedStack;
import java.time.Duration;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// `hotfleet demo`, watched on a page that is never reloaded.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class DemoInBrowserTest {
    private static final String MAP = "/fleets/demo";

    @AfterAll
    static void remove(Visitor visitor) {
        visitor.closeWindows();
        AppliedFleet.delete("demo");
    }

    @Test
    void theMapTellsTheStoryUpToTheRestartsSaved(Visitor visitor) {
        Page page = visitor.signedIn("viewer", new NewContextOptions());
        String command = CommandBlock.DEMO.lines(2).getFirst().split(" ", 3)[1];
        Cli.Running demo = CLI.start(command, "--no-browser");
        Awaitility.await().atMost(Duration.ofMinutes(3)).pollInSameThread().until(() -> page.request()
                .get(MAP)
                .ok());
        page.navigate(MAP);

        // A busy browser can miss any short chapter, so the test waits for none but the last.
        page.evaluate("""
                () => {
                  window.chapters = new Set();
                  const note = () => chapters.add(document.querySelectorAll('#story .told').length);
                  new MutationObserver(note).observe(document.body, {subtree: true, childList: true, attributes: true});
                  note();
                }""");
        Cli.Result result = demo.await(Duration.ofMinutes(10));
        assertThat(result.exitCode()).isZero();

        // 18 servers need no restart in two months; the crash and the undo cost one restart each.
        assertThat(page.innerText("#story b")).isEqualTo("34 restarts saved.");
        page.locator(".tile.is-PROTECTED").nth(19).waitFor();
        assertThat((Integer) page.evaluate("chapters.size")).isGreaterThan(2);
        assertThat(page.innerText("#needs")).contains("Nothing needs you");

        assertThat(result.out()).contains("ring test failed its health check", "Restarts saved: 34.");
        assertThat(CLI.run("rollout", "status", "demo", "2026-11-windows-server-2025")
                        .out())
                .contains("REMOVED FROM", "unexpected restart")
                .doesNotContain("UNHEALTHY");

        Page linked = visitor.signedOut(new NewContextOptions());
        linked.navigate(Pattern.compile("http\\S+/sign-in/\\S+")
                .matcher(result.out())
                .results()
                .findFirst()
                .orElseThrow()
                .group());
        assertThat(linked.url()).endsWith(MAP);
        assertThat(visitor.barriersInBothLanguages(linked, "demo")).isEmpty();
        follow(linked, "sql-1");
        follow(linked, "Look inside");
        assertThat(linked.innerText("main")).contains("sql-1", "KB5134633", "VBS");
    }
}

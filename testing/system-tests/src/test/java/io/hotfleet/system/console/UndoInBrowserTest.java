package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// November's hotpatch crashes the simulated nodes that install it.
@ExtendWith({SharedStack.class, Visit.class})
class UndoInBrowserTest {
    private static final String FLEET = "/fleets/crashing";
    private static final String ROLLOUT = FLEET + "/rollouts/2026-11-windows-server-2025";

    private static Page page;

    @BeforeAll
    static void enter(Visitor visitor) throws IOException {
        AppliedFleet.apply("crashing", """
                defaults:
                  kb: KB5126646
                  window: {day: wednesday, start: "22:00", hours: 6, zone: UTC}
                servers: [{name: "web-[1-8]"}]
                policy:
                  outOfBand: none
                  failureGate: {number: 0}
                  rings: [{name: pilot, share: 25%, soak: 2h}, {name: broad, share: 100%}]
                """, "--from=2026-11", "--faulty=KB5131077");
        page = visitor.signedIn("operator", new NewContextOptions());
    }

    @AfterAll
    static void remove() {
        page.close();
        AppliedFleet.delete("crashing");
    }

    @Test
    void aBadHotpatchIsStoppedInThePilotRingAndUndone(Visitor visitor) {
        page.navigate(FLEET);
        follow(page, "Resume fleet");
        press(page, "Resume fleet");
        follow(page, "Windows Server 2025");
        page.locator("#failures tbody tr").nth(1).waitFor();
        // The pilots are first seen to be down, and report their stop errors once they are up again.
        page.locator("#status:has-text('stop error'):has-text('Decide…')").waitFor();

        assertThat(page.locator("#status a:visible").allInnerTexts()).containsExactly("Decide…");
        assertThat(page.innerText("#status")).containsOnlyOnce("stop error");
        assertThat(page.textContent("#actions")).containsSubsequence("Undo: KB5131077…", "restarts once", "Resume…");
        assertThat(page.innerText("#rings")).doesNotContain("soak time left");
        assertThat(page.innerText("#updates"))
                .contains("KB5131077", "It does not require a restart", "Known issue", "unhealthy with KB5131077")
                .doesNotContain("unhealthy with KB5131080");
        assertThat(page.innerText("#failures")).contains("KB5131077: restarted unexpectedly");
        assertThat(page.locator("#rings tr").first().innerText()).contains("pilot", "2 of 2");
        assertThat(page.request()
                        .get(ROLLOUT.replace("/fleets", "/downloads/fleets") + "/failures.csv")
                        .text())
                .contains("RESTARTED");
        assertThat(visitor.barriers(page, "rollout")).isEmpty();
        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
            viewer.navigate(ROLLOUT);
            assertThat(Visitor.englishOn(viewer)).isEmpty();
            assertThat(viewer.innerText("#failures")).contains("Abbruchfehler");
            assertThat(viewer.locator(".btn-danger").count()).isZero();
            assertThat(viewer.request().post(ROLLOUT + "/undo").status()).isEqualTo(403);
            assertThat(viewer.request()
                            .post(FLEET + "/blocks", Visitor.form("kb=KB5131077&reason=no"))
                            .status())
                    .isEqualTo(403);
        }

        decideAboutMachines(visitor);

        Visitor.choose(page, "Undo: KB5131077");
        assertThat(page.innerText("main"))
                .contains("KB5131077", "restarts once", "neither blocks nor removes KB5131080");
        page.getByLabel("Reason").fill("stop errors");
        assertThat(visitor.barriers(page, "undo")).isEmpty();
        press(page, "Undo: KB5131077");
        page.locator("h1 .UNDONE").waitFor();

        assertThat(page.innerText("#undo")).contains("KB5131077 removed: 2", "Still installed: 0");
        assertThat(page.innerText("#updates")).contains("blocked");
        assertThat(Visitor.download(page, "Download this table").lines())
                .containsExactly(
                        "\uFEFF\"Ring\",\"Machines\",\"Removed from\",\"Still installed\"",
                        "\"pilot\",\"2\",\"2\",\"0\"",
                        "\"broad\",\"6\",\"0\",\"0\"");
        assertThat(page.innerText(".log")).contains("stop errors");
        assertThat(visitor.barriers(page, "undone")).isEmpty();
        page.locator("#failures tbody a").first().click();
        assertThat(page.innerText("main")).contains("KB5131077 uninstalled");

        page.request().post(FLEET + "/pause", Visitor.form("reason=test"));
        page.request().post(FLEET + "/blocks/removal", Visitor.form("kb=KB5131077"));
        page.navigate(ROLLOUT);
        follow(page, "Start again");
        press(page, "Start again");
        assertThat(page.locator("h1 :is(.UNDONE, .ABORTED)").count()).isZero();
    }

    private static void decideAboutMachines(Visitor visitor) {
        page.navigate("/fleets");
        assertThat(page.innerText("tr:has-text('crashing')")).contains("2 with trouble");
        page.navigate(FLEET + "/machines?unhealthy=true");
        assertThat(page.locator("tbody tr").allInnerTexts()).hasSize(2).allMatch(row -> row.contains("stop error"));

        page.navigate(ROLLOUT);
        follow(page, "Accept machines");
        assertThat(visitor.barriers(page, "accept")).isEmpty();
        press(page, "Accept machines");
        assertThat(page.innerText("h1")).contains("2 with trouble (1 accepted)");

        Visitor.choose(page, "Skip machines");
        page.getByLabel("Machines, separated").fill("web-1, web-2, web-3");
        press(page, "Skip machines");
        int skipped = page.locator("#concerns tr:has-text('skipped')").count();
        follow(page, "Offer again");
        press(page, "Offer again");
        assertThat(page.locator("#concerns tr:has-text('skipped')").count()).isEqualTo(skipped - 1);
    }

    @Test
    void anUpdateIsBlockedFromItsRolloutAndUnblocked(Visitor visitor) {
        page.navigate(ROLLOUT);
        Visitor.choose(page, "Block KB5131080");
        page.getByLabel("Reason").fill("=breaks printing");
        press(page, "Block update");

        String row = "tbody tr:has-text('KB5131080')";
        assertThat(page.innerText(row)).contains("=breaks printing", "This fleet");
        assertThat(Visitor.download(page, "Download CSV")).contains("\"'=breaks printing\"");
        page.click(row + " summary");
        assertThat(visitor.barriers(page, "blocks")).isEmpty();
        press(page, "Unblock: KB5131080");
        assertThat(page.locator(row).count()).isZero();
    }

    @Test
    void anUpdateIsBlockedForAllFleetsButAnUnknownOneIsNot(Visitor visitor) {
        page.navigate(FLEET + "/blocks");
        page.getByLabel("KB number").fill("KB99");
        page.getByLabel("Reason").fill("withdrawn");
        press(page, "Block update");
        assertThat(page.innerText("main")).contains("KB99").doesNotContain("Unblock: KB99");
        visitor.complaints().removeIf(complaint -> complaint.matches(".*\\b40[04]\\b.*"));

        page.navigate(FLEET + "/blocks");
        page.getByLabel("KB number").fill("5044284");
        page.getByLabel("Reason").fill("withdrawn");
        page.getByLabel("All fleets").check();
        press(page, "Block update");
        String row = "tbody tr:has-text('KB5044284')";
        assertThat(page.innerText(row)).contains("All fleets");
        page.click(row + " summary");
        press(page, "Unblock: KB5044284");
        assertThat(page.locator(row).count()).isZero();
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// After an undo and with a server on hold, an operator finds out who is exposed and why, and protects the others.
@ExtendWith({SharedStack.class, Visit.class})
class ExposureInBrowserTest {
    private static final String FLEET = "/fleets/exposed";
    private static final String CUMULATIVE = "KB5131080";

    private Page page;

    @BeforeEach
    void enter(Visitor visitor) throws IOException {
        AppliedFleet.apply("exposed", """
                defaults:
                  kb: KB5126646
                  window: {day: wednesday, start: "22:00", hours: 6, zone: UTC}
                servers: [{name: test-1}, {name: "web-[1-2]"}, {name: last-1}]
                policy:
                  outOfBand: none
                  failureGate: auto
                  rings:
                    - {name: test, machines: [test-1], soak: 1h}
                    - {name: broad, share: 100%}
                    - {name: late, machines: [last-1]}
                """, "--from=2026-11", "--faulty=KB5131077");
        page = visitor.signedIn("admin", new NewContextOptions());
    }

    @AfterEach
    void remove() {
        page.close();
        AppliedFleet.delete("exposed");
    }

    @Test
    void theCumulativeUpdateProtectsAllButTheHeldServer(Visitor visitor) {
        page.navigate(FLEET + "/holds");
        page.fill("[name=name]", "audit");
        page.fill("[name=machine]", "web-1");
        page.fill("[name=reason]", "Inventur");
        Visitor.pressAndConfirm(page, "Add hold");
        assertThat(page.innerText("tbody")).contains("later rings continue");
        undoTheHotpatch();

        search("CVE-2099-0001");
        assertThat(page.innerText("main"))
                .contains("does not know CVE-2099-0001")
                .doesNotContain("web-1");
        search(CUMULATIVE);
        assertThat(page.innerText("tr:has-text('web-1') .cause")).isEqualTo("waits for the hold “Inventur”");
        assertThat(page.innerText("tr:has-text('web-2') .cause"))
                .startsWith("waits for you to choose the cumulative update " + CUMULATIVE);
        assertThat(visitor.barriersInBothLanguages(page, "exposed")).isEmpty();

        assertThat(SharedStack.CLI
                        .run("machine", "list", "exposed", "--lacks", CUMULATIVE)
                        .out())
                .containsPattern("web-2 .* missing +KB5131077 is undone");
        assertThat(SharedStack.CLI
                        .run("rollout", "cumulative", "exposed", CUMULATIVE)
                        .err())
                .singleElement()
                .asString()
                .contains("4 machines restart", "Add --yes");

        follow(page, "What you can do");
        follow(page, "Install the cumulative update");
        follow(page, "Only some servers");
        assertThat(page.innerText("#risks")).contains("4 machines restart", "January 2027", "same fault");
        assertThat(visitor.barriersInBothLanguages(page, "cumulative")).isEmpty();
        page.click("summary:has-text('4 machines')");
        page.fill("[name=machine]", "web-9");
        press(page, "Preview");
        assertThat(page.innerText(".mistake")).contains("web-9");
        page.fill("[name=machine]", "WEB-2");
        press(page, "Install " + CUMULATIVE);
        assertThat(page.innerText("#risks"))
                .as("a list without a preview gets one first")
                .contains("1 machine restarts");
        visitor.complaints().removeIf(complaint -> complaint.matches(".*status of 40[49].*"));
        page.fill("[name=machine]", "");
        press(page, "Preview");
        press(page, "Install " + CUMULATIVE);
        page.request().post(FLEET + "/resume");
        page.navigate(FLEET);
        page.locator(".tile.is-PROTECTED:has-text('last-1')").waitFor();

        page.navigate(FLEET + "/report?month=2026-11");
        assertThat(page.locator("main tbody").first().innerText())
                .contains("waiting", "web-1", "Inventur")
                .doesNotContain("web-2", "last-1");
        page.navigate(FLEET);
        page.click(".tile.on-hold");
        assertThat(page.url()).endsWith(FLEET + "/machines/web-1");
        assertThat(page.innerText("#exposure")).contains("Inventur");
        page.click("a[href='/simulations/exposed/nodes/web-1']");
        assertThat(page.innerText("aside.simulated")).startsWith("Simulated fleet");
        page.navigate("/administration/import");
        assertThat(visitor.barriersInBothLanguages(page, "import-start")).isEmpty();

        checkNovemberOnceItHasEnded(visitor);
    }

    /// The hold keeps the simulation in November.
    private void checkNovemberOnceItHasEnded(Visitor visitor) {
        assertThat(SharedStack.CLI.run("hold", "remove", "exposed", "audit").exitCode())
                .isZero();
        page.navigate(FLEET);
        page.locator(".page-head .years a").waitFor();

        page.navigate(FLEET + "?month=2026-11");
        assertThat(page.innerText("#protected")).contains("4 of 4", "1 had a stop error");
        assertThat(page.innerText(".tile.harmed")).contains("test-1");
        assertThat(page.innerText("#rollouts")).contains("undone", CUMULATIVE).doesNotContain("December 2026");
        assertThat(visitor.barriersInBothLanguages(page, "earlier-month")).isEmpty();
    }

    @Test
    void copiesThatAreMadeAtOnceStayApart() {
        page.navigate(FLEET);

        List<?> copies = (List<?>) page.evaluate("""
                path => Promise.all([true, false].map(faulty =>
                  fetch(path, {method: 'POST', body: new URLSearchParams({faulty})}).then(copy => copy.url.split('/').pop())))""", FLEET + "/setup/try");

        assertThat(copies).map(Object::toString).containsExactlyInAnyOrder("exposed-trial", "exposed-trial-2");
        copies.forEach(copy -> AppliedFleet.delete(copy.toString()));
    }

    /// Leaves the fleet paused, so that its clock stays in November.
    private void undoTheHotpatch() {
        page.request().post(FLEET + "/resume");
        page.navigate(FLEET);
        page.locator("#decision [data-choice=undo] .btn").waitFor();
        page.request().post(FLEET + "/pause", Visitor.form("reason=Test"));
        follow(page, "Undo");
        press(page, "Undo");
    }

    private void search(String fix) {
        page.navigate(FLEET + "/machines?search=" + fix);
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// November's hotpatch crashes Windows Server 2025, which keeps the month's updates of 2019 and 2016 with their pilots.
@ExtendWith({SharedStack.class, Visit.class})
class DecisionInBrowserTest {
    private static final String FLEET = "deciding";
    private static final String FIRST_PAGE = "/fleets/" + FLEET;
    private static final String NOVEMBER = "2026-11-windows-server-";
    private static final String HOTPATCH = "KB5131077";
    private static final String CUMULATIVE = "KB5131080";
    private static final String OF_2019 = "KB5131085";
    private static final String OF_2016 = "KB5131291";

    private final Api api = new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null);
    private Page page;

    @AfterEach
    void remove() {
        page.close();
        AppliedFleet.delete(FLEET);
    }

    @Test
    void theCumulativeUpdateIsOneChoiceForAllProducts(Visitor visitor) throws IOException {
        stop(visitor, HOTPATCH);
        page.locator("#decision:has-text('also resumes'):has-text('Server 2019') [data-choice=resume] span")
                .first()
                .waitFor();
        assertThat(page.locator("#decision .btn").allInnerTexts())
                .containsExactly("Undo…", "Install the cumulative update…", "Resume…");
        assertThat(page.innerText("#undecided"))
                .startsWith("If nobody decides:")
                .contains("only with a later update");
        assertThat(page.locator("#needs li").count()).isZero();
        assertThat(run("fleet", "show", FLEET)).contains("rollout undo deciding " + HOTPATCH);
        checkOfferedPages();
        assertThat(visitor.barriers(page, "decision")).isEmpty();
        checkViewer(visitor);
        page.navigate("/");
        page.click("#needs li:has-text('Rollout stopped') > [href='" + FIRST_PAGE + "#decision']");

        follow(page, "Install the cumulative update");
        assertThat(visitor.barriersInBothLanguages(page, "decision-preview")).isEmpty();
        int restarts = Integer.parseInt(page.innerText(".outcome b"));
        String address = page.url();
        String fields = "digest=" + page.inputValue("[name=digest]");
        assertThat(page.request().post(address, Visitor.form("digest=earlier")).text())
                .contains("has changed since");
        assertThat(rollout("2025").path("state").asText()).isEqualTo("STOPPED");
        press(page, "Install the cumulative update");
        assertThat(page.url()).endsWith(FIRST_PAGE);
        APIResponse again = page.request().post(address, Visitor.form(fields));
        assertThat(again.status()).isEqualTo(409);
        assertThat(again.text()).contains("This request changed nothing");

        Stream.of("2025-" + CUMULATIVE, "2019", "2016").forEach(this::awaitFinished);
        for (String server : new String[] {"new-1", "new-2", "new-3", "new-4"}) {
            String history = run("machine", "show", FLEET, server);
            assertThat(history).contains(CUMULATIVE);
        }
        assertThat(rollout("2025-" + CUMULATIVE).path("done").asInt()).isEqualTo(4);
        assertThat(rollout("2025").at("/undo/remaining").asInt()).isZero();
        int removals = rollout("2025").at("/undo/removed").asInt();
        assertThat(restarts)
                .as("four cumulative updates, and one for each older product")
                .isEqualTo(4 + 2 + removals);
    }

    @Test
    void aProductWithItsOwnCrashesIsNotResumedAndIsTheNextDecision(Visitor visitor) throws IOException {
        stop(visitor, HOTPATCH, OF_2016);
        page.locator("#decision:has-text('Next decision')").waitFor();

        page.navigate(FIRST_PAGE + "/decision/" + NOVEMBER + "2025/undo");
        assertThat(page.innerText("#products"))
                .contains("Windows Server 2016 is not resumed", "Windows Server 2019 stays held");
        press(page, "Undo");
        page.locator("#decision header:has-text('Server 2016')").waitFor();
        assertThat(rollout("2016").path("state").asText()).isEqualTo("STOPPED");
        assertThat(rollout("2016").path("done").asInt()).isEqualTo(2);
        assertThat(rollout("2019").path("done").asInt()).isOne();

        page.locator("#decision .remarks:has-text('Server 2019')").waitFor();
        follow(page, "Undo");
        follow(page, "Leave them held");
        press(page, "Undo");
        page.locator("#decision:has-text('is undone') [data-choice=cumulative] span")
                .first()
                .waitFor();
        assertThat(page.locator("#decision h3").allInnerTexts())
                .containsExactly("Wait", "Install the cumulative update " + CUMULATIVE, "Resume the held updates");
        assertThat(visitor.barriersInBothLanguages(page, "decision-after-undo")).isEmpty();
        follow(page, "Resume");
        press(page, "Resume");
        awaitFinished("2019");
        assertThat(run("machine", "show", FLEET, "mid-2")).contains(OF_2019);
    }

    private void stop(Visitor visitor, String... faulty) throws IOException {
        AppliedFleet.apply(
                FLEET,
                """
                servers:
                  - {name: "new-[1-4]", kb: KB5126646}
                  - {name: "mid-[1-2]", product: windows-server-2019, kb: up-to-date}
                  - {name: "old-[1-3]", product: windows-server-2016, kb: up-to-date}
                policy:
                  outOfBand: none
                  failureGate: auto
                  rings: [{name: pilot, machines: [new-1, new-2, mid-1, old-1, old-2], soak: 2h}, {name: broad, share: 100%}]
                """,
                Stream.concat(
                                Stream.of("--from=2026-11", "--any-time"),
                                Stream.of(faulty).map(kb -> "--faulty=" + kb))
                        .toArray(String[]::new));
        run("fleet", "resume", FLEET);
        page = visitor.signedIn("operator", new NewContextOptions());
        Awaitility.await().atMost(Duration.ofMinutes(3)).pollInSameThread().until(() -> page.request()
                .get(FIRST_PAGE + "/rollouts/" + NOVEMBER + "2019")
                .text()
                .contains("may have the fault"));
        page.navigate(FIRST_PAGE);
    }

    private void checkViewer(Visitor visitor) {
        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
            viewer.navigate(FIRST_PAGE);
            viewer.locator("#decision :text('für das Update im')").first().waitFor();

            assertThat(viewer.innerText("#decision")).contains("November 2026 ist gestoppt", "Nur ein Operator");
            assertThat(viewer.locator("#decision .btn").count()).isZero();
            assertThat(Visitor.englishOn(viewer)).isEmpty();
        }
    }

    private void checkOfferedPages() throws IOException {
        JsonNode rollouts = new ObjectMapper().readTree(run("rollout", "list", FLEET, "--json"));
        assertThat(rollouts.findValuesAsText("page")).isNotEmpty().allSatisfy(address -> assertThat(
                        page.request().get(address).status())
                .as(address)
                .isEqualTo(200));
    }

    private void awaitFinished(String product) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .until(() -> rollout(product).path("state").asText().equals("FINISHED"));
    }

    private JsonNode rollout(String product) {
        return api.get("fleets/" + FLEET + "/rollouts/" + NOVEMBER + product);
    }

    private static String run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out();
    }
}

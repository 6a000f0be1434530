package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// December's cumulative update crashes the pilot of one of two products.
@ExtendWith({SharedStack.class, Visit.class})
class IncidentInBrowserTest {
    private static final String FLEET = "/fleets/incident";
    private static final int PHONE_HEIGHT = 660;

    private static Page page;

    @BeforeAll
    static void crashThePilot(Visitor visitor) throws IOException {
        AppliedFleet.apply("incident", """
                zone: Europe/Berlin
                defaults: {product: windows-server-2022, kb: up-to-date}
                servers:
                  - {name: pilot, ring: Test, roles: [dns], window: "Tue 18:00-23:30"}
                  - {name: "app-[1-2]"}
                  - {name: "legacy-[1-2]", product: windows-server-2016}
                policy:
                  outOfBand: none
                  failureGate: auto
                  rings: [{name: Test, soak: 2h}, {name: Broad, share: 100%, window: "Sat 22:00-04:00"}]
                """, "--from=2026-12", "--faulty=KB5133464");
        page = visitor.signedIn("operator", new NewContextOptions().setTimezoneId("Asia/Tokyo"));
        page.navigate(FLEET);
        page.locator(".month tbody tr").nth(1).waitFor();
        // The fleet is still paused.
        page.locator(".month:has(.HELD):not(:has(.RUNNING))").waitFor();
        page.request().post(FLEET + "/resume");
        page.locator(".month:has(.STOPPED):has(.harm)").waitFor();
    }

    @AfterAll
    static void remove() {
        page.close();
        AppliedFleet.delete("incident");
    }

    @Test
    void theIncidentIsOneDecisionWhoseOptionsFitAPhone(Visitor visitor) {
        page.navigate(FLEET);
        page.locator("#decision:has-text('Windows Server 2016'):has-text('crashed')")
                .waitFor();

        assertThat(page.locator("#needs li").count()).isZero();
        assertThat(page.textContent("#decision")).doesNotContain("hotfleet ", "FLEET", "continue anyway");
        assertThat(page.locator("#decision h3").allInnerTexts())
                .containsExactly("Undo KB5133464", "Resume the rollout");
        try (Page phone = visitor.beside(page, new NewContextOptions().setLocale("de-DE"))) {
            phone.setViewportSize(390, PHONE_HEIGHT);
            phone.navigate(FLEET);
            assertThat(phone.locator("[data-choice=undo]").boundingBox().height).isLessThan(PHONE_HEIGHT);
            assertThat(Visitor.englishOn(phone)).isEmpty();
        }
    }

    @Test
    void theHealthPageAdvisesAnUndoBeforeAResume() {
        page.navigate(FLEET + "/rollouts/2026-12-windows-server-2022/health");

        assertThat(page.locator("main .actions .btn").allInnerTexts()).containsExactly("Undo: KB5133464…", "Resume…");
    }

    @Test
    void theMonthHasItsProductsAndTheChartOfItsReport(Visitor visitor) {
        page.navigate(FLEET);

        assertThat(page.innerText("h1")).contains("December 2026");
        assertThat(page.innerText("#protected")).contains("1 of 5", "4 waiting", "1 with trouble");
        assertThat(page.innerText(".tile.harmed")).contains("pilot", "protected, stop error");
        assertThat(page.locator(".month tbody th").allInnerTexts())
                .containsExactlyInAnyOrder("Windows Server 2022", "Windows Server 2016");
        page.click(".month > details > summary");
        assertThat(page.getAttribute(".month .protection svg", "aria-label")).endsWith("1 of 5");
        assertThat(visitor.barriersInBothLanguages(page, "months")).isEmpty();

        page.navigate(FLEET + "/report");
        assertThat(page.getAttribute(".protection svg", "aria-label")).endsWith("1 of 5");
    }

    @Test
    void aServersPageBeginsWithItsStateAndWhatItIs(Visitor visitor) {
        page.navigate(FLEET + "/machines?column=WINDOW");
        assertThat(page.innerText("tr:has-text('app-1')")).contains("22:00-04:00", "from its ring");

        follow(page, "pilot");
        assertThat(page.innerText("#next-update time")).contains("Jan 2027");

        assertThat(page.innerText("h1")).isEqualTo("pilot stop error");
        assertThat(page.innerText("#state")).containsIgnoringCase("protected, stop error");
        assertThat(page.innerText(".identity"))
                .containsSubsequence("Windows Server 2022", "dns", "Test", "18:00-23:30", "its own");
        assertThat(visitor.barriersInBothLanguages(page, "server")).isEmpty();
    }

    @Test
    void timesAreInTheFleetsZoneUntilAnotherIsChosen() {
        String started = ".month:has-text('incident') time";
        page.navigate("/rollouts");
        assertThat(page.innerText(started)).endsWith("CET");

        page.getByLabel("Show times in").selectOption("browser");
        assertThat(page.innerText(started)).endsWith("GMT+9");
        page.navigate(FLEET);
        assertThat(page.innerText(".month time")).endsWith("GMT+9");

        page.getByLabel("Show times in").selectOption("");
        assertThat(page.innerText(".month time")).endsWith("CET");
        page.navigate(FLEET + "/holds");
        assertThat(page.inputValue("[name=zone]")).isEqualTo("Europe/Berlin");
    }
}

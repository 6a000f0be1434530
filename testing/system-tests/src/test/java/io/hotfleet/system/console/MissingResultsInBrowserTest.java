package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A result that could not be computed says so, and is fetched again. A plan cannot be made to run out of time on the
/// shared stack, so the browser is given the first response of a busy service. `SetupPlansTest` has the real limit.
@ExtendWith({SharedStack.class, Visit.class})
class MissingResultsInBrowserTest {
    private static final String FLEET = "/fleets/busy";
    private static final Page.RouteOptions ONCE = new Page.RouteOptions().setTimes(1);

    private static Page page;

    @BeforeAll
    static void enter(Visitor visitor) throws IOException {
        AppliedFleet.apply("busy", """
            defaults: {kb: KB5126646}
            servers: [{name: "web-[1-3]"}]
            policy:
              outOfBand: none
              rings: [{name: pilot, machines: [web-1], soak: 2h}, {name: broad, share: 100%}]
            """, "--from=2026-11", "--any-time", "--faulty=KB5131077");
        page = visitor.signedIn("operator", new NewContextOptions());
        page.request().post(FLEET + "/resume");
        page.navigate(FLEET);
        page.locator("[data-choice=undo]").waitFor();
        page.request().post(FLEET + "/pause", Visitor.form("reason=test"));
    }

    @AfterEach
    void forgetRefusals(Visitor visitor) {
        visitor.complaints().removeIf(complaint -> complaint.contains("503"));
    }

    @Test
    void aDecisionsFiguresAreFetchedAgain() {
        page.route("**" + FLEET + "/decision", MissingResultsInBrowserTest::refuse, ONCE);

        page.navigate(FLEET);

        assertThat(page.innerText("#decision .missing")).contains("could not be calculated", "tried again");
        page.locator("[data-choice=undo] .outcome b:not(:text-is('…'))").first().waitFor();
        assertThat(page.locator("#decision .missing").count()).isZero();
    }

    @Test
    void aPartThatReportsAMissingResultIsFetchedAgain() {
        page.route(
                "**" + FLEET + "/nights",
                route -> route.fulfill(new Route.FulfillOptions().setBody("<p data-unfinished>unknown</p>")),
                ONCE);

        page.navigate(FLEET);

        page.locator("#nights [data-unfinished]").waitFor();
        page.locator("#nights [data-part]:not(:has([data-unfinished]))").waitFor();
    }

    @Test
    void thePreviewOfAnActionIsFetchedAgain() {
        page.route("**/effect/resume-fleet", MissingResultsInBrowserTest::refuse, ONCE);

        page.navigate(FLEET + "/resume");

        page.locator("[data-effect] .missing").waitFor();
        page.locator("#effect").waitFor();
    }

    @Test
    void anUncheckedScheduleIsCheckedAgainAndKeepsTheAnswers(@TempDir Path folder) throws IOException {
        SetupSteps.upload(page, "unchecked", Files.writeString(folder.resolve("servers.csv"), """
            Server,OS,Maintenance window
            web01,Windows Server 2025 Standard,Sat 20:00-04:00
            web02,Windows Server 2025 Standard,Sat 20:00-04:00
            """));
        SetupSteps.step(page, "preview");
        SetupSteps.answers(page);
        String unchecked = ((String) page.locator("#step").evaluate("step => step.outerHTML"))
                .replace("<div class=\"decision\">", "<p id=\"unchecked\">not checked</p><div class=\"decision\">");
        page.route("**/setup/preview", route -> route.fulfill(new Route.FulfillOptions().setBody(unchecked)), ONCE);

        page.locator("#revise button").first().dispatchEvent("click");

        page.locator("#unchecked").waitFor();
        page.locator("#step:not(:has(#unchecked)) #create").waitFor();
        assertThat(page.isChecked("[name=acceptGroup]")).isTrue();
        SetupSteps.answers(page);
    }

    private static void refuse(Route route) {
        route.fulfill(new Route.FulfillOptions().setStatus(503));
    }
}

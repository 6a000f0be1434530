package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.SameSiteAttribute;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith({SharedStack.class, Visit.class})
@Tag("essential")
class ConsoleTest {
    private static Visitor visitor;
    private static Page page;

    @BeforeAll
    static void signIn(Visitor arrived) throws IOException, InterruptedException {
        visitor = arrived;
        SampleFleet.enter();
        SampleFleet.enterCluster("steered");
        page = visitor.signedIn("viewer", new NewContextOptions());
    }

    @ParameterizedTest
    @CsvSource({
        "calendar, /calendar?year=2025",
        "release, /releases/windows-server-2025/KB5070881",
        "machines, /fleets/looked-at/machines",
        "machine, /fleets/looked-at/machines/web-018",
        "month, /fleets/looked-at",
        "fleet, /fleets/looked-at/summary",
        "fleets, /fleets",
        "all-rollouts, /rollouts?all=true",
        "upload, /start",
        "plans, /fleets/looked-at/costs/plans?year=2025",
        "costs, /fleets/looked-at/costs?year=2025",
        "plan, /fleets/looked-at/plan",
        "report, /fleets/looked-at/report",
        "clusters, /fleets/steered/services",
        "functions, /releases/windows-server-2025/KB5064010/functions",
        "fleet-costs, /costs?year=2025",
    })
    void aPageIsForEverybodyAndEveryScreen(String name, String address) {
        page.navigate(address);

        assertThat(visitor.barriers(page, name)).isEmpty();
    }

    @Test
    void theCalendarLeadsToWhatAReleaseDoes() {
        page.navigate("/calendar?year=2025");
        String october = page.getByRole(AriaRole.LIST, new Page.GetByRoleOptions().setName("Windows Server 2025"))
                .getByRole(AriaRole.LISTITEM)
                .filter(new com.microsoft.playwright.Locator.FilterOptions().setHasText("Oct"))
                .first()
                .innerText();

        click("KB5070881");

        assertThat(october).contains("Baseline", "KB5066835", "KB5070881", "KB5070893");
        assertThat(page.locator("main").innerText())
                .contains("It takes machines off the hotpatch track", "both are build 26100.6905");
    }

    /// As somebody would who has just been told that a server is not patched.
    @Test
    void whyAMachineIsNotPatchedIsTwoClicksAway() {
        page.navigate("/");

        click(SampleFleet.NAME);
        click("web-018");

        assertThat(page.locator("main").innerText())
                .contains("Not eligible", "Next step: Enable VBS", "EnableVirtualizationBasedSecurity", "No agent yet");
    }

    @Test
    void machinesCanBeFilteredByEveryGate() {
        List<String> all = Gate.DECIDED_BY_FACTS.stream().map(Gate::name).toList();

        page.navigate("/fleets/looked-at/machines");

        assertThat(all).hasSizeGreaterThan(10);
        assertThat(page.locator("select[name=gate] option").all())
                .extracting(option -> option.getAttribute("value"))
                .containsAll(all);
    }

    @Test
    void aFleetThatDoesNotExistIsSaidSo() {
        int status = page.navigate("/fleets/nowhere/machines").status();

        assertThat(status).isEqualTo(404);
        assertThat(page.locator("main").innerText()).contains("Page not found", "nowhere");
        visitor.complaints().removeIf(complaint -> complaint.contains("404"));
    }

    @Test
    void whoReadsGermanIsToldInGermanAndNeedsNoScript() {
        Page german = visitor.signedIn(
                "viewer", new NewContextOptions().setLocale("de-DE").setJavaScriptEnabled(false));

        german.navigate("/calendar?year=2025");

        assertThat(german.locator("main").textContent()).contains("Kalender 2025", "Out-of-Band");
    }

    @Test
    void aLinkSignsInOnceWithACookieThatNoScriptAndNoFormOfAnotherSiteCanUse() {
        String link = Visitor.link("viewer");
        Page first = visitor.signedOut(new NewContextOptions());
        Page second = visitor.signedOut(new NewContextOptions());

        first.request().head(link);
        first.navigate(link);
        int again = second.navigate(link).status();

        Cookie session = first.context().cookies().getFirst();
        assertThat(session.httpOnly).isTrue();
        assertThat(session.sameSite).isEqualTo(SameSiteAttribute.LAX);
        assertThat(again).isEqualTo(410);
        assertThat(second.locator("main").textContent()).contains("hotfleet token --link");
        assertThat(second.context().cookies()).isEmpty();
        // that is what the browser says of the answer 410
        visitor.complaints().removeIf(complaint -> complaint.contains("410"));
    }

    @Test
    void theCookieHoldsNoTokenReachesNoOtherLocalServerAndEndsWithTheSignOut() {
        Page browser = visitor.signedOut(new NewContextOptions());
        browser.navigate(Visitor.link("viewer"));
        Cookie session = browser.context().cookies().getFirst();
        Page thief = visitor.signedOut(new NewContextOptions());
        thief.context().addCookies(List.of(new Cookie(session.name, session.value).setUrl(SharedStack.url("console"))));

        assertThat(session.value).startsWith("hfs_");
        assertThat(session.domain).matches("hotfleet-\\w+\\.localhost");
        assertThat(thief.request().get("/calendar").status()).isEqualTo(200);

        browser.locator("form[action='/sign-in/end']").evaluate("form => form.requestSubmit()");
        browser.waitForURL("**/sign-in");

        assertThat(thief.request().get("/calendar").status()).isEqualTo(401);
        visitor.complaints().removeIf(complaint -> complaint.contains("401"));
    }

    @Test
    void anOperatorSteersARolloutWhileAViewerWatches() {
        page.navigate("/fleets/steered");
        click("Windows Server 2025");
        Page operator = visitor.signedOut(new NewContextOptions());
        String token = SharedStack.CLI
                .run("token", "--role=operator", "--fleet=steered")
                .out()
                .strip();
        operator.context()
                .addCookies(List.of(new Cookie("hotfleet-session", token).setUrl(SharedStack.url("console"))));
        page.waitForURL("**/rollouts/*");
        operator.navigate(page.url());

        assertThat(page.locator("main a.btn:has-text('…')").count()).isZero();
        assertThat(page.request().post(page.url() + "/abort").status()).isEqualTo(403);
        assertThat(operator.request()
                        .post(
                                page.url() + "/abort",
                                RequestOptions.create().setHeader("Origin", "https://elsewhere.example"))
                        .status())
                .isEqualTo(403);

        for (String step : List.of("Pause .PAUSED", "Resume :is(.RUNNING,.HELD)", "Abort .ABORTED")) {
            operator.locator("#more").evaluate("actions => actions.open = true");
            operator.getByText(step.split(" ")[0] + "…").click();
            operator.getByLabel("Reason").fill("CHG-17 <b>" + step.split(" ")[0]);
            operator.locator("main button").click();
            Visitor.awaitResponse(operator);
            page.locator("h1 " + step.split(" ")[1]).waitFor();
        }
        assertThat(page.locator(".log .state").allInnerTexts()).containsSubsequence("aborted", "paused");
        assertThat(page.innerText("#by")).contains("Last action by", "CHG-17 <b>Abort");
        assertThat(page.innerText(".log")).contains("CHG-17 <b>Pause");
        operator.close();
    }

    @Test
    void aNodeGoesDownBeforeOnesEyesAndAPageSaysWhenItIsOld() throws IOException, InterruptedException {
        SampleFleet.startCommand("steered");
        page.navigate("/fleets/steered/services");
        page.locator(".nodes .updating").waitFor();
        page.context().setOffline(true);
        page.locator("#stale").waitFor();
        page.context().setOffline(false);

        page.request()
                .post(
                        SharedStack.url("patch-service") + "/api/v1/fleets/steered/reports",
                        RequestOptions.create()
                                .setHeader("Authorization", "Bearer " + SharedStack.token(SharedStack.CLI))
                                .setHeader("Content-Type", "application/json")
                                .setData("[{\"machine\": \"sql-3\", \"seq\": 1, \"outcome\": \"OFFLINE\"}]"));

        assertThat(page.locator(".nodes .down").innerText()).contains("sql-3", "down", "no vote");
        assertThat(page.textContent("#service-list")).contains("Quorum margin: none", "1 × role of unknown type");
        assertThat(page.locator("#stale").isHidden()).isTrue();
        visitor.complaints().removeIf(complaint -> complaint.contains("ERR_INTERNET_DISCONNECTED"));
    }

    @Test
    void aPausedRolloutNamesTheNodeThatStillFinishes() throws IOException, InterruptedException {
        String rollout = "2025-01-windows-server-2025";
        SampleFleet.enterCluster("halted");
        SampleFleet.startCommand("halted");

        assertThat(SharedStack.CLI
                        .run("rollout", "pause", rollout, "--fleet=halted")
                        .out())
                .contains("will finish: sql-1");
        page.navigate("/fleets/halted/rollouts/" + rollout);

        assertThat(page.locator("#finishing a").allInnerTexts()).containsExactly("sql-1");
        // The open page would ask for the deleted fleet.
        page.navigate("/fleets");
        AppliedFleet.delete("halted");
    }

    @Test
    void aLossOfQuorumIsExplainedHereAndOnTheCommandLine() throws IOException, InterruptedException {
        SampleFleet.enterCluster("lost");
        SampleFleet.report("lost", """
                [{"machine": "sql-1", "seq": 1, "outcome": "PROGRESS", "code": "WITNESS_OFFLINE"},
                 {"machine": "sql-2", "seq": 1, "outcome": "OFFLINE"}]""");

        page.navigate("/fleets/lost/services");
        page.click(".cluster-details summary");

        String loss = "sql lost its quorum at 15 Jan 2025, 00:\\d\\d.*; nodes down: sql-2; the witness was down";
        assertThat(page.innerText(".losses li")).matches(loss);
        assertThat(page.innerText(".cluster-details summary")).containsPattern("Witness: .* down");
        assertThat(visitor.barriers(page, "loss")).isEmpty();
        assertThat(SharedStack.CLI.run("fleet", "show", "lost").out())
                .contains("witness down")
                .containsPattern("Last loss: +" + loss);
    }

    @Test
    void theWorkListLeadsToTheMachinesOfARemedy() {
        page.navigate("/fleets/looked-at/summary");

        page.locator(".work li:has-text('Enable VBS') a").click();
        page.waitForURL("**remedy=*");

        assertThat(page.locator("tbody th").allInnerTexts()).containsExactly("web-018");
    }

    @ParameterizedTest
    @CsvSource({
        "installed?track=off&kb=KB5065474, 3",
        "installed?track=on, 0",
        "installed?kb=KB5048667, 0",
        "machines?search=WEB-01, 3",
        "machines?prefix=web-018, 1",
        "machines?contact=NEVER, 3",
        "machines?contact=ONLINE, 0",
        "machines?gate=VBS_NOT_RUNNING&remedy=ENABLE_VBS, 1",
        "machines?role=wsus, 1",
        "machines?remedy=FIND_OUT_VBS, 1"
    })
    void machinesAreFiltered(String query, int machines) {
        page.navigate("/fleets/looked-at/" + query);

        assertThat(page.locator("tbody th").count()).isEqualTo(machines);
    }

    @Test
    void aTimeIsPrintedOnceInTheViewersZone() {
        Page tokyo = visitor.signedIn(
                "operator", new NewContextOptions().setTimezoneId("Asia/Tokyo").setLocale("en-GB"));

        tokyo.navigate("/fleets/steered");
        tokyo.navigate(tokyo.getAttribute("tbody th a", "href"));

        assertThat(tokyo.innerText("#now time")).matches("15 Jan 2025, 09:\\d\\d GMT\\+9");
        assertThat(tokyo.getAttribute("#now time", "title")).matches("15 Jan 2025, 00:\\d\\d UTC");
        tokyo.navigate("/fleets/steered/holds");
        assertThat(tokyo.inputValue("[name=zone]")).isEqualTo("Asia/Tokyo");
        tokyo.close();
    }

    @ParameterizedTest
    @CsvSource({
        "/fleets, looked-at",
        "/rollouts?all=true, KB5050009",
        "/costs?year=2025, looked-at",
        "/fleets/looked-at/machines?status=BLOCKED, VBS_NOT_RUNNING",
        "/fleets/looked-at/summary, ENABLE_VBS",
        "/fleets/looked-at/costs?year=2025, 2025-12",
        "/fleets/steered/rollouts/2025-01-windows-server-2025, sql",
        "/fleets/steered/services, sql-1 sql-2 sql-3"
    })
    void aListIsDownloaded(String address, String value) {
        page.navigate(address);

        assertThat(Visitor.download(page, "Download CSV")).contains(value);
    }

    @Test
    void theRolloutsAreDownloadedFromThisMonth() {
        page.navigate("/fleets/steered");

        assertThat(Visitor.download(page, "Export all rollouts as CSV")).contains("2025-01-windows-server-2025");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/fleets",
                "/rollouts?all=true",
                "/calendar",
                "/costs",
                "/start",
                "/releases/windows-server-2025/KB5070881",
                "/fleets/looked-at/summary",
                "/fleets/looked-at/machines",
                "/fleets/looked-at/machines/web-018",
                "/fleets/looked-at/machines/web-019",
                "/fleets/looked-at/policy",
                "/fleets/looked-at/costs/plans",
                "/fleets/steered/windows",
                "/fleets/steered/rollouts/2025-01-windows-server-2025"
            })
    void aGermanPageIsGermanThroughout(String address) {
        try (Page german = visitor.beside(page, new NewContextOptions().setLocale("de-DE"))) {
            german.navigate(address);

            assertThat(Visitor.englishOn(german)).isEmpty();
        }
    }

    @Test
    void theCalendarCanBeTakenAlong() {
        assertThat(page.request()
                        .get("/calendar/windows-server-2025/calendar.ics")
                        .text())
                .startsWith("BEGIN:VCALENDAR");
    }

    @Test
    void aViewerIsNoAdministrator() {
        page.navigate("/start?check");

        assertThat(page.locator("body").innerText())
                .contains("Work list and rehearsal", "Viewer")
                .doesNotContain("Administration", "Start rehearsal");
        assertThat(page.request().get("/administration").status()).isEqualTo(403);
        assertThat(page.request().get("/administration/settings/console").status())
                .isEqualTo(403);
        assertThat(page.request().get("/api/v1/settings").status()).isEqualTo(404);
        assertThat(page.request().get("/fleets/steered/webhooks").text())
                .contains("Deliveries")
                .doesNotContain("Save");
        assertThat(page.request().get("/fleets/steered/holds").text())
                .contains("There are no holds")
                .doesNotContain("Add hold");
    }

    @Test
    void machinesAreSortedByAColumn() {
        page.navigate("/fleets/looked-at/machines?column=VBS");

        click("VBS");
        click("VBS ↑");

        page.waitForURL("**DESCENDING**");
        assertThat(page.locator("tbody th").allInnerTexts()).containsExactly("web-017", "web-018", "web-019");
        click("VBS ↓");
        assertThat(page.innerText("table:has([aria-sort=ascending]) tbody th")).isEqualTo("web-019");
    }

    private static void click(String link) {
        Visitor.follow(page, link);
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.confirm;
import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.console.Visitor.pressAndConfirm;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Editing the policy, the rings and the maintenance windows.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class PolicyInBrowserTest {
    private static final String PATCH = "patch-service";

    private static Page page;
    private static SampleFleet fleet;

    @BeforeAll
    static void enter(Visitor visitor) throws IOException, InterruptedException {
        fleet = new SampleFleet(HttpClient.newHttpClient(), SharedStack.token(SharedStack.CLI), "edited");
        fleet.put(PATCH, "", """
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-15T00:00:00Z", "factor": 1},
                 "policy": {"slotsMax": 7, "approvalRequired": true, "rings": [{"name": "all", "sharePercent": 100}]}}""");
        fleet.put(PATCH, "/clusters", """
                [{"cluster": "sql", "nodes": ["sql-1"]}]""");
        fleet.put(PATCH, "/machines", """
                [{"machine": "sql-1", "cluster": "sql", "product": "windows-server-2025", "kb": "KB5048667"},
                 {"machine": "app-10", "product": "windows-server-2025", "kb": "KB5048667"},
                 {"machine": "app-2", "product": "windows-server-2025", "kb": "KB5048667"}]""");
        page = visitor.signedIn("operator", new NewContextOptions());
    }

    @AfterAll
    static void remove() throws IOException, InterruptedException {
        page.close();
        fleet.send(PATCH, "DELETE", "", "");
        fleet.http().close();
    }

    @Test
    void aPilotRingAndAFailureLimitAreSavedAndOtherFieldsStay(Visitor visitor)
            throws IOException, InterruptedException {
        page.navigate("/fleets/edited/policy");
        assertThat(page.isVisible("[name=onFailure]")).isFalse();
        assertThat(page.locator(".new-ring:visible").count()).isOne();
        page.getByText("Add a ring").first().click();
        assertThat(page.locator(".new-ring:visible").count()).isEqualTo(2);
        page.getByText("More settings").click();
        page.getByLabel("Ring 2: Name").fill("pilot");
        page.getByLabel("Ring 2: Share").fill("12.5");
        page.getByLabel("Ring 2: Soak").fill("90m");
        page.getByLabel("Beyond the failure limit").selectOption("undo");
        press(page, "Save");

        // The automatic rules can cause an undo too, so it needs no limit.
        assertThat(page.innerText(".difference")).contains("Beyond the failure limit");
        page.click("[data-back]");
        assertThat(page.getByLabel("Ring 2: Name").inputValue()).isEqualTo("pilot");
        page.fill("[name=failuresMax]", "0");
        pressAndConfirm(page, "Save");

        assertThat(page.innerText("[role=status]")).contains("saved");
        assertThat(page.getByLabel("Ring 1: Share").inputValue()).isEqualTo("12.5");
        JsonNode policy = Json.parse(fleet.send(PATCH, "GET", "/policy", ""));
        assertThat(policy.at("/rings/0")).isEqualTo(Json.parse("""
                {"name": "pilot", "sharePercent": 12.5, "soakMinutes": 90}"""));
        assertThat(policy.at("/failureGate/number").asInt(-1)).isZero();
        assertThat(policy.path("onFailure").asText()).isEqualTo("undo");
        assertThat(policy.path("slotsMax").asInt()).isEqualTo(7);
        assertThat(policy.path("approvalRequired").asBoolean()).isTrue();
        assertThat(visitor.barriers(page, "policy")).isEmpty();
    }

    @Test
    void clearingTheFailureLimitNeedsAConfirmation(Visitor visitor) throws IOException, InterruptedException {
        String policy = fleet.send(PATCH, "GET", "/policy", "");
        fleet.put(PATCH, "/policy", """
                {"approvalRequired": true, "failureGate": {"number": 0}}""");
        page.navigate("/fleets/edited/policy");
        page.getByText("More settings").click();
        page.fill("[name=failuresMax]", "");
        press(page, "Save");

        assertThat(page.innerText("#risks")).contains("Removes a protection: Failure limit");
        assertThat(page.innerText("#effect")).contains("No machine gets another time");
        assertThat(visitor.barriers(page, "change-preview")).isEmpty();
        press(page, "Save");
        assertThat(fleet.send(PATCH, "GET", "/policy", "")).contains("failureGate");
        confirm(page);
        assertThat(fleet.send(PATCH, "GET", "/policy", "")).doesNotContain("failureGate");
        fleet.put(PATCH, "/policy", policy);
    }

    @Test
    void aPaceIsChosenOnlyAsItWasShown(Visitor visitor) throws IOException, InterruptedException {
        String policy = fleet.send(PATCH, "GET", "/policy", "");
        String rings = """
                {"approvalRequired": true, "ringWindows": {"pilot": "sat 22:00 6h", "all": "sat 22:00 6h"},
                 "rings": [{"name": "pilot", "machines": ["%s"]}, {"name": "all", "sharePercent": 100}]}""";
        fleet.put(PATCH, "/policy", rings.formatted("app-2"));
        page.navigate("/fleets/edited/policy");
        page.getByText("Choose the pace").click();
        page.getByLabel("Prompt").check();
        assertThat(page.innerText("#pace")).contains("wednesday 19:00 4h UTC: app-2.", "The pilots run");
        assertThat(visitor.barriers(page, "pace")).isEmpty();

        fleet.put(PATCH, "/policy", rings.formatted("app-10"));
        press(page, "Save");
        assertThat(page.innerText("[role=alert]:visible")).contains("changed in the meantime");
        pressAndConfirm(page, "Save");
        assertThat(fleet.send(PATCH, "GET", "/policy", "")).contains("wednesday 19:00-23:00", "hotpatchSchedule");

        page.getByText("Choose the pace").click();
        page.getByLabel("Careful").check();
        pressAndConfirm(page, "Save");
        assertThat(fleet.send(PATCH, "GET", "/policy", "")).doesNotContain("extraWindows", "hotpatchSchedule");
        ObjectNode before = (ObjectNode) Json.parse(policy);
        // A request without this field would keep the windows of the rings that it removes.
        before.withObjectProperty("ringWindows");
        fleet.put(PATCH, "/policy", before.toString());
    }

    @Test
    void extraWindowsAreAddedFollowTheirRingAndAreRemoved(Visitor visitor) throws IOException, InterruptedException {
        String policy = fleet.send(PATCH, "GET", "/policy", "");
        fleet.put(PATCH, "/policy", """
                {"approvalRequired": true,
                 "rings": [{"name": "test", "machines": ["app-2"]}, {"name": "all", "sharePercent": 100, "pilot": false}]}""");
        openEveryField();
        page.getByLabel("Ring 1: Extra window").fill("wed 19:00 4h");
        page.getByLabel("Extra window for hotpatches").fill("mon-fri 18:00-23:00");
        assertThat(visitor.barriers(page, "policy-open")).isEmpty();
        press(page, "Save");
        assertThat(page.innerText("#risks")).contains("Extra window for hotpatches", "Extra windows of the rings");
        confirm(page);

        openEveryField();
        page.getByLabel("Ring 1: Name").fill("lab");
        pressAndConfirm(page, "Save");
        assertThat(fleet.send(PATCH, "GET", "/policy", ""))
                .contains("{\"lab\":\"wed 19:00 4h\"}", "mon-fri 18:00-23:00", "\"pilot\":false");

        openEveryField();
        page.getByLabel("Ring 1: Extra window").fill("");
        page.getByLabel("Extra window for hotpatches").fill("");
        page.getByLabel("Ring 2: No pilots").uncheck();
        pressAndConfirm(page, "Save");
        assertThat(fleet.send(PATCH, "GET", "/policy", ""))
                .doesNotContain("extraWindows", "hotpatchSchedule", "\"pilot\"");
        fleet.put(PATCH, "/policy", policy);
    }

    private static void openEveryField() {
        page.navigate("/fleets/edited/policy");
        page.locator(".editor details").evaluateAll("all => all.forEach(one => one.open = true)");
    }

    @Test
    void ringWindowSaysWhichMachinesKeepTheirOwn() throws IOException, InterruptedException {
        fleet.put(PATCH, "/machines/app-10/window", """
                {"day": "saturday", "start": "22:00", "hours": 6, "zone": "UTC"}""");
        page.navigate("/fleets/edited/schedules");
        page.fill("[name=zone]", "UTC");
        page.locator("[name^=ring][name$=text]").all().forEach(window -> window.fill("Fri 22:00-04:00"));
        press(page, "Save");

        assertThat(page.textContent("#effect"))
                .containsPattern("move.? from .* to Fri 17 Jan 2025")
                .containsPattern("own window, .*app-10");
        assertThat(fleet.send(PATCH, "GET", "/policy", "")).doesNotContain("22:00");
    }

    @Test
    void expeditePageLoadsItsEffectForTheChosenOptions() {
        page.navigate("/fleets/edited");
        follow(page, "Windows Server 2025");
        Visitor.choose(page, "Expedite");
        page.locator("[data-effect] :text('unless you allow restarts')").waitFor();
        page.check("[name=restarts]");

        page.locator("[data-effect] :text('restart outside their maintenance windows')")
                .waitFor();
        assertThat(page.innerText("#effect")).containsPattern("restarts? within a day \\(");
    }

    @Test
    void theSecondOfTwoEditorsOverwritesNothing(Visitor visitor) throws IOException, InterruptedException {
        try (Page other = visitor.beside(page, new NewContextOptions())) {
            page.navigate("/fleets/edited/policy");
            other.navigate("/fleets/edited/policy");
            page.fill("[name=clusterSoak]", "15m");
            other.fill("[name=clusterSoak]", "30m");
            pressAndConfirm(page, "Save");
            pressAndConfirm(other, "Save");

            assertThat(other.innerText(".refusal")).contains("Changed by someone else");
            assertThat(other.inputValue("[name=clusterSoak]")).isEqualTo("30m");
        }
        assertThat(Json.parse(fleet.send(PATCH, "GET", "/policy", ""))
                        .path("clusterSoakMinutes")
                        .asInt())
                .isEqualTo(15);
        visitor.complaints().removeIf(complaint -> complaint.contains("412"));
    }

    @Test
    void aClustersWindowIsSetAndRemoved(Visitor visitor) {
        page.navigate("/fleets/edited/windows");
        follow(page, "Edit: sql");
        String stale = page.inputValue("[name=version]").replace("\"", "%22");
        page.getByLabel("Repeats").selectOption("saturday");
        page.getByLabel("Time zone").fill("Europe/Atlantis");
        press(page, "Save");
        assertThat(page.innerText(".mistake")).contains("Europe/Atlantis");
        visitor.complaints().removeIf(complaint -> complaint.contains("400"));
        assertThat(visitor.barriers(page, "window")).isEmpty();
        page.getByLabel("Time zone").fill("Europe/Berlin");
        pressAndConfirm(page, "Save");

        assertThat(page.innerText("tbody")).contains("Saturdays, 22:00 Europe/Berlin, 6 h");
        assertThat(visitor.barriers(page, "windows")).isEmpty();
        assertThat(page.request()
                        .post(
                                "/fleets/edited/windows/clusters/sql",
                                Visitor.form("confirmed=true&day=any&version=" + stale))
                        .status())
                .isEqualTo(412);

        follow(page, "Edit: sql");
        page.getByLabel("Repeats").selectOption("any");
        assertThat(page.innerText(".unscheduled")).contains("including right now");
        pressAndConfirm(page, "Save");
        assertThat(page.innerText("tbody")).contains("any time");
    }

    @Test
    void aStandaloneMachineGetsAWindowAfterPatchTuesday() throws IOException, InterruptedException {
        page.navigate("/fleets/edited/machines");
        assertThat(page.locator("tbody th").allInnerTexts()).containsExactly("app-2", "app-10", "sql-1");
        page.navigate("/fleets/edited/windows");
        page.fill("[name=machine]", "app-2");
        press(page, "Show its window");
        page.getByLabel("Repeats").selectOption("patch-tuesday");
        page.getByLabel("Days after Patch Tuesday").fill("0");
        pressAndConfirm(page, "Save");

        assertThat(Json.parse(fleet.send(PATCH, "GET", "/machines/app-2/window", "")))
                .isEqualTo(Json.parse("""
                {"daysAfterPatchTuesday": 0, "start": "22:00", "hours": 6, "zone": "UTC"}"""));
    }

    @Test
    void aScheduleShowsItsOpeningsAndAFreezeIsSavedShownAndDeleted(Visitor visitor)
            throws IOException, InterruptedException {
        page.navigate("/fleets/edited/schedules");
        page.fill("[name=zone]", "UTC");
        page.fill("[name=schedule0]", "monthly");
        page.fill("[name=schedule0text]", "3rd Wed 8-11 PM");
        page.fill("[name=freeze0]", "easter");
        page.fill("[name=freeze0from]", "2026-03-30");
        page.fill("[name=freeze0to]", "2026-04-02");
        press(page, "Show openings");
        assertThat(page.locator(".editor time").allInnerTexts()).hasSize(3).allMatch(time -> time.contains("20:00"));
        assertThat(fleet.send(PATCH, "GET", "/policy", "")).doesNotContain("monthly");
        pressAndConfirm(page, "Save");

        assertThat(fleet.send(PATCH, "GET", "/policy", "")).contains("3rd Wed 8-11 PM", "2026-04-02");
        assertThat(visitor.barriers(page, "schedules")).isEmpty();

        page.navigate("/calendar?year=2026");
        assertThat(page.locator(".freezes:has-text('edited') .FROZEN .when").allInnerTexts())
                .containsExactly("Mar", "Apr");
        follow(page, "edited");
        pressAndConfirm(page, "Delete freeze");
        assertThat(fleet.send(PATCH, "GET", "/policy", ""))
                .contains("3rd Wed 8-11 PM")
                .doesNotContain("2026-04-02");
    }

    @Test
    void aRolloutThatNeedsApprovalIsApproved() throws IOException, InterruptedException {
        page.navigate("/fleets/edited");
        follow(page, "Windows Server 2025");
        follow(page, "Approve");
        page.getByLabel("Change request").fill("CHG-17");
        press(page, "Approve");
        assertThat(page.innerText("#status"))
                .containsPattern("Approved on .+ by \\S.*: CHG-17")
                .doesNotContain("Approve…", "Waiting for approval");

        assertThat(fleet.send(PATCH, "GET", "/approvals", "")).contains("CHG-17");

        page.navigate("/fleets/edited/months/2025-01/approve");
        assertThat(page.innerText("#products")).contains("already approved");
    }

    @Test
    void aViewerReadsButCannotSave(Visitor visitor) {
        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions())) {
            viewer.navigate("/fleets/edited/policy");

            assertThat(viewer.locator("main button").count()).isZero();
            assertThat(viewer.isDisabled("[name=outOfBand]")).isTrue();
            String policy = "version=*&outOfBand=all&ifRestartNeeded=hold&knownIssues=warn&onFailure=stop&share0=100";
            assertThat(viewer.request().post(viewer.url(), Visitor.form(policy)).status())
                    .isEqualTo(403);
            assertThat(viewer.request()
                            .post("/fleets/edited/windows/clusters/sql", Visitor.form("day=any&version=*"))
                            .status())
                    .isEqualTo(403);
        }
    }
}

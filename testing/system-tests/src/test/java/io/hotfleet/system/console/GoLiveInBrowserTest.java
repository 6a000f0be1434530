package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// From the first page to a live fleet.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class GoLiveInBrowserTest {
    /// Ten servers took November's cumulative update, eight also lack VBS, and six cannot be hotpatched at all.
    private static final String FABRIKAM = """
            fleet: fabrikam
            defaults: {product: windows-server-2025, edition: standard, cores: 16, kb: KB5131077, window: {afterPatchTuesday: 3d, start: "22:00", hours: 6, zone: Europe/Berlin}}
            clusters:
              - {name: hv, nodes: 4, witness: cloud, edition: datacenter, cores: 32, clusteredRoles: [{type: hyper-v, count: 40}], roles: [hyper-v]}
              - {name: sql, nodes: 2, witness: file-share, clusteredRoles: [{type: sql-ag, count: 2}]}
            servers:
              - name: app-[001-100]
              - {name: "cu-[01-10]", kb: KB5131080}
              - {name: "novbs-[01-08]", vbs: off, kb: KB5131080}
              - {name: "old-[01-06]", product: windows-server-2022, kb: KB5131090}
            """;

    private static Page page;

    @BeforeAll
    static void signIn(Visitor visitor) {
        page = visitor.signedIn("operator", new NewContextOptions());
    }

    @Test
    void theExampleLeadsFromTheFirstPageToAPausedFleetThatCanBeResumed(Visitor visitor) {
        page.navigate("/");
        assertThat(page.innerText("#role")).isEqualTo("Operator");
        assertThat(page.textContent("main")).contains("Check your inventory", "Rehearse the coming year", "Go live");
        assertThat(visitor.barriers(page, "first-page")).isEmpty();
        page.navigate(page.getAttribute("a:has-text('Try the example fleet')", "href"));
        assertThat(page.locator("#eligibility dd").allInnerTexts()).containsExactly("39", "30", "9", "0");

        rehearse();
        assertThat(page.innerText("#headline")).startsWith("Forecast:");
        follow(page, "Go live");
        page.getByLabel("Use simulated machines").check();
        page.waitForURL("**simulate=true**");
        assertThat(page.innerText("main")).contains("creates a paused fleet", "Add machines: 39", "Add clusters: 2");
        assertThat(page.request().get("/fleets/woodgrove").status()).isEqualTo(404);
        assertThat(visitor.barriers(page, "go-live")).isEmpty();
        String preview = page.url();
        press(page, "Go live with simulated machines");

        assertThat(page.innerText(".paused")).contains("This fleet is paused");
        assertThat(page.request().get(preview).text()).contains("already matches");
        assertThat(visitor.barriers(page, "fleet-paused")).isEmpty();
        follow(page, "Resume fleet");
        assertThat(visitor.barriers(page, "resume")).isEmpty();
        press(page, "Resume fleet");
        follow(page, "Pause fleet");
        page.getByLabel("Reason").fill("freeze <i>now</i>");
        assertThat(visitor.barriers(page, "pause")).isEmpty();
        press(page, "Pause fleet");
        assertThat(page.innerText(".paused")).contains("freeze <i>now</i>");

        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions())) {
            viewer.navigate("/fleets/woodgrove");
            assertThat(viewer.innerText("main")).contains("paused").doesNotContain("Resume fleet");
            assertThat(viewer.request().post("/fleets/woodgrove/resume").status())
                    .isEqualTo(403);
            assertThat(viewer.request().get(preview).status()).isEqualTo(403);
        }
        try (Page german = visitor.beside(page, new NewContextOptions().setLocale("de-DE"))) {
            german.navigate(preview.replace("fleet=woodgrove", "fleet=zweite"));
            assertThat(Visitor.englishOn(german)).isEmpty();
            follow(german, "woodgrove");
            assertThat(Visitor.englishOn(german)).isEmpty();
        }
        page.navigate("/calendar");
        AppliedFleet.delete("woodgrove");
    }

    @Test
    void machinesWithoutAWindowGoLiveOnlyIfThatIsAccepted(Visitor visitor) {
        upload("{fleet: unscheduled, servers: [{name: 'srv-[1-2]', kb: KB5131077}]}", "2026-11-30", "2026-12");
        rehearse();
        follow(page, "Go live");

        assertThat(page.request()
                        .post(page.url(), Visitor.form("fleet=unscheduled"))
                        .status())
                .isEqualTo(422);
        page.getByLabel("Machines without a maintenance window: 2").check();
        press(page, "Go live");

        assertThat(page.innerText(".paused")).contains("This fleet is paused");
        assertThat(visitor.barriers(page, "fleet-real")).isEmpty();
        page.navigate("/calendar");
        AppliedFleet.delete("unscheduled");
    }

    @Test
    void filesAreAppliedWithoutARehearsal(Visitor visitor) {
        byte[] yaml =
                "{fleet: direct, clusters: [{name: c, nodes: 2, kb: up-to-date}]}".getBytes(StandardCharsets.UTF_8);
        page.navigate("/fleets");
        follow(page, "Upload your servers");
        page.waitForLoadState();
        page.locator("[name=files]").setInputFiles(new FilePayload("fleet.yaml", "application/yaml", yaml));
        page.getByLabel("Machines without a maintenance window: 2").check();

        assertThat(page.innerText("#confirm"))
                .contains("Missing protections", "Add machines: 2", "Soak time between cluster nodes");
        assertThat(page.request().get("/fleets/direct").status()).isEqualTo(404);
        assertThat(visitor.barriers(page, "apply")).isEmpty();
        press(page, "Create the paused fleet");
        page.waitForURL("**/fleets/direct/setup");
        page.navigate("/fleets/direct");

        assertThat(page.innerText(".paused")).contains("This fleet is paused");
        page.navigate("/fleets/direct/policy");
        assertThat(page.isChecked("[name=failuresAuto]")).isTrue();
        page.navigate("/calendar");
        AppliedFleet.delete("direct");
    }

    @Test
    void everyPageCountsTheSameEligibleServers(Visitor visitor) throws IOException {
        upload(FABRIKAM, "2026-11-30", "2026-12");
        assertThat(page.locator("#eligibility dd").allInnerTexts()).containsExactly("130", "106", "24", "0");
        page.click("#eligibility .ELIGIBLE button");
        page.locator("#total:text-is('106 machines')").waitFor();

        rehearse();
        assertThat(page.innerText("#headline")).contains("106 of 130");
        String rehearsal = page.url();
        assertThat(machinesBehind("#eligibility .ELIGIBLE a")).isEqualTo(106);
        assertThat(Visitor.download(page, "Download CSV").lines()).hasSize(1 + 106);
        assertThat(visitor.barriers(page, "rehearsed-machines")).isEmpty();
        everyCountMatchesItsList(rehearsal, "#eligibility a, .work a");

        AppliedFleet.apply("fabrikam", FABRIKAM, "--from=2026-12");
        page.navigate("/fleets");
        assertThat(machinesBehind("tr:has-text('fabrikam') [href$='status=ELIGIBLE']"))
                .isEqualTo(106);
        for (String address : new String[] {"/fleets/fabrikam/summary", "/fleets/fabrikam/work"}) {
            page.navigate(address);
            assertThat(machinesBehind("#eligibility .ELIGIBLE a")).isEqualTo(106);
            everyCountMatchesItsList(address, ".facts a, .work a, td.figure a");
        }
        assertThat(page.request().get("/fleets/fabrikam/costs/clusters.csv").text())
                .contains("\"hv\",\"4\"");
        page.navigate("/fleets/fabrikam/machines?search=CU-01&column=STATUS&column=TRACK&column=KB");
        assertThat(page.innerText("tbody")).contains("cu-01", "Not eligible", "Off track", "KB5131080");
        follow(page, "cu-01");
        assertThat(page.innerText("#hotpatching")).contains("Not eligible");
        page.navigate("/calendar");
        AppliedFleet.delete("fabrikam");
    }

    private static void everyCountMatchesItsList(String address, String counts) {
        page.navigate(address);
        int links = page.locator(counts).count();
        assertThat(links).isGreaterThan(3);
        for (int link = 0; link < links; link++) {
            page.navigate(address);
            machinesBehind(counts + " >> nth=" + link);
        }
    }

    /// Follows a count, and requires that its list has as many machines.
    private static int machinesBehind(String link) {
        int count = number(page.innerText(link));
        page.click(link);
        assertThat(number(page.innerText("#total"))).as(page.url()).isEqualTo(count);
        return count;
    }

    private static int number(String text) {
        return Integer.parseInt(text.replaceAll("\\D", ""));
    }

    private static void upload(String fleet, String day, String month) {
        page.navigate("/rehearsals");
        page.navigate("/start?check");
        page.getByLabel("Check as of").fill(day);
        page.getByLabel("First month").fill(month);
        page.getByLabel("Last month").fill(month);
        page.locator("[name=files]")
                .setInputFiles(
                        new FilePayload("fleet.yaml", "application/yaml", fleet.getBytes(StandardCharsets.UTF_8)));
        page.locator("#preview dl").waitFor();
    }

    private static void rehearse() {
        press(page, "Start rehearsal");
        page.locator("h1 .DONE").waitFor();
    }
}

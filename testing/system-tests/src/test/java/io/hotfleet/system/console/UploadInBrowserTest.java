package io.hotfleet.system.console;

import static io.hotfleet.system.console.SetupSteps.step;
import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// From the first page to the three answers and a live fleet.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class UploadInBrowserTest {
    /// Ten servers took November's cumulative update, eight also lack VBS, and six cannot be hotpatched at all.
    private static final String FABRIKAM = """
            fleet: fabrikam
            defaults: {hotpatching: enabled, product: windows-server-2025, edition: standard, cores: 16, kb: KB5131077, window: {afterPatchTuesday: 3d, start: "22:00", hours: 6, zone: Europe/Berlin}}
            clusters:
              - {name: hv, nodes: 4, witness: cloud, edition: datacenter, cores: 32, clusteredRoles: [{type: hyper-v, count: 40}], roles: [hyper-v]}
              - {name: sql, nodes: 2, witness: file-share, clusteredRoles: [{type: sql-ag, count: 2}]}
            servers:
              - name: app-[001-100]
              - {name: "cu-[01-10]", kb: KB5131080}
              - {name: "novbs-[01-08]", vbs: off, kb: KB5131080}
              - {name: "old-[01-06]", product: windows-server-2022, kb: KB5131090}
            """;

    private static final Path EXAMPLE = Cli.ROOT.resolve("examples/patch-list.csv");

    private static Page page;

    @BeforeAll
    static void signIn(Visitor visitor) {
        page = visitor.signedIn("operator", new NewContextOptions());
    }

    @Test
    void theExampleLeadsFromTheFirstPageToAPausedFleetThatCanBeResumed(Visitor visitor) {
        page.navigate("/");
        assertThat(page.innerText("#role")).isEqualTo("Operator");
        assertThat(page.textContent("main")).contains("What does hotpatching save?");
        assertThat(visitor.barriers(page, "first-page")).isEmpty();
        page.navigate(page.getAttribute("a:has-text('Try the example fleet')", "href"));
        assertThat(SetupSteps.answers(page)).hasSize(3).doesNotContain("Unknown");
        follow(page, "Work list");
        page.locator("#eligibility").waitFor();
        assertThat(page.locator("#eligibility dd").allInnerTexts()).containsExactly("39", "30", "9", "0");

        rehearse();
        assertThat(page.innerText("#headline")).startsWith("Forecast:");
        page.goBack();
        follow(page, "Set-up");
        assertThat(page.textContent("#confirm"))
                .contains("creates a paused fleet", "Add machines: 39", "Add clusters: 2");
        assertThat(page.request().get("/fleets/woodgrove").status()).isEqualTo(404);

        press(page, "Create the paused fleet");
        page.waitForURL("**/fleets/woodgrove/setup");
        page.navigate("/start?example=true");
        assertThat(page.innerText("#confirm")).contains("already matches");
        page.navigate("/fleets/woodgrove");

        assertThat(page.innerText(".alert-warning")).contains("This fleet is paused");

        assertThat(visitor.barriers(page, "fleet-paused")).isEmpty();
        follow(page, "Resume fleet");
        assertThat(visitor.barriers(page, "resume")).isEmpty();
        press(page, "Resume fleet");
        follow(page, "Pause fleet");
        page.getByLabel("Reason").fill("freeze <i>now</i>");
        assertThat(visitor.barriers(page, "pause")).isEmpty();
        press(page, "Pause fleet");
        assertThat(page.innerText(".alert-warning")).contains("freeze <i>now</i>");

        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions())) {
            viewer.navigate("/fleets/woodgrove");
            assertThat(viewer.innerText("main")).contains("paused").doesNotContain("Resume fleet");
            assertThat(viewer.request().post("/fleets/woodgrove/resume").status())
                    .isEqualTo(403);
        }
        page.navigate("/calendar");
        AppliedFleet.delete("woodgrove");
    }

    @Test
    void oneUploadGivesTheAnswersOfTheCommandsAndCreatesNothing(Visitor visitor, @TempDir Path folder) {
        Path workbook = Path.of("src/test/resources/live/estate.xlsx").toAbsolutePath();
        String table = workbook.toString();
        String file = folder.resolve("fleet.yaml").toString();
        run(
                "init",
                file,
                "--fleet=corp",
                "--zone=Europe/Berlin",
                "--window=Sat 22:00-04:00",
                "--hotpatching=yes",
                "--accept-proposals",
                "--from",
                table);
        String saving = Json.parse(run("rehearse", file, table, "--next", "--json=-"))
                .at("/headline/0")
                .asText();
        List<String> stopping = Json.parse(run("stress", file, table, "--json=-"))
                .path("subjects")
                .valueStream()
                .filter(one -> !one.path("survives").asBoolean(true)
                        && !one.path("pair").asBoolean()
                        && !one.path("auxiliary").asBoolean())
                .map(one -> one.path("name").asText().replace("domain-controllers", "Domain controllers") + " stops "
                        + one.at("/failure/text").asText())
                .toList();
        String rehearsals = page.request().get("/downloads/rehearsals.csv").text();

        SetupSteps.upload(page, "corp", workbook);
        page.fill("[name=zone]", "Europe/Berlin");
        page.fill("[name=window]", "Sat 22:00-04:00");
        page.check("[name=hotpatching][value=yes]");
        step(page, "preview");

        List<String> answers = SetupSteps.answers(page);
        assertThat(answers.getFirst()).startsWith("up to");
        assertThat(saving).contains("saves " + page.innerText("[data-answer=savings] b") + " restarts");
        assertThat(answers.get(1)).startsWith(stopping.size() + " of");
        assertThat(page.innerText("[data-answer=failures]")).contains(stopping);
        assertThat(page.innerText("#answers .nights"))
                .contains("Wave 1", "Wave 2")
                .doesNotContain("Wave-");
        assertThat(page.locator("[data-view=failures] [data-page]").count())
                .as("the page about failures waits until it is opened")
                .isZero();
        follow(page, "Each server");
        assertThat(Visitor.download(page, "Download CSV"))
                .isEqualTo(run("plan", file, table, "--csv=-", "--month=" + PatchTuesday.nextMonth(Instant.now())));
        for (String view : List.of("nights", "savings", "failures", "check")) {
            page.click("#back a");
            page.locator("#setup [href='#" + view + "']").last().click();
            page.locator("[data-view=" + view + "] [data-page]").waitFor();
            assertThat(visitor.barriers(page, "answer-" + view)).isEmpty();
        }
        assertThat(page.textContent("[data-view=failures] .stress-table"))
                .as("the page agrees with the card")
                .contains(stopping.stream()
                        .map(line -> line.substring(line.indexOf(" stops ")))
                        .toList());
        assertThat(page.innerText("#preview")).as("what the saving assumes").contains("Collect the inventory");
        assertThat(page.request().get("/fleets/corp").status()).isEqualTo(404);
        assertThat(page.request().get("/downloads/rehearsals.csv").text()).isEqualTo(rehearsals);
    }

    @Test
    void aViewerWithoutHotpatchingLearnsWhatItWouldSaveAlsoAfterAReload(Visitor visitor) {
        try (Page viewer = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
            viewer.navigate("/start");
            viewer.setInputFiles("[name=files]", EXAMPLE);
            viewer.check("[name=hotpatching][value=no]");
            step(viewer, "preview");
            List<String> answers = SetupSteps.answers(viewer);

            viewer.reload();

            assertThat(SetupSteps.answers(viewer)).isEqualTo(answers).contains("1 von 2 Diensten");
            assertThat(answers.getFirst()).startsWith("bis zu");
            assertThat(viewer.locator("#create").count()).isZero();
            assertThat(Visitor.englishOn(viewer)).isEmpty();
            assertThat(visitor.barriers(viewer, "answers-de")).isEmpty();
        }
    }

    @Test
    void aNameThatIsTakenStillGetsTheAnswersAndCanBeChanged() throws IOException {
        String fleet = "{fleet: taken, servers: [{name: a, window: 'saturday 22:00-04:00 UTC'}]}";
        AppliedFleet.apply("taken", fleet, "--from=2026-12");
        page.navigate("/start");
        page.setInputFiles(
                "[name=files]",
                new FilePayload("fleet.yaml", "application/yaml", fleet.getBytes(StandardCharsets.UTF_8)));

        assertThat(SetupSteps.answers(page).getFirst()).contains("restarts a year");
        assertThat(page.innerText("#step")).contains("Choose another name").doesNotContain("--");
        page.fill("[name=fleet]", "free");
        step(page, "preview");
        assertThat(page.innerText("#create")).contains("Create the paused fleet");
        SetupSteps.answers(page);
        AppliedFleet.delete("taken");
    }

    @Test
    void theExampleSpreadsheetShowsItsHiddenDanger(Visitor visitor) {
        SetupSteps.upload(page, "contoso", EXAMPLE);
        page.fill("[name=zone]", "Europe/Berlin");
        page.check("[name=hotpatching][value=yes]");
        step(page, "preview");

        assertThat(SetupSteps.answers(page)).contains("1 of 2 services");
        assertThat(page.innerText("#answers")).contains("SQLCL01 stops if esx01 fails", "move SQL03 to esx03");
        assertThat(page.innerText("#pace"))
                .contains("Careful", "the same figures")
                .doesNotContain("Prompt");
        assertThat(visitor.barriers(page, "answers")).isEmpty();
    }

    @Test
    void aClusterThatStopsOnlyWithoutAWitnessSaysThatNoneIsStated() {
        byte[] yaml = """
                fleet: unstated
                defaults: {kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
                clusters: [{name: sql, nodes: 2}]
                """.getBytes(StandardCharsets.UTF_8);
        page.navigate("/start");
        page.setInputFiles("[name=files]", new FilePayload("fleet.yaml", "application/yaml", yaml));

        assertThat(SetupSteps.answers(page)).contains("1 of 1 service");
        assertThat(page.innerText("#answers")).contains("This assumes no witness for sql, because none is stated.");
    }

    @Test
    void machinesWithoutAWindowAreCreatedOnlyIfThatIsAccepted(Visitor visitor) {
        byte[] yaml =
                "{fleet: direct, clusters: [{name: c, nodes: 2, kb: up-to-date}]}".getBytes(StandardCharsets.UTF_8);
        page.navigate("/fleets");
        follow(page, "Upload your servers");
        page.waitForLoadState();
        page.locator("[name=files]").setInputFiles(new FilePayload("fleet.yaml", "application/yaml", yaml));
        SetupSteps.answers(page);
        page.evaluate("document.getElementById('setup').noValidate = true");
        step(page, "apply");
        assertThat(page.innerText("#refusal")).contains("no maintenance window").doesNotContain("--any-time");
        visitor.complaints().removeIf(complaint -> complaint.contains("400"));
        page.getByLabel("Machines without a maintenance window: 2").check();

        assertThat(page.textContent("#confirm")).contains("Add machines: 2", "Add clusters: 1");
        assertThat(page.request().get("/fleets/direct").status()).isEqualTo(404);
        assertThat(visitor.barriers(page, "apply")).isEmpty();
        press(page, "Create the paused fleet");
        page.waitForURL("**/fleets/direct/setup");
        page.navigate("/fleets/direct");

        assertThat(page.innerText(".alert-warning")).contains("This fleet is paused");
        page.navigate("/fleets/direct/policy");
        assertThat(page.inputValue("[name=healthFindings]"))
                .as("a safe default")
                .isEqualTo("hold");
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
        page.navigate("/fleets/fabrikam/summary");
        assertThat(machinesBehind("#eligibility .ELIGIBLE a")).isEqualTo(106);
        everyCountMatchesItsList("/fleets/fabrikam/summary", ".facts a, .work a, td.numeric a");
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

    private static String run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        return result.out();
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

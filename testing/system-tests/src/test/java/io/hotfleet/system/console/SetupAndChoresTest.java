package io.hotfleet.system.console;

import static io.hotfleet.system.console.SetupSteps.step;
import static io.hotfleet.system.console.SetupSteps.upload;
import static io.hotfleet.system.console.Visitor.confirm;
import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.console.Visitor.pressAndConfirm;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// From a workbook to a protected fleet without YAML, and that fleet's daily chores.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class SetupAndChoresTest {
    /// Twelve servers in four patch groups. AD1 to AD4 are domain controllers, and DB1 and DB2 are the cluster DBCL.
    private static final Path WORKBOOK =
            Path.of("src/test/resources/live/servers.xlsx").toAbsolutePath();

    private final Api api = new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null);

    @Test
    void aFasterPaceIsOfferedAndCanBeChosen(Visitor visitor, @TempDir Path folder) throws IOException {
        Page page = visitor.signedIn("operator", new NewContextOptions().setTimezoneId("Europe/Berlin"));
        upload(page, "paced", Files.writeString(folder.resolve("late.csv"), """
                Server,OS,Patch group,Maintenance window
                alpha,Windows Server 2025 Standard,Test,Wed 20:00-02:00
                bravo,Windows Server 2025 Standard,Prod,4th Sat 20:00-04:00
                charlie,Windows Server 2025 Standard,Prod,4th Sat 20:00-04:00
                """));
        page.check("[name=hotpatching][value=yes]");
        step(page, "preview");

        page.check("[name=pace][value=prompt]");
        SetupSteps.awaitStep(page);
        step(page, "apply");
        page.waitForURL("**/fleets/paced/setup");

        assertThat(api.get("fleets/paced/policy").has("hotpatchSchedule")).isTrue();
        page.close();
        AppliedFleet.delete("paced");
    }

    @ParameterizedTest
    @CsvSource({"en-GB, America/Los_Angeles", "de-DE, Europe/Berlin"})
    void workbookBecomesAPausedFleetWithRingsAZoneAndSeparateControllers(String locale, String zone, Visitor visitor) {
        String fleet = "guided-" + locale.substring(0, 2);
        Page page = visitor.signedIn(
                "operator", new NewContextOptions().setLocale(locale).setTimezoneId(zone));
        upload(page, fleet, WORKBOOK);
        assertThat(SetupSteps.meaning(page, "Patch group").inputValue()).isEqualTo("ring=Patch group");
        assertThat(page.inputValue("[name=zone]")).isEqualTo(zone);
        assertThat(visitor.barriers(page, fleet + "-table")).isEmpty();
        page.check("[name=approval]");
        step(page, "preview");
        SetupSteps.answers(page);
        assertThat(page.textContent("#confirm .alert-info")).contains(zone, "AD1", "AD4");
        assertThat(page.locator("#unprotected").count()).isZero();
        assertThat(visitor.barriers(page, fleet + "-preview")).isEmpty();
        if (locale.equals("de-DE")) {
            assertThat(Visitor.englishOn(page)).isEmpty();
        }
        step(page, "apply");
        page.waitForURL("**/fleets/*/setup");

        JsonNode policy = api.get("fleets/" + fleet + "/policy");
        assertThat(policy.has("hotpatchSchedule")).isFalse();
        // In some zones, the last group would lose a window by waiting for the one before it, and shares its ring.
        assertThat(String.join("+", policy.path("rings").findValuesAsText("name")))
                .isEqualTo("Test+Pilot+Prod+Critical");
        assertThat(policy.path("rings").findValuesAsText("name")).startsWith("Test", "Pilot");
        assertThat(policy.path("approvalRequired").asBoolean()).isTrue();
        assertThat(policy.path("zone").asText()).isEqualTo(zone);
        assertThat(policy.path("ringWindows")
                        .path(policy.at("/rings/2/name").asText())
                        .asText())
                .startsWith("saturday 21:00");
        List<JsonNode> controllers = api.get("fleets/" + fleet + "/plan?month="
                        + YearMonth.now(ZoneOffset.UTC).plusMonths(1))
                .path("machines")
                .valueStream()
                .filter(entry -> entry.path("name").asText().startsWith("AD") && entry.hasNonNull("start"))
                .sorted(Comparator.comparing(entry -> entry.path("start").asText()))
                .toList();
        assertThat(controllers).hasSizeGreaterThanOrEqualTo(4);
        for (int i = 1; i < controllers.size(); i++) {
            assertThat(controllers.get(i).path("start").asText())
                    .isGreaterThanOrEqualTo(controllers.get(i - 1).path("end").asText());
        }

        String inFleetsZone = "\\d\\d:\\d\\d (P[SD]T|CES?T|MES?Z)";
        assertThat(run("report", fleet)).containsPattern(inFleetsZone).doesNotContain("UTC");
        page.navigate("/fleets/" + fleet + "/report");
        assertThat(page.innerText("main")).containsPattern(inFleetsZone).doesNotContain("UTC");
    }

    @Test
    void choresAreExportedAndTheOldWorkbookShowsWhatItWouldRevert(Visitor visitor, @TempDir Path folder)
            throws IOException {
        String file = folder.resolve("fleet.yaml").toString();
        run("init", file, "--fleet=chores", "--zone=Europe/Berlin", "--from", WORKBOOK.toString());
        assertThat(run("apply", file, WORKBOOK.toString(), "--column", "ring=Patch group"))
                .doesNotContain("Missing protections");
        Page page = visitor.signedIn("operator", new NewContextOptions());
        addController(page, visitor);
        editSelections(page);
        editGroupsAndWitness(page, visitor);

        page.navigate("/fleets/chores/machines");
        String exported = Visitor.download(page, "Export the fleet file");
        assertThat(exported).isEqualTo(run("fleet", "export", "chores"));
        Files.writeString(Path.of(file), exported);
        assertThat(run("apply", file))
                .contains("is unchanged: 12 machines, 1 cluster")
                .doesNotContain("SHOP3");

        follow(page, "Apply fleet files");
        page.setInputFiles("[name=files]", WORKBOOK);
        assertThat(page.innerText("#changes")).contains("SHOP3", "DBCL · Maintenance window", "SHOP1 · Ring");
        page.check("#prune");
        assertThat(page.innerText("#risks")).contains("AD5");
        assertThat(visitor.barriers(page, "risks")).isEmpty();
        page.evaluate("document.getElementById('setup').noValidate = true");
        step(page, "apply");
        page.getByText("Nothing was applied").waitFor();
        page.locator("#risks input").all().forEach(Locator::check);
        page.route("**/setup/apply", Route::abort, new Page.RouteOptions().setTimes(1));
        step(page, "apply");
        assertThat(page.innerText("#refusal .alert-danger")).contains("The outcome is unknown");
        visitor.complaints().removeIf(complaint -> complaint.contains("ERR_FAILED"));
        step(page, "apply");
        page.waitForURL("**/fleets/chores/setup");

        page.navigate("/fleets/chores/policy");
        assertThat(page.locator(".members").count()).isGreaterThan(1);
        assertThat(page.innerText("form.editor")).contains("AD1");
        page.fill("[name=soak0]", "40d");
        pressAndConfirm(page, "Save");
        assertThat(page.innerText("main [role=alert]")).contains("cannot carry every release");
    }

    @Test
    void exemptGroupNeedsConsentAndOlderWindowsGetsNoNeedlessAdvice(Visitor visitor, @TempDir Path folder)
            throws IOException {
        Path table = Files.writeString(folder.resolve("servers.csv"), """
                Server,OS,Patch group,Maintenance window
                t1,Windows Server 2019 Standard,Test,3rd Wed 22:00-04:00
                erp,Windows Server 2016 Standard,Do not patch,Sat 22:00-04:00
                """);
        assertThat(run("init", "-", "--zone=UTC", "--from", table.toString()))
                .contains("Test")
                .doesNotContain("Do-not-patch");
        Page page = visitor.signedIn("operator", new NewContextOptions().setLocale("de-DE"));
        upload(page, "exempt", table);
        assertThat(page.innerText(".sheet .LEFT_OUT")).contains("erp");
        page.click("#show-omissions");
        assertThat(visitor.barriers(page, "omissions")).isEmpty();
        page.uncheck("#omissions [value='group=Do not patch']");
        SetupSteps.correct(page, () -> press(page, "Fertig"));
        assertThat(page.locator(".sheet .LEFT_OUT").count()).isZero();
        assertThat(page.textContent("#step")).contains("3. Mittwoch 22:00-04:00", "Do not patch (1");
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/*/setup");

        page.navigate("/fleets/exempt/machines?column=STATUS");
        assertThat(page.innerText("tbody")).contains("Nur kumulativ");
        for (String path : List.of("machines?column=STATUS", "machines/erp", "summary")) {
            page.navigate("/fleets/exempt/" + path);
            // The work list shares its page with the fleet's counts.
            String advice = path.equals("summary") ? ":is(#work, #eligibility)" : "main";
            assertThat(page.locator(advice + " .BLOCKED").count()).as(path).isZero();
            assertThat(page.innerText("main")).as(path).doesNotContain("VBS");
        }
        assertThat(run("machine", "list", "exempt")).contains("cumulative-only").doesNotContain("blocked");
        assertThat(run("machine", "show", "exempt", "erp"))
                .contains("has no hotpatches")
                .doesNotContain("VBS", "blocked");
        assertThat(run("fleet", "show", "exempt")).contains("2 cumulative only, 0 not eligible");
        run("hold", "add", "exempt", "year-end", "--from=2098-12-24", "--until=2099-01-06");
        page.navigate("/fleets/exempt/holds");
        assertThat(page.innerText("#freezes")).contains("year-end", "06.01.2099");
    }

    @Test
    void everyUnusableRowCanBeLeftOutByName(Visitor visitor, @TempDir Path folder) throws IOException {
        String unusable = IntStream.range(0, 1_500)
                .mapToObj(n -> "Büro-" + n + ",Windows Server 2019 Standard,Sat 25:00\n")
                .collect(Collectors.joining());
        Path table = Files.writeString(
                folder.resolve("servers.csv"),
                "Server,OS,Maintenance window\nt1,Windows Server 2019 Standard,Sat 22:00-04:00\n" + unusable);
        Page page = visitor.signedIn("operator", new NewContextOptions());
        upload(page, "unusable", table);
        SetupSteps.leaveOutUnusableRows(page);
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/*/setup");

        assertThat(api.get("fleets/unusable/inventory").findValuesAsText("machine"))
                .containsExactly("t1");
        assertThat(run("fleet", "export", "unusable")).contains("machine=Büro-0", "machine=Büro-1499");
    }

    @Test
    void guessesAreShownAtTheirColumnsAndRememberedByTheFleet(Visitor visitor, @TempDir Path folder)
            throws IOException {
        Path table = Files.writeString(folder.resolve("servers.csv"), """
        Server,OS,Patch group,Night,Agreed,Status,Remarks <b>
        t1,Win2019,0 Test,Wed,20:00-23:00,Active,
        a1,Win2019,1 A,3rd Sat,20:00-04:00,Active,Partner of a2
        a2,Win2019,1 A,3rd Sat,20:00-04:00,Active,
        b1,Win2019,2 B,3rd Sun,01:00-05:00,Active,
        b2,Win2019,2 B,3rd Sun,01:00-05:00,Planned,
        """);
        Page page = visitor.signedIn("operator", new NewContextOptions().setLocale("de-DE"));
        upload(page, "asked", table);
        assertThat(page.locator(".sheet .to-check b").allInnerTexts()).contains("Night", "Agreed", "Remarks <b>");
        SetupSteps.column(page, "Night").locator("button").click();
        assertThat(page.innerText("dialog[open]")).contains("„Night“, „Agreed“", "Ja (vermutet)");
        assertThat(visitor.barriers(page, "column-guess")).isEmpty();
        press(page, "Fertig");
        assertThat(page.isChecked("[name=ownRings]")).isFalse();
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/*/setup");

        assertThat(api.get("fleets/asked/groups").at("/items/0/machines").toString())
                .contains("a1", "a2");
        for (String path : List.of("/machines", "/plan", "/report")) {
            page.navigate("/fleets/asked" + path);
            assertThat(page.innerText("tr:has(:text-is('b1')):not(.nights *, :has(:text-is('a1')))"))
                    .as(path)
                    .contains("2 B");
            // The report names the row that is left out in a sentence, but not among its servers.
            assertThat(page.locator("main table").allInnerTexts()).as(path).noneMatch(text -> text.contains("b2"));
        }
        Path export = Files.writeString(folder.resolve("fleet.yaml"), run("fleet", "export", "asked"));
        assertThat(run("apply", export.toString())).contains("is unchanged");

        assertThat(SetupSteps.uploadAgain(page, "asked", table)).isEqualTo("preview");
    }

    @Test
    void questionThatTheCommandLeftOpenIsListedUntilAnUploadAnswersIt(Visitor visitor, @TempDir Path folder)
            throws IOException {
        Path table = Files.writeString(folder.resolve("servers.csv"), """
                Server,OS,Maintenance window,Reboot setting
                a1,Win2019,Sat 20:00-04:00 UTC,IfRequired
                a2,Win2019,Sat 20:00-04:00 UTC,IfRequired
                b1,Win2019,Sat 20:00-04:00 UTC,Never
                """);
        // An open question would keep the command from creating the fleet.
        Path first = Files.writeString(
                folder.resolve("first.csv"), "Server,OS,Maintenance window\na1,Win2019,Sat 20:00-04:00 UTC\n");
        run("apply", "--fleet=open", first.toString());
        run("apply", "--fleet=open", table.toString());
        Page page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate("/fleets/open/setup");
        assertThat(page.innerText("#column-questions")).contains("Reboot setting", "Never");

        assertThat(SetupSteps.uploadAgain(page, "open", table)).isEqualTo("table");
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/open");

        page.navigate("/fleets/open/setup");
        assertThat(page.locator("#column-questions").count()).isZero();
        assertThat(run("fleet", "export", "open")).contains("Reboot setting");
    }

    private void addController(Page page, Visitor visitor) {
        page.navigate("/fleets/chores/machines");
        follow(page, "Add a server");
        page.fill("[name=name]", "AD5");
        page.selectOption("[name=system]", "Windows Server 2025 Standard");
        page.selectOption("[name=ring]", "Pilot");
        page.fill("[name=roles]", "Domain Controller");
        page.fill("[name=domain]", "corp.example");
        page.fill("[name=window]", "Thu 21:00-03:00");
        page.getByText("Next openings: Thu").waitFor();
        assertThat(visitor.barriersInBothLanguages(page, "new-server")).isEmpty();
        pressAndConfirm(page, "Add a server");
        assertThat(api.get("fleets/chores/groups").at("/items/0/machines").toString())
                .contains("AD1", "AD5");
        assertThat(page.textContent("main")).contains("corp.example");
    }

    private void editSelections(Page page) {
        select(page, "Change the ring", "SHOP1", "DB1");
        page.selectOption("[name=value]", "Pilot");
        pressAndConfirm(page, "Change the ring");
        assertThat(api.get("fleets/chores/inventory?ring=Pilot").findValuesAsText("machine"))
                .containsExactly("AD1", "AD5", "DB1", "DB2", "SHOP1");
        select(page, "Change the schedule", "SHOP1", "DB1");
        page.fill("[name=value]", "Mon, Fri 20:00-23:30");
        pressAndConfirm(page, "Change the schedule");
        assertThat(api.get("fleets/chores/clusters/DBCL").path("window").toString())
                .contains("23:30", "Europe/Berlin");
        select(page, "Skip the next window", "SHOP2");
        page.fill("[name=value]", "stocktaking");
        press(page, "Skip the next window");
        assertThat(page.innerText("#effect")).containsPattern("On hold until .*05:00.*: SHOP2");
        confirm(page);
        assertThat(page.innerText("main")).contains("stocktaking");
        ZonedDateTime end = Instant.parse(
                        api.get("fleets/chores/holds").at("/items/0/until").asText())
                .atZone(ZoneId.of("Europe/Berlin"));
        assertThat(end.getDayOfWeek() + " " + end.toLocalTime()).isEqualTo("SUNDAY 05:00");
        select(page, "Retire", "SHOP3");
        assertThat(page.innerText("main")).contains("leave the fleet, and get no more updates: SHOP3");
        press(page, "Retire");
        assertThat(page.innerText("tbody")).contains("SHOP2").doesNotContain("SHOP3");
    }

    private void editGroupsAndWitness(Page page, Visitor visitor) {
        page.navigate("/fleets/chores/services");
        follow(page, "Add a group");
        page.fill("[name=group]", "shop");
        page.fill("[name=machines]", "shop1, SHOP2");
        pressAndConfirm(page, "Preview");
        assertThat(page.innerText("tr[data-key$='/shop']")).contains("SHOP1", "SHOP2");
        follow(page, "Set witness: DBCL");
        page.selectOption("[name=witness]", "file-share");
        page.fill("[name=host]", "file1");
        pressAndConfirm(page, "Preview");
        assertThat(api.get("fleets/chores/clusters/DBCL").path("witnessHost").asText())
                .isEqualTo("FILE1");
        assertThat(visitor.barriersInBothLanguages(page, "groups")).isEmpty();
        follow(page, "Edit: shop");
        pressAndConfirm(page, "Remove");
        assertThat(page.locator("tr[data-key$='/shop']").count()).isZero();
    }

    @Test
    void administratorImportsReleasesAfterAPreview(Visitor visitor) {
        assertThat(api.get("settings").toString())
                .as("nothing is downloaded from Microsoft")
                .containsPattern("hotfleet.releases.mirror[^}]*127.0.0.1");
        Page page = visitor.signedIn("admin", new NewContextOptions());
        SharedCatalogue catalogue = new SharedCatalogue(api);
        page.navigate("/administration");
        press(page, "Get updates from Microsoft");
        assertThat(page.innerText("main")).contains("nothing has been imported yet", "added:");
        assertThat(page.request()
                        .post("/administration/import", Visitor.form("digest=other"))
                        .status())
                .isEqualTo(409);
        assertThat(visitor.signedIn("operator", new NewContextOptions())
                        .request()
                        .post("/administration/import/preview")
                        .status())
                .isEqualTo(403);
        assertThat(catalogue.added()).isEmpty();

        press(page, "Import releases");

        List<String> added = catalogue.added();
        catalogue.restore();
        assertThat(added).isNotEmpty();
        assertThat(page.innerText("main")).contains("The import is complete");
        assertThat(catalogue.added()).as("the shared catalogue is as it was").isEmpty();
    }

    private static void select(Page page, String chore, String... machines) {
        page.navigate("/fleets/chores/machines");
        Stream.of(machines).forEach(machine -> page.check("[name=machine][value=" + machine + "]"));
        press(page, chore);
    }

    private static String run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        return result.out();
    }
}

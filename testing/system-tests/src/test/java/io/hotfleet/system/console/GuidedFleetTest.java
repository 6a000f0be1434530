package io.hotfleet.system.console;

import static io.hotfleet.system.console.SetupSteps.step;
import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.integration.Workflow;
import io.hotfleet.system.stack.SharedStack;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A shop's untidy workbook becomes a fleet that hotpatches, in one upload.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class GuidedFleetTest {
    private static final Path FILES = Path.of("src/test/resources/live").toAbsolutePath();
    private static final String FLEET = "fleets/leeds";

    private final Api api = new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null);

    @Test
    void workbookBecomesAFleetThatHotpatchesAndLaterRowsJoinTheirRings(Visitor visitor) {
        Page page = visitor.signedIn("operator", new NewContextOptions().setTimezoneId("Europe/London"));
        page.navigate("/start");
        page.setInputFiles("[name=files]", FILES.resolve("patching-schedule.xlsx"));
        page.fill("[name=fleet]", "leeds");
        SetupSteps.leaveOutUnusableRows(page);
        page.locator("[name=window]").all().forEach(field -> field.fill("Sat 22:00-04:00"));
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/leeds/setup");

        assertThat(missing(page))
                .containsExactly("hotpatching", "agents", "witnesses", "recipient", "imports", "resume");
        assertThat(page.locator("#plan tbody th + td").allInnerTexts())
                .startsWith("Test")
                .hasSizeGreaterThan(2);
        assertThat(visitor.barriersInBothLanguages(page, "setup-missing")).isEmpty();
        for (Locator link : page.locator("#missing a").all()) {
            assertThat(page.request().get(link.getAttribute("href")).status())
                    .as(link.innerText())
                    .isEqualTo(200);
        }
        assertThat(hotpatched()).isEmpty();
        JsonNode policy = api.get(FLEET + "/policy");

        page.check("[name=hotpatching][value=yes]");
        press(page, "Save the answer");

        assertThat(missing(page)).doesNotContain("hotpatching");
        assertThat(api.get(FLEET + "/policy")).isEqualTo(policy);
        // patch-service fetches the new entitlements in the background.
        await().atMost(Duration.ofMinutes(2)).until(() -> !hotpatched().isEmpty());
        // These two nodes need the vote of their unknown witness, so they do not restart for the baseline.
        List<String> awaitingWitness = List.of("LDSFS01", "LDSFS02");
        assertThat(api.get(FLEET + "/plan?month=" + nextBaseline())
                        .path("machines")
                        .valueStream()
                        .filter(entry ->
                                awaitingWitness.contains(entry.path("name").asText()))
                        .map(entry -> entry.path("held").asText()))
                .isNotEmpty()
                .allMatch(reason -> reason.toLowerCase(Locale.ROOT).contains("witness"));
        assertThat(Stream.concat(hotpatched().stream(), awaitingWitness.stream()))
                .containsExactlyInAnyOrderElementsOf(
                        api.get(FLEET + "/inventory?limit=1000&product=windows-server-2025")
                                .findValuesAsText("machine"));
        assertThat(api.get(FLEET).has("paused")).isTrue();

        SetupSteps.uploadAgain(page, "leeds", FILES.resolve("later-rows.csv"));
        assertThat(page.innerText("#new-servers")).contains("LDSTSTAPP05");
        assertThat(page.isChecked("#newHotpatching-yes")).isTrue();
        page.check("#newHotpatching-later");
        SetupSteps.awaitStep(page);
        step(page, "apply");
        page.waitForURL("**/fleets/leeds/setup");

        assertThat(api.get(FLEET + "/inventory?ring=Test").findValuesAsText("machine"))
                .contains("LDSTSTAPP05");
        String ringOfWave3 = policy.path("rings").findValuesAsText("name").stream()
                .filter(ring -> ring.contains("Wave-3"))
                .findFirst()
                .orElseThrow();
        assertThat(api.get(FLEET + "/inventory?ring=" + URLEncoder.encode(ringOfWave3, StandardCharsets.UTF_8))
                        .findValuesAsText("machine"))
                .contains("LDSERP07");
        assertThat(api.get(FLEET + "/inventory?limit=1000").findValuesAsText("machine"))
                .doesNotContain("MANSCADA04", "LDSAPP90");
        assertThat(page.innerText("#hotpatching")).contains("one server");
        page.check("[name=hotpatching][value=no]");
        press(page, "Save the answer");
        assertThat(api.get(FLEET + "/inventory?search=LDSTSTAPP05")
                        .at("/items/0/status")
                        .asText())
                .isEqualTo("BLOCKED");

        follow(page, "Resume fleet");
        press(page, "Resume fleet");
        page.navigate("/fleets/leeds/setup");
        assertThat(missing(page)).containsExactly("agents", "witnesses", "recipient", "imports");
    }

    @Test
    void eachItemDisappearsWhenItIsDone(Visitor visitor, @TempDir Path folder) throws Exception {
        Path table = Files.writeString(folder.resolve("servers.csv"), """
                Server,OS,Cluster,Maintenance window,Status
                n1,Windows Server 2022,files,Sat 22:00-04:00,Active
                n2,Windows Server 2022,files,Sat 22:00-04:00,Active
                gone,Windows Server 2019,,Sat 22:00-04:00,Retired
                """);
        Page page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate("/start");
        page.setInputFiles("[name=files]", table);
        page.fill("[name=fleet]", "checklist");
        assertThat(page.textContent("#tables")).contains("Azure Edition", "n1, n2");
        assertThat(page.textContent("#omissions label")).contains("Status: Retired", "gone");

        Stream.of("preview", "apply").forEach(next -> step(page, next));
        page.waitForURL("**/fleets/checklist/setup");
        assertThat(missing(page)).containsExactly("agents", "witnesses", "recipient", "imports", "resume");

        page.click("#witnesses a");
        follow(page, "Set witness: files");
        page.selectOption("[name=witness]", "cloud");
        press(page, "Preview");
        assertThat(page.innerText("#changes")).contains("files · Witness", "cloud");
        press(page, "Save");
        assertThat(checklist(page)).containsExactly("agents", "recipient", "imports", "resume");

        try (Workflow workflow = new Workflow()) {
            Path address = Files.writeString(folder.resolve("address.txt"), workflow.url());
            SharedStack.CLI.run("notify", "add", "checklist", "channel", "--teams=" + address);
            assertThat(checklist(page)).containsExactly("agents", "imports", "resume");
            SharedStack.CLI.run("notify", "remove", "checklist", "channel");
        }
    }

    @Test
    void previewsAreShortAndNameNoOption(Visitor visitor) {
        Page page = visitor.signedIn("operator", new NewContextOptions().setTimezoneId("Europe/Berlin"));
        SetupSteps.upload(page, "corp", FILES.resolve("estate.xlsx"));
        SetupSteps.correct(page, () -> SetupSteps.meaning(page, "Quorum").selectOption("ignore=Quorum"));
        page.fill("[name=window]", "Sat 22:00-04:00");
        Locator witness = page.locator(".witness").last();
        witness.locator("select").selectOption(new SelectOption().setLabel("file share"));
        witness.locator("input").fill("FS01");
        page.check("[name=hotpatching][value=yes]");
        step(page, "preview");
        SetupSteps.answers(page);
        assertThat(page.innerText("#confirm")).contains("MES01", "OLDFAX", "MON01");
        assertThat(page.innerHTML("#step")
                        .replaceAll("<code>hotfleet .*?</code>", "")
                        .lines())
                .noneMatch(line -> line.matches(".*--[a-z].*"));
        assertThat(page.innerText(".nights")).doesNotContain("Wave-2");
        Locator group = page.locator("#proposed-groups label:has-text('AZ-API01') input");
        assertThat(group.isChecked()).as("preselected").isTrue();
        group.uncheck();
        SetupSteps.awaitStep(page);
        Stream.of("table", "preview").forEach(next -> step(page, next));
        assertThat(group.isChecked()).as("after going back").isFalse();
        group.check();
        SetupSteps.awaitStep(page);
        assertThat(visitor.barriers(page, "corp-preview")).isEmpty();
        step(page, "apply");
        page.waitForURL("**/fleets/corp/setup");
        assertThat(page.innerText("#witnesses")).contains("HVCL01");
        assertThat(api.get("fleets/corp/groups").toString()).contains("AZ-API01");

        assertThat(SetupSteps.uploadAgain(page, "corp", FILES.resolve("estate-newer.xlsx")))
                .isEqualTo("preview");
        String preview = page.innerText("#step");

        assertThat(visitor.barriers(page, "corp-newer")).isEmpty();

        assertThat(preview).contains("APP09", "PRINT01", "RDS01");
        assertThat(page.textContent("#step")).doesNotContain("and to its maintenance window");
        assertThat(preview.split("\\s+", -1)).hasSizeLessThanOrEqualTo(200);
    }

    private static List<String> checklist(Page page) {
        page.navigate("/fleets/checklist/setup");
        return missing(page);
    }

    /// Until an agent reports, only the next baseline shows that a server is on the hotpatch track.
    private List<String> hotpatched() {
        String month = nextBaseline().plusMonths(1).toString();
        return api.get(FLEET + "/plan?month=" + month)
                .path("machines")
                .valueStream()
                .filter(entry -> entry.path("month").asText().equals(month) && entry.hasNonNull("start"))
                .filter(entry -> entry.path("kind").asText().equals("HOTPATCH")
                        && !entry.path("restart").asBoolean())
                .map(entry -> entry.path("name").asText())
                .toList();
    }

    private static List<String> missing(Page page) {
        return page.locator("#missing li").all().stream()
                .map(item -> item.getAttribute("id"))
                .toList();
    }

    private static YearMonth nextBaseline() {
        return Stream.iterate(YearMonth.now(ZoneOffset.UTC).plusMonths(1), month -> month.plusMonths(1))
                .filter(month -> month.getMonthValue() % 3 == 1)
                .findFirst()
                .orElseThrow();
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.SetupSteps.step;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Each main page shows its answer, for an untidy fleet and a large one in a bad month.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class AnswersInBrowserTest {

    private static final Path WORKBOOK =
            Path.of("src/test/resources/live/untidy.xlsx").toAbsolutePath();

    private static final int HEIGHT = 768;

    private final Api api = new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null);
    private Page page;

    @BeforeEach
    void signIn(Visitor visitor) {
        page = visitor.signedIn("admin", new NewContextOptions().setTimezoneId("Europe/Berlin"));
    }

    @AfterEach
    void removeFleets() {
        page.close();
        api.get("fleets")
                .path("items")
                .forEach(fleet -> AppliedFleet.delete(fleet.path("fleet").asText()));
    }

    @Test
    void untidyWorkbookInABadMonth(Visitor visitor) {
        SetupSteps.upload(page, "untidy", WORKBOOK);
        awaitAnswers(".sheet tbody tr:nth-child(8)", "#go-on");

        String map = practise(visitor, "untidy");
        checkPages(map, 39, name -> assertThat(visitor.barriersInBothLanguages(page, name))
                .isEmpty());

        page.navigate(map);
        assertThat(page.locator(".groups h4").allInnerTexts()).contains("1 - Prod A", "2 - Prod B");
        String stopped = page.getAttribute("#decision header a", "href");
        page.navigate(stopped);
        assertThat(page.innerText("tr:has-text('NF-APP03')")).contains("2 - Prod B");

        checkThatTheClockWaits(map);
        page.navigate(stopped);
        Visitor.choose(page, "Undo: KB5131077");
        press(page, "Undo: KB");
        page.locator("h1 .UNDOING").waitFor();
        // After their soak, the other products await a decision, while the removal only waits for its window.
        page.navigate(map);
        page.locator("#rollouts .HELD:text-is('held')").first().waitFor();
        checkThatTheClockWaits(map);
        assertThat(page.locator("#rollouts .UNDOING").count()).isOne();
    }

    @Test
    void estateOfTwoThousandServersInABadMonth(Visitor visitor, @TempDir Path folder) throws IOException {
        List<String> waves = List.of("Wave 1,3rd Sat 20:00-04:00", "Wave 2,4th Sat 20:00-04:00");
        List<Integer> versions = List.of(2025, 2019, 2016);
        String rows = IntStream.range(0, 2_000)
                .mapToObj(i -> "srv-%d,Windows Server %d Standard,%s\n"
                        .formatted(i, versions.get(i % 3), i < 30 ? "Test,Wed 20:00-02:00" : waves.get(i % 2)))
                .collect(Collectors.joining());
        rows += "old-1,Windows Server 2012 R2 Standard,Test,Wed 20:00-02:00\n";
        SetupSteps.upload(
                page,
                "estate",
                Files.writeString(folder.resolve("estate.csv"), "Server,OS,Patch group,Maintenance window\n" + rows));

        checkPages(practise(visitor, "estate"), 2_000, _ -> {});
    }

    @Test
    void fleetWithoutAgentsKeepsItsAnswersAndItsSimulatedCopyDoesNotCount(Visitor visitor) {
        SetupSteps.upload(page, "real", WORKBOOK);

        preview();
        List<String> answers = SetupSteps.answers(page);
        awaitAnswers("#answers", "#pace", "#create");
        step(page, "apply");
        page.waitForURL("**/fleets/real/setup");
        awaitAnswers("#missing li", ".nights");
        press(page, "Try on simulated servers");
        page.waitForURL("**/fleets/real-trial");
        assertThat(clock("/fleets/real-trial").toString()).startsWith("2026-10");
        assertThat(api.get("fleets/real-trial/paces").at("/0/days/0/hotpatches").asBoolean())
                .as("the entitlements have arrived")
                .isTrue();

        page.navigate("/");

        awaitAnswers(
                ".first-step [href$=first-server]",
                "[data-answer=savings] progress",
                "[data-answer=failures] .result",
                ".nights");
        assertThat(page.locator(".result").allInnerTexts().stream().map(String::strip))
                .startsWith(answers.get(0).strip())
                .endsWith(answers.get(2).strip());
        assertThat(page.locator("#figures").count()).isZero();
        assertThat(visitor.barriersInBothLanguages(page, "fleet-answers")).isEmpty();
        page.navigate("/fleets/real");
        page.locator("[data-answer=savings] progress").waitFor();
        page.locator("[data-answer=failures] .result").waitFor();
        assertThat(page.innerText("[data-answer=failures] .result")).isEqualTo("unknown");
        assertThat(page.innerText("[data-answer=failures]")).contains("a host or witness is unknown", "NF-SQLCL01");
        assertThat(page.locator("#protected").count()).isZero();
        page.navigate("/fleets/real/report");
        assertThat(page.innerText("main")).doesNotContain("%");
        page.setViewportSize(390, HEIGHT);
        assertThat(page.isVisible(".sidebar nav")).isFalse();
        press(page, "Menu");
        assertThat(page.isVisible(".sidebar nav")).isTrue();
    }

    private void preview() {
        page.check("[name=hotpatching][value=yes]");
        step(page, "preview");
    }

    /// Returns the address of a simulated copy with a stopped rollout and a freeze.
    private String practise(Visitor visitor, String fleet) {
        preview();
        SetupSteps.answers(page);
        awaitAnswers("#answers", "#pace", "#create");
        assertThat(page.locator("#late-servers").isVisible())
                .as("the line on late servers")
                .isEqualTo(page.textContent("#schedule").contains("instead of"));
        assertThat(page.innerText(".nights")).as("no merged ring").doesNotContain("+");
        assertThat(page.innerText("#confirm")).containsPattern("Left out: .*(NF-SCADA01|old-1)");
        assertThat(visitor.barriers(page, fleet + "-setup")).isEmpty();
        assertThat(page.inputValue("[name=firstMonth]")).as("a baseline").isEqualTo("2026-10");
        assertThat(page.inputValue("[name=faultyMonth]")).isEqualTo("2026-11");
        page.selectOption("[name=firstMonth]", "2026-11");
        page.check("[name=faulty]");
        step(page, "try");
        assertThat(page.innerText("#refusal")).isEmpty();
        String map = page.getAttribute("#copy", "href");
        page.request().post(map + "/resume");
        page.navigate(map);
        page.locator("#decision [data-choice=undo]:has-text('Undo KB') .btn").waitFor();
        LocalDate today = LocalDate.ofInstant(clock(map), ZoneId.of("Europe/Berlin"));
        Cli.Result frozen = SharedStack.CLI.run(
                "hold", "add", fleet + "-trial", "stocktaking", "--from=" + today, "--until=" + today.plusDays(2));
        assertThat(frozen.exitCode()).as("%s", frozen).isZero();
        return map;
    }

    /// @param further gets the name of each page while it is open
    private void checkPages(String map, int servers, Consumer<String> further) {
        page.navigate(map);
        awaitAnswers("#decision", ".frozen", "#needs");
        page.locator("#nights a[href*=night]").first().waitFor();
        assertThat(page.innerText("#decision"))
                .contains("is stopped", "Windows Server 2025")
                .containsPattern("NF-|srv-");
        further.accept("first-map");
        checkTotals(servers);

        page.navigate("/");
        awaitAnswers("#next-night a", "#figures", "#trend svg", "#needs", "#fleets");
        checkFirstProblem();
        further.accept("overview");
        assertThat(page.innerText("#next-night")).contains("waiting servers");
        assertThat(page.innerText("#next-restart")).startsWith("Next restart");
        assertThat(page.request().get(page.getAttribute("#saved a", "href")).text())
                .contains("Restarts saved this year: " + page.innerText("#saved a"));
        checkTotals(servers);

        String night = page.innerText("#next-night > div > p:first-child");
        page.navigate(map + "/plan");
        List<String> first = page.locator(".nights tbody tr:first-child > *").allInnerTexts();
        assertThat(night).startsWith(first.get(0) + " " + first.get(2) + " server");
        awaitAnswers("#chart", ".nights tbody tr");
        further.accept("first-plan");

        page.navigate(map + "/machines");
        awaitAnswers("tbody tr:nth-child(5) time");
        assertThat(page.locator("thead th").allInnerTexts())
                .containsExactly("Machine ↑", "Operating system", "Patch group", "Status", "Next night");
        assertThat(page.innerText("tbody")).contains("waits for your decision on November 2026, Windows Server 2025");
        further.accept("first-machines");
    }

    private void checkTotals(int servers) {
        int sum = 0;
        for (Locator total : page.locator("#protected .totals a").all()) {
            String count = total.locator("b").innerText();
            assertThat(page.request().get(total.getAttribute("href")).text())
                    .contains("id=\"total\">" + count + " machine");
            sum += Integer.parseInt(count.replace(",", ""));
        }
        assertThat(sum).isEqualTo(servers);
    }

    private void checkFirstProblem() {
        assertThat(page.innerText("#needs li"))
                .startsWith("Rollout stopped")
                .contains("Windows Server 2025", "Decide…")
                .doesNotContain("windows-server");
        assertThat(page.innerText("#needs .who")).containsPattern("NF-|srv-");
    }

    private void awaitAnswers(String... answers) {
        Stream.of(answers).forEach(answer -> page.locator(answer).first().waitFor());
    }

    private void checkThatTheClockWaits(String map) {
        Instant limit = clock(map).plus(Duration.ofHours(1));
        await().during(Duration.ofSeconds(6)).atMost(Duration.ofSeconds(30)).until(() -> clock(map)
                .isBefore(limit));
    }

    private Instant clock(String map) {
        return Instant.parse(api.get(map.substring(1) + "/clock").path("at").asText());
    }
}

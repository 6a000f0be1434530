package io.hotfleet.system.console;

import static io.hotfleet.system.console.SetupSteps.step;
import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.SharedStack;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// An untidy estate as a practice fleet, with a faulty November and a hold. Every preview can be opened.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class BadMonthInBrowserTest {
    private static final Path FILES = Path.of("src/test/resources/live").toAbsolutePath();
    private static final String FLEET = "/fleets/untidy-trial";
    private static final String ROLLOUT = FLEET + "/rollouts/2026-11-windows-server-2025";

    private static final Pattern INTERNAL_NAME = Pattern.compile(
            "\\S*(\\b(names|pool|partners)\\.\\w|domain-controllers|windows-server-|osBuild|diskRead|\\b[a-z]+_[a-z]+\\b)\\S*");
    /// Also the folded texts, but not what is meant to be typed.
    private static final String TEXTS = """
            main => {
              main.querySelectorAll('code, style').forEach(typed => typed.remove());
              return main.innerHTML.replace(/<[^>]*>/g, ' ');
            }""";

    private Page page;

    @AfterAll
    static void remove() {
        AppliedFleet.delete("untidy-trial");
        AppliedFleet.delete("untidy");
    }

    @Test
    void everyPreviewOpensAndOneDecisionProtectsAllButTheHeldServer(Visitor visitor) {
        page = visitor.signedIn("admin", new NewContextOptions().setTimezoneId("Europe/Berlin"));

        practiseNovember();

        page.navigate(FLEET + "/holds");
        page.fill("[name=name]", "audit");
        page.fill("main [name=machine]", "APP03");
        page.locator("[name=reason]").first().fill("Audit");
        press(page, "Add hold");

        Visitor.confirm(page);
        press(page, "Lift: audit");
        page.locator("[name=confirmed]").waitFor();

        assertThat(internalNames()).isEmpty();

        page.navigate(FLEET);
        page.locator("[data-choice=resume] .unprotected").waitFor();
        String offered = page.innerText("[data-choice=cumulative]");
        assertThat(offered).contains("Nov", "On hold (APP03)");
        assertThat(page.innerText("[data-choice=undo]")).contains("only with a later update");

        for (String option : List.of("undo", "cumulative", "resume")) {
            open(FLEET + "/decision/2026-11-windows-server-2025/" + option);
        }
        for (String action : List.of("undo", "resume", "abort", "accept")) {
            open(ROLLOUT + "/" + action);
        }
        open(FLEET + "/months/2026-11/resume");
        open(FLEET + "/pause");
        open(FLEET + "/resume");
        page.navigate(FLEET + "/windows/machines/APP01");
        page.fill("[name=text]", "Fri 22:00-04:00");
        press(page, "Save");
        page.locator("[name=confirmed]").waitFor();
        // A simulated fleet takes no workbook.
        SetupSteps.uploadAgain(page, "untidy", FILES.resolve("virtual-newer.xlsx"));

        assertThat(page.textContent("#effect")).contains("APP05").doesNotContain("no longer planned");

        page.navigate(FLEET);
        follow(page, "Install the cumulative update");
        press(page, "Install the cumulative update");
        assertThat(page.url()).endsWith(FLEET);
        assertThat(page.locator("#decision").count()).isZero();
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .until(() -> page.request().get(FLEET + "?month=2026-11").text().contains("54 of 55"));
    }

    private void practiseNovember() {
        SetupSteps.upload(page, "untidy", FILES.resolve("virtual.xlsx"));
        SetupSteps.correct(
                page, () -> page.getByLabel("Leave OLDAPP01 out instead").click());
        SetupSteps.leaveOutUnusableRows(page);
        page.check("[name=hotpatching][value=yes]");
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/untidy/setup");
        page.request().post("/fleets/untidy/setup/try", Visitor.form("firstMonth=2026-11&faulty=true"));
        page.request().post(FLEET + "/resume");
        page.navigate(FLEET);
        page.locator("#decision:has-text('crashed') .remarks:has-text('Server 2016')")
                .waitFor();
    }

    private List<String> internalNames() {
        List<String> pages = Stream.concat(
                        Stream.of(
                                        "",
                                        "/plan",
                                        "/machines",
                                        "/machines/DC01",
                                        "/services",
                                        "/stress",
                                        "/report",
                                        "/summary")
                                .map(path -> FLEET + path),
                        Stream.of("/", ROLLOUT, ROLLOUT + "/health", "/administration/audit"))
                .toList();
        List<String> found = new ArrayList<>();
        for (String address : pages) {
            page.navigate(address);
            INTERNAL_NAME
                    .matcher((String) page.locator("main").evaluate(TEXTS))
                    .results()
                    .forEach(name -> found.add(address + ": " + name.group()));
        }
        return found;
    }

    private void open(String address) {
        page.navigate(address);
        if (page.locator("[data-effect]").count() > 0) {
            page.locator("#effect").waitFor();
        }
        page.locator("main form[method=post] button:visible").first().waitFor();
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.SetupSteps.correct;
import static io.hotfleet.system.console.SetupSteps.meaning;
import static io.hotfleet.system.console.SetupSteps.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The screen that shows an uploaded table as it was understood, and what a later upload still asks.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class TableInBrowserTest {
    private static final Path FILES = Path.of("src/test/resources/live").toAbsolutePath();
    private static final int TAB_STOPS_MAX = 60;

    private final Api api = new Api(SharedStack.url("patch-service"), SharedStack.token(SharedStack.CLI), null);

    @Test
    void virtualEstateGetsItsAnswersAfterOneScreenAndLaterServersAreHotpatched(Visitor visitor) {
        Page page = visitor.signedIn("operator", new NewContextOptions().setTimezoneId("Europe/Berlin"));
        SetupSteps.upload(page, "virtual", FILES.resolve("virtual.xlsx"));

        assertThat(page.locator("#setup .alert-danger").count())
                .as("red errors")
                .isZero();
        assertThat(meaning(page, "VM host").inputValue()).isEqualTo("runsOn=VM host");
        assertThat(meaning(page, "Cluster").inputValue()).isEqualTo("cluster=Cluster");
        assertThat(page.locator(".columns-to-check button").allInnerTexts())
                .containsExactly("Function", "Reboot window", "vCPU");
        assertThat(page.innerText("label:has([name=window])")).contains("OLDAPP01");
        correct(page, () -> page.getByLabel("Leave OLDAPP01 out instead").click());
        step(page, "preview");
        assertThat(page.innerText("#stopped")).contains("First resolve");
        assertThat(visitor.barriers(page, "table-unsettled")).isEmpty();
        SetupSteps.leaveOutUnusableRows(page);
        page.check("[name=hotpatching][value=yes]");
        Locator witness = page.locator(".witness:has-text('SQLAG01')");
        witness.locator("select").selectOption(new SelectOption().setLabel("file share"));
        witness.locator("input").fill("FS01");
        assertThat(visitor.barriers(page, "table")).isEmpty();
        step(page, "preview");

        SetupSteps.answers(page);
        assertThat(page.innerText("[data-answer=failures]"))
                .contains("SQLAG01 stops if esx02 fails")
                .containsPattern("(?i)domain controllers stops if esx01");
        step(page, "apply");
        page.waitForURL("**/fleets/virtual/setup");
        assertThat(api.get("fleets/virtual/clusters").findValuesAsText("cluster"))
                .containsExactlyInAnyOrder("HVCL01", "FSCL01", "SQLAG01");

        assertThat(SetupSteps.uploadAgain(page, "virtual", FILES.resolve("virtual-newer.xlsx")))
                .isEqualTo("preview");
        assertThat(page.innerText("#new-servers > p")).isEqualTo("APP05, APP07");
        assertThat(page.isChecked("#newHotpatching-yes")).isTrue();
        assertThat(page.innerText("#changes")).contains("APP05", "APP07").doesNotContain("licence");
        assertThat(visitor.barriers(page, "later-upload")).isEmpty();
        step(page, "apply");
        page.waitForURL("**/fleets/virtual/setup");

        assertThat(page.locator("#hotpatching").count()).isZero();
        for (String server : List.of("APP05", "APP07")) {
            assertThat(machine("virtual", server).path("gates"))
                    .isEqualTo(machine("virtual", "APP01").path("gates"));
        }
    }

    @Test
    void valuesAreExplainedByKeyboardInGermanAndALaterTableAsksOnlyAboutNewOnes(Visitor visitor, @TempDir Path folder)
            throws IOException {
        String rows = """
                Server;Betriebssystem;Wartungsfenster;Feld
                srv01;Windows Server 2025 Standard;Samstag 22:00-04:00;rot
                srv02;Windows Server 2019 Standard;F1 (alt);rot
                srv03;Windows Server 2019 Standard;F1 (alt);<b>blau</b>
                srv04;Windows Server 2019 Standard;Samstag 22:00-04:00;<b>blau</b>
                """;
        Page page = visitor.signedIn("operator", new NewContextOptions().setLocale("de-DE"));
        SetupSteps.upload(page, "tasten", Files.writeString(folder.resolve("server.csv"), rows));
        assertThat(page.locator("#setup .alert-danger").count())
                .as("red errors")
                .isZero();
        assertThat(page.innerText(".sheet tbody tr")).contains("srv02");
        assertThat(page.innerText(".sheet")).contains("<b>blau</b>");
        assertThat(Visitor.englishOn(page)).isEmpty();
        assertThat(visitor.barriers(page, "table-de")).isEmpty();

        tabTo(page, ".sheet td button");
        page.keyboard().press("Enter");
        page.keyboard().press("Tab");
        page.keyboard().type("Sonntag 01:00-05:00");
        assertThat(visitor.barriers(page, "values-de")).isEmpty();
        correct(page, () -> page.keyboard().press("Enter"));

        assertThat(page.locator(".sheet td button, #problem").count()).isZero();
        assertThat(page.innerText(".sheet th:focus-within b")).isEqualTo("Wartungsfenster");
        tabTo(page, "[aria-label='Bedeutung von Feld']");
        correct(page, () -> page.keyboard().type("Paar"));
        assertThat(page.inputValue(":focus")).isEqualTo("neverTogether=Feld");
        tabTo(page, "#hotpatching-later");
        page.keyboard().press("ArrowLeft");
        tabTo(page, "#go-on");
        page.keyboard().press("Enter");
        SetupSteps.answers(page);
        tabTo(page, "[formaction='/setup/apply']");
        page.keyboard().press("Enter");
        page.waitForURL("**/fleets/tasten/setup");
        assertThat(machine("tasten", "srv03").at("/window/schedule").toString()).contains("sunday", "01:00");
        assertThat(api.get("fleets/tasten/groups").path("items")).hasSize(2);

        Path later =
                Files.writeString(folder.resolve("neu.csv"), rows + "srv05;Windows Server 2025 Standard;F2 (neu);\n");
        assertThat(SetupSteps.uploadAgain(page, "tasten", later)).isEqualTo("table");
        assertThat(page.locator(".sheet td button").allInnerTexts()).containsExactly("F2 (neu)");
        assertThat(page.locator("[name=zone]").count()).isZero();
        page.click(".sheet td button");
        page.fill("dialog tr:focus-within input", "Samstag 22:00-04:00");
        correct(page, () -> page.keyboard().press("Escape"));
        step(page, "preview");
        assertThat(page.innerText("#new-servers > p")).isEqualTo("srv05");
        assertThat(page.isChecked("#newHotpatching-no")).isTrue();
        assertThat(Visitor.englishOn(page)).isEmpty();
    }

    @Test
    void aStateThatIsNewToTheFleetIsShownBeforeThePreview(Visitor visitor, @TempDir Path folder) throws IOException {
        String rows = """
                Server,OS,Maintenance window,Status
                web01,Win2019,Sat 22:00-04:00,Active
                web02,Win2019,Sat 22:00-04:00,Warning
                web03,Win2019,Sat 22:00-04:00,Retired
                """;
        Path first = Files.writeString(folder.resolve("first.csv"), rows);
        Path later = Files.writeString(folder.resolve("later.csv"), rows + "web04,Win2019,Sat 22:00-04:00,Quarantine");
        Page page = visitor.signedIn("operator", new NewContextOptions());
        SetupSteps.upload(page, "states", first);
        page.click(".columns-to-check button");
        assertThat(page.innerText("dialog[open] .to-check th")).isEqualTo("Warning");
        page.keyboard().press("Escape");
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/states/setup");

        assertThat(SetupSteps.uploadAgain(page, "states", first)).isEqualTo("preview");
        assertThat(SetupSteps.uploadAgain(page, "states", later)).isEqualTo("table");
        assertThat(page.locator(".sheet td button").allInnerTexts()).containsExactly("Quarantine");
        assertThat(visitor.barriers(page, "table-later")).isEmpty();
        page.click(".sheet td button");
        page.selectOption("dialog select:focus", "leave-out");
        correct(page, () -> Visitor.press(page, "Done"));
        step(page, "preview");
        step(page, "apply");
        page.waitForURL("**/fleets/states");

        assertThat(api.get("fleets/states/inventory").path("items").findValuesAsText("machine"))
                .containsExactlyInAnyOrder("web01", "web02");
    }

    @Test
    void hundredThousandRowsShowTheDoubtfulOnesFirst(Visitor visitor, @TempDir Path folder) throws IOException {
        String rows = IntStream.rangeClosed(1, 100_000)
                .mapToObj(n -> "srv-%d,Win2019,%s\n".formatted(n, n == 99_999 ? "Sat 25:00" : "Sat 22:00-04:00"))
                .collect(Collectors.joining());
        Page page = visitor.signedIn("operator", new NewContextOptions());
        SetupSteps.upload(
                page, "large", Files.writeString(folder.resolve("large.csv"), "Server,OS,Maintenance window\n" + rows));

        assertThat(page.innerText(".sheet tbody tr")).contains("srv-99999", "Sat 25:00");
        assertThat(page.innerText("#tables")).contains("200 of 100,000 rows");
    }

    private JsonNode machine(String fleet, String name) {
        return api.get("fleets/" + fleet + "/inventory?search=" + name)
                .path("items")
                .valueStream()
                .filter(row -> row.path("machine").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void tabTo(Page page, String selector) {
        Locator focused = page.locator(":is(" + selector + "):focus");
        for (int left = TAB_STOPS_MAX; left > 0 && focused.count() == 0; left--) {
            page.keyboard().press("Tab");
        }
        assertThat(focused.count()).as("the keyboard reaches %s", selector).isOne();
    }
}

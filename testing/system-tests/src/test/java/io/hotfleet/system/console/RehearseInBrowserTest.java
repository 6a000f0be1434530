package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith({SharedStack.class, Visit.class})
class RehearseInBrowserTest {
    private static Page page;

    @BeforeAll
    static void signIn(Visitor visitor) {
        page = visitor.signedIn("operator", new NewContextOptions());
    }

    @Test
    void droppedFilesAreRehearsedAndComparedWithAnotherAssumption(Visitor visitor) throws IOException {
        String contoso = Files.readString(Cli.ROOT.resolve("examples/contoso.yaml"));
        drop(contoso);
        assertThat(page.locator("#preview dd").allInnerTexts()).containsExactly("134", "124", "10", "0");
        page.getByLabel("Explain a machine").fill("legacy-03");
        page.keyboard().press("Enter");
        assertThat(page.innerText("#preview .alert-info")).contains("legacy-03", "Enable VBS");
        assertThat(visitor.barriers(page, "rehearse")).isEmpty();

        rehearse("as-it-is");
        assertThat(page.locator("tbody tr").first().locator("td").allInnerTexts())
                .containsExactly("616", "546", "1,608");
        assertThat(visitor.barriers(page, "rehearsal")).isEmpty();
        assertThat(page.request().get(page.url() + "/report?lang=de").text())
                .contains("992 Neustarts", "Back to the rehearsal");
        assertThat(page.innerText("#headline")).contains("992 restarts", "past", "free since");
        assertThat(Json.parse(Visitor.download(page, "JSON"))
                        .at("/saved/restarts")
                        .asInt())
                .isEqualTo(992);
        drop(contoso);
        page.getByLabel("Restart (min)").fill("20");
        page.getByLabel("Known issues").selectOption("warn");
        rehearse("slow-restarts");
        follow(page, "Rehearsals");
        page.getByLabel("Compare: as-it-is").check();
        page.getByLabel("Compare: slow-restarts").check();
        assertThat(visitor.barriers(page, "rehearsals")).isEmpty();
        press(page, "Compare");

        assertThat(page.locator(".differs th").allInnerTexts())
                .contains("Restart", "Machine downtime (min)")
                .doesNotContain("Restarts", "Period");
        assertThat(page.locator(".differs .change").first().innerText()).matches("[+-][\\d,]+");
        assertThat(page.innerText("table")).contains("Out-of-band releases", "Drain per role");
        assertThat(visitor.barriers(page, "side-by-side")).isEmpty();
    }

    @Test
    void uploadedFilesGetAStressTest() {
        drop("clusters: [{name: sql, nodes: 3, witness: none}]");

        page.click("[formaction^='/start/stress']");

        assertThat(page.locator("#stress").innerText()).contains("sql", "It stops if", "add a", "witness");
        assertThat(page.locator("#stress svg").count()).isPositive();
    }

    @Test
    void exportsOfEveryKindAreToldOneByOne() throws IOException {
        page.navigate("/rehearsals");
        page.navigate("/start?check");
        page.click("#rehearse summary");
        page.getByLabel("Restart (min)").fill("9");

        try (Stream<Path> files = Files.list(Cli.ROOT.resolve("examples/inventory"))) {
            page.locator("[name=files]").setInputFiles(files.sorted().toArray(Path[]::new));
        }

        assertThat(page.locator("#inputs").innerText())
                .contains("graph.json", "portal.csv", "secureboot-WEB-03.txt", "form.yaml");
    }

    @Test
    void aRefusedFormKeepsItsFilesAndARehearsalCanBeCancelled(Visitor visitor) {
        drop("{fleet: cancelled, servers: [{name: 'node-[0001-5000]'}]}");
        page.getByLabel("Last month").fill("2024-01");
        press(page, "Start rehearsal");
        assertThat(page.locator("#preview .said").innerText()).contains("2024-01", "before");
        visitor.complaints().removeIf(complaint -> complaint.contains("400"));

        page.getByLabel("Last month").fill("2029-12");
        press(page, "Start rehearsal");
        page.locator("tbody progress").first().waitFor();
        press(page, "Cancel");

        assertThat(page.locator("h1 .CANCELLED").innerText()).isEqualTo("cancelled");
    }

    @Test
    void theFormStartsWithTodayAndTheComingYear() {
        page.navigate("/start?check");

        LocalDate today = LocalDate.parse(page.inputValue("[name=at]"));
        assertThat(today).isCloseTo(LocalDate.now(ZoneOffset.UTC), within(1, ChronoUnit.DAYS));
        assertThat(page.inputValue("[name=from]"))
                .isEqualTo(YearMonth.from(today).plusMonths(1).toString());
        assertThat(page.inputValue("[name=to]"))
                .isEqualTo(YearMonth.from(today).plusMonths(12).toString());
    }

    @Test
    void everyCountOfACheckLeadsToItsMachinesAlsoAfterAReload(Visitor visitor) throws IOException {
        drop(Files.readString(Cli.ROOT.resolve("examples/contoso.yaml")));
        page.reload();

        press(page, "Next page");
        listed("web-120");
        assertThat(page.locator("#machines tbody th").count()).isEqualTo(34);
        page.click("#eligibility .BLOCKED button");
        page.getByText("Machines: Not eligible").waitFor();
        assertThat(page.locator("#machines tbody th").allInnerTexts())
                .hasSize(10)
                .allMatch(name -> name.startsWith("legacy-"));
        assertThat(Visitor.download(page, "Download CSV").lines()).hasSize(1 + 10);
        page.click(".work button.link-button");
        page.getByText("Machines: Enable VBS").waitFor();
        press(page, "legacy-07");
        assertThat(page.innerText("#explained")).contains("legacy-07", "Enable VBS");
        assertThat(page.locator("#explained pre").first().innerText()).doesNotContain("Restart-Computer");
        assertThat(Visitor.download(page, "PowerShell script")).contains("legacy-07", "ShouldProcess");
        assertThat(visitor.barriers(page, "check")).isEmpty();
    }

    @Test
    void theWorkbookOfACheckAndATableWithItsOwnHeadingsAreRead(Visitor visitor) {
        drop("{fleet: book, servers: [{name: 'srv-[1-3]'}]}");
        byte[] table = "Kiste;Betriebssystem\nalpha;Windows Server 2025 Standard\n".getBytes(StandardCharsets.UTF_8);

        Download workbook = page.waitForDownload(
                () -> page.locator("#preview").getByText("Excel").click());
        page.locator("[name=files]").setInputFiles(new FilePayload("servers.csv", "text/csv", table));
        assertThat(page.textContent("#preview .trouble")).contains("Kiste");
        visitor.complaints().removeIf(complaint -> complaint.contains("400"));
        page.fill("[name=columns]", "name=Kiste");
        page.locator("[name=columns]").blur();

        assertThat(workbook.suggestedFilename()).isEqualTo("check.xlsx");
        listed("alpha");
    }

    private static void listed(String machine) {
        page.locator("#machines tbody th").getByText(machine).waitFor();
    }

    private static void drop(String fleet) {
        page.navigate("/rehearsals");
        page.navigate("/start?check");
        page.getByLabel("Check as of").fill("2025-01-01");
        page.getByLabel("First month").fill("2025-01");
        page.getByLabel("Last month").fill("2025-12");
        page.click("#rehearse summary");
        page.dispatchEvent(".drop", "drop", Map.of("dataTransfer", page.evaluateHandle("""
            text => {
              const dragged = new DataTransfer();
              dragged.items.add(new File([text], 'fleet.yaml'));
              return dragged;
            }""", fleet)));
        page.locator("#preview dl").waitFor();
    }

    private static void rehearse(String name) {
        page.locator("[name=name]").fill(name);
        press(page, "Start rehearsal");
        page.locator("h1 .DONE").waitFor();
    }
}

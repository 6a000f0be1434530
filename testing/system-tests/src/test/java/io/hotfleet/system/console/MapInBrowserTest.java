package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The month of a small and of a large fleet, the overview, and the ways from there to every other page.
@ExtendWith({SharedStack.class, Visit.class})
@Tag("slow")
class MapInBrowserTest {
    private static final String PATCH = "patch-service";

    private static Page page;
    private static SampleFleet small;
    private static SampleFleet large;

    @BeforeAll
    static void enter(Visitor visitor) throws IOException, InterruptedException {
        small = new SampleFleet(HttpClient.newHttpClient(), SharedStack.token(SharedStack.CLI), "mapped");
        large = new SampleFleet(small.http(), small.token(), "counted");
        SampleFleet.enterCluster(small.fleet());
        SampleFleet.enterMany(large.fleet(), 501);
        page = visitor.signedIn("admin", new NewContextOptions());
    }

    @AfterAll
    static void remove() throws IOException, InterruptedException {
        page.close();
        small.send(PATCH, "DELETE", "", "");
        AppliedFleet.delete(large.fleet());
        small.http().close();
    }

    @Test
    void aTileChangesItsShapeWithoutAReload(Visitor visitor) throws IOException, InterruptedException {
        page.navigate("/fleets/mapped");
        assertThat(page.locator(".cluster .tile span").allInnerTexts())
                .hasSize(3)
                .containsOnly("waiting (no agent)");
        page.focus(".tile >> nth=2");

        SampleFleet.startCommand(small.fleet());

        assertThat(page.innerText(".tile:has(use[href='#is-RESTARTING'])")).contains("sql-", "installing (restarting)");
        assertThat(page.locator(".tile:focus").count()).as("the focus stays").isOne();
        assertThat(page.innerText("#needs")).contains("2 machines have no agent yet");
        assertThat(page.innerText("#tonight b")).isEqualTo("3 machines restart.");
        assertThat(visitor.barriersInBothLanguages(page, "map")).isEmpty();
        page.click(".tile.is-INSTALLING");
        assertThat(page.url()).contains("/fleets/mapped/machines/sql-");
    }

    @Test
    void theOverviewNoticesAMachineOfALargeFleet(Visitor visitor) throws IOException, InterruptedException {
        page.navigate("/");

        large.send(PATCH, "POST", "/reports", """
                [{"machine": "web-000007", "seq": 1, "outcome": "OFFLINE"}]""");

        assertThat(page.innerText(".urgent:has(a[href^='/fleets/counted/']) summary b"))
                .isEqualTo("1 machine is offline");
        assertThat(visitor.barriersInBothLanguages(page, "overview")).isEmpty();
        follow(page, "counted");
        assertThat(page.locator(".aggregate").allInnerTexts())
                .as("the default rings")
                .map(String::strip)
                .containsExactly("26 protected", "475 protected");
        assertThat(page.innerText(".tile")).contains("offline");
        assertThat(page.locator(".tile b").allInnerTexts()).containsExactly("web-000007");
        assertThat(visitor.barriersInBothLanguages(page, "map-large")).isEmpty();
    }

    @Test
    void theHeaderFindsAMachineInAnyFleet(Visitor visitor) {
        page.navigate("/");
        page.fill("header [name=search]", "WEB-000500");
        press(page, "Find");

        assertThat(page.innerText("main"))
                .contains("counted: 1 machine", "web-000500")
                .doesNotContain("mapped");
        assertThat(visitor.barriersInBothLanguages(page, "machine-search")).isEmpty();
    }

    @Test
    void thisMonthListsTheRollouts() {
        page.navigate("/fleets/mapped");

        page.locator("#rollouts .month").waitFor();
        assertThat(page.innerText("#rollouts")).contains("January 2025", "Windows Server 2025");
    }

    @Test
    void theTabsLeadToEveryPage() {
        page.navigate("/fleets/counted");
        List<String> tabs = links(".tabs > a");

        assertThat(tabs).hasSize(6);
        for (String tab : tabs) {
            assertThat(page.navigate(tab).status()).isEqualTo(200);
            assertThat(page.locator("nav a").allInnerTexts()).doesNotHaveDuplicates();
            assertThat(links(".tabs > [aria-current]")).containsExactly(tab);
            assertThat(links(".subtabs a"))
                    .allSatisfy(link -> assertThat(page.request().get(link).text())
                            .contains("href=\"" + link + "\" aria-current=\"page\""));
        }
    }

    private static List<String> links(String selector) {
        return page.locator(selector).all().stream()
                .map(link -> link.getAttribute("href"))
                .toList();
    }
}

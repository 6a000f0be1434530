package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.confirm;
import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.console.Visitor.pressAndConfirm;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// An operator follows the first page's advice until no service is in danger.
@ExtendWith({SharedStack.class, Visit.class})
class ServicesInBrowserTest {
    private static final String PATCH = "patch-service";
    private static final String FLEET = "/fleets/served";
    private static final String FILE = """
            fleet: served
            defaults: {kb: KB5048667, window: "saturday 22:00-04:00 UTC"}
            policy: {allowOutages: [print]}
            clusters:
              - {name: sql, witness: file-share, witnessHost: fs, nodes: [{name: sql-1, runsOn: esx-1}, {name: sql-2, runsOn: esx-2}]}
              - {name: files, witness: none, nodes: [files-1, files-2]}
            servers:
              - {name: fs, runsOn: esx-3}
              - {name: [dc-1, dc-2], roles: [domain-controller], runsOn: esx-1}
              - {name: [print-1, print-2], runsOn: esx-2}
              - {name: [app-1, app-2], runsOn: esx-2}
              - {name: [web-1, web-2], runsOn: esx-1}
              - {name: web-3, runsOn: esx-3}
              - {name: [log-1, log-2]}
              - {name: old, product: windows-server-2016, productGuessed: true, kb: KB5048671}
            neverTogether:
              - {name: partners, machines: [sql-1, sql-2]}
              - {name: print, machines: [print-1, print-2]}
              - {name: app, machines: [app-1, app-2], proposed: true}
              - {name: log, machines: [log-1, log-2], proposed: true}
              - {name: web, machines: [web-1, web-2, web-3], maxUnavailable: 50%, minAvailable: 2}
            """;

    private SampleFleet fleet;

    @Test
    void dangersStayListedUntilTheyAreFixed(Visitor visitor, @TempDir Path folder)
            throws IOException, InterruptedException {
        Cli.Result applied = SharedStack.CLI.run(
                "apply", Files.writeString(folder.resolve("fleet.yaml"), FILE).toString());
        assertThat(applied.exitCode()).as("%s", applied.err()).isZero();
        try (HttpClient http = HttpClient.newHttpClient()) {
            fleet = new SampleFleet(http, SharedStack.token(SharedStack.CLI), "served");
            try {
                assertRestAndCommand();
                Page page = visitor.signedIn("operator", new NewContextOptions());
                followAdvice(page, visitor);
                assertOutageCanBeAllowed(page);
                assertViewerOnlyReads(visitor);
                recordMove(page, visitor);
                setWitnesses(page, visitor);
                editGroups(page, visitor);

                assertThat(page.innerText("#answer")).isEqualTo("No known danger from one failure");
                page.navigate(FLEET);
                assertThat(page.locator(".advice").count()).isZero();
                page.navigate(FLEET + "/machines?search=old");
                assertThat(page.innerText("tbody")).contains("2016 or later (a guess)");
                page.close();
            } finally {
                fleet.send(PATCH, "DELETE", "", "");
                fleet.send("licensing-service", "DELETE", "", "");
            }
        }
    }

    private void assertRestAndCommand() throws IOException, InterruptedException {
        JsonNode first = get("/services?brief=true&limit=2");
        JsonNode rest =
                get("/services?brief=true&after=" + first.path("next").asText().replace(" ", "%20"));

        assertThat(first.path("endangered").asInt()).isEqualTo(3);
        assertThat(first.findValuesAsText("service")).containsExactly("domain-controllers", "files");
        assertThat(rest.findValuesAsText("service")).containsExactly("web");
        assertThat(SharedStack.CLI.run("fleet", "show", "served").out())
                .containsPattern("web +general +up to 50% at a time, needs 2")
                .containsPattern("app +proposed +one at a time");
    }

    private static void followAdvice(Page page, Visitor visitor) {
        page.navigate(FLEET);
        assertThat(page.innerText(".advice"))
                .contains("One failure would stop 3 services", "Domain controllers, files and 1 more");
        assertThat(visitor.barriersInBothLanguages(page, "services-advice")).isEmpty();
        follow(page, "Show: Services");

        assertThat(names(page)).containsExactly("Domain controllers", "files", "web", "print", "sql", "app", "log");
        assertThat(row(page, "web")).contains("up to 50% at a time · needs 2", "It stops if esx-1 fails.");
        assertThat(row(page, "print")).contains("Outage allowed");
        assertThat(row(page, "sql")).contains("Survives one failure", "Also the group partners");
        assertThat(row(page, "app")).contains("Guess", "It stops if esx-2 fails.");
        assertThat(visitor.barriersInBothLanguages(page, "services")).isEmpty();
    }

    private static void assertViewerOnlyReads(Visitor visitor) {
        Page page = visitor.signedIn("viewer", new NewContextOptions());
        page.navigate(FLEET + "/services");
        assertThat(page.locator("main :is(button, [href*='/services/'])").allInnerTexts())
                .containsExactly("Stress test");
        assertThat(page.request()
                        .post(FLEET + "/services/move", Visitor.form("machine=dc-2&host=esx-2"))
                        .status())
                .isEqualTo(403);
        page.close();
    }

    private static void assertOutageCanBeAllowed(Page page) {
        page.getByLabel("Allow its outage: Domain controllers").click();
        assertThat(page.inputValue("[name=allowOutages]")).isEqualTo("print\ndomain-controllers");
        page.navigate(FLEET + "/services");
    }

    private void recordMove(Page page, Visitor visitor) throws IOException, InterruptedException {
        assertThat(row(page, "Domain controllers")).contains("Move dc-2 to esx-3.");
        follow(page, "Record the move: dc-2");
        assertThat(visitor.barriersInBothLanguages(page, "move")).isEmpty();
        press(page, "Preview");
        assertThat(page.innerText("main")).contains("dc-2 · Host\tesx-1\tesx-3", "no longer stops Domain controllers");
        assertThat(get("/machines/dc-2/placement").findValuesAsText("name")).containsExactly("esx-1");
        confirm(page);
        assertThat(get("/machines/dc-2/placement").findValuesAsText("name")).containsExactly("esx-3");
        assertThat(row(page, "Domain controllers")).contains("Survives one failure");

        follow(page, "Change host: log");
        page.fill("[name=newHost]", "log-1");
        press(page, "Preview");
        assertThat(page.innerText(".mistake")).contains("would run on itself");
        visitor.complaints().removeIf(complaint -> complaint.contains("status of 400"));
        follow(page, "Cancel");
    }

    private void setWitnesses(Page page, Visitor visitor) throws IOException, InterruptedException {
        follow(page, "Record the witness");
        assertThat(visitor.barriersInBothLanguages(page, "witness")).isEmpty();
        page.selectOption("[name=witness]", "cloud");
        pressAndConfirm(page, "Preview");
        assertThat(row(page, "files")).contains("Hosts unknown", "Witness: cloud");

        follow(page, "Set witness: sql");
        page.selectOption("[name=witness]", "cloud");
        pressAndConfirm(page, "Preview");
        assertThat(get("/clusters/sql").has("witnessHost")).isFalse();
    }

    private void editGroups(Page page, Visitor visitor) throws IOException, InterruptedException {
        pressAndConfirm(page, "Decline: app");
        pressAndConfirm(page, "Confirm: log");
        assertThat(names(page)).contains("log").doesNotContain("app");
        assertThat(get("/groups").findValues("proposed")).isEmpty();

        follow(page, "Edit: web");
        assertThat(visitor.barriersInBothLanguages(page, "group")).isEmpty();
        assertThat(page.inputValue("[name=maxUnavailable]")).isEqualTo("50%");
        page.fill("[name=maxUnavailable]", "");
        page.fill("[name=minAvailable]", "");
        pressAndConfirm(page, "Preview");
        JsonNode web = get("/services?name=web").at("/items/0/groups/0");
        assertThat(web.path("machines")).hasSize(3);
        assertThat(web.fieldNames()).toIterable().doesNotContain("maxUnavailable", "minAvailable");
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        return Json.parse(fleet.send(PATCH, "GET", path, ""));
    }

    private static List<String> names(Page page) {
        return page.locator("#service-list th > b").allInnerTexts();
    }

    private static String row(Page page, String service) {
        return page.innerText("#service-list tr:has(th > b:text-is('%s'))".formatted(service));
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.console.Visitor.pressAndConfirm;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// An administrator selects an application, whose name needs escaping in a page and in an address.
@ExtendWith({SharedStack.class, Visit.class})
class ApplicationsInBrowserTest {
    private static final String NAME = "tiered";
    private static final String FLEET = "/fleets/" + NAME;
    private static final String ERP = "ERP & <Co>";

    /// Stands for a Teams channel, and accepts every message.
    private static HttpServer teams;

    @BeforeAll
    static void createFleet() throws IOException {
        teams = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", request -> {
            request.sendResponseHeaders(202, -1);
            request.close();
        });
        teams.start();
        AppliedFleet.apply(NAME, """
                zone: UTC
                defaults: {kb: up-to-date, window: "saturday 22:00-04:00"}
                clusters: [{name: sql, witness: cloud, nodes: 2}]
                servers:
                  - {name: db, product: windows-server-2022, edition: standard}
                  - {name: erp-app, application: "ERP & <Co>", needs: [db]}
                  - {name: erp-web, application: "ERP & <Co>", needs: [erp-app]}
                  - {name: [web-1, web-2, files-1, files-2]}
                """, "--from=2026-11");
    }

    @AfterAll
    static void deleteFleet() {
        AppliedFleet.delete(NAME);
        teams.stop(0);
    }

    @Test
    void servicesLeadToTheMachinesAndThePlanOfAnApplication(Visitor visitor) {
        Page page = visitor.signedIn("viewer", new NewContextOptions());
        page.navigate(FLEET + "/services");
        assertThat(page.locator("#application-list tr:has-text('ERP') td").allInnerTexts())
                .containsExactly("erp-app (Needs: db)\nerp-web (Needs: erp-app)", "db, erp-app, erp-web");
        assertThat(visitor.barriersInBothLanguages(page, "applications")).isEmpty();

        follow(page, ERP);
        assertThat(page.locator("tbody th a").allInnerTexts()).containsExactly("erp-app", "erp-web");

        follow(page, "erp-app");
        assertThat(page.innerText("#application")).contains(ERP, "Needs: db");
        assertThat(page.locator("#application form").count()).isZero();

        page.navigate(page.locator("#application a[href*='/plan']").getAttribute("href"));
        assertThat(page.innerText("main h1")).endsWith(ERP);
        assertThat(page.locator("table.keyed tbody th a[href*='/machines/']").allInnerTexts())
                .containsExactlyInAnyOrder("db", "erp-app", "erp-web");
        assertThat(page.innerText("[aria-labelledby=outages]")).contains(ERP);
        assertThat(visitor.barriersInBothLanguages(page, "application-plan")).isEmpty();
    }

    @Test
    void machinesPageEditsBoth(Visitor visitor) {
        Page page = visitor.signedIn("operator", new NewContextOptions());

        new FormWalk("application", FLEET + "/machines/web-#")
                .field("application", "Shop & more #")
                .field("needs", "SQL, files-#", "flies-1", "web-1")
                .walk(page);

        page.navigate(FLEET + "/machines/web-2");
        assertThat(page.innerText("#application")).contains("Shop & more 2", "Needs: files-2, sql");
        page.click("#application summary");
        assertThat(visitor.barriersInBothLanguages(page, "machine-application")).isEmpty();
        visitor.complaints().removeIf(complaint -> complaint.contains("status of 400"));
    }

    @Test
    void holdAndMessageTargetSelectIt(Visitor visitor) {
        Page page = visitor.signedIn("admin", new NewContextOptions());
        page.navigate(FLEET + "/messages");
        page.fill("#target [name=name]", "owner");
        page.selectOption("#target [name=kind]", "teams");
        page.fill("#target [name=url]", "http://127.0.0.1:" + teams.getAddress().getPort() + "/");
        page.selectOption("#target [name=application]", ERP);
        press(page, "Save");
        assertThat(page.innerText(".work")).contains("Application: " + ERP);

        page.navigate(FLEET + "/holds");
        page.fill("[data-form=hold] [name=name]", "close");
        page.fill("[data-form=hold] [name=reason]", "month-end close");
        page.selectOption("[data-form=hold] [name=application]", ERP);
        pressAndConfirm(page, "Add hold");

        assertThat(page.innerText("tbody")).contains("Application " + ERP).doesNotContain("this fleet");
        assertThat(output("hold", "list", NAME)).contains("application " + ERP);
        assertThat(output("notify", "list", NAME)).contains(ERP, "restarts,end");
        assertThat(output("machine", "list", NAME, "--application", "erp&<co>"))
                .contains("erp-app")
                .doesNotContain("files-1");
        output("hold", "remove", NAME, "close");
    }

    private static String output(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        return result.out();
    }
}

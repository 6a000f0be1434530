package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The command and the console show beforehand what a restart does to a live fleet's applications.
@ExtendWith({SharedStack.class, Visit.class})
class PlannedOutagesTest {
    private static final String FLEET = "planned-outages";
    private static final String PAGE = "/fleets/" + FLEET;

    @AfterEach
    void remove() {
        AppliedFleet.delete(FLEET);
    }

    @Test
    void plansAndPreviewsNameTheOutageOfAnApplication(Visitor visitor) throws IOException {
        AppliedFleet.apply(FLEET, """
                defaults: {kb: up-to-date, window: "saturday 20:00-04:00 UTC"}
                servers:
                  - {name: db, product: windows-server-2022, edition: standard}
                  - {name: app, application: "Buchführung & Co", needs: [db]}
                  - {name: web, application: "Buchführung & Co", needs: [app]}
                """, "--from=2026-11");

        assertThat(run("plan", "--fleet", FLEET, "--month=2026-11"))
                .containsPattern("Buchführung & Co +\\d+ Nov 2026, .* db +app, web")
                .contains("The restart of db interrupts app, web");
        assertThat(run("fleet", "resume", FLEET, "--dry-run")).contains("The application Buchführung & Co is down");
        assertThat(run("machine", "restart", FLEET, "db", "--dry-run"))
                .contains("These servers are interrupted when db restarts: app, web")
                .doesNotContain("guests");
        assertThat(run("machine", "restart", FLEET, "web", "--dry-run")).doesNotContain("interrupted");

        Page page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate(PAGE + "/plan?month=2026-11");
        assertThat(page.innerText("[aria-labelledby=outages]")).contains("Buchführung & Co", "app, web");
        assertThat(visitor.barriers(page, "planned-outages")).isEmpty();
        page.navigate(PAGE + "/machines/db");
        follow(page, "Restart now");
        assertThat(page.innerText("main")).contains("Its restart interrupts these servers: app, web");
        try (Page german = visitor.signedIn("viewer", new NewContextOptions().setLocale("de-DE"))) {
            german.navigate(PAGE + "/plan?month=2026-11");
            assertThat(german.innerText("main")).contains("Ausfälle von Anwendungen", "Minuten");
            assertThat(Visitor.englishOn(german)).isEmpty();
        }
    }

    private static String run(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out();
    }
}

package io.hotfleet.system.console;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.stack.SharedStack.CLI;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.integration.Workflow;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What is done in the console shows in the command, and the other way round.
@ExtendWith({SharedStack.class, Visit.class})
class MessagesAndAgentsTest {
    @TempDir
    private Path folder;

    @Test
    void aWebhooksEventsAreChosenWithTheCommandAndInTheConsole(Visitor visitor) throws Exception {
        SampleFleet.enterMany("hooked", 1);
        String url = "--url=http://127.0.0.1:1/downtime";
        assertThat(CLI.run("webhook", "add", "hooked", "prtg", url, "--events=reboots")
                        .err())
                .containsExactly("hotfleet: --events: must match \"rollouts|restarts\"");
        assertThat(CLI.run("webhook", "add", "hooked", "prtg", url, "--events=restarts")
                        .out())
                .containsPattern("prtg .* restarts");
        assertThat(CLI.run("webhook", "add", "hooked", "prtg", url).err()).anyMatch(line -> line.contains("--replace"));

        Page page = visitor.signedIn("admin", new NewContextOptions());
        page.navigate("/fleets/hooked/webhooks?edit=prtg");
        assertThat(page.getByLabel("Events").inputValue()).isEqualTo("restarts");
        page.getByLabel("Events").selectOption("Rollouts");
        press(page, "Save");
        assertThat(CLI.run("webhook", "list", "hooked").out()).containsPattern("prtg .* rollouts");

        assertThat(CLI.run("webhook", "remove", "hooked", "prtg").exitCode()).isZero();
        assertThat(CLI.run("webhook", "list", "hooked").out()).contains("no webhooks");
    }

    @Test
    void targetIsAddedEditedAndTested(Visitor visitor) throws Exception {
        SampleFleet.enterMany("messaged", 1);
        Page page = visitor.signedIn("admin", new NewContextOptions());
        try (Workflow workflow = new Workflow()) {
            Path address =
                    Files.writeString(folder.resolve("address.txt"), workflow.url() + "\r\n", StandardCharsets.UTF_16);
            assertThat(CLI.run("notify", "add", "messaged", "channel", "--teams=" + address, "--events=finding")
                            .exitCode())
                    .isZero();

            page.navigate("/fleets/messaged/messages");
            follow(page, "Edit");
            page.getByLabel("Language of the messages").selectOption("de");
            press(page, "Save");
            press(page, "Send test");
            assertThat(page.content()).contains("The test message was accepted").doesNotContain(Workflow.SIGNATURE);
            assertThat(workflow.cards)
                    .singleElement()
                    .asString()
                    .contains("Testnachricht", SharedStack.url("console") + "/fleets/messaged/messages");

            workflow.available.set(false);
            assertThat(CLI.run("notify", "test", "messaged", "channel").exitCode())
                    .isOne();
            page.navigate("/fleets/messaged");
            showProblem(page, "Messages are not being delivered");
            assertThat(page.innerText("main")).contains("Failing since", "returned status 503");
            assertThat(visitor.barriers(page, "messages")).isEmpty();
        }
        assertThat(CLI.run("notify", "remove", "messaged", "channel").exitCode())
                .isZero();
    }

    @Test
    void agentsAreShownAndTheButtonGivesTheCommandsPackage(Visitor visitor) throws Exception {
        SampleFleet.enterMany("equipped", 2);
        new Api(SharedStack.url("patch-service"), SharedStack.token(CLI), null)
                .change("PUT", "fleets/equipped/machines/web-000001/agent", """
                {"version": "0.3.0", "mode": "REPORT_ONLY", "selfTest":
                 {"passed": 9, "failed": 1, "skipped": 0, "failures": [{"check": "Clock", "detail": "<b>wrong</b>"}]}}""");
        Path written = folder.resolve("agent.zip");
        Cli.Result result = CLI.run("agent", "package", "equipped", "-o", written.toString());
        Page page = visitor.signedIn("admin", new NewContextOptions());
        page.navigate("/fleets/equipped");
        showProblem(page, "no agent yet");
        Path downloaded = page.waitForDownload(
                        () -> page.getByText("Download agent package").click())
                .path();

        assertThat(result.out()).contains("for 2 machines");
        assertThat(result.err()).anyMatch(line -> line.contains("other servers cannot reach"));
        assertThat(names(downloaded)).isEqualTo(names(written)).contains("hotfleet.json", "Install-HotfleetAgent.ps1");
        assertThat(page.innerText("tbody")).contains("0.3.0", "Reports only", "Clock: <b>wrong</b>", "No agent yet");
        assertThat(visitor.barriers(page, "agents")).isEmpty();
        assertThat(CLI.run("agent", "list", "equipped").out()).contains("report-only", "1 failed: Clock");
    }

    @Test
    void unverifiedServerIsShownAsTextAndCanBeAdded(Visitor visitor) throws Exception {
        SampleFleet.enterMany("approached", 1);
        Path written = folder.resolve("agent.zip");
        assertThat(CLI.run("agent", "package", "approached", "-o", written.toString())
                        .exitCode())
                .isZero();
        try (ZipFile zip = new ZipFile(written.toFile())) {
            byte[] settings = zip.getInputStream(zip.getEntry("hotfleet.json")).readAllBytes();
            String token = Json.parse(new String(settings, StandardCharsets.UTF_8))
                    .path("token")
                    .asText();
            assertThat(new Api(SharedStack.url("licensing-service"), token, null)
                            .ask("POST", "connect", """
                    {"machine": "extra-1", "hardwareId": "<b>hw</b>", "facts": {"product": "windows-server-2025"}}""")
                            .status())
                    .isEqualTo(422);
        }
        Page page = visitor.signedIn("admin", new NewContextOptions());
        page.navigate("/fleets/approached/agents");

        assertThat(page.innerText("#unverified")).contains("extra-1", "<b>hw</b>");
        assertThat(visitor.barriers(page, "unverified")).isEmpty();
        follow(page, "Add a server");
        assertThat(page.inputValue("input[name=name]")).isEqualTo("extra-1");
    }

    private static List<String> names(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    private static void showProblem(Page page, String title) {
        page.click("#needs li:has(summary:has-text('%s')) > .to-problem".formatted(title));
        page.waitForLoadState();
    }
}

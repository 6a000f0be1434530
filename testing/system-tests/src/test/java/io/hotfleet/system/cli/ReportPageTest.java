package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Chromium;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The report's page in a real browser.
class ReportPageTest {

    @TempDir
    Path folder;

    @Test
    void showsTheFiguresInABrowser() throws IOException, InterruptedException {
        Path browser = Chromium.require();
        Path page = folder.resolve("report.html");
        Cli.Result result = Cli.inTarget("report page")
                .run(
                        "rehearse",
                        Cli.ROOT.resolve("examples/contoso.yaml").toString(),
                        "--from=2025-01",
                        "--html",
                        page.toString(),
                        "--quiet");

        String shown = open(browser, page);

        assertThat(result.exitCode()).isZero();
        assertThat(shown).contains("contoso", "992", "<svg");
    }

    /// The page after its scripts ran.
    private String open(Path browser, Path page) throws IOException, InterruptedException {
        Path dom = folder.resolve("dom.html");
        Process process = new ProcessBuilder(
                        browser.toString(),
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--user-data-dir=" + folder.resolve("profile"),
                        "--virtual-time-budget=5000",
                        "--dump-dom",
                        page.toUri().toString())
                .redirectOutput(dom.toFile())
                .redirectError(folder.resolve("browser.log").toFile())
                .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return Files.readString(dom, StandardCharsets.UTF_8);
    }
}

package io.hotfleet.system.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
import io.hotfleet.system.stack.Page;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The README's scenario prints what the README shows, through the command and through curl.
@ExtendWith(Simulation.class)
@BesideSharedStack
@Tag("essential")
class ReadmeScenarioTest {
    private static final Duration LONGEST = Duration.ofMinutes(5);

    @Test
    void theCommandPrintsTheVerdict() {
        String file = Page.words(CommandBlock.SCENARIO.lines(1).getFirst()).getLast();

        Cli.Result result = Simulation.run(Cli.ROOT.resolve(file));

        assertThat(result.exitCode()).as("%s", result).isZero();
        assertIsTheDocumentedVerdict(result.out());
    }

    @Test
    void curlReturnsTheSameVerdict() throws IOException, InterruptedException {
        List<String> requests = CommandBlock.SCENARIO_OVER_REST.lines(3);
        String token = SharedStack.token(Simulation.CLI);

        assertThat(bash(requests.getFirst(), token)).contains("\"run\"");
        String text = await().atMost(LONGEST)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> bash(requests.get(1), token), response -> !response.contains("is running"));

        assertIsTheDocumentedVerdict(text);
        assertThat(bash(requests.getLast(), token)).startsWith("Check of fabrikam");
    }

    /// The README omits lines where it has an ellipsis, and the manual has the end.
    private static void assertIsTheDocumentedVerdict(String verdict) {
        List<String> documented = Stream.concat(
                        CommandBlock.SCENARIO_VERDICT.lines().stream().map(line -> line.equals("…") ? ">>>>" : line),
                        CommandBlock.SCENARIO_FIGURES.lines().stream())
                .toList();
        assertLinesMatch(documented, verdict.lines().map(String::strip).toList());
    }

    private static String bash(String request, String token) throws IOException, InterruptedException {
        String local = request.replace(
                "http://127.0.0.1:8083", Simulation.api("node-simulator").url());
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", local)
                .directory(Cli.ROOT.toFile())
                .redirectErrorStream(true);
        shell.environment().put("TOKEN", token);
        shell.environment().put("no_proxy", "127.0.0.1");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s", output).isZero();
        return output;
    }
}

package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every scenario, played once and one after another on one deployment, as its user would. No other test runs
/// meanwhile: on two processors a second deployment stalls the nodes for seconds, and promises about requests break.
///
/// `HOTFLEET_TEST_SCENARIOS` names some of them; all take 23 minutes. `HOTFLEET_TEST_MACHINERY` names a program that
/// takes `fail-node`, `start-node`, `cut-node` and `join-node` with the number of a Kubernetes node.
@ExtendWith(Cluster.class)
@Isolated
@Tag("cluster")
@Tag("scenarios")
class ScenariosTest {

    private static final Duration LONGEST = Duration.ofMinutes(45);
    private static final Path OUT = Path.of("target", "scenarios").toAbsolutePath();
    private static final Path AGAIN = OUT.resolve("again");
    private static final int LAST_LINES = 12;
    private static final String MACHINERY = System.getenv("HOTFLEET_TEST_MACHINERY");

    private static final List<Cli.Result> results = new ArrayList<>();

    /// What is not fine is played again, once: where the machine stalls for seconds a play says little about promises.
    @BeforeAll
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    static void play() throws IOException {
        Deployed.remove();
        for (String scenario : scenarios()) {
            Files.deleteIfExists(AGAIN.resolve(scenario + ".json"));
            Files.deleteIfExists(OUT.resolve(scenario + ".json"));
        }
        play(scenarios(), OUT);
        List<String> again = new ArrayList<>();
        for (String scenario : scenarios()) {
            if (!isFine(OUT, scenario)) {
                again.add(scenario);
            }
        }
        if (!again.isEmpty()) {
            System.out.println("played again: %s%n%s".formatted(again, logTail()));
            play(again, AGAIN);
        }
    }

    private static void play(List<String> scenarios, Path out) {
        List<String> command = new ArrayList<>(List.of("scenario"));
        command.addAll(scenarios);
        command.addAll(List.of("--kubectl", Cluster.command(), "--out", out.toString()));
        for (String what : List.of("fail-node", "start-node", "cut-node", "join-node")) {
            command.addAll(List.of("--" + what, MACHINERY + " " + what + " {number}"));
        }
        results.add(Cli.inTarget("scenario home")
                .start(command.toArray(String[]::new))
                .await(LONGEST));
    }

    private static boolean isFine(Path out, String scenario) throws IOException {
        Path file = out.resolve(scenario + ".json");
        if (!Files.exists(file)) {
            return false;
        }
        JsonNode outcome = Json.parse(Files.readString(file));
        boolean isFine = outcome.path("failure").isNull()
                && outcome.path("promises").valueStream().allMatch(JsonNode::asBoolean);
        if (!isFine) {
            System.out.println(Files.readString(out.resolve(scenario + ".txt")));
        }
        return isFine;
    }

    static List<String> scenarios() {
        String some = System.getenv("HOTFLEET_TEST_SCENARIOS");
        return some == null ? List.of("year", "chaos", "scale", "drain", "upgrade", "cut") : List.of(some.split(" "));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyPromiseHolds(String scenario) throws IOException {
        JsonNode outcome = outcome(scenario);
        String shown = Files.readString(folder(scenario).resolve(scenario + ".txt"));

        assertThat(outcome.path("failure").isNull()).as(shown).isTrue();
        assertThat(outcome.path("promises").properties()).as(shown).isNotEmpty().allMatch(promise -> promise.getValue()
                .asBoolean());
    }

    @Test
    void theYearRestartsPodsAsOftenAsItsStrategiesSay() throws IOException {
        assumeThat(scenarios()).contains("year");
        JsonNode figures = outcome("year").path("figures");

        assertThat(figures.findValues("restarts").toString()).isEqualTo("[[12,12,12], [12,12,12], [4,4,4]]");
        assertThat(figures.get(0).at("/seen/sessionsBroken").asInt()).isPositive();
        assertThat(Files.readString(folder("year").resolve("year.svg"))).startsWith("<svg");
    }

    @Test
    void nothingIsLeftOnTheCluster() {
        assertThat(results.getLast().exitCode()).as(logTail()).isZero();
        assertThat(Cluster.kubectl("get", "namespaces", "-o", "name")).doesNotContain("hotfleet-play");
    }

    private static JsonNode outcome(String scenario) throws IOException {
        Path file = folder(scenario).resolve(scenario + ".json");
        assertThat(file).as(logTail()).exists();
        return Json.parse(Files.readString(file));
    }

    private static Path folder(String scenario) {
        return Files.exists(AGAIN.resolve(scenario + ".json")) ? AGAIN : OUT;
    }

    private static String logTail() {
        List<String> lines = results.getLast().err();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }
}

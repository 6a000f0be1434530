package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.CommandBlock;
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
/// `HOTFLEET_TEST_SCENARIOS` names some of them, or `failover`; the default ones take 23 to 45 minutes.
/// `HOTFLEET_TEST_MACHINERY` names a program that
/// takes `fail-node`, `start-node`, `cut-node` and `join-node` with the number of a Kubernetes node.
@ExtendWith(Cluster.class)
@Isolated
@Tag("scenarios")
class ScenariosTest {

    private static final Duration LONGEST = Duration.ofMinutes(60);
    private static final Path OUT = Path.of("target", "scenarios").toAbsolutePath();
    private static final int LAST_LINES = 12;
    private static final String MACHINERY = System.getenv("HOTFLEET_TEST_MACHINERY");
    private static final String NEEDS_MACHINERY = "the scenarios cut and failover need HOTFLEET_TEST_MACHINERY";

    private static Cli.Result result;

    /// Nothing is retried. Even a run that does not finish may have violated a guarantee before it stopped.
    @BeforeAll
    @Timeout(value = 65, unit = TimeUnit.MINUTES)
    static void play() throws IOException {
        Deployed.remove();
        for (String scenario : scenarios()) {
            Files.deleteIfExists(OUT.resolve(scenario + ".json"));
        }
        List<String> possible =
                scenarios().stream().filter(ScenariosTest::isPossible).toList();
        assertThat(possible).as(NEEDS_MACHINERY).isNotEmpty();
        List<String> command = new ArrayList<>(List.of("scenario"));
        command.addAll(possible);
        command.addAll(List.of("--kubectl", Cluster.command(), "--out", OUT.toString()));
        if (MACHINERY != null) {
            for (String what : List.of("fail-node", "start-node", "cut-node", "join-node")) {
                command.addAll(List.of("--" + what, MACHINERY + " " + what + " {number}"));
            }
        }
        if (possible.equals(List.of("failover")) && "1".equals(System.getenv("HOTFLEET_TEST_NATIVE"))) {
            command.add("--native");
        }
        result = Cli.inTarget("scenario home")
                .start(command.toArray(String[]::new))
                .await(LONGEST);
    }

    private static boolean isPossible(String scenario) {
        return MACHINERY != null || !List.of("cut", "failover").contains(scenario);
    }

    static List<String> scenarios() {
        String some = System.getenv("HOTFLEET_TEST_SCENARIOS");
        String ofReadme = CommandBlock.SCALE.lines(2).getLast().replace("./hotfleet scenario ", "");
        return some == null ? List.of("year", ofReadme, "scale", "drain", "upgrade", "cut") : List.of(some.split(" "));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyPromiseHolds(String scenario) throws IOException {
        assumeTrue(isPossible(scenario), NEEDS_MACHINERY);
        JsonNode outcome = outcome(scenario);
        String shown = Files.readString(OUT.resolve(scenario + ".txt"));

        assertThat(outcome.path("failure").isNull()).as(shown).isTrue();
        assertThat(outcome.path("promises").properties()).as(shown).isNotEmpty().allMatch(promise -> promise.getValue()
                .asBoolean());
    }

    @Test
    void theYearRestartsPodsAsOftenAsItsStrategiesSay() throws IOException {
        assumeTrue(scenarios().contains("year"), "HOTFLEET_TEST_SCENARIOS omits year");
        JsonNode figures = outcome("year").path("figures");

        assertThat(figures.findValues("restarts").toString()).isEqualTo("[[12,12,12], [12,12,12], [4,4,4]]");
        assertThat(figures.get(0).at("/seen/sessionsBroken").asInt()).isPositive();
        assertThat(Files.readString(OUT.resolve("year.svg"))).startsWith("<svg");
    }

    @Test
    void nothingIsLeftOnTheCluster() {
        assertThat(result.exitCode()).as(logTail()).isZero();
        assertThat(Cluster.kubectl("get", "namespaces", "-o", "name")).doesNotContain("hotfleet-play");
    }

    private static JsonNode outcome(String scenario) throws IOException {
        Path file = OUT.resolve(scenario + ".json");
        assertThat(file).as(logTail()).exists();
        return Json.parse(Files.readString(file));
    }

    private static String logTail() {
        List<String> lines = result.err();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }
}

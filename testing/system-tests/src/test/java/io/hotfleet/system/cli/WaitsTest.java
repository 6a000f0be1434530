package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Keeps the benchmarks of tables in step with the commands, pages and endpoints that they call. No time is judged.
@Isolated
@Tag("slow")
class WaitsTest {

    @Test
    void everyWaitEndsWithItsAnswer() {
        assertThat(bench("waits", "--runs=1")).contains("command/init", "console/decision", "the three answers");
    }

    @Test
    void theYearIsMeasuredOnTheJvmWithOrWithoutANativeExecutable() {
        assertThat(bench("native", "--runs=2")).containsPattern("JVM +16 +2 ");
    }

    private static String bench(String what, String runs) {
        Cli.Result result =
                Cli.inTarget(what).start("bench", what, "--sizes=16", runs).await(Duration.ofMinutes(30));
        assertThat(result.exitCode())
                .as("%s%n%s", result.out(), String.join("\n", result.err()))
                .isZero();
        return result.out();
    }
}

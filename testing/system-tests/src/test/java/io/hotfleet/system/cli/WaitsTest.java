package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Keeps the benchmarks in step with the commands, pages and endpoints that they call. No time is judged.
@Isolated
@Tag("slow")
class WaitsTest {

    @Test
    void everyWaitEndsWithItsAnswer() {
        assertThat(bench("waits", "--sizes=16", "--runs=1"))
                .contains("command/init", "console/decision", "the three answers");
    }

    @Test
    void theYearIsMeasuredOnTheJvmWithOrWithoutANativeExecutable() {
        assertThat(bench("native", "--sizes=16", "--runs=2")).containsPattern("JVM +16 +2 ");
    }

    @Test
    void theLiveMonthUpdatesEveryMachine() {
        assertThat(bench("live", "--sizes=200", "--seed=1")).contains("200 of 200 machines got");
    }

    private static String bench(String what, String sizes, String option) {
        Cli.Result result =
                Cli.inTarget(what).start("bench", what, sizes, option).await(Duration.ofMinutes(30));
        assertThat(result.exitCode())
                .as("%s%n%s", result.out(), String.join("\n", result.err()))
                .isZero();
        return result.out();
    }
}

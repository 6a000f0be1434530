package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// The benchmark checks every response, and exits with 1 if one is wrong.
@Isolated
@Tag("long")
@Tag("floods")
class FloodTest {

    @Test
    void aWellBehavedCallerIsServedDuringEachFlood() {
        Cli.Result result = Cli.inTarget("floods").start("bench", "floods").await(Duration.ofMinutes(30));

        assertThat(result.exitCode())
                .as("%s%n%s", result.out(), String.join("\n", result.err()))
                .isZero();
    }
}

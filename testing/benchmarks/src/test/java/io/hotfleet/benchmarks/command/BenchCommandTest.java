package io.hotfleet.benchmarks.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.terminal.CommandLines;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCommandTest {

    @Test
    void theHelpNamesTheCommandAsUsersTypeIt() {
        StringWriter out = new StringWriter();

        int exitCode = CommandLines.ofTool(new BenchCommand())
                .setOut(new PrintWriter(out))
                .execute("bench", "--help");

        assertThat(exitCode).isZero();
        assertThat(out.toString()).startsWith("Usage: hotfleet bench ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bench rehearsal --sizes 3",
                "bench ingest-nothing",
                "bench --runs 0",
                "bench months --servers 13",
                "bench months --rate flood=1",
                "bench months --gate strict",
                "bench --beside-max many",
                "bench kernel --sizes 2m",
                "bench kernel --beside .",
                "bench live --beside .",
                "bench waits --features command/decision",
                "bench waits --sizes 15",
                "bench native --features init",
                "bench idle --night"
            })
    void badUsageIsRejectedBeforeAnythingStarts(String arguments) {
        assertThat(CommandLines.ofTool(new BenchCommand()).execute(arguments.split(" ")))
                .isEqualTo(2);
    }
}

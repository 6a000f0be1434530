package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandLineTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"rehearse", "check", "explain", "up", "down", "status", "import", "dev", "azure", "actuals"})
    void everyCommandExplainsItself(String command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandLine line = CommandLineFactory.create().setOut(new PrintWriter(out, true));

        int exitCode = line.execute(command, "--help");

        assertThat(exitCode).isZero();
        assertThat(out.toString()).startsWith("Usage: hotfleet " + command).endsWith("\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "unknown",
                "rehearse",
                "rehearse f.yaml --from 2025-13",
                "rehearse f.yaml --seed one",
                "rehearse f.yaml --from 2025-05 --to 2025-01",
                "rehearse f.yaml --runs 0",
                "rehearse f.yaml --json - --csv -",
                "rehearse no-such-file.yaml",
                "check f.yaml --at tomorrow",
                "check",
                "explain web-1",
                "explain web-1 db-1",
                "explain web-1 folder/no-such-file.yaml",
                "check f.yaml --server 127.0.0.1:8083",
                "import no-such-file.json",
                "up --patch-port many",
                "azure",
                "azure enable",
                "azure enable web-1 --only vbs",
                "azure plan --hours-apart 3",
                "azure plan --time-zone Europe/Berlin",
                "azure tag pom.xml",
                "actuals report.json",
                "dev",
                "dev no-service"
            })
    void badUsageIsAnInputErrorBeforeAnythingStarts(String arguments) {
        List<String> args = arguments.isEmpty() ? List.of() : List.of(arguments.split(" "));

        assertThat(CommandLineFactory.create().execute(args.toArray(String[]::new)))
                .isEqualTo(2);
    }

    @Test
    void aDateOfAnotherFormIsAnsweredWithTheFormThatIsAccepted() {
        assertThatThrownBy(() -> CommandLineFactory.create().parseArgs("check", "f.yaml", "--at", "30.11.2026"))
                .hasMessageEndingWith("'30.11.2026' is not a date like 2026-11-30");
    }
}

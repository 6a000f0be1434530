package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Failure;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class OptionNamesTest {
    private static final CommandLine ALL = CommandLineFactory.create();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hold add h --machine x          | 400 | /machine: is unknown        | --machine: is unknown
            hold add h --until 2020-01-01   | 400 | /until: has passed          | --until: has passed
            hold add h --until 2020-01-01   | 400 | /to: is before the start    | --until: is before the start
            hold add h                      | 400 | /reason: is too long        | reason: is too long
            notify add n --email x          | 400 | /to/0: is no address        | --email: is no address
            notify add n --teams-secret x   | 400 | /urlSecret: is no file      | --teams-secret: is no file
            notify add n --restarts-at x    | 400 | /restartsAt: is no time     | --restarts-at: is no time
            machine restart x --expires 9d  | 400 | /expiresInMinutes: is large | --expires: is large
            machine list --sort x           | 400 | sort: is unknown            | --sort: is unknown
            apply f.yaml                    | 400 | /policy/rings/0: is empty   | /policy/rings/0: is empty
            apply f.yaml                    | 0   | /tmp: is a folder           | /tmp: is a folder
            """)
    void aRefusalNamesTheOptionThatWasTyped(String arguments, int status, String detail, String expected) {
        List<CommandLine> commands = ALL.parseArgs(arguments.split(" ", -1)).asCommandLineList();
        Failure named = OptionNames.in(
                Failure.badInput(detail).withStatus(status), commands.getLast().getParseResult());

        assertThat(named).hasMessage(expected);
        assertThat(named.exitCode()).isEqualTo(2);
    }
}

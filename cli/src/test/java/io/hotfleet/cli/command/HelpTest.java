package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.cli.command.InProcess.Result;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

@Tag("thorough")
class HelpTest {
    private static final CommandLine ALL = CommandLineFactory.create();

    static Stream<String> commands() {
        return descendants(ALL)
                .map(command -> command.getCommandSpec().qualifiedName().substring("hotfleet ".length()));
    }

    private static Stream<CommandLine> descendants(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .flatMap(command -> Stream.concat(Stream.of(command), descendants(command)));
    }

    @Test
    void bareCommandPrintsTheHelpButDoesNotSucceed() {
        Result result = run();

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out())
                .isEqualTo(run("--help").out())
                .contains("Commands for every day:", "\n  check ", "\n  machine ", "'hotfleet help' to list all")
                .doesNotContain("\n  backup ", "\n  dev ", "\n  bench ");
    }

    @Test
    void helpBeginsWithTheFirstPageAndListsEachCommandOnce() {
        List<String> groups = Stream.of(run("help").out().split("\n\n", -1))
                .filter(part -> part.startsWith("Commands"))
                .toList();

        assertThat(names(groups.getFirst())).containsExactly("demo", "init", "check", "rehearse", "up", "apply");
        assertThat(names(groups.get(1)))
                .containsExactly("fleet", "machine", "plan", "rollout", "hold", "import", "report");
        assertThat(names(groups.getLast())).startsWith("dev", "learn", "bench");
        assertThat(names(String.join("\n", groups)))
                .doesNotHaveDuplicates()
                .containsAll(ALL.getHelp().subcommands().keySet());
    }

    private static List<String> names(String group) {
        return group.lines()
                .filter(line -> line.matches("  \\w.*"))
                .map(line -> line.strip().split(" ", 2)[0])
                .toList();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpCommandEqualsTheHelpOption(String command) {
        Result result = run(("help " + command).split(" ", -1));

        assertThat(result.exitCode()).isZero();
        assertThat(result.out())
                .startsWith("Usage: hotfleet " + command)
                .doesNotContain("Commands for live fleets:")
                .isEqualTo(run((command + " --help").split(" ", -1)).out());
        assertThat(result.out().lines()).allMatch(line -> line.length() <= 100, "fit in 100 columns");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void wrappingSplitsNoWord(String name) {
        CommandLine command = ALL;
        for (String part : name.split(" ", -1)) {
            command = command.getSubcommands().get(part);
        }
        List<String> words = command.getCommandSpec().args().stream()
                .filter(argument -> !argument.hidden())
                .flatMap(argument -> Stream.of(argument.description()))
                .flatMap(description -> Stream.of(description.formatted().split("\\s+", -1)))
                .toList();

        assertThat(command.getUsageMessage()).contains(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reherse x             | unknown command 'reherse'; did you mean 'rehearse'? (see hotfleet --help)
            help chekc            | unknown command 'chekc'; did you mean 'check'? (see hotfleet --help)
            banana                | unknown command 'banana' (see hotfleet --help)
            azure conect          | unknown command 'conect'; did you mean 'connect'? (see hotfleet azure --help)
            check f.yaml --jsno=- | unknown option '--jsno'; did you mean '--json'? (see hotfleet check --help)
            check --strcit        | unknown option '--strcit'; did you mean '--strict'? (see hotfleet check --help)
            down now              | unexpected argument 'now' (see hotfleet down --help)
            """)
    void typingErrorGetsASuggestion(String arguments, String message) {
        Result result = run(arguments.split(" ", -1));

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).containsExactly("hotfleet: " + message);
    }
}

package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheTrainingTest {
    private static final Pattern README_COMMAND =
            Pattern.compile("(?m)(?:^|^\\$ |`)(?:\\./)?hotfleet ([a-z]+)([^`\\n]*)");

    /// The launcher runs these without the command's jar.
    private static final Set<String> OF_THE_LAUNCHER = Set.of("test", "images");

    /// The training may run while a stack is in use, and must neither start nor stop one.
    private static final Set<String> OF_THE_STACK = Set.of("up", "down", "demo");

    @Test
    void theTrainingRunsEveryCommandOfTheReadmeWithItsOptionsAndTable(@TempDir Path output) throws IOException {
        List<List<String>> trained = CacheTraining.commands(Path.of("../examples"), output);
        List<MatchResult> shown = README_COMMAND
                .matcher(Files.readString(Path.of("../README.md")))
                .results()
                .filter(line -> !OF_THE_LAUNCHER.contains(line.group(1)) && !OF_THE_STACK.contains(line.group(1)))
                .toList();

        assertThat(shown).map(line -> line.group(1)).contains("simulate", "init", "stress", "rehearse");
        for (MatchResult line : shown) {
            List<String> optionsAndTables = Stream.of(line.group(2).split(" "))
                    .filter(word -> word.startsWith("--") || word.endsWith(".csv"))
                    .map(word -> word.endsWith(".csv") ? "../" + word : word)
                    .toList();
            assertThat(trained)
                    .as(line.group())
                    .anyMatch(command ->
                            command.getFirst().equals(line.group(1)) && command.containsAll(optionsAndTables));
        }
    }

    @Test
    @Tag("thorough")
    void theCommandsOnTablesSucceed(@TempDir Path output) throws IOException {
        List<List<String>> onTables = CacheTraining.commands(Path.of("../examples"), output).stream()
                .filter(command -> command.getLast().matches(".*(patch-list\\.csv|\\.xlsx)"))
                .toList();

        assertThat(onTables).isNotEmpty().allSatisfy(command -> assertThat(Main.run(command.toArray(String[]::new)))
                .isZero());
    }

    @Test
    @Tag("thorough")
    void theCommandsForLiveFleetsSucceedWithoutAStack() throws IOException {
        assertThat(LiveTraining.run(Path.of("../examples/fabrikam.yaml"))).containsExactly(0, 0);
    }

    /// A command that fails would leave users without a start cache, and nothing else would fail.
    @Test
    @Tag("thorough")
    void everyTrainingCommandIsValid(@TempDir Path output) throws IOException {
        assertThat(CacheTraining.commands(Path.of("../examples"), output))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(CommandLineFactory.create()
                                .parseArgs(command.toArray(String[]::new))
                                .errors())
                        .isEmpty());
    }
}

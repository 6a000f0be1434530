package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class CacheTrainingTest {

    @Test
    void theCommandsForLiveFleetsSucceedWithoutAStack() throws IOException {
        assertThat(LiveTraining.run(Path.of("../examples/fabrikam.yaml"))).containsExactly(0, 0);
    }

    /// A command that fails would leave users without a start cache, and nothing else would fail.
    @Test
    void everyTrainingCommandIsValid(@TempDir Path output) throws IOException {
        assertThat(CacheTraining.commands(Path.of("../examples"), output))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(CommandLineFactory.create()
                                .parseArgs(command.toArray(String[]::new))
                                .errors())
                        .isEmpty());
    }
}

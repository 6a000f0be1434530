package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CacheTrainingTest {

    /// A command that fails to parse would leave users without a start cache, and nothing else would fail.
    @Test
    void everyTrainingCommandIsValid() {
        assertThat(CacheTraining.commands(Path.of("../examples"), Path.of("target")))
                .isNotEmpty()
                .allSatisfy(command -> assertThat(CommandLineFactory.create()
                                .parseArgs(command.toArray(String[]::new))
                                .errors())
                        .isEmpty());
    }
}

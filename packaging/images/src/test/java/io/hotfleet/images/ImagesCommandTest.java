package io.hotfleet.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.terminal.CommandLines;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ImagesCommandTest {

    @Test
    void itExplainsItself() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandLine line = CommandLines.ofTool(new ImagesCommand()).setOut(new PrintWriter(out, true));

        int exitCode = line.execute("images", "--help");

        assertThat(exitCode).isZero();
        assertThat(out.toString()).startsWith("Usage: hotfleet images").endsWith("\n");
    }

    /// Only parses the options, since the default would download an image.
    @Test
    void baseIsAMaintainedImageUnlessAnotherOrNoneIsChosen() {
        assertThat(CommandLine.populateCommand(new ImagesCommand()).base()).isEqualTo("debian:13-slim");
        assertThat(CommandLine.populateCommand(new ImagesCommand(), "--base", "tar://own.tar")
                        .base())
                .isEqualTo("tar://own.tar");
        assertThat(CommandLine.populateCommand(new ImagesCommand(), "--base", "none")
                        .base())
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"images --base none --push --load docker", "images --base none --patroni missing"})
    void badUsageIsAnInputErrorBeforeAnythingStarts(String arguments) {
        assertThat(CommandLines.ofTool(new ImagesCommand()).execute(arguments.split(" ")))
                .isEqualTo(2);
    }
}

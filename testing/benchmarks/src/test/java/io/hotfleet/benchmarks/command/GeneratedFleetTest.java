package io.hotfleet.benchmarks.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.benchmarks.command.GeneratedFleet.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedFleetTest {

    @ParameterizedTest
    @CsvSource({"1000, 000001-001000", "1000000, 0000001-1000000"})
    void standAloneMachinesAreOneRange(int machines, String range) throws IOException {
        Path file = new GeneratedFleet(machines, Shape.STAND_ALONE).write();

        assertThat(Files.readAllLines(file))
                .containsExactly("{\"fleet\": \"bench-%d\", \"servers\": [{\"name\": \"node-[%s]\"}]}"
                        .formatted(machines, range));
        Files.delete(file);
    }

    @Test
    void clustersSpreadOverFiftyWindows() throws IOException {
        Path file = new GeneratedFleet(1000, Shape.CLUSTERS).write();

        assertThat(Files.readAllLines(file).stream()
                        .filter(line -> line.contains("window"))
                        .map(line -> line.substring(line.indexOf("window"), line.lastIndexOf('}')))
                        .distinct())
                .hasSize(50);
        Files.delete(file);
    }
}

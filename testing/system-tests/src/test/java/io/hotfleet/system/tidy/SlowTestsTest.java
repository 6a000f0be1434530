package io.hotfleet.system.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A slow test that `testing/slow-tests.txt` lacks, or whose path has moved, would run only before a release.
@Tag("unit")
class SlowTestsTest {
    @Test
    void everySlowClassIsListed() throws IOException {
        List<String> slow = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("@Tag(\"slow\")")) {
                    slow.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }

        assertThat(entries()).extracting(List::getFirst).containsExactlyInAnyOrderElementsOf(slow);
    }

    @Test
    void everyListedPathExists() throws IOException {
        assertThat(entries().stream().flatMap(words -> words.stream().skip(1)))
                .isNotEmpty()
                .allSatisfy(path -> assertThat(Cli.ROOT.resolve(path)).exists());
    }

    private static List<List<String>> entries() throws IOException {
        return Files.readAllLines(Cli.ROOT.resolve("testing/slow-tests.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" ")))
                .toList();
    }
}
